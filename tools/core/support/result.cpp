#include "tools/core/support/result.hpp"

#include "tools/core/support/style.hpp"

namespace ordeal::tools {

Error usage_error(std::string code, std::string message) {
  return {ExitCode::usage, std::move(message), std::move(code), true};
}

// Does not call for_terminal(), so that the user's input is echoed verbatim.
std::string error_text(const Error& error, const Style& style, const std::string& usage) {
  if (error.message.empty()) return "";
  const std::string lead = error.code.empty() ? "error:" : "error[" + error.code + "]:";
  return list_item_line(style.painted(Tint::bad, lead) + ' ', error.message) +
         (error.shows_usage && !usage.empty() ? list_item_line("  usage: ", usage) : "");
}

}  // namespace ordeal::tools
