#include "tools/learn/shell.hpp"

#include <array>
#include <cstdio>

#include "tools/support/inherited_descriptors.hpp"
#include "tools/support/log.hpp"

namespace ordeal::tools {

ShellRun run_in_shell(const std::string& command) {
  constexpr std::size_t kKept = std::size_t{1} << 20;  // compiler output can be unbounded
  log_info("running ", command);
  close_descriptors_on_exec();
  std::FILE* output = ::popen(command.c_str(), "r");
  if (output == nullptr) return {"cannot start a process", false};
  ShellRun run;
  std::array<char, 4096> some{};
  while (const std::size_t count = std::fread(some.data(), 1, some.size(), output)) {
    if (run.output.size() < kKept) run.output.append(some.data(), count);
  }
  run.is_good = ::pclose(output) == 0;
  return run;
}

}  // namespace ordeal::tools
