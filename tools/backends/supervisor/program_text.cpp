#include "tools/backends/supervisor/program_text.hpp"

#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void ProgramText::add_command(const sim::process::Command& command) {
  words_.insert_range(command.arguments);
  words_.insert_range(command.environment);
}

const std::string& ProgramText::read(const sim::process::Host& host,
                                     const std::set<std::string>& data_files) const {
  constexpr std::size_t kBytesMax = 128 << 20;
  static const LogPattern interpreter(
      "^(python|node|ruby|perl|php|lua|java|dotnet|beam)([-.0-9]|$)"),
      foreign(
          "^/(dev|etc|lib[0-9]*|proc|sys|usr/lib)/|/(lib/python[0-9.]*|lib/"
          "ruby|node_modules|gems)/");
  const std::size_t count = words_.size() + paths_.size() + host.executables().size();
  if (std::exchange(source_count_, count) == count) return text_;
  std::string text = joined(words_, "\n");
  const auto add = [&](const std::string& path) {
    if (text.size() < kBytesMax) text.append(1, '\n').append(host.read_file(path).value_or(""));
  };
  for (const sim::process::Executable& executable : host.executables()) {
    const std::string name = executable.binary.substr(executable.binary.rfind('/') + 1);
    if (!interpreter.match(name) && !is_shell_utility(name)) add(executable.binary);
  }
  for (const std::string& path : paths_) {
    if (path.starts_with('/') && !foreign.match(path) && !data_files.contains(path)) add(path);
  }
  return text_ = lower_case(text);
}

}  // namespace ordeal::tools
