// Unwinds the stack of a stopped thread with libdw.

#include <elfutils/libdwfl.h>

#include <cstring>
#include <future>
#include <sstream>

#include "sim/process/code/code_file.hpp"
#include "sim/process/code/process_code.hpp"

namespace ordeal::sim::process {
namespace {

// dwfl_standard_find_debuginfo() would also ask servers on the network.
constexpr Dwfl_Callbacks kFileCallbacks = {nullptr, ::dwfl_build_id_find_debuginfo, nullptr,
                                           nullptr};

// The argument of each callback.
struct Origin {
  Tracee& tracee;
  user_regs_struct registers;
};

constexpr Dwfl_Thread_Callbacks kThreadCallbacks = {
    .next_thread = [](Dwfl*, void* origin, void** thread) -> pid_t {
      return std::exchange(*thread, origin) == nullptr ? static_cast<Origin*>(origin)->tracee.id()
                                                       : 0;
    },
    .get_thread = nullptr,
    .memory_read =
        [](Dwfl*, Dwarf_Addr address, Dwarf_Word* out, void* origin) {
          try {
            *out = static_cast<Origin*>(origin)->tracee.get<Dwarf_Word>(address);
            return true;
          } catch (const BadAddress&) {
            return false;
          }
        },
    .set_initial_registers =
        [](Dwfl_Thread* thread, void* origin) {
          const user_regs_struct& r = static_cast<Origin*>(origin)->registers;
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
    Origin origin, const std::vector<ProcessCode::Mapping>& mappings, std::size_t count) {
  const std::unique_ptr<Dwfl, void (*)(Dwfl*)> session(::dwfl_begin(&kFileCallbacks), ::dwfl_end);
  for (const ProcessCode::Mapping& each : mappings) {
    ::dwfl_report_elf(session.get(), each.file->name().c_str(), each.path.c_str(), -1, each.bias,
                      true);
  }
  ::dwfl_report_end(session.get(), nullptr, nullptr);
  FrameAddresses addresses{count};
  if (::dwfl_attach_state(session.get(), nullptr, origin.tracee.id(), &kThreadCallbacks, &origin))
    ::dwfl_getthread_frames(session.get(), origin.tracee.id(), add_frame, &addresses);
  std::vector<std::pair<Address, std::string>> frames;
  for (const Address address : addresses.found)
    frames.emplace_back(address, source_line(session.get(), address));
  return frames;
}

// After a call through an invalid pointer, the fault is at the instruction pointer itself, and the
// return address is on top of the stack. Then moves `origin` into that call and returns true.
bool undo_invalid_call(Origin& origin) {
  user_regs_struct& registers = origin.registers;
  const siginfo_t fault = origin.tracee.signal_details();
  if (fault.si_signo != SIGSEGV || reinterpret_cast<Address>(fault.si_addr) != registers.rip)
    return false;
  try {
    registers.rip = origin.tracee.get<Address>(registers.rsp) - 1;
  } catch (const BadAddress&) {
    return false;
  }
  registers.rsp += sizeof(Address);
  return true;
}

}  // namespace

// libdw needs a larger stack than a fiber has.
std::vector<Frame> ProcessCode::stack_of(Tracee& thread, std::size_t count) const {
  Origin origin{thread, thread.registers()};
  std::vector<Frame> frames;
  const Address current = origin.registers.rip;
  if (mapping_at(current) == nullptr && undo_invalid_call(origin))
    frames.push_back(
        {"an invalid address", (std::ostringstream() << "0x" << std::hex << current).str(), ""});
  const auto work = [&, left = count + 1 - frames.size()] {
    return unwind(origin, mappings_, left);
  };
  auto unwound = std::async(std::launch::async, work);  // tidy-ok: nothing else runs meanwhile
  for (const auto& [address, line] : unwound.get()) {
    if (frames.size() == count || mapping_at(address) == nullptr) {
      if (!frames.empty()) frames.back().has_omitted_callers = true;
      break;
    }
    frames.push_back({function_at(address), name_of(address), line});
  }
  return frames;
}

}  // namespace ordeal::sim::process
