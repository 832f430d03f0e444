// Unwinds the stack of a stopped thread with libdw.

#include <elfutils/libdwfl.h>

#include <cstring>
#include <future>

#include "sim/process/code_file.hpp"
#include "sim/process/process_code.hpp"

namespace ordeal::sim::process {
namespace {

// dwfl_standard_find_debuginfo() would also ask servers on the network.
constexpr Dwfl_Callbacks kFileCallbacks = {nullptr, ::dwfl_build_id_find_debuginfo, nullptr,
                                           nullptr};

// The argument of each callback is the Tracee.
constexpr Dwfl_Thread_Callbacks kThreadCallbacks = {
    .next_thread = [](Dwfl*, void* tracee, void** thread) -> pid_t {
      return std::exchange(*thread, tracee) == nullptr ? static_cast<Tracee*>(tracee)->id() : 0;
    },
    .get_thread = nullptr,
    .memory_read =
        [](Dwfl*, Dwarf_Addr address, Dwarf_Word* out, void* tracee) {
          try {
            *out = static_cast<Tracee*>(tracee)->get<Dwarf_Word>(address);
            return true;
          } catch (const BadAddress&) {
            return false;
          }
        },
    .set_initial_registers =
        [](Dwfl_Thread* thread, void* tracee) {
          const user_regs_struct& r = static_cast<Tracee*>(tracee)->registers();
          // System V ABI for x86-64, figure 3.36.
          const Dwarf_Word values[] = {r.rax, r.rdx, r.rcx, r.rbx, r.rsi, r.rdi, r.rbp, r.rsp, r.r8,
                                       r.r9,  r.r10, r.r11, r.r12, r.r13, r.r14, r.r15, r.rip};
          return ::dwfl_thread_state_registers(thread, 0, std::size(values), values);
        },
    .detach = nullptr,
    .thread_detach = nullptr};

struct FrameAddresses {
  std::size_t count_max;
  std::vector<Address> found = {};
};

// Appends an address within the frame's current instruction to the FrameAddresses at `addresses`.
int add_frame(Dwfl_Frame* frame, void* addresses) {
  auto& [count_max, found] = *static_cast<FrameAddresses*>(addresses);
  Dwarf_Addr address = 0;
  bool is_current = false;
  if (!::dwfl_frame_pc(frame, &address, &is_current)) return DWARF_CB_ABORT;
  found.push_back(is_current ? address : address - 1);
  return found.size() < count_max ? DWARF_CB_OK : DWARF_CB_ABORT;
}

// Returns e.g. "server.c:12", or an empty string without debugging information.
std::string source_line(Dwfl* session, Address address) {
  Dwfl_Line* line = ::dwfl_getsrc(session, address);
  int number = 0;
  const char* path = line != nullptr
                         ? ::dwfl_lineinfo(line, nullptr, &number, nullptr, nullptr, nullptr)
                         : nullptr;
  if (path == nullptr) return "";
  const char* slash = std::strrchr(path, '/');
  return (slash != nullptr ? slash + 1 : path) + (':' + std::to_string(number));
}

// Returns the address and the source line of the innermost `count` frames.
std::vector<std::pair<Address, std::string>> unwind(
    Tracee& thread, const std::vector<ProcessCode::Mapping>& mappings, std::size_t count) {
  const std::unique_ptr<Dwfl, void (*)(Dwfl*)> session(::dwfl_begin(&kFileCallbacks), ::dwfl_end);
  for (const ProcessCode::Mapping& each : mappings) {
    ::dwfl_report_elf(session.get(), each.file->name().c_str(), each.path.c_str(), -1, each.bias,
                      true);
  }
  ::dwfl_report_end(session.get(), nullptr, nullptr);
  FrameAddresses addresses{count};
  if (::dwfl_attach_state(session.get(), nullptr, thread.id(), &kThreadCallbacks, &thread))
    ::dwfl_getthread_frames(session.get(), thread.id(), add_frame, &addresses);
  std::vector<std::pair<Address, std::string>> frames;
  for (const Address address : addresses.found)
    frames.emplace_back(address, source_line(session.get(), address));
  return frames;
}

}  // namespace

// libdw needs a larger stack than a fiber has.
std::vector<Frame> ProcessCode::stack_of(Tracee& thread, std::size_t count) const {
  const auto work = [&] { return unwind(thread, mappings_, count); };
  std::vector<Frame> frames;
  auto unwound = std::async(std::launch::async, work);  // tidy-ok: nothing else runs meanwhile
  for (const auto& [address, line] : unwound.get()) {
    if (mapping_at(address) == nullptr) break;
    frames.push_back({function_at(address), name_of(address), line});
  }
  return frames;
}

}  // namespace ordeal::sim::process
