#pragma once
// Records the synced size of each file of a data directory, outside of that file. No checksum
// within a file can show that the file was shortened or deleted.
//
// The manifest has one line of 512 bytes per file, so that each update is atomic. An increase is
// written after the file's sync and is usually not synced itself; a decrease is synced before the
// file shrinks. A recorded size can therefore be too small after a power cut, but never too large.
// The first line records the size of the manifest itself.

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "sim/process/descriptor.hpp"

namespace ordeal::sim::real {

class Manifest {
 public:
  /// Returns true if `directory` has a manifest that has ever listed another file.
  static bool lists_files(const std::filesystem::path& directory);

  /// Reads the manifest of `directory`. Starts an empty one if `is_new`, or if an operator has
  /// replaced its contents with the line "reset". Throws SetupError if it is missing or damaged,
  /// and std::system_error if it cannot be read.
  Manifest(const std::filesystem::path& directory, bool is_new);

  /// Returns the size in bytes that is recorded for the file, or 0.
  std::uint64_t size(const std::string& name) const;
  /// Records the size of a file. Blocks the thread for a sync if the size decreases or was 0.
  /// Returns false and sets errno on failure.
  /// REQUIRES: `name` is the name of a real file, and has no whitespace.
  bool set(const std::string& name, std::uint64_t size);
  /// Blocks the thread until all recorded sizes are durable. Throws std::system_error.
  void sync() const;

 private:
  void load(const std::filesystem::path& path, const std::string& bytes);

  struct Entry {
    std::uint64_t offset = 0;  // of its line
    std::uint64_t size = 0;    // not 0
  };

  process::Descriptor file_;
  std::map<std::string, Entry> entries_;
  std::vector<std::uint64_t> free_offsets_;
};

}  // namespace ordeal::sim::real
