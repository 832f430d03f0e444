#include <nlohmann/json.hpp>

#include "tools/commands/schema/schema.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"

namespace ordeal::tools {
namespace {

CommandLine schema_command_line() {
  return CommandLine("schema", "schema",
                     "prints the JSON Schema (draft-07) of scenario files, with which editors "
                     "complete and check them. It covers the protocols of this program.",
                     {{"schema >scenario.schema.json", "save it for an editor"}});
}

}  // namespace

ExitCode cmd_schema(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env) {
  CommandLine line = schema_command_line();
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  env.out << scenario_schema(specs).dump(1, ' ', false, Json::error_handler_t::replace) << '\n';
  return ExitCode::ok;
}

std::string schema_help() { return schema_command_line().help(); }

}  // namespace ordeal::tools
