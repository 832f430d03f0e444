#include "tools/analysis/shrink/renaming.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <tuple>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/test_names.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;
using Definitions = std::map<std::string, std::string>;  // The text of each name's definition.

std::span<const Value> list_at(const Value* parent, std::string_view key) {
  const Value* list = parent != nullptr ? parent->find(key) : nullptr;
  if (list == nullptr || !list->is_list()) return {};
  return list->items;
}

Definitions group_definitions(const Value& scenario) {
  Definitions groups;
  for (const Value& group : list_at(&scenario, "nodes")) {
    if (const Value* name = group.find("name")) groups[name->text] = flow_text(group);
  }
  return groups;
}

// Returns the groups, their programs, and the keys that define nodes without naming groups.
Definitions system_names(const Value& scenario) {
  Definitions names = group_definitions(scenario);
  const Value* nodes = scenario.find("nodes");
  if (nodes != nullptr && nodes->find("exec") != nullptr) names["nodes.exec"];
  if (scenario.find("compose") != nullptr) names["compose"];
  if (nodes != nullptr && nodes->find("run") != nullptr) names["nodes.run"];
  for (const Value& group : list_at(&scenario, "nodes")) {
    if (const Value* image = group.find("image")) names["image " + image->text];
    const std::span<const Value> command = list_at(&group, "command");
    if (!command.empty())
      names["program " + std::filesystem::path(command[0].text).filename().string()];
  }
  return names;
}

Definitions test_definitions(const Value& scenario) {
  Definitions tests;
  std::size_t index = 0;
  for (const char* phase : {"first", "once", "parallel", "finally"}) {
    for (const Value& command : list_at(scenario.find("tests"), phase)) {
      Words line;
      for (const Value& argument : command.items) line.push_back(argument.text);
      tests[test_command_name(line, index++)] = phase + flow_text(command);
    }
  }
  return tests;
}

Renaming pair_by_similarity(const Definitions& before, const Definitions& after) {
  constexpr std::size_t kComparedBytes = 1'000;
  std::set<std::tuple<std::size_t, std::string, std::string>> pairs;
  for (const auto& [old_name, old_text] : before) {
    for (const auto& [new_name, new_text] : after) {
      if (after.contains(old_name) || before.contains(new_name)) continue;
      pairs.emplace(
          edit_distance(old_text.substr(0, kComparedBytes), new_text.substr(0, kComparedBytes)),
          old_name, new_name);
    }
  }
  Renaming renaming;
  std::set<std::string> used;
  for (const auto& [distance, old_name, new_name] : pairs) {
    if (!renaming.contains(old_name) && used.insert(new_name).second) renaming[old_name] = new_name;
  }
  return renaming;
}

// Renames the groups in a reference such as "db", "db2" or "disk/db2/sync".
void rename_reference(const Renaming& groups, std::string& text) {
  constexpr const char* kSeparators = "/.:>@#";
  for (std::size_t begin = 0; begin < text.size();) {
    const auto end = [&] { return std::min(text.find_first_of(kSeparators, begin), text.size()); };
    const std::string word = text.substr(begin, end() - begin);
    auto group = groups.find(word);
    if (group == groups.end())
      group = groups.find(word.substr(0, word.find_last_not_of("0123456789") + 1));
    if (group != groups.end()) text.replace(begin, group->first.size(), group->second);
    begin = end() + 1;
  }
}

void rename_references(const Renaming& groups, bool renames_keys, Value& value) {
  static const Words keys_without_nodes = {"log", "file", "id", "end", "kind", "disk", "random"};
  rename_reference(groups, value.text);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    if (value.is_map() && contains(keys_without_nodes, value.keys[i].text)) continue;
    if (value.is_map() && renames_keys) rename_reference(groups, value.keys[i].text);
    rename_references(groups, renames_keys, value.items[i]);
  }
}

Definitions command_definitions(const Workload& workload) {
  Definitions commands;
  for (const std::string& pattern : user_commands(workload)) commands[pattern] = pattern;
  return commands;
}

bool refers_to(const std::string& group, const Value& faults) {
  Value renamed = faults;
  rename_references({{group, "?"}}, false, renamed);
  return flow_text(renamed) != flow_text(faults);
}

}  // namespace

std::string flow_text(const Value& value) {
  if (!value.is_list() && !value.is_map())
    return value.is_quoted || value.text.find_first_of(",[]{}?") != std::string::npos
               ? yaml_quoted(value.text)
               : value.text;
  std::vector<std::string> items;
  for (std::size_t i = 0; i < value.items.size(); ++i)
    items.push_back((value.is_map() ? yaml_quoted(value.keys[i].text) + ": " : "") +
                    flow_text(value.items[i]));
  return value.is_map() ? '{' + joined(items, ",\n ") + '}' : '[' + joined(items, ", ") + ']';
}

std::vector<std::string> lost_groups(const Value& before, const Value& after) {
  const Definitions kept = group_definitions(after);
  Words lost;
  for (const auto& [name, text] : group_definitions(before)) {
    if (!kept.contains(name)) lost.push_back(name);
  }
  return lost;
}

Renaming find_renamed_groups(const Value& before, const Value& after) {
  // The definition of a compose service is hardly more than its name. Being the target of a fault
  // in both scenarios therefore counts as much as a long common key.
  const bool have_faults = before.find("faults") != nullptr && after.find("faults") != nullptr;
  const auto marked = [&](const Value& scenario) {
    constexpr std::size_t kTargetWeight = 40;
    Definitions groups = group_definitions(scenario);
    for (auto& [name, text] : groups) {
      if (have_faults && refers_to(name, *scenario.find("faults")))
        text.insert(0, kTargetWeight, '#');
    }
    return groups;
  };
  return pair_by_similarity(marked(before), marked(after));
}

