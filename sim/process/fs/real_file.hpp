#pragma once
// Observes a file that the real kernel keeps. Every regular file of the sandbox that a program has
// open for writing is observed, so that its changes are noted; see file_events.hpp.

#include <optional>

#include "sim/process/fs/file_system.hpp"
#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

/// The size of the largest file on ext4.
inline constexpr off_t kFileBytesMax = (off_t{1} << 44) - 4096;
/// The most that Linux writes in one call.
inline constexpr std::size_t kWriteBytesMax = 0x7ffff000;

/// The methods that change the file return what the corresponding system calls do.
class RealFile : public File {
 public:
  /// `shared` refers to the program's open file description, and so shares its position.
  RealFile(FileSystem& file_system, Descriptor shared);
  ~RealFile() override;
  mode_t type() const override { return 0; }

  Result write(std::string_view bytes) override { return write_at(bytes, std::nullopt); }
  /// Writes at `offset`, or at the file's position if that is empty.
  virtual Result write_at(std::string_view bytes, std::optional<off_t> offset);
  virtual Result truncate(off_t size);
  /// Zeroes a range, without changing the size.
  virtual Result punch_hole(off_t offset, off_t length);
  /// Returns true if a fault keeps the file from growing, and counts that as a failed write.
  virtual bool refuses_growth() { return false; }
  /// Returns true if all writes must go through write_at(), instead of to the kernel.
  virtual bool intercepts_writes() const { return false; }
  /// Must be called for a write that the kernel performs.
  void note_write();

  off_t size() const { return size_of(shared_); }
  const Descriptor& shared() const { return shared_; }

 protected:
  FileSystem& file_system() const { return file_system_; }

 private:
  Result end_change(Result result);

  FileSystem& file_system_;
  Descriptor shared_;
  FileRecord* written_ = nullptr;  // Null unless it is a writable regular file of the sandbox.
};

/// Releases the locks that belong to an open file description; see flock(2) and fcntl(2).
void release_locks(const Descriptor& file);

}  // namespace ordeal::sim::process
