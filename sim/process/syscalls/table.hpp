#pragma once
// Defines the table of system call handlers. To simulate another call,
// write its handler in the file of its area and add it to that file's table:
//
//   Result sys_listen(Call& call, Fd descriptor, int backlog) { ... }
//
//   handled<sys_listen>(SYS_listen),
//   passed_through<Fd, off_t, int>(SYS_lseek),
//   returning<-ENOSYS, Flags, Flags>(SYS_pkey_alloc),
//
// A handler declares all parameters of its call, even unused ones, with the types of
// parameters.hpp. The table derives CallSpec::parameters from them.

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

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
/// Returns true for the system calls that need their handler only on a node with an image.
bool needs_simulated_users(long call_number);
/// Raises SIGPIPE for a write to `file` that has failed with EPIPE, if Linux would.
void raise_sigpipe(Call& call, const File& file);

}  // namespace ordeal::sim::process
