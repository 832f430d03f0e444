#include "sim/process/syscalls/table.hpp"

#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/mman.h>

#include <cstddef>

#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/sdk.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kCallNumbers = 512;

struct CallName {
  std::uint64_t number;
  const char* name;
};

// CMake generates the entries from <asm/unistd_64.h>.
constexpr CallName kCallNames[] = {
#include "sim/process/call_names.inc"
};

// Indexed by the number of the call; null for an unknown one.
const std::array<const CallSpec*, kCallNumbers>& ordinary_calls() {
  static const auto table = [] {
    std::array<const CallSpec*, kCallNumbers> specs{};
    for (const auto area :
         {async_io_calls, attribute_calls, descriptor_calls, file_system_calls, folder_calls,
          inotify_calls, io_uring_calls, machine_calls, mapping_calls, poll_calls, priority_calls,
          process_calls, sdk_calls, signal_calls, socket_calls, splice_calls, time_calls,
          transfer_calls, user_calls}) {
      for (const CallSpec& spec : area()) {
        const CallSpec*& entry = specs.at(static_cast<std::size_t>(spec.number));
        require(entry == nullptr, "no system call is in the tables twice");
        entry = &spec;
      }
    }
    return specs;
  }();
  return table;
}

const std::array<const CallSpec*, kCallNumbers>& call_table() {
  static const auto table = [] {
    std::array<const CallSpec*, kCallNumbers> specs = ordinary_calls();
    for (const CallSpec& spec : procfs::overriding_calls()) {
      const CallSpec*& entry = specs.at(static_cast<std::size_t>(spec.number));
      require(entry != nullptr, "an overriding call has an ordinary entry");
      entry = &spec;
    }
    return specs;
  }();
  return table;
}

}  // namespace

const CallSpec* find_call(std::uint64_t number) {
  return number < kCallNumbers ? call_table()[number] : nullptr;
}

Result pass_on(Call& call) {
  const CallSpec& spec = *ordinary_calls().at(call.tracee.call_number());
  return spec.handler != nullptr ? spec.handler(call) : kNative;
}

std::string call_name(std::uint64_t number) {
  for (const CallName& known : kCallNames) {
    if (known.number == number) return known.name;
  }
  return "number " + std::to_string(number);
}

Result dispatch(System& system, Thread& thread) {
  require(thread.is_in_call && !thread.has_exited, "a handler runs for a live thread in a call");
  Call call{system, thread, thread.process, thread.tracee, thread.wait};
  system.kernel.scheduler.caller = &thread;
  if (!call.process.work.empty()) call.tracee.keeping_call([&] { run_work(call); });
  const std::uint64_t number = thread.tracee.call_number();
  const CallSpec* spec = find_call(number);
  if (spec == nullptr) return call.refuse("system call " + call_name(number), ENOSYS);
  require(spec->handler != nullptr, "a call that is passed through does not stop the thread");
  return result_of([&] {
    const std::optional<Result> redirected = redirect_to_sdk_library(call, *spec);
    return redirected ? *redirected : spec->handler(call);
  });
}

std::vector<sock_filter> seccomp_filter(bool has_image) {
  const auto load = [](std::size_t offset) -> sock_filter {
    return BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(offset));
  };
  constexpr sock_filter kAllow = BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW);
  std::vector<sock_filter> filter = {
      load(offsetof(seccomp_data, arch)), BPF_JUMP(BPF_JMP | BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0),
      BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | ENOSYS), load(offsetof(seccomp_data, nr))};
  for (const CallSpec* spec : call_table()) {
    if (spec == nullptr) continue;
    // Only the processes that need it stop at mprotect(2); see syscalls/mapping.cpp.
    const bool is_exempt =
        spec->number == SYS_mprotect || (!has_image && needs_simulated_users(spec->number));
    if (spec->handler != nullptr && !is_exempt) continue;
    if (spec->number == SYS_shmget) continue;  // See kernel/traps.cpp.
    const auto number = static_cast<std::uint32_t>(spec->number);
    filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, number, 0, 1), kAllow});
  }
  // Allocators call madvise(2) frequently, and only MADV_REMOVE changes a file.
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_madvise, 0, 4),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JEQ, MADV_REMOVE, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  // A short pread(2) stops only through trap_pread().
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_pread64, 0, 4),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JGE, Tracee::kLongReadBytes, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  // Private mappings are frequent, and need a handler only if they hold the code of a file.
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_mmap, 0, 6),
                               load(offsetof(seccomp_data, args) + 3 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JSET, MAP_SHARED, 4, 0),
                               BPF_JUMP(BPF_JMP | BPF_JSET, MAP_ANONYMOUS, 2, 0),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JSET, PROT_EXEC, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  return filter;
}

}  // namespace ordeal::sim::process
