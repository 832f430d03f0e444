#include "tools/analysis/shrink/regression_source.hpp"

#include <algorithm>

#include "tools/analysis/shrink/fault_model.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
#include "tools/analysis/shrink/own_values.hpp"
#include "tools/analysis/shrink/renaming.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// `sim fuzz` draws the settings that its scenario does not state.
void update_fixed_settings(const Scenario& source, const std::vector<std::string>& edited,
                           DrawConstraints& drawn) {
  for (const protocols::SettingSpec& setting : source.backend->spec().settings) {
    const std::string path = setting_path(setting.name);
    if (!contains(edited, path)) continue;
    std::erase(drawn.fixed, path);
    drawn.settings.erase(setting.name);
    if (contains(source.stated_settings, setting.name)) drawn.fixed.push_back(path);
  }
}

// Returns true if `key` is a phase that is longer in `source` than in `copy`. A fix may need that.
bool is_longer_phase(const std::string& key, const Scenario& source, const Scenario& copy) {
  if (key == kRunTimeKey) return source.run_time > copy.run_time;
  return key == kRecoveryTimeKey && std::pair(longest_recovery(source), source.recovery_time) >
                                        std::pair(longest_recovery(copy), copy.recovery_time);
}

// Reloading loses the source locations, so the unaffected sections are copied.
std::optional<Scenario> copy_keys(Scenario scenario, const Scenario& source,
                                  std::vector<std::string> keys, const Renaming& groups) {
  if (scenario.workload.is_script_only()) std::erase(keys, kCommandsKey);
  if (keys.empty() && groups.empty()) return scenario;
  const std::optional<RegressionGuard> guards = std::exchange(scenario.guards, {});
  Value tree = tree_of(scenario);
  rename_groups(groups, tree);
  copy_tree_keys(tree_of(source), keys, tree);
  std::optional<Scenario> result = load_edited_tree(tree, scenario);
  if (!result) return std::nullopt;
  result->guards = guards;
  if (result->drawn) update_fixed_settings(source, keys, *result->drawn);
  if (groups.empty()) {
    result->checks = scenario.checks;
    result->faults = scenario.faults;
  }
  return result;
}

// Returns `scenario` with the values of `from` for those of `keys` that fit.
Scenario copy_fitting_keys(Scenario scenario, const Scenario& from,
                           const std::vector<std::string>& keys) {
  if (const auto all = copy_keys(scenario, from, keys, {})) return *all;
  for (const std::string& key : keys)
    scenario = copy_keys(scenario, from, {key}, {}).value_or(scenario);
  return scenario;
}

// Returns `scenario` with those sections of `from` that `paths` lead into and that tracked_keys()
// leaves out, such as `faults` and `fuzz`. The checks stay. Returns nullopt if the result is
// invalid.
std::optional<Scenario> copy_untracked_sections(const Scenario& scenario, const Scenario& from,
                                                const std::vector<std::string>& paths) {
  Value tree = tree_of(scenario);
  const Value sections = tree_of(from);
  std::set<std::string> skipped = {"check"};
  for (const auto& [path, value] : tracked_keys(sections)) skipped.insert(path.front());
  for (const std::string& path : paths) {
    const std::string name = path.substr(0, path.find('.'));
    if (skipped.insert(name).second) set_key(tree, KeyPath{name}, sections.find(name));
  }
  return reload_scenario_text(flow_text(tree), scenario.backend->spec());
}

// The section `fuzz` of `drawn` lacks the workload that was drawn. If the regression guards no
// checker, any will do, because new draws leave it out.
void offer_workload_of(const Scenario& drawn, FuzzOptions& fuzz) {
  const auto& suitable = find_workload(drawn.workload.kind)->checkers;
  if (suitable.empty()) return;
  const auto guarded = std::ranges::find_if(drawn.checks, &Check::is<HistoryCheck>);
  fuzz.workloads[drawn.workload.kind] =
      guarded != drawn.checks.end() ? guarded->name : std::string(suitable.front());
}

// Returns `key` with the new name of its group.
std::string renamed_key(const Renaming& groups, const std::string& key) {
  KeyPath path = split_at(key, '.');
  if (path.size() > 1 && path[0] == "nodes" && groups.contains(path[1]))
    path[1] = groups.at(path[1]);
  return joined(path, ".");
}

// Returns the keys of `source` that differ from those that the regression has recorded.
std::vector<std::string> changed_keys(const Scenario& regression, const Scenario& source,
                                      const Renaming& groups) {
  KeyTexts recorded;
  for (const auto& [key, hash] : regression.guards->source_keys)
    recorded[renamed_key(groups, key)] = hash;
  return differing_keys(recorded, hash_keys(source));
}

