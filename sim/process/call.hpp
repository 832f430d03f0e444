#pragma once
// Defines the context of a system call handler and the table of handlers. To simulate another call,
// write its handler in the calls_*.cpp file of its area and add it to that file's table:
//
//   Result sys_listen(Call& call, Fd descriptor, int backlog) { ... }
//
//   handled<sys_listen>(SYS_listen),
//   passed_through<Fd, off_t, int>(SYS_lseek),
//   returning<-ENOSYS, Flags, Flags>(SYS_pkey_alloc),
//
// A handler declares all parameters of its call, even unused ones, with the types of
// parameters.hpp. The table derives CallSpec::parameters from them.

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
#include "sim/process/file.hpp"
#include "sim/process/parameters.hpp"
#include "sim/process/system.hpp"

namespace ordeal::sim::process {

/// Thrown by a handler, or by a function that it calls, to fail the call with an error number.
struct CallError {
  int number;
};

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
};

namespace detail {

template <class... Parameters>
constexpr std::array<ParameterKind, 6> parameters_of(Result (*)(Call&, Parameters...)) {
  return {kind_of<Parameters>()...};
}

template <class... Parameters>
constexpr auto indices_of(Result (*)(Call&, Parameters...)) {
  return std::index_sequence_for<Parameters...>{};
}

template <class... Parameters, std::size_t... kIndex>
Result pass_registers(Call& call, Result (*handler)(Call&, Parameters...),
                      std::index_sequence<kIndex...>) {
  [[maybe_unused]] const std::array<std::uint64_t, 6> registers = call.tracee.arguments();
  return handler(call, from_register<Parameters>(call.tracee, registers[kIndex])...);
}

template <auto kHandler>
Result run_handler(Call& call) {
  return pass_registers(call, kHandler, indices_of(kHandler));
}

template <Result kResult>
Result return_constant(Call&) {
  return kResult;
}

}  // namespace detail

/// An entry of a table of system calls. Use one of the next three functions to create it.
struct CallSpec {
  long number;
  /// Null if the call is harmless and deterministic; it then runs without stopping the thread.
  Result (*handler)(Call& call);
  std::array<ParameterKind, 6> parameters;  ///< One for each register.
};

/// Describes a call that `kHandler`, a function `Result (Call&, Parameters...)`, simulates.
template <auto kHandler>
constexpr CallSpec handled(long number) {
  return {number, detail::run_handler<kHandler>, detail::parameters_of(kHandler)};
}

/// Describes a call that the real kernel executes.
template <class... Parameters>
constexpr CallSpec passed_through(long number) {
  return {number, nullptr, {kind_of<Parameters>()...}};
}

/// Describes a call that does nothing and returns `kResult`.
template <Result kResult, class... Parameters>
constexpr CallSpec returning(long number) {
  return {number, detail::return_constant<kResult>, {kind_of<Parameters>()...}};
}

std::span<const CallSpec> async_io_calls();
std::span<const CallSpec> attribute_calls();
std::span<const CallSpec> descriptor_calls();
std::span<const CallSpec> file_system_calls();
std::span<const CallSpec> folder_calls();
std::span<const CallSpec> inotify_calls();
std::span<const CallSpec> io_uring_calls();
std::span<const CallSpec> machine_calls();
std::span<const CallSpec> mapping_calls();
std::span<const CallSpec> poll_calls();
std::span<const CallSpec> priority_calls();
std::span<const CallSpec> process_calls();
std::span<const CallSpec> sdk_calls();
std::span<const CallSpec> signal_calls();
std::span<const CallSpec> socket_calls();
std::span<const CallSpec> splice_calls();
std::span<const CallSpec> time_calls();
std::span<const CallSpec> transfer_calls();
std::span<const CallSpec> user_calls();
namespace procfs {
/// These entries take the place of those in the other tables, which they reach through pass_on().
std::span<const CallSpec> overriding_calls();
}  // namespace procfs

/// Runs the handler that an entry of procfs::overriding_calls() has displaced.
Result pass_on(Call& call);

/// Returns the entry of a call, or null if it is in no table.
const CallSpec* find_call(std::uint64_t number);
/// Returns the name of any x86-64 call, e.g. "openat". For a number that the kernel headers of the
/// build do not define, returns e.g. "number 499".
std::string call_name(std::uint64_t number);

/// Runs the handler of the thread's pending call. A call without one is reported and refused.
Result dispatch(System& system, Thread& thread);
/// Returns the seccomp program that stops a thread at every call that needs a handler.
std::vector<sock_filter> seccomp_filter(bool has_image);
/// Makes the process and its future children stop at a call that is too frequent to stop all
/// programs, whenever its argument number `index` passes `test`, e.g. BPF_JEQ, with `operand`.
/// Returns false on failure. The handler must not return kNative afterwards.
bool add_stop(const Call& call, std::uint32_t number, std::size_t index, int test,
              std::uint32_t operand);

/// Removes the files whose descriptors the kernel has closed, e.g. in execve().
void forget_closed_files(Thread& thread);
/// Gives the program a descriptor for the open file description of `real`. Returns the lowest free
/// number, which now refers to it, or a negative error number.
Result inject_descriptor(Call& call, const Descriptor& real, bool close_on_exec);
/// Raises SIGPIPE for a write to `file` that has failed with EPIPE, if Linux would.
void raise_sigpipe(Call& call, const File& file);
/// Returns a record of getdents64(2), or else of getdents(2). `type` is e.g. DT_DIR, and `next` is
/// the position of the following entry.
std::string encode_entry(const std::string& name, int type, ino_t number, off_t next, bool is_64);

/// Returns the result of `action`, or the error that it throws as BadAddress or CallError.
template <class Action>
Result result_of(Action action) {
  try {
    return action();
  } catch (const BadAddress&) {
    return -EFAULT;
  } catch (const CallError& error) {
    return -error.number;
  }
}

/// Returns the object representation of `value`, which must have no padding.
template <class T>
std::string bytes_of(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

/// Converts a time, limited to about 126 years. Throws CallError with EINVAL if it is invalid.
Duration duration_of(const timespec& time);
/// Like duration_of(), for a time in the program's memory. Returns nothing if `time` is null.
std::optional<Duration> timeout_at(Pointer<timespec> time);
/// Converts a time. A negative one becomes zero.
timespec timespec_of(Duration time);

}  // namespace ordeal::sim::process
