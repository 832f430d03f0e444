#include "tools/core/support/usage_error.hpp"

namespace ordeal::tools {

ExitCode report_usage_error(const UsageError& error, const std::string& usage, const Style& style,
                            Environment& env) {
  std::string text =
      list_item_line(style.painted(Tint::bad, "error[" + error.code + "]:") + ' ', error.text);
  if (!usage.empty()) text += list_item_line("  usage: ", usage);
  env.err << text;  // no `for_terminal()`: echo the user's input verbatim
  return ExitCode::usage;
}

}  // namespace ordeal::tools