// A regression follows a changed default. If the source now states the former one, that is an edit,
// although the hash of the value is the same.
void add_former_defaults(const Scenario& regression, const Scenario& source,
                         std::vector<std::string>& keys) {
  if (!has_changed_settings(regression)) return;
  const Scenario& original = original_or_saved(regression);
  for (const std::string& key : differing_keys(original, source)) {
    for (const protocols::SettingSpec& setting : regression.backend->spec().settings) {
      if (key.ends_with(".settings." + setting.name) && !contains(keys, key) &&
          original.settings.at(setting.name) == setting.default_value)
        keys.push_back(key);
    }
  }
}

// Applies an option that `original` already has. Returns false if it does not fit `scenario`.
bool apply_set(const std::string& set, const Scenario& original, const Renaming& groups,
               Scenario& scenario) {
  SetOption option;
  if (!read_set_option(set, option)) return false;
  if (contains({"guards", "faults", "steps", "override", "seeds"},
               split_at(option.path, '.').front()))
    return true;
  // The value in `original` has its relative paths resolved.
  if (const KeyTexts own = key_texts(tree_of(original)); own.contains(option.path))
    option.value = own.at(option.path);
  option.path = renamed_key(groups, option.path);
  const Document document(SourceText("-", resolved_text(scenario)), {option});
  if (document.error_count() != 0) return false;
  std::optional<Scenario> result = load_edited_tree(document.root(), scenario);
  if (result) scenario = std::move(*result);
  return result.has_value();
}

// Returns a nearby scenario with all recorded keys, or else the closest one that has most of them
// and like faults.
std::optional<Scenario> find_moved_source(const Scenario& regression) {
  const std::map<std::string, std::string>& recorded = regression.guards->source_keys;
  const std::set<std::string> kinds = listed_fault_kinds(original_or_saved(regression));
  // The parent of a folder that also held the source may be outside the project.
  const bool was_above = regression.guards->source.starts_with("../");
  std::optional<Scenario> closest;
  std::size_t fewest = (recorded.size() + 1) / 2;
  for (const auto& file : scenarios_with_like_nodes(
           tree_of(regression), folder_of_file(regression) / (was_above ? ".." : "."))) {
    const std::optional<Scenario> other = reload_scenario(file, regression.backend->spec());
    if (!other) continue;
    const Renaming groups = find_renamed_groups(tree_of(regression), tree_of(*other));
    const std::size_t differences = changed_keys(regression, *other, groups).size();
    if (differences == 0) return other;
    if (std::ranges::includes(kinds, listed_fault_kinds(*other)) && differences < fewest &&
        (other->variant.empty() || other->variant == regression.variant)) {
      closest = other;
      fewest = differences;
    }
  }
  return closest;
}

std::optional<Scenario> load_source(const Scenario& regression) {
  if (regression.guards->source.empty()) return std::nullopt;
  std::error_code ignored;
  const std::filesystem::path file =
      std::filesystem::proximate(folder_of_file(regression) / regression.guards->source, ignored);
  return std::filesystem::exists(file, ignored) ? reload_scenario(file, regression.backend->spec())
                                                : find_moved_source(regression);
}

// Returns `source` with the faults of the original scenario or, if they do not fit, with random
// faults of the saved kinds. Returns nullopt if those do not fit either.
std::optional<Scenario> with_faults_of(const Scenario& regression, Scenario source) {
  const auto validated = [&] {
    return reload_scenario_text(resolved_text(source), source.backend->spec());
  };
  const Scenario& original = original_or_saved(regression);
  source.faults = original.faults;
  source.random_faults = original.random_faults;
  source.each_fault = original.each_fault;
  if (std::optional<Scenario> result = validated(); result && has_faults(*result)) return result;
  const std::set<std::string> kinds = listed_fault_kinds(regression);
  sim::RandomFaults random;
  random.id = "1";
  random.kinds = {kinds.begin(), kinds.end()};
  random.every_min = source.run_time / 8;
  random.every_max = source.run_time / 2;
  random.lasts_min = source.run_time / 20;
  random.lasts_max = source.run_time / 4;
  random.minority_down = source.nodes.size() >= 3;
  source.faults.clear();
  source.each_fault.reset();
  source.random_faults = {random};
  return validated();
}

void adopt_known_failures(Scenario& regression, const Scenario& source) {
  std::vector<KnownFailure>& entries = regression.known_failures;
  const FailurePattern& guarded = regression.guards->breaks;
  if (guarded.code.empty()) return;  // A pattern by hand does not identify the bug's entry.
  std::vector<KnownFailure> added = source.known_failures;
  std::set<std::string> kinds;
  for (const KnownFailure& known : added) {
    if (has_fault_like(regression, known.needs)) kinds.insert(known.needs);
  }
  exclude_from_known(guarded.literal_key(), kinds, added);
  for (const KnownFailure& known : added) {
    const auto is_same = [&](const KnownFailure& own) {
      return own.pattern == known.pattern && own.needs == known.needs;
    };
    if (std::ranges::none_of(entries, is_same)) entries.push_back(known);
  }
}

}  // namespace