Renaming find_renamed_tests(const Value& before, const Value& after) {
  return pair_by_similarity(test_definitions(before), test_definitions(after));
}

void rename_groups(const Renaming& groups, Value& scenario) {
  static const Words unaffected = {"scenario", "about",   "workload",    "clients", "tests",
                                   "settings", "project", "source_root", "compose", "guards"};
  for (std::size_t i = 0; i < scenario.items.size(); ++i) {
    const std::string& section = scenario.keys[i].text;
    if (section == "nodes") {
      for (Value& group : scenario.items[i].items) {
        for (std::size_t k = 0; k < group.keys.size(); ++k) {
          std::string& name = group.items[k].text;
          if (group.keys[k].text == "name" && groups.contains(name)) name = groups.at(name);
        }
      }
    } else if (!contains(unaffected, section)) {
      rename_references(groups, section != "faults" && section != "steps", scenario.items[i]);
    }
  }
}

void rename_patterns(const Renaming& groups, const Renaming& tests, Scenario& regression) {
  rename_checks(tests, regression);
  const auto rename = [&](FailurePattern& pattern) {
    if (groups.contains(pattern.subject)) pattern.subject = groups.at(pattern.subject);
  };
  rename(regression.guards->breaks);
  std::ranges::for_each(regression.guards->others, rename);
  for (KnownFailure& known : regression.known_failures) {
    rename(known.pattern);
    std::ranges::for_each(known.except, rename);
  }
  for (FailureCondition& condition : regression.guards->reached) {
    rename_reference(groups, condition.node);
    if (tests.contains(condition.name)) condition.name = tests.at(condition.name);
  }
}

Renaming find_renamed_commands(const Workload& before, const Workload& after) {
  Renaming patterns = pair_by_similarity(command_definitions(before), command_definitions(after));
  std::erase_if(patterns, [](const auto& pair) {
    return placeholders_of(pair.first).size() != placeholders_of(pair.second).size();
  });
  return patterns;
}

void rename_commands(const Workload& before, const Workload& after, Scenario& regression) {
  const Renaming renamed = find_renamed_commands(before, after);
  const Definitions remaining = command_definitions(after);
  RegressionGuard& guards = *regression.guards;
  const FailureKey guarded = guards.breaks.literal_key();
  for (const auto& [pattern, text] : command_definitions(before)) {
    if (remaining.contains(pattern)) continue;
    const std::string& successor = renamed.contains(pattern) ? renamed.at(pattern) : pattern;
    bool is_used = !regression.workload.is_script_only();
    for (Step& step : regression.steps) {
      if (!is_user_command(step.operation)) continue;
      const std::optional<std::string> line =
          rewrite_command(step.operation.key, pattern, successor);
      is_used |= line.has_value();
      if (line) step.operation.key = *line;
    }
    if (is_used && successor == pattern) guards.rate = {};
    if (!is_crash(guarded) && guarded.subject == shape_of_pattern(pattern))
      guards.breaks.subject = FailurePattern::of({.subject = shape_of_pattern(successor)}).subject;
  }
}

std::vector<std::filesystem::path> scenarios_with_like_nodes(const Value& scenario,
                                                             const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  constexpr int kDepthMax = 2;
  constexpr std::uintmax_t kBytesMax = 1 << 20;
  const Definitions groups = system_names(scenario);
  const auto is_shared = [&](const auto& group) { return groups.contains(group.first); };
  std::vector<fs::path> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied,
                                              error);
       !groups.empty() && !error && entry != end(entry); entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (entry.depth() == kDepthMax || name.starts_with('.') || name == "runs" ||
        name == "node_modules")
      entry.disable_recursion_pending();
    if (!name.ends_with(".yaml") && !name.ends_with(".yml")) continue;
    if (!entry->is_regular_file(ignored) || entry->file_size(ignored) > kBytesMax) continue;
    const Document document(SourceText(name, read_file_or_empty(entry->path())), {});
    if (document.has_tree() && document.root().keys_among({"guards", "expect"}).empty() &&
        std::ranges::any_of(system_names(document.root()), is_shared))
      files.push_back(fs::proximate(entry->path(), ignored));
  }
  std::ranges::sort(files);
  return files;
}

std::optional<Value> with_moved_program(Value before, const Value& after,
                                        const std::filesystem::path& folder) {
  std::error_code ignored;
  const auto is_same = [&](const Value& a, const Value& b) {
    return a.text == b.text || std::filesystem::equivalent(a.text, b.text, ignored);
  };
  const auto exists = [&](const Value& word) {
    return std::filesystem::is_regular_file(word.text, ignored) ||
           std::filesystem::is_regular_file(folder / word.text, ignored);
  };
  // Choosing another configuration file is like editing a flag.
  const auto is_configuration = [&](const Value& word) {
    static const Words endings = {".cfg",        ".cnf",  ".conf", ".env",  ".ini", ".json",
                                  ".properties", ".toml", ".xml",  ".yaml", ".yml"};
    return contains(endings, std::filesystem::path(word.text).extension()) && exists(word);
  };
  const auto is_other_file = [&](const Value& old_word, const Value& word) {
    return !old_word.text.starts_with('-') && !is_configuration(old_word) && exists(word);
  };
  const auto is_same_or_file = [&](const Value& a, const Value& b) {
    return is_same(a, b) || is_other_file(a, b);
  };
  const auto [old_end, end] = std::ranges::mismatch(before.items, after.items, is_same_or_file);
  if (std::equal(before.items.begin(), old_end, after.items.begin(), is_same)) return std::nullopt;
  std::copy(after.items.begin(), end, before.items.begin());
  return before;
}

}  // namespace ordeal::tools
