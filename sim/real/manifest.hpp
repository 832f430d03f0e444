#pragma once
// Records the synced size of each file of a data directory, outside of that file. No checksum
// within a file can show that the file was shortened or deleted.
//
// The manifest has one line of 512 bytes per file, so that each update is atomic. An increase is
// written after the file's sync and is usually not synced itself; a decrease is synced before the
// file shrinks. A recorded size can therefore be too small after a power cut, but never too large.
// The first line records the size of the manifest itself. A name that begins with a dot belongs to
// no file of the program, and may hold any counter that needs the same guarantee.

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "sim/process/descriptor.hpp"

namespace ordeal::sim::real {

class Manifest {
 public:
  /// Returns true if `directory` has a manifest that has ever listed a file or a counter.
  static bool lists_files(const std::filesystem::path& directory);

  /// Reads the manifest of `directory`. Starts an empty one if `is_new`, or if an operator has
  /// replaced its contents with the line "reset". Throws SetupError if it is missing, damaged or
  /// that of another `owner`, and std::system_error if it cannot be read.
  Manifest(const std::filesystem::path& directory, const std::string& owner, bool is_new);

  /// Returns the sum of the recorded sizes of the program's files.
  std::uint64_t total_size() const;

  /// Returns the size in bytes that is recorded for the file, or 0.
  std::uint64_t size(const std::string& name) const;
  /// Records the size of a file. Blocks the thread for a sync if the size decreases or was 0.
  /// Returns false and sets errno on failure.
  /// REQUIRES: `name` is that of a real file or of a counter, and has no whitespace.
  bool set(const std::string& name, std::uint64_t size);
  /// Blocks the thread until all recorded sizes are durable. Fails as set() does.
  bool sync() const;

 private:
  std::string line_of(const std::string& name, std::uint64_t size) const;
  void load(const std::filesystem::path& path, const std::string& bytes);

  struct Entry {
    std::uint64_t offset = 0;  // of its line
    std::uint64_t size = 0;    // not 0
  };

  process::Descriptor file_;
  std::uint64_t checksum_seed_;
  std::map<std::string, Entry> entries_;
  std::vector<std::uint64_t> free_offsets_;
};

}  // namespace ordeal::sim::real