bool has_faults(const Scenario& scenario) {
  return !listed_fault_kinds(scenario).empty() || !scenario.random_faults.empty();
}

void record_source(Scenario& regression, const std::filesystem::path& file,
                   const std::filesystem::path& folder, const std::string& former_text) {
  const protocols::ProtocolSpec& spec = regression.backend->spec();
  std::optional<Scenario> loaded = reload_scenario(file, spec);
  if (loaded && !loaded->guards) {
    if (auto former = reload_scenario_text(former_text, spec, loaded->location.file))
      loaded = former;
  }
  if (!loaded || (loaded->guards && loaded->guards->source.empty())) return;
  const std::filesystem::path source = loaded->guards
                                           ? folder_of_file(*loaded) / loaded->guards->source
                                           : std::filesystem::path(loaded->location.file);
  const auto relative_to = [&](const std::filesystem::path& base) {
    std::error_code ignored;
    return std::filesystem::relative(std::filesystem::absolute(source),
                                     std::filesystem::absolute(base / "."), ignored)
        .string();
  };
  if (relative_to(".").starts_with("../") && relative_to(folder).starts_with("../../")) return;
  regression.guards->source = relative_to(folder);
  regression.guards->source_keys =
      loaded->guards ? loaded->guards->source_keys : hash_keys(*loaded);
}

std::optional<SourceEdits> SourceEdits::load(const Scenario& regression,
                                             const std::vector<std::string>& sets) {
  std::optional<Scenario> source = load_source(regression);
  if (!source) return std::nullopt;
  return SourceEdits(regression, std::move(*source), sets);
}

SourceEdits::SourceEdits(const Scenario& regression, Scenario source,
                         const std::vector<std::string>& sets)
    : regression_(regression), source_(std::move(source)) {
  renamed_groups_ = find_renamed_groups(tree_of(regression), tree_of(source_));
  if (!regression.guards->source_keys.empty())
    keys_ = changed_keys(regression, source_, renamed_groups_);
  add_former_defaults(regression, source_, keys_);
  is_edited_ = !keys_.empty();
  if (!is_edited_) return;
  if (regression.traits().runs_processes) {
    unclear_keys_ = move_own_values(regression, source_);
    for (const std::string& key : withdrawn_counts(regression, source_, renamed_groups_)) {
      if (!contains(keys_, key)) keys_.push_back(key);
    }
  }
  // The failure may have been found with `--set`, and a fix may have been made in the regression.
  const Scenario& original = original_or_saved(regression);
  std::vector<std::string> own = differing_keys(original, source_);
  std::erase_if(own, [&](const std::string& key) {
    return contains(keys_, key) ||
           (has_faults(source_) && (key.ends_with(".count") || key.starts_with("time.")));
  });
  if (renamed_groups_.empty()) source_ = copy_fitting_keys(source_, original, own);
  for (const std::string& set : sets) {
    if (!apply_set(set, original, renamed_groups_, source_)) unfit_sets_.push_back(set);
  }
  remove_current_keys();
}

// The user may have repeated an edit in both copies.
void SourceEdits::remove_current_keys() {
  std::set<std::string> outdated;
  for (const Scenario* copy : {&regression_, regression_.guards->original.get()}) {
    if (copy == nullptr) continue;
    Value tree = tree_of(*copy);
    rename_groups(renamed_groups_, tree);
    for (const std::string& key : differing_keys(key_texts(tree), key_texts(tree_of(source_))))
      outdated.insert(key);
  }
  for (const auto& [old_name, new_name] : renamed_groups_)
    outdated.insert("nodes." + new_name + ".name");
  if (original_or_saved(regression_).workload.kind != source_.workload.kind)
    outdated.erase(kCommandsKey);
  std::erase_if(keys_, [&](const std::string& key) {
    return !outdated.contains(key) ||
           !(is_system_key(key) || is_longer_phase(key, source_, original_or_saved(regression_)));
  });
}

std::optional<Scenario> SourceEdits::with_moved_programs() const {
  Value copy = tree_of(regression_), tree = tree_of(source_);
  rename_groups(renamed_groups_, copy);
  const std::map<KeyPath, Value> before = tracked_keys(copy);
  std::vector<std::string> moved;
  for (const auto& [path, value] : tracked_keys(tree)) {
    const bool is_command = contains({"command", "exec", "entrypoint"}, path.back());
    if (!is_command || !contains(keys_, joined(path, ".")) || !before.contains(path)) continue;
    if (const auto command = with_moved_program(before.at(path), value, folder_of_file(source_))) {
      set_key(tree, path, &*command);
      moved.push_back(joined(path, "."));
    }
  }
  if (moved.empty()) return std::nullopt;
  const auto source = reload_scenario_text(flow_text(tree), source_.backend->spec());
  SourceEdits edits = *this;
  edits.source_ = source.value_or(source_);  // The old flags may name a group that is gone.
  edits.source_.known_failures.clear();
  return edits.apply(moved);
}

