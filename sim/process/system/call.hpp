#pragma once
// Defines the context of a system call handler, with the operations that most handlers need:
// finding and opening descriptors, and blocking. See syscalls/table.hpp for adding a handler.

#include <linux/filter.h>
#include <sys/syscall.h>

#include <array>
#include <ctime>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/failure.hpp"
#include "sim/process/kernel/file.hpp"
#include "sim/process/platform/parameters.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

/// One run of the handler of a system call.
struct Call {
  /// Makes the thread execute another call with these integers; see Tracee::execute().
  template <class... Integers>
  Result execute(long number, Integers... arguments) const {
    return tracee.execute(number, {static_cast<std::uint64_t>(arguments)...});
  }

  /// Returns the emulated or observed file, or null if only the kernel knows the descriptor.
  std::shared_ptr<File> file(int descriptor) const;
  /// Returns the file as a T. Throws CallError with EBADF, or with `error` for another kind of
  /// file.
  template <class T>
  std::shared_ptr<T> file_as(int descriptor, int error) const {
    if (auto found = std::dynamic_pointer_cast<T>(file(descriptor))) return found;
    throw CallError{is_open(descriptor) ? error : EBADF};
  }
  /// Like file_as(), but a blocked call keeps its file even if another thread closes the
  /// descriptor.
  template <class T>
  std::shared_ptr<T> awaited_file_as(int descriptor, int error) const {
    if (wait.files.empty()) return file_as<T>(descriptor, error);
    auto awaited = std::dynamic_pointer_cast<T>(wait.files.front());
    require(awaited != nullptr, "a blocked call waits for the file of its descriptor");
    return awaited;
  }
  bool is_open(int descriptor) const;
  /// Allocates a descriptor for `opened` and returns it. `flags` may hold O_CLOEXEC and O_NONBLOCK.
  Result open(std::shared_ptr<File> opened, int flags) const;
  /// Opens two files and stores their descriptors at `out`.
  Result open_pair(std::pair<std::shared_ptr<File>, std::shared_ptr<File>> files, int flags,
                   Pointer<std::array<int, 2>> out) const;
  /// Makes `descriptor`, unless it is negative, refer to `opened`, which may be null. Returns it.
  /// Unless it is null, this may use kScratchAddress, and the handler must not return kNative.
  Result install(Result descriptor, std::shared_ptr<File> opened) const;

  /// Returns kBlock until `timeout` has passed since the call began, and then `on_timeout`. An
  /// empty timeout never passes.
  Result block(std::optional<Duration> timeout, Result on_timeout) const;
  /// Like block(), for a reading of the wall clock or of the monotonic clock.
  Result block_until(Duration time, bool is_wall_clock, Result on_timeout) const;
  /// Waits for a change of `awaited` as a read or a write does. Returns -EAGAIN if the file is
  /// non-blocking or `timeout` has passed; zero means no timeout.
  Result block_on(const std::shared_ptr<File>& awaited, Duration timeout) const;
  /// Returns kBlock, and runs the handler again soon. For waiting on an object of the real kernel.
  Result retry_later() const;

  /// Returns the array of `struct iovec` at `address`.
  std::vector<iovec> pieces_at(Address address, std::uint64_t count) const;

  /// Returns the absolute form of `path`, which is relative to the descriptor `folder`, with links
  /// resolved in all but its last component. Empty if the parent folder does not exist.
  std::string resolve(int folder, const std::string& path) const;
  /// Returns the tracer's own descriptor for the open file description of `descriptor`.
  Descriptor borrow(int descriptor) const;
  /// Records that `feature` is not simulated and returns -`error`.
  Result refuse(const std::string& feature, int error) const;

  System& system;
  Thread& thread;
  Process& process;
  Tracee& tracee;
  Wait& wait;
  GuestKernel& kernel = system.kernel;
  FileSystem& file_system = system.file_system;
  NetworkStack& network = system.network;
};

/// Makes the process and its future children stop at a call that is too frequent to stop all
/// programs, whenever its argument number `index` passes `test`, e.g. BPF_JEQ, with `operand`.
/// Returns false on failure. The handler must not return kNative afterwards.
bool add_stop(const Call& call, std::uint32_t number, std::size_t index, int test,
              std::uint32_t operand);

/// Returns a record of getdents64(2), or else of getdents(2). `type` is e.g. DT_DIR, and `next` is
/// the position of the following entry.
std::string encode_entry(const std::string& name, int type, ino_t number, off_t next, bool is_64);

/// Like duration_of(), for a time in the program's memory. Returns nothing if `time` is null.
std::optional<Duration> timeout_at(Pointer<timespec> time);

}  // namespace ordeal::sim::process
