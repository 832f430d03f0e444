#pragma once
// Emulates the open files and folders of /proc and /sys.

#include "sim/process/fs/file_events.hpp"
#include "sim/process/procfs/procfs.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process::procfs {

/// The contents are generated anew by each read at offset 0. The position is that of the real
/// descriptor, so lseek(2) needs no handler.
class GeneratedFile final : public File {
 public:
  /// `shared` refers to the program's open file description: the real folder, or kPlaceholder.
  GeneratedFile(System& system, Location opened, Descriptor shared)
      : File(system.kernel),
        location(std::move(opened)),
        shared_(std::move(shared)),
        system_(system) {}
  mode_t type() const override { return location.kind == Kind::folder ? 0 : S_IFREG; }
  bool has_simulated_contents() const override { return location.kind != Kind::folder; }

  Result read(std::string& out, std::size_t limit, bool peek) override;
  /// Implements pread(2).
  Result read_at(std::string& out, std::size_t limit, std::size_t offset);
  Result write(std::string_view bytes) override;
  /// Implements getdents64(2) and getdents(2). A position is the index of the next entry.
  Result read_entries(Buffer out, std::size_t limit, bool is_64);

  const Location location;

 private:
  std::size_t position() const;

  Descriptor shared_;
  System& system_;
  std::optional<std::string> text_;
  std::vector<FolderEntry> entries_;
};

}  // namespace ordeal::sim::process::procfs
