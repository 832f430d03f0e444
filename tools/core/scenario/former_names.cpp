#include "tools/core/scenario/former_names.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "protocols/api/fuzz_spec.hpp"
#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// A name that only one of two lists has. Its position is given by the common names around it.
struct UnmatchedName {
  std::string name;
  std::string before;
  std::string after = {};
};

std::vector<UnmatchedName> unmatched_names(const Strings& names, const Strings& others) {
  std::vector<UnmatchedName> unmatched;
  std::string common;
  for (const std::string& name : names) {
    if (!contains(others, name)) {
      unmatched.push_back({name, common});
      continue;
    }
    for (UnmatchedName& earlier : unmatched) {
      if (earlier.before == common) earlier.after = name;
    }
    common = name;
  }
  return unmatched;
}

std::string settings_digest(const protocols::ProtocolSpec& spec) {
  std::string text;
  for (const protocols::SettingSpec& setting : spec.settings)
    text += setting.name + '=' + setting.default_value + ' ' + joined(setting.choices, ",") + '\n';
  if (spec.fuzz != nullptr) {
    const protocols::FuzzSpec fuzz = spec.fuzz();
    text += sim::duration_text(fuzz.run_time) + ' ' + joined(spec_names(fuzz.commands), ",");
    for (const std::size_t count : fuzz.nodes) text += ' ' + std::to_string(count);
    for (const protocols::FuzzFault& fault : fuzz.faults) text += ' ' + fault.kind;
    for (const protocols::FuzzWorkload& workload : fuzz.workloads) text += ' ' + workload.kind;
    for (const protocols::FuzzSetting& setting : fuzz.settings)
      text += setting.name + '=' + joined(setting.values, ",") + '\n';
  }
  return sim::digest_text(sim::hash_bytes(text));
}

// Returns true if `name` is a new setting, and a lost one had this value.
bool is_renamed_value(const Scenario& regression, const std::string& name,
                      const std::string& value) {
  const Strings& former = regression.guards->names.settings;
  return !contains(former, name) && std::ranges::any_of(former, [&](const std::string& lost) {
    return !regression.settings.contains(lost) && is_stated_value(regression, lost, value);
  });
}

// Returns the settings of the saved run and the original scenario that are stated or are not
// defaults.
Strings stated_values(const Scenario& regression) {
  std::set<std::string> values;
  for (const Scenario* scenario : {&regression, &original_or_saved(regression)}) {
    for (const protocols::SettingSpec& setting : regression.backend->spec().settings) {
      const std::string& value = scenario->settings.at(setting.name);
      if (value != setting.default_value || is_stated_value(regression, setting.name, value) ||
          is_renamed_value(regression, setting.name, value))
        values.insert(setting.name + '=' + value);
    }
    for (const auto& [name, choices] :
         scenario->drawn ? scenario->drawn->settings : scenario->randomized_settings) {
      for (const std::string& value : choices) values.insert(name + '=' + value);
    }
    for (const NodeVersion& version : scenario->versions) {
      for (const auto& [name, value] : version.settings) {
        if (value != scenario->settings.at(name)) values.insert(name + '=' + value);
      }
    }
  }
  return {values.begin(), values.end()};
}

Strings former_names(const ParseContext& context, const char* category) {
  const Value* listed =
      context.former_names != nullptr ? context.former_names->find(category) : nullptr;
  if (listed == nullptr) return {};
  Strings names;
  for (const Value& item : listed->items) names.push_back(item.text);
  return names;
}

}  // namespace

std::optional<Successor> successor_of(const ParseContext& context, const char* category,
                                      const std::string& name, const Strings& known) {
  if (contains(known, name)) return std::nullopt;
  const Strings former = former_names(context, category);
  if (!contains(former, name)) return std::nullopt;
  const std::vector<UnmatchedName> lost = unmatched_names(former, known);
  const std::vector<UnmatchedName> added = unmatched_names(known, former);
  // Similar names are paired first, and the others in the order of their declarations.
  std::set<std::tuple<std::size_t, std::size_t, std::size_t>> pairs;
  for (std::size_t i = 0; i < lost.size(); ++i) {
    for (std::size_t k = 0; k < added.size(); ++k) {
      const std::size_t distance = edit_distance(lost[i].name, added[k].name);
      if (2 * distance <= std::max(lost[i].name.size(), added[k].name.size())) {
        pairs.emplace(distance, i, k);
      } else if (lost[i].before == added[k].before || lost[i].after == added[k].after) {
        pairs.emplace(SIZE_MAX, i, k);
      }
    }
  }
  std::set<std::size_t> paired_lost, paired_added;
  for (const auto& [distance, i, k] : pairs) {
    if (paired_lost.contains(i) || !paired_added.insert(k).second) continue;
    if (lost[i].name == name) return Successor{added[k].name};
    paired_lost.insert(i);
  }
  for (std::size_t k = 0; k < added.size(); ++k) {
    if (!paired_added.contains(k)) return Successor{added[k].name, true};
  }
  return Successor{};
}

void report_successor(ParseContext& context, const std::string& noun, const Key& name,
                      const Successor& successor) {
  const std::string missing =
      context.spec->name + " no longer has the " + noun + " \"" + name.text + '"';
  if (name.location.set >= 0) {
    context.document.error(codes::kOutdatedName, name.location, missing);
    return;
  }
  context.scenario.is_repaired = true;
  context.document.warning(codes::kOutdatedName, name.location,
                           missing + (!successor.name ? ", so it is left out"
                                                      : ", so \"" + *successor.name + "\" is used"),
                           "if that is right, `sim keep --adopt` updates this file");
}