std::optional<Scenario> SourceEdits::apply(const std::vector<std::string>& keys) const {
  const Renaming groups = keys.empty() ? Renaming() : renamed_groups_;
  std::vector<std::string> saved_keys = keys;  // The shrinker has chosen the length of that run.
  std::erase(saved_keys, kRunTimeKey);
  if (!is_longer_phase(kRecoveryTimeKey, source_, regression_))
    std::erase(saved_keys, kRecoveryTimeKey);
  std::optional<Scenario> result = copy_keys(regression_, source_, saved_keys, groups);
  if (!result) return std::nullopt;
  if (std::shared_ptr<const Scenario>& original = result->guards->original) {
    const std::optional<Scenario> edited = copy_keys(*original, source_, keys, groups);
    if (!edited) return std::nullopt;
    original = std::make_shared<Scenario>(*edited);
  }
  rename_patterns(groups, find_renamed_tests(tree_of(regression_), tree_of(*result)), *result);
  if (contains(keys, kCommandsKey))
    rename_commands(original_or_saved(regression_).workload, source_.workload, *result);
  adopt_known_failures(*result, source_);
  return result;
}

std::optional<Scenario> SourceEdits::whole_source() const {
  std::optional<Scenario> whole = source_;
  if (!has_faults(source_) && has_faults(regression_)) whole = with_faults_of(regression_, source_);
  if (!whole) return std::nullopt;
  whole->name = regression_.name;
  whole->about = regression_.about;
  whole->location = regression_.location;
  whole->seeds.last = whole->seeds.first;
  whole->expect = {};
  whole->focus.reset();
  if (whole->traits().runs_processes) whole->drawn = original_or_saved(regression_).drawn;
  whole->known_failures.clear();
  for (Step& step : whole->steps) step.result.is_any = true;
  if (!regression_.traits().runs_processes) whole->checks = regression_.checks;
  std::erase_if(whole->checks, [&](const Check& check) {
    return !check.is<AllPropertiesCheck>() &&
           !std::ranges::contains(regression_.checks, check.name, &Check::name);
  });
  RegressionGuard guards = *regression_.guards;
  guards.original = std::make_shared<Scenario>(*whole);
  if (has_faults(source_)) guards.idle_faults.clear();
  std::erase_if(guards.reached, [](const FailureCondition& condition) {
    return condition.kind == FailureCondition::Kind::fault;
  });
  whole->guards = guards;
  whole->known_failures = regression_.known_failures;
  rename_patterns(renamed_groups_, find_renamed_tests(tree_of(regression_), tree_of(source_)),
                  *whole);
  rename_commands(original_or_saved(regression_).workload, source_.workload, *whole);
  adopt_known_failures(*whole, source_);
  return whole;
}

std::optional<Scenario> fuzzed_scenario(const Scenario& regression,
                                        std::vector<std::string> fixed) {
  const Scenario& original = *regression.guards->original;
  if (!original.drawn) return std::nullopt;
  if (!original.traits().runs_processes) return original;
  std::optional<Scenario> source = load_source(regression);
  if (!source) return std::nullopt;
  move_own_values(regression, *source);
  fixed.insert(fixed.end(), original.drawn->fixed.begin(), original.drawn->fixed.end());
  const auto is_fixed = [&](const std::string& key) {
    return std::ranges::any_of(
        fixed, [&](const std::string& path) { return (key + '.').starts_with(path + '.'); });
  };
  // A key of the system that is neither drawn nor edited differs because of `--set`, or of a fix in
  // the regression.
  const std::vector<std::string> edited = changed_keys(regression, *source, {});
  std::vector<std::string> own = differing_keys(original, *source);
  std::erase_if(own, [&](const std::string& key) {
    const bool is_drawn = key.ends_with(".count") || key.starts_with("settings.") ||
                          key == "clients.timeout" || key == "clients.per_node" ||
                          key == kCommandsKey;
    return !is_fixed(key) && (!is_system_key(key) || is_drawn || contains(edited, key));
  });
  source = copy_untracked_sections(copy_fitting_keys(*source, original, own), original, fixed);
  if (!source) return std::nullopt;
  if (source->workload.kind == original.workload.kind) {
    source->checks = original.checks;
  } else if (std::ranges::any_of(fixed,
                                 [](const auto& path) { return path.starts_with("fuzz"); })) {
    offer_workload_of(original, source->fuzz);
  }
  source->drawn = original.drawn;
  return source;
}

}  // namespace ordeal::tools
