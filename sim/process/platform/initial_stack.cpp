#include "sim/process/platform/initial_stack.hpp"

#include <elf.h>
#include <sys/syscall.h>

#include <algorithm>

namespace ordeal::sim::process {
namespace {

Address find_environment(Tracee& tracee) {
  const Address stack = tracee.registers().rsp;
  return stack + sizeof(Address) * (tracee.get<std::uint64_t>(stack) + 2);
}

std::vector<Address> read_words(const Tracee& tracee, Address begin, Address end) {
  std::vector<Address> words((end - begin) / sizeof(Address));
  if (!words.empty()) tracee.read(begin, words.data(), end - begin);
  return words;
}

}  // namespace

Address find_auxiliary_vector(Tracee& tracee) {
  Address at = find_environment(tracee);
  while (tracee.get<Address>(at) != 0) at += sizeof(Address);
  return at + sizeof(Address);
}

// The vectors of some 16,000 arguments use up the kernel's reserve. The stack grows only on an
// access by the thread itself, which a system call makes here.
void write_to_stack(Tracee& tracee, Address address, std::string_view bytes) {
  try {
    tracee.write(address, bytes);
  } catch (const BadAddress&) {
    tracee.execute(SYS_rt_sigpending, {address, sizeof(SignalSet)});
    tracee.write(address, bytes);
  }
}

// The new strings take the place of the end of the old vectors.
void edit_initial_stack(Tracee& tracee, const std::vector<std::string>& variables,
                        const std::set<std::size_t>& omitted) {
  if (variables.empty() && omitted.empty()) return;
  const Address environment = find_environment(tracee);
  const Address last_null = find_auxiliary_vector(tracee) - sizeof(Address);
  Address end = last_null + sizeof(Address);
  while (tracee.get<Elf64_auxv_t>(end).a_type != AT_NULL) end += sizeof(Elf64_auxv_t);
  end += sizeof(Elf64_auxv_t);

  std::vector<Address> words = read_words(tracee, tracee.registers().rsp, environment);
  words.front() -= omitted.size();  // The number of arguments.
  for (auto each = omitted.rbegin(); each != omitted.rend(); ++each)
    words.erase(words.begin() + 1 + static_cast<std::ptrdiff_t>(*each));
  for (const Address old : read_words(tracee, environment, last_null)) {
    const std::string text = tracee.read_string(old);
    const auto replaces = [&](const std::string& variable) {
      return text.starts_with(variable.substr(0, variable.find('=') + 1));
    };
    if (std::ranges::none_of(variables, replaces)) words.push_back(old);
  }
  const std::vector<Address> rest = read_words(tracee, last_null, end);
  for (const std::string& variable : variables) {
    words.push_back(end -= variable.size() + 1);
    write_to_stack(tracee, end, {variable.c_str(), variable.size() + 1});
  }
  words.insert(words.end(), rest.begin(), rest.end());
  const std::size_t size = words.size() * sizeof(Address);
  const Address stack = (end - size) & ~Address{15};
  write_to_stack(tracee, stack, {reinterpret_cast<const char*>(words.data()), size});
  tracee.registers().rsp = stack;
  tracee.store_registers();
}

}  // namespace ordeal::sim::process
