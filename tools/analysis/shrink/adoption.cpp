#include "tools/analysis/shrink/adoption.hpp"

#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/analysis/shrink/renaming.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

// Edited faults and conditions are not adopted, so a replay must still notice them.
void restore_unadopted_hashes(const RegressionGuard& former, RegressionGuard& guards) {
  std::erase_if(guards.source_keys, [](const auto& entry) { return !is_system_key(entry.first); });
  for (const auto& entry : former.source_keys) {
    if (!is_system_key(entry.first)) guards.source_keys.insert(entry);
  }
}

Renaming adopted_commands(const Scenario& regression, const SourceEdits& edits) {
  if (!contains(edits.keys(), kCommandsKey)) return {};
  return find_renamed_commands(original_or_saved(regression).workload, edits.source().workload);
}

}  // namespace

Result<Adoption> adopt_source_edits(const Scenario& regression) {
  const RegressionGuard& former = *regression.guards;
  const std::optional<SourceEdits> edits = SourceEdits::load(regression, {});
  const auto error = [&](const std::string& problem) {
    return Error{ExitCode::invalid_file, regression.location.file + ": " + problem};
  };
  if (!edits && !former.source.empty())
    return error("the scenario " + former.source +
                 " is missing or invalid; correct or remove guards.source");
  Adoption adoption{regression, {}};
  if (edits) {
    std::optional<Scenario> edited = edits->apply(edits->keys());
    adoption.is_whole_source = !edited;
    if (!edited) edited = edits->whole_source();
    if (!edited)
      return error("its faults do not fit " + edits->file() +
                   "; edit them, or keep the failure again");
    adoption.regression = std::move(*edited);
    adoption.changes = edits->keys();
    adoption.renamed_commands = adopted_commands(regression, *edits);
    record_source(adoption.regression, edits->file(), folder_of_file(regression));
    record_stated_settings(adoption.regression, edits->source());
  }
  RegressionGuard& guards = *adoption.regression.guards;
  if (adoption.is_whole_source) guards.rate = {};
  if (!adoption.is_whole_source) restore_unadopted_hashes(former, guards);
  if (adoption.changes.empty() && guards.source_keys != former.source_keys)
    adoption.changes.emplace_back("guards.source_keys");
  // Unchanged programs no longer imply that the saved run fails.
  if (!adoption.changes.empty() || regression.is_repaired) guards.binaries.clear();
  if (adoption.regression.known_failures.size() > regression.known_failures.size())
    adoption.changes.emplace_back("known_failures");
  if (guards.source != former.source) {
    adoption.is_guessed_source = edits->is_edited();
    adoption.changes.emplace_back("guards.source");
  }
  record_names(adoption.regression);
  adoption.is_changed = regression.is_repaired || !adoption.changes.empty();
  return adoption;
}

}  // namespace ordeal::tools
