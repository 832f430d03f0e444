#include "tools/commands/shrink/counterexample_json.hpp"

#include <nlohmann/json.hpp>

#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {

Json counterexample_json(const CounterexampleFile& found) {
  const ShrinkResult& result = found.counterexample;
  Json faults = Json::array(), steps = Json::array(), overrides = Json::object();
  for (const auto& fault : result.scenario.faults) faults.push_back(fault_text(fault));
  for (const Step& step : result.scenario.steps) steps.push_back(step_text(step));
  for (const auto& [name, value] : result.scenario.overrides) overrides[name] = value;
  Json json = {{"file", found.file},        {"minimal", result.is_minimal},
               {"candidates", result.runs}, {"nodes", result.scenario.nodes},
               {"faults", faults},          {"steps", steps},
               {"overrides", overrides},    {"run", to_json(result.record)}};
  json["changed_settings"] = Json::object();
  for (const auto& [name, original, value] : result.changed_settings)
    json["changed_settings"][name] = {{"original", original}, {"value", value}};
  for (const sim::process::ThreadPause& pause : result.scenario.thread_pauses) {
    json["thread_pauses"].push_back({{"node", pause.node},
                                     {"at_ns", pause.at.count()},
                                     {"for_ns", pause.length.count()},
                                     {"site", pause.site}});
  }
  if (!result.pause_report.empty()) json["thread_pause_report"] = result.pause_report;
  if (result.losses.total != 0) json["disk_losses"] = losses_json(result.losses);
  return json;
}

Json losses_json(const DiskLosses& losses) {
  Json changes = Json::array();
  for (const auto& [node, cut_at, event, change] : losses.listed) {
    changes.push_back({{"node", node},
                       {"cut_ns", cut_at.time_since_epoch().count()},
                       {"made_ns", change.made_at.count()},
                       {"kind", boost::describe::enum_to_string(change.kind, "")},
                       {"path", change.path},
                       {"renamed_from", change.renamed_from},
                       {"begin", change.begin},
                       {"end", change.end}});
  }
  return {{"total", losses.total}, {"minimal", losses.is_minimal}, {"changes", changes}};
}

}  // namespace ordeal::tools