void rename_checks(const std::map<std::string, std::string>& names, Scenario& scenario) {
  if (names.empty()) return;
  const auto rename = [&](FailurePattern& pattern) {
    if (const auto name = names.find(pattern.literal_key().check); name != names.end())
      pattern.check = FailurePattern::of({.check = name->second}).check;
  };
  if (scenario.guards) rename(scenario.guards->breaks);
  for (KnownFailure& known : scenario.known_failures) {
    rename(known.pattern);
    std::ranges::for_each(known.except, rename);
  }
}

// The names are only available by constructing the properties, in a world that is never run.
Strings declared_properties(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                            bool only_safety) {
  if (!spec.properties) return {};
  return names_in_every_run(scenario, [&](const protocols::Settings& settings) {
    sim::World world{sim::WorldOptions{}};
    protocols::Cluster cluster{world, {}, scenario.variant, settings};
    for (const std::string& node : scenario.nodes) world.add_node(node);
    configure_cluster(scenario, cluster);
    const auto properties = spec.properties(cluster);
    Strings names;
    if (!properties) return names;
    for (const protocols::Property& property : properties->all()) {
      if (!only_safety || property.kind == protocols::PropertyKind::always)
        names.push_back(property.name);
    }
    return names;
  });
}

void record_names(Scenario& regression) {
  if (regression.traits().runs_processes) return;
  const protocols::ProtocolSpec& spec = regression.backend->spec();
  ProtocolNames& names = regression.guards->names;
  names.values = stated_values(regression);
  names.settings = spec_names(spec.settings);
  names.variants = spec_names(spec.variants);
  const auto variant =
      std::ranges::find(spec.variants, regression.variant, &protocols::VariantSpec::name);
  names.variant_about = variant != spec.variants.end() ? variant->about : "";
  const Strings added = added_properties(regression);
  names.properties = declared_properties(original_or_saved(regression), regression.backend->spec());
  std::erase_if(names.properties, [&](const std::string& name) { return contains(added, name); });
  if (names.digest.empty()) names.digest = settings_digest(spec);
}

Strings added_properties(const Scenario& regression) {
  const Strings& former = regression.guards->names.properties;
  if (former.empty()) return {};
  Strings added = declared_properties(original_or_saved(regression), regression.backend->spec());
  std::erase_if(added, [&](const std::string& name) {
    return contains(former, name) || name == regression.guards->breaks.check;
  });
  return added;
}

bool has_changed_settings(const Scenario& regression) {
  const std::string& digest = regression.guards->names.digest;
  return !digest.empty() && digest != settings_digest(regression.backend->spec());
}

bool has_former_names(const ParseContext& context, const protocols::ProtocolSpec& spec) {
  return context.former_names != nullptr &&
         former_names(context, "settings") == spec_names(spec.settings) &&
         former_names(context, "variants") == spec_names(spec.variants);
}

// A shrunk run need not leave enough time for liveness.
void follow_property_successors(ParseContext& context) {
  Scenario& scenario = context.scenario;
  rename_checks(context.renamed_properties, scenario);
  if (!context.has_unrelated_property) return;
  if (scenario.guards) {
    scenario.guards->rate = {};
    scenario.guards->reached.clear();
  }
  if (std::erase_if(scenario.checks, [](const Check& check) {
        return check.is<PropertyCheck>() && check.name == kAllProperties;
      }) == 0)
    return;
  for (const std::string& name : declared_properties(scenario, *context.spec, true))
    add_property(name, scenario);
}

const Scenario& original_or_saved(const Scenario& regression) {
  return regression.guards && regression.guards->original ? *regression.guards->original
                                                          : regression;
}

bool is_former_value(const ParseContext& context, const std::string& name,
                     const std::string& value) {
  return contains(former_names(context, "values"), name + '=' + value);
}

std::optional<Successor> successor_of_variant(const ParseContext& context,
                                              const std::string& name) {
  const std::optional<Successor> successor =
      successor_of(context, "variants", name, spec_names(context.spec->variants));
  if (!successor) return std::nullopt;
  const Value* about = context.former_names->find("variant_about");
  for (const protocols::VariantSpec& variant : context.spec->variants) {
    if (about != nullptr && variant.about == about->text &&
        !contains(former_names(context, "variants"), variant.name))
      return Successor{variant.name};
  }
  return successor->is_unrelated ? Successor{} : successor;
}

bool is_stated_value(const Scenario& regression, const std::string& name,
                     const std::string& value) {
  return regression.guards && contains(regression.guards->names.values, name + '=' + value);
}

void record_stated_settings(Scenario& regression, const Scenario& source) {
  if (regression.traits().runs_processes) return;
  for (const auto& [name, value] : original_or_saved(regression).settings) {
    const bool is_drawn = source.drawn && !contains(source.drawn->fixed, setting_path(name));
    if (contains(source.stated_settings, name) && !is_drawn)
      regression.guards->names.values.push_back(name + '=' + value);
  }
  regression.guards->names.values = stated_values(regression);
}

void add_property(const std::string& name, Scenario& scenario) {
  if (!std::ranges::contains(scenario.checks, name, &Check::name))
    scenario.checks.emplace_back(name, PropertyCheck{}, scenario.location);
}

}  // namespace ordeal::tools
