#include "tools/analysis/shrink/regression_source.hpp"

#include <algorithm>
#include <span>

#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
#include "tools/analysis/shrink/renaming.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::filesystem::path folder_of_file(const Scenario& scenario) {
  return std::filesystem::path(scenario.location.file).parent_path();
}

Value tree_of(const Scenario& scenario) {
  return Document(SourceText("-", resolved_text(scenario)), {}).root();
}

using KeyPath = std::vector<std::string>;

// Returns the key of an item of a map, or the name of a node group. Empty for other items.
std::string item_name(const Value& parent, std::size_t index) {
  if (parent.is_map()) return parent.keys[index].text;
  const Value* name = parent.items[index].find("name");
  return name != nullptr ? name->text : "";
}

void add_leaves(const Value& value, const KeyPath& path, std::map<KeyPath, Value>& leaves) {
  if (value.items.empty() || item_name(value, 0).empty()) return void(leaves[path] = value);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    KeyPath inner = path;
    inner.push_back(item_name(value, i));
    add_leaves(value.items[i], inner, leaves);
  }
}

// The sections that describe the conditions of a run. A saved run keeps its own.
std::vector<std::string> condition_sections() {
  return {"network", "disk", "clocks", "workload", "time"};
}

// Returns the innermost keys of the sections that describe the system, and the conditions.
std::map<KeyPath, Value> tracked_keys(const Value& scenario) {
  std::map<KeyPath, Value> leaves;
  for (const Key* key : scenario.keys_among(
           {"nodes", "clients", "tests", "settings", "project", "source_root", "compose"}))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  for (const Key* key : scenario.keys_among(condition_sections()))
    add_leaves(*scenario.find(key->text), {key->text}, leaves);
  return leaves;
}

std::map<std::string, std::string> key_texts(const Value& scenario) {
  std::map<std::string, std::string> texts;
  for (const auto& [path, value] : tracked_keys(scenario))
    texts[joined(path, ".")] = flow_text(value);
  return texts;
}

std::vector<std::string> differing_keys(const std::map<std::string, std::string>& a,
                                        const std::map<std::string, std::string>& b) {
  std::map<std::string, std::string> differing;
  std::ranges::set_symmetric_difference(a, b, std::inserter(differing, differing.end()));
  std::vector<std::string> keys;
  for (const auto& [key, text] : differing) keys.push_back(key);
  return keys;
}

// The entry of `guards.source_keys` for the whole scenario, with its faults and its workload.
constexpr const char* kWholeScenario = "scenario";

// The hashes do not depend on the working directory.
std::map<std::string, std::string> hash_keys(Scenario source) {
  relocate(source, folder_of_file(source) / ".");
  std::map<std::string, std::string> hashes = key_texts(tree_of(source));
  hashes[kWholeScenario] = comparable_text(source);
  for (auto& [key, text] : hashes) text = sim::digest_text(sim::hash_bytes(text));
  return hashes;
}

// Sets the key at `path` below `parent`, or removes it if `value` is null.
void set_key(Value& parent, std::span<const std::string> path, const Value* value) {
  std::size_t index = 0;
  while (index < parent.items.size() && item_name(parent, index) != path.front()) ++index;
  if (index == parent.items.size()) {
    if (value == nullptr) return;
    Value& added = parent.items.emplace_back();
    if (parent.is_list()) {
      Value name;
      name.text = path.front();
      set_key(added, KeyPath{"name"}, &name);
    } else {
      parent.kind = Value::Kind::map;
      parent.keys.push_back({path.front(), {}});
    }
  }
  Value& item = parent.items[index];
  if (path.size() > 1) {
    set_key(item, path.subspan(1), value);
  } else {
    item = value != nullptr ? *value : Value();
  }
  // A group without a name is gone, as is a map without keys.
  if (value != nullptr || (!item.items.empty() && !item_name(parent, index).empty())) return;
  parent.items.erase(parent.items.begin() + static_cast<std::ptrdiff_t>(index));
  if (parent.is_map()) parent.keys.erase(parent.keys.begin() + static_cast<std::ptrdiff_t>(index));
}

