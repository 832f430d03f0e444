#include "sim/process/kernel/masked_results.hpp"

#include <algorithm>

#include "sim/process/code/code_file.hpp"

namespace ordeal::sim::process {
namespace {

// `instruction` is a `ret` or a direct call, in a file that is mapped at `bias`.
void emulate_exit(Tracee& tracee, const Instruction& instruction, Address bias) {
  user_regs_struct& registers = tracee.registers();
  if (const std::optional<Address> target = instruction.call_target()) {
    registers.rsp -= sizeof(Address);
    tracee.poke(registers.rsp, instruction.address + instruction.size + bias);
    registers.rip = *target + bias;
  } else {
    registers.rip = tracee.peek(registers.rsp).value_or(0);
    registers.rsp += sizeof(Address);
  }
}

}  // namespace

void insert_result_breakpoints(Thread& thread, Address begin, Address end) {
  ProcessCode& code = thread.process.code;
  for (const MaskedResult& result : thread.process.job->command.masked_results) {
    for (const ProcessCode::Mapping& mapping : code.mappings()) {
      if (mapping.end <= begin || end <= mapping.begin) continue;
      for (const Instruction& each : mapping.file->exits_of(result.function, result.callee))
        code.insert(thread.tracee, {mapping.file, each});
    }
  }
}

// Return values, and the first argument of a Go function, are in `rax`. A second one is in `rbx`.
bool handle_result_breakpoint(Thread& thread) {
  user_regs_struct& registers = thread.tracee.registers();
  const Job& job = *thread.process.job;
  const ProcessCode::Mapping* mapping = thread.process.code.mapping_at(registers.rip - 1);
  if (mapping == nullptr) return false;
  const Address address = registers.rip - 1 - mapping->bias;
  for (std::size_t index = 0; index < job.command.masked_results.size(); ++index) {
    const MaskedResult& result = job.command.masked_results[index];
    const std::vector<Instruction>& exits = mapping->file->exits_of(result.function, result.callee);
    const auto found = std::ranges::find(exits, address, &Instruction::address);
    if (found == exits.end()) continue;
    emulate_exit(thread.tracee, *found, mapping->bias);
    const std::uint32_t bits = result.success == MaskedResult::Success::zero ? ~0U : 0xffU;
    const std::uint32_t success = result.success == MaskedResult::Success::is_true ? 1 : 0;
    auto& value = result.is_second ? registers.rbx : registers.rax;
    if ((value & bits) == success || job.is_abandoned) return true;
    ProcessCode& code = thread.process.code;
    const Address caller = thread.tracee.peek(registers.rbp + sizeof(Address)).value_or(0);
    if (job.command.masks_result(index, code.function_at(registers.rip), code.function_at(caller),
                                 thread.process.id))
      value = success;
    return true;
  }
  return false;
}

}  // namespace ordeal::sim::process
