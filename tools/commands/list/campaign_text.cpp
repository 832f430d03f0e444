#include "tools/commands/list/campaign_text.hpp"

#include <nlohmann/json.hpp>

#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/utc_text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kSweepsShown = 20;

std::string utc_minute(const Json& unix_ms) {
  const std::chrono::seconds since(unix_ms.get<std::int64_t>() / 1000);
  return utc_text(std::chrono::sys_seconds(since), "%Y-%m-%d %H:%M");
}

std::string sweep_line(const Json& sweep) {
  std::string counts;
  for (const char* verdict : {"pass", "violation", "inconclusive", "broken"}) {
    if (sweep[verdict] != 0) counts += "   " + grouped(sweep[verdict]) + ' ' + verdict;
  }
  if (sweep["status"] != "finished") counts += "   (" + sweep["status"].get<std::string>() + ')';
  return hanging("  " + utc_minute(sweep["started_ms"]) + "  ",
                 sweep["scenario"].get<std::string>() + counts);
}

std::string failure_lines(const Json& failure) {
  const std::string code = failure["code"];
  return hanging("  " + failure["scenario"].get<std::string>() + "  ",
                 (code.empty() ? failure["verdict"].get<std::string>() : code) + "  " +
                     counted(failure["runs"], "run") + " in " +
                     counted(failure["sweeps"], "sweep") +
                     (failure["is_expected"] != 0 ? ", as expected" : "")) +
         hanging("    ", "seed " + failure["first_seed"].get<std::string>() + ": " +
                             failure["title"].get<std::string>()) +
         "    first seen " + utc_minute(failure["first_seen_ms"]) + ", last seen " +
         utc_minute(failure["last_seen_ms"]) + '\n';
}

}  // namespace

std::string campaign_text(const Json& campaign) {
  const Json& sweeps = campaign["sweeps"];
  std::string text = counted(campaign["total"]["runs"], "run") + " in " +
                     counted(campaign["total"]["sweeps"], "sweep") +
                     (sweeps.size() > kSweepsShown ? "; the latest" : "") + " (times in UTC):\n";
  for (std::size_t i = 0; i < std::min(sweeps.size(), kSweepsShown); ++i)
    text += sweep_line(sweeps[i]);
  if (!campaign["failures"].empty()) text += "\nFailures by cause:\n";
  for (const Json& failure : campaign["failures"]) text += failure_lines(failure);
  return text;
}

}  // namespace ordeal::tools
