#include <nlohmann/json.hpp>

#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

CommandLine version_command_line(bool& json) {
  CommandLine line("version", "version [--json]", "prints version information.",
                   {{"version", "version, compiler, build type"}});
  line.add({"--json", "", "print one JSON document"}, json);
  return line;
}

}  // namespace

ExitCode cmd_version(const Args& arguments, const protocols::ProtocolCatalog&, Environment& env) {
  bool json = false;
  CommandLine line = version_command_line(json);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  if (json) {
    const Json document = {
        {"sim", sim_version()}, {"compiler", compiler_text()}, {"build", build_text()}};
    env.out << document.dump(2) << '\n';
  } else {
    env.out << "sim " << sim_version() << "  (" << compiler_text() << ", " << build_text() << ")\n";
  }
  return ExitCode::ok;
}

std::string version_help() {
  bool json = false;
  return version_command_line(json).help();
}

}  // namespace ordeal::tools