// Reloading loses the source locations, so the unaffected sections are copied.
std::optional<Scenario> copy_keys(Scenario scenario, const Scenario& source,
                                  const std::vector<std::string>& keys, const Renaming& groups) {
  if (keys.empty()) return scenario;
  const std::optional<RegressionGuard> guards = std::exchange(scenario.guards, {});
  Value tree = tree_of(scenario);
  rename_groups(groups, tree);
  const std::map<KeyPath, Value> edited = tracked_keys(tree_of(source));
  for (const auto& [path, value] : tracked_keys(tree)) {
    if (contains(keys, joined(path, ".")) && !edited.contains(path)) set_key(tree, path, nullptr);
  }
  for (const auto& [path, value] : edited) {
    if (contains(keys, joined(path, "."))) set_key(tree, path, &value);
  }
  std::optional<Scenario> result = reload_scenario_text(flow_text(tree), scenario.backend->spec());
  if (!result) return std::nullopt;
  result->guards = guards;
  result->location = scenario.location;
  result->known_failures = scenario.known_failures;
  if (groups.empty()) {
    result->checks = scenario.checks;
    result->faults = scenario.faults;
  }
  return result;
}

const Scenario& original_or_saved(const Scenario& regression) {
  return regression.guards && regression.guards->original ? *regression.guards->original
                                                          : regression;
}

// Returns `scenario` with the values of `from` for those of `keys` that fit.
Scenario copy_fitting_keys(Scenario scenario, const Scenario& from,
                           const std::vector<std::string>& keys) {
  if (const auto all = copy_keys(scenario, from, keys, {})) return *all;
  for (const std::string& key : keys)
    scenario = copy_keys(scenario, from, {key}, {}).value_or(scenario);
  return scenario;
}

// `original` already has the option, with its relative paths resolved.
void apply_if_fitting(const std::string& set, const Scenario& original, Scenario& scenario) {
  SetOption option;
  if (!read_set_option(set, option)) return;
  if (key_texts(tree_of(original)).contains(option.path) &&
      key_texts(tree_of(scenario)).contains(option.path)) {
    scenario = copy_fitting_keys(scenario, original, {option.path});
    return;
  }
  const Document document(SourceText("-", resolved_text(scenario)), {option});
  const Value tree = document.nested(tree_of(scenario), {"faults", "steps", "override"}).root();
  std::optional<Scenario> result = reload_scenario_text(flow_text(tree), scenario.backend->spec());
  if (!result) return;
  result->location = scenario.location;
  result->known_failures = scenario.known_failures;
  scenario = std::move(*result);
}

// Returns a nearby scenario with all recorded keys, or the only one with most and with like faults.
std::optional<Scenario> find_moved_source(const Scenario& regression) {
  const std::map<std::string, std::string>& recorded = regression.guards->source_keys;
  const std::set<std::string> kinds = listed_fault_kinds(original_or_saved(regression));
  // The parent of a folder that also held the source may be outside the project.
  const bool was_above = regression.guards->source.starts_with("../");
  std::vector<Scenario> matches;
  for (const auto& file : scenarios_with_like_nodes(
           tree_of(regression), folder_of_file(regression) / (was_above ? ".." : "."))) {
    const std::optional<Scenario> other = reload_scenario(file, regression.backend->spec());
    if (!other) continue;
    const std::size_t differences = differing_keys(recorded, hash_keys(*other)).size();
    if (differences == 0) return other;
    if (std::ranges::includes(kinds, listed_fault_kinds(*other)) &&
        2 * differences < recorded.size())
      matches.push_back(*other);
  }
  return matches.size() == 1 ? std::optional(matches.front()) : std::nullopt;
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
  const auto literal = [](std::string text) {
    for (std::size_t at = 0; (at = text.find("\\*", at)) != std::string::npos;) text.erase(at++, 1);
    return text;
  };
  exclude_from_known(
      {guarded.code, literal(guarded.check), literal(guarded.subject), literal(guarded.cause)},
      kinds, added);
  for (const KnownFailure& known : added) {
    const auto is_same = [&](const KnownFailure& own) {
      return own.pattern == known.pattern && own.needs == known.needs;
    };
    if (std::ranges::none_of(entries, is_same)) entries.push_back(known);
  }
}

}  // namespace

std::string comparable_text(Scenario scenario) {
  scenario.name.clear();
  scenario.about.clear();
  scenario.seeds = {};
  scenario.expect = {};
  scenario.known_failures.clear();
  return resolved_text(scenario);
}

