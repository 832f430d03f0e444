#include "tools/course/learn/shell.hpp"

#include <unistd.h>

#include <array>
#include <cerrno>

#include "tools/core/support/log.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {

ShellResult run_in_shell(const std::string& command) {
  constexpr std::size_t kOutputBytesMax = std::size_t{1} << 20;  // compiler output can be unbounded
  log_info("running ", command);
  std::optional<Pipe> output = open_pipe();
  const pid_t pid = !output ? -1
                            : start_subprocess({.argv = {"sh", "-c", command},
                                                .program = "/bin/sh",
                                                .stdio = {-1, output->write_end.number(), -1}});
  if (pid < 0) return {"cannot start a process", false};
  output->write_end.close();
  ShellResult run;
  std::array<char, 4096> buffer{};
  while (true) {
    const ssize_t size = ::read(output->read_end.number(), buffer.data(), buffer.size());
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) break;
    if (run.output.size() < kOutputBytesMax) {
      run.output.append(buffer.data(), static_cast<std::size_t>(size));
    }
  }
  run.succeeded = wait_for_subprocess(pid);
  return run;
}

}  // namespace ordeal::tools
