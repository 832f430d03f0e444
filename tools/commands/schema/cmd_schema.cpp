#include <nlohmann/json.hpp>

#include "tools/commands/schema/schema.hpp"
#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {

Result<ExitCode> cmd_schema(const Invocation& call) {
  call.env.out << scenario_schema(call.specs).dump(1, ' ', false, Json::error_handler_t::replace)
               << '\n';
  return ExitCode::ok;
}

}  // namespace ordeal::tools