bool has_faults(const Scenario& scenario) {
  return !listed_fault_kinds(scenario).empty() || !scenario.random_faults.empty() ||
         scenario.each_fault;
}

void record_source(Scenario& regression, const std::filesystem::path& file,
                   const std::filesystem::path& folder) {
  const std::optional<Scenario> loaded = reload_scenario(file, regression.backend->spec());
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
  if (regression.guards->source.empty()) return std::nullopt;
  std::error_code ignored;
  const std::filesystem::path file =
      std::filesystem::proximate(folder_of_file(regression) / regression.guards->source, ignored);
  std::optional<Scenario> source = std::filesystem::exists(file, ignored)
                                       ? reload_scenario(file, regression.backend->spec())
                                       : find_moved_source(regression);
  if (!source) return std::nullopt;
  return SourceEdits(regression, std::move(*source), sets);
}

SourceEdits::SourceEdits(const Scenario& regression, Scenario source,
                         const std::vector<std::string>& sets)
    : regression_(regression), source_(std::move(source)) {
  renamed_groups_ = find_renamed_groups(tree_of(regression), tree_of(source_));
  std::map<std::string, std::string> recorded;
  for (const auto& [key, hash] : regression.guards->source_keys) {
    std::string renamed = key;
    for (const auto& [old_name, new_name] : renamed_groups_) {
      const std::string prefix = "nodes." + old_name + '.';
      if (key.starts_with(prefix)) renamed.replace(0, prefix.size(), "nodes." + new_name + '.');
    }
    recorded[renamed] = hash;
  }
  keys_ = differing_keys(recorded, hash_keys(source_));
  if (recorded.empty()) keys_.clear();
  is_edited_ = !keys_.empty();
  if (!is_edited_) return;
  // The failure may have been found with `--set`, and a fix may have been made in the regression.
  const Scenario& original = original_or_saved(regression);
  std::vector<std::string> own =
      differing_keys(key_texts(tree_of(original)), key_texts(tree_of(source_)));
  std::erase_if(own, [&](const std::string& key) {
    return contains(keys_, key) ||
           (has_faults(source_) && (key.ends_with(".count") || key.starts_with("time.")));
  });
  if (renamed_groups_.empty()) source_ = copy_fitting_keys(source_, original, own);
  for (const std::string& set : sets) apply_if_fitting(set, original, source_);
  if (!regression.traits().runs_processes) keys_.clear();
  // The user may have repeated an edit in both copies.
  std::set<std::string> outdated;
  for (const Scenario* copy : {&regression, regression.guards->original.get()}) {
    if (copy == nullptr) continue;
    Value tree = tree_of(*copy);
    rename_groups(renamed_groups_, tree);
    for (const std::string& key : differing_keys(key_texts(tree), key_texts(tree_of(source_))))
      outdated.insert(key);
  }
  for (const auto& [old_name, new_name] : renamed_groups_)
    outdated.insert("nodes." + new_name + ".name");
  std::erase_if(keys_, [&](const std::string& key) {
    return !outdated.contains(key) || contains(condition_sections(), key.substr(0, key.find('.')));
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
  std::optional<Scenario> result = copy_keys(regression_, source_, keys, groups);
  if (!result) return std::nullopt;
  if (std::shared_ptr<const Scenario>& original = result->guards->original) {
    const std::optional<Scenario> edited = copy_keys(*original, source_, keys, groups);
    if (!edited) return std::nullopt;
    original = std::make_shared<Scenario>(*edited);
  }
  rename_patterns(groups, find_renamed_tests(tree_of(regression_), tree_of(*result)), *result);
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
  whole->known_failures.clear();
  for (Step& step : whole->steps) step.result.is_any = true;
  if (!regression_.traits().runs_processes) whole->checks = regression_.checks;
  std::erase_if(whole->checks, [&](const Check& check) {
    return !check.is<AllPropertiesCheck>() &&
           std::ranges::count(regression_.checks, check.name, &Check::name) == 0;
  });
  RegressionGuard guards = *regression_.guards;
  guards.original = std::make_shared<Scenario>(*whole);
  whole->guards = guards;
  whole->known_failures = regression_.known_failures;
  rename_patterns(renamed_groups_, find_renamed_tests(tree_of(regression_), tree_of(source_)),
                  *whole);
  adopt_known_failures(*whole, source_);
  return whole;
}

}  // namespace ordeal::tools
