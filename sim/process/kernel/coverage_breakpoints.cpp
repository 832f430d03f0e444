#include "sim/process/kernel/coverage_breakpoints.hpp"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <span>

#include "sim/process/code/code_file.hpp"
#include "sim/process/function_coverage.hpp"

namespace ordeal::sim::process {
namespace {

// Their names, without a version. The code of an interpreter says little about the program's state.
constexpr std::string_view kInterpreters[] = {"bash", "beam",   "bun",  "busybox", "dash",
                                              "deno", "java",   "node", "nodejs",  "perl",
                                              "php",  "python", "ruby"};

struct MeasuredProgram {
  std::vector<Address> entries;  // Ascending.
  std::span<bool> is_reached;    // For each entry. The memory is shared with forks.
};

std::map<std::shared_ptr<CodeFile>, MeasuredProgram>& measured_programs() {
  static std::map<std::shared_ptr<CodeFile>, MeasuredProgram> programs;
  return programs;
}

const MeasuredProgram& measure(const std::shared_ptr<CodeFile>& file) {
  const auto [found, is_new] = measured_programs().try_emplace(file);
  MeasuredProgram& program = found->second;
  if (!is_new) return program;
  std::vector<Address> entries = file->function_entries();
  void* flags =
      ::mmap(nullptr, entries.size(), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (flags == MAP_FAILED) return program;
  program.is_reached = {static_cast<bool*>(flags), entries.size()};
  program.entries = std::move(entries);
  return program;
}

// A program on a node's own disk is analyzed anew for each start, so nothing would accumulate.
bool is_measured(const CodeFile& file) {
  const std::string stem = file.name().substr(0, file.name().find_first_of(".0123456789"));
  return file.is_stable() && file.name().find(".so") == std::string::npos &&
         !std::ranges::contains(kInterpreters, stem);
}

// Rewrites the code in large pieces, because a call of ptrace for each function would take longer
// than the start of the program.
void insert_unreached(pid_t process, const ProcessCode::Mapping& mapping) {
  constexpr std::size_t kPieceBytes = 64 * 1024;
  const MeasuredProgram& program = measure(mapping.file);
  const std::string path = "/proc/" + std::to_string(process) + "/mem";
  const Descriptor memory(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  std::string code;
  for (std::size_t i = 0; i < program.entries.size();) {
    const Address begin = program.entries[i] + mapping.bias;
    if (program.is_reached[i] || begin < mapping.begin || begin >= mapping.end) {
      ++i;
      continue;
    }
    code.resize(std::min(kPieceBytes, mapping.end - begin));
    const auto offset = static_cast<off_t>(begin);
    if (::pread(memory.number(), code.data(), code.size(), offset) != std::ssize(code)) return;
    for (; i < program.entries.size(); ++i) {
      const std::size_t at = program.entries[i] + mapping.bias - begin;
      if (at >= code.size()) break;
      if (!program.is_reached[i]) code[at] = static_cast<char>(kBreakpoint);
    }
    if (::pwrite(memory.number(), code.data(), code.size(), offset) < 0) return;
  }
}

void restore_entry(const Tracee& tracee, const ProcessCode::Mapping& mapping, Address entry) {
  const Address address = entry + mapping.bias;
  if (address < mapping.begin || address >= mapping.end) return;
  const std::optional<std::uint64_t> word = tracee.peek(address);
  const auto original = static_cast<std::uint8_t>(mapping.file->code_from(entry).front());
  if (word && (*word & 0xff) == kBreakpoint) tracee.poke(address, (*word & ~0xffULL) | original);
}

}  // namespace

void insert_coverage_breakpoints(Thread& thread) {
  if (!function_coverage().is_enabled || !thread.process.job->command.is_pausable) return;
  for (const ProcessCode::Mapping& mapping : thread.process.code.mappings()) {
    if (is_measured(*mapping.file)) insert_unreached(thread.tracee.id(), mapping);
  }
}

// A server that forks for each connection would otherwise trap again in each child.
bool handle_coverage_breakpoint(GuestKernel& kernel, Thread& thread) {
  const Address address = thread.tracee.registers().rip - 1;
  const ProcessCode::Mapping* mapping = thread.process.code.mapping_at(address);
  const auto found = measured_programs().find(mapping != nullptr ? mapping->file : nullptr);
  if (found == measured_programs().end()) return false;
  const auto& [file, program] = *found;
  const Address entry = address - mapping->bias;
  const auto position = std::ranges::lower_bound(program.entries, entry);
  if (position == program.entries.end() || *position != entry) return false;
  const auto index = static_cast<std::size_t>(position - program.entries.begin());
  if (!std::exchange(program.is_reached[index], true)) {
    const std::string name = file->function_at(entry);
    const std::string site = thread.process.code.name_of(address);
    function_coverage().reached.push_back(file->name() + ' ' +
                                          (name.empty() ? site.substr(site.rfind('+') + 1) : name));
  }
  restore_entry(thread.tracee, *mapping, entry);
  for (Process& other : kernel.tasks.processes()) {
    for (const ProcessCode::Mapping& each : other.code.mappings()) {
      if (&other != &thread.process && each.file == file)
        restore_entry(Tracee(other.host_id), each, entry);
    }
  }
  return true;
}

}  // namespace ordeal::sim::process
