#include <nlohmann/json.hpp>

#include "checkers/formats/read_history.hpp"
#include "checkers/registry/checker_names.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tools/analysis/campaign/campaign.hpp"
#include "tools/commands/list/campaign_text.hpp"
#include "tools/commands/list/model_difference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/list_topics.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/sqlite.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Lists the supported consistency models, each with the weaker models that it directly implies.
ListEntries lattice_entries() {
  ListEntries entries;
  for (const checkers::LatticeSpec& model : checkers::lattice()) {
    ListEntry entry{std::string(model.name), std::string(model.about)};
    if (!model.implies.empty()) entry.parts.push_back({"implies", joined(model.implies, ", ")});
    entries.push_back(std::move(entry));
  }
  return entries;
}

// Prints the lattice, one model, or the difference between two. Models may be given by aliases.
Result<ExitCode> list_lattice(Invocation call) {
  const ListEntries entries = lattice_entries();
  Args& names = call.positionals;
  for (std::string& name : std::span(names).subspan(1)) {
    name = std::string(checkers::registered_name(name));
    ORDEAL_TRY(check_entry("lattice", name, entries));
  }
  if (names.size() < 3) return print_entries(call, entries);
  const Style style = style_for(call.env, "never", false);
  call.env.out << (call.has(flag::kJson)
                       ? json_document("sim-list",
                                       {{"lattice", difference_json(names[1], names[2])}})
                       : for_terminal(style, difference_text(style, names[1], names[2])));
  return ExitCode::ok;
}

Result<ExitCode> list_runs(const Invocation& call) {
  Environment& env = call.env;
  const std::string runs = runs_folder(call.value(flag::kRunsDir), env);
  const std::string scenario = call.positionals.size() == 2 ? call.positionals[1] : "";
  try {
    const Json campaign = read_campaign(runs, scenario);
    if (campaign["sweeps"].empty()) {
      return Error{ExitCode::not_found,
                   "no run" + (scenario.empty() ? "" : " of " + scenario) + " is recorded in " +
                       runs + "; `sim run` and `sim fuzz` record theirs, except with --keep none"};
    }
    env.out << (call.has(flag::kJson)
                    ? json_document("sim-campaign", campaign)
                    : for_terminal(style_for(env, "never", false), campaign_text(campaign)));
  } catch (const SqliteError& error) {
    return Error{ExitCode::invalid_file,
                 "cannot read the campaign in " + runs + ": " + error.what()};
  }
  return ExitCode::ok;
}

}  // namespace

Result<ExitCode> cmd_list(const Invocation& call) {
  if (call.positionals[0] == "runs") return list_runs(call);
  if (call.positionals[0] == "lattice") return list_lattice(call);
  return print_entries(call, entries_of(checkers::history_formats()));
}

}  // namespace ordeal::tools
