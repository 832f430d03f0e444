// Declares the sections `branch`, `fuzz` and `drawn`, which direct searches.

#include <algorithm>

#include "checkers/registry/registry.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kGroupNodesMax = 100;

KeySet branch_keys(BranchOptions& branch) {
  return {key("from", as::count(branch.from, 0), "the seed of the run that is repeated")
              .by_default("the first of 32 consecutive seeds"),
          key("at", as::duration(branch.at, std::chrono::milliseconds(1)),
              "the time from which the run's own seed decides")
              .by_default("the end of the start-up")};
}

void check_branch(const Input& in, const BranchOptions& branch) {
  const Scenario& scenario = in.context.scenario;
  if (in.context.spec == nullptr) return;
  if (!scenario.server_traits().has_process_snapshots) {
    in.error(codes::kUnmetPrerequisite, "\"branch\" has no effect",
             "it applies only to unmodified servers without a project, images or volumes");
  } else if (branch.at >= scenario.run_time) {
    in.error(codes::kOutOfBounds, "the branch point must precede the end of time.run");
  } else if (branch.from && !has_trunk(scenario)) {
    in.error(codes::kMissingKey, "without clients or `setup`, there is no start-up to share",
             "give the branch point, for example at: 1s");
  }
}

void read_workloads(const Input& in, FuzzOptions& fuzz) {
  Scenario drawn = in.context.scenario;
  for (const auto& [kind, checker] :
       map_entries(in.document, in.value, "expected a map from workloads to their checkers",
                   "for example {list-append: strict-serializable}")) {
    Strings kinds = in.context.spec->clients.workloads;
    std::erase(kinds, "commands");  // It needs parameters.
    std::erase(kinds, in.context.scenario.workload.kind);
    if (!read_choice(in.document, kind, "a further workload", kinds) ||
        !read_choice(in.document, *checker, "a checker", spec_names(checkers::checkers())))
      continue;
    if (drawn.clients.count == 0)
      return in.error(codes::kUnsupportedOperation, "a workload needs clients");
    drawn.workload = Workload::with_defaults(kind.text);
    drawn.steps.clear();
    const std::string rejection = checker_rejection_reason(
        sample_history(drawn), drawn, Check(checker->text, HistoryCheck{}, drawn.location));
    if (!rejection.empty()) {
      in.of_part(*checker).error(codes::kBadChoice, checker->text + " cannot check " + kind.text,
                                 rejection);
    }
    fuzz.workloads[kind.text] = checker->text;
  }
}

// A placeholder such as {db3.address} needs its node.
void check_size(const Input& in, const std::string& group, std::size_t size) {
  const std::string text = resolved_text(in.context.scenario);
  const Strings& nodes = in.context.groups.at(group);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (i < size || !text.contains('{' + nodes[i] + '.')) continue;
    return in.error(codes::kNoSuchNode,
                    "a placeholder names " + nodes[i] + ", which a group of this size lacks");
  }
}

void read_counts(const Input& in, FuzzOptions& fuzz) {
  const char* help = "for example {db: [1, 3, 5]}";
  Strings groups;
  for (const auto& entry : in.context.groups) groups.push_back(entry.first);
  for (const auto& [group, sizes] :
       map_entries(in.document, in.value, "expected a map from groups to their sizes", help)) {
    if (!read_choice(in.document, group, "a group", groups)) continue;
    for (const Value& item : list_items(in.document, *sizes, "expected a list of sizes", help)) {
      const auto size = read_count(in.document, item, "the number of nodes", 1, kGroupNodesMax);
      if (!size || in.document.error_count() != 0) continue;
      check_size(in.of_part(item), group.text, *size);
      fuzz.counts[group.text].push_back(*size);
    }
  }
}

template <class Map, class Print>
std::string map_text(const Map& map, Print print) {
  const auto entry = [&](const auto& each) { return each.first + ": " + print(each.second); };
  return map.empty() ? "" : '{' + joined(map, ", ", entry) + '}';
}

KeySet fuzz_keys(FuzzOptions& fuzz) {
  const auto sizes_text = [](const std::vector<std::size_t>& sizes) {
    return '[' + joined(sizes, ", ", [](std::size_t size) { return std::to_string(size); }) + ']';
  };
  return {key("workloads",
              as::dictionary(Form::text)
                  .with([&fuzz](const Input& in) { read_workloads(in, fuzz); },
                        [&fuzz] { return map_text(fuzz.workloads, std::identity()); }),
              "further workloads that the client program supports, each with its checker"),
          key("count",
              as::dictionary(as::list(as::count({}, 1, kGroupNodesMax)))
                  .with([&fuzz](const Input& in) { read_counts(in, fuzz); },
                        [&fuzz, sizes_text] { return map_text(fuzz.counts, sizes_text); }),
              "the numbers of nodes that each group may have"),
          key("damage", texts_codec(fuzz.damage, {}),
              "patterns of files, in one of which a run may flip one bit"),
          key("without", texts_codec(fuzz.without, sim::random_fault_kinds(false)),
              "the kinds of fault that are not drawn")};
}

KeySet drawn_keys(DrawConstraints& drawn) {
  const auto read = [&drawn](const Input& in) {
    protocols::Settings first_values;
    read_settings(in.context, in.value, first_values, &drawn.settings);
  };
  const auto print = [&drawn] {
    return map_text(drawn.settings, [](const Strings& values) {
      return '[' + joined(values, ", ", yaml_quoted) + ']';
    });
  };
  return {
      key("fixed", texts_codec(drawn.fixed, {}), "the keys that were not drawn"),
      key("faults", texts_codec(drawn.faults, {}), "the kinds of fault that `--faults` selected"),
      key("settings", as::dictionary(Form::any).with(read, print),
          "the settings that were given as lists")};
}

void rename_fixed_settings(const ParseContext& context, Strings& paths) {
  for (std::string& path : paths) {
    if (!path.starts_with(kSettingPrefix)) continue;
    const auto successor = successor_of(context, "settings", path.substr(kSettingPrefix.size()),
                                        spec_names(context.spec->settings));
    if (successor && successor->name && !successor->is_unrelated)
      path = setting_path(*successor->name);
  }
}

}  // namespace

Codec drawn_codec(DrawConstraints& drawn) {
  Codec codec = as::map(drawn, drawn_keys);
  codec.read = [&drawn, read = codec.read](const Input& in) {
    if (in.context.spec == nullptr) return;
    read(in);
    rename_fixed_settings(in.context, drawn.fixed);
  };
  codec.print = [&drawn] { return drawn_keys(drawn).flow(); };
  return codec;
}

Codec branch_codec(BranchOptions& branch) {
  const auto disable = [&branch](const Input& in) {
    branch.is_enabled = !read_choice(in.document, in.value, in.subject, {"none"});
  };
  Codec codec =
      as::scalar_or_map(as::choice({}, {"none"}).with(disable), as::map(branch, branch_keys));
  codec.read = [&branch, read = codec.read](const Input& in) {
    read(in);
    check_branch(in, branch);
  };
  codec.print = [&branch]() -> std::string {
    if (!branch.is_enabled) return "none";
    return branch.from || branch.at ? branch_keys(branch).flow() : "";
  };
  return codec;
}

Codec fuzz_codec(FuzzOptions& fuzz) {
  Codec codec = as::map(fuzz, fuzz_keys);
  codec.read = [&fuzz, read = codec.read](const Input& in) {
    if (in.context.spec == nullptr) return;
    if (!in.context.scenario.server_traits().is_traced) {
      return in.error(codes::kUnmetPrerequisite, "\"fuzz\" applies only to unmodified servers",
                      "a protocol declares the same in its FuzzSpec");
    }
    read(in);
    if (fuzz.damage.empty() || !contains(fuzz.without, "shutdown")) return;
    in.error(codes::kExclusiveKeys,
             "damage needs `shutdown`, because a server reads its files when it restarts");
  };
  codec.print = [&fuzz] { return fuzz_keys(fuzz).text().empty() ? "" : fuzz_keys(fuzz).flow(); };
  return codec;
}

Codec texts_codec(Strings& texts, const Strings& choices) {
  const auto read = [&texts, choices](const Input& in) {
    for (const Value& item : list_items(in.document, in.value, "expected a list", "write [A, B]")) {
      const auto text = choices.empty() ? read_text(in.document, item, in.subject)
                                        : read_choice(in.document, item, in.subject, choices);
      if (text) texts.push_back(*text);
    }
  };
  return as::list(choices.empty() ? Form::text : as::choice({}, choices)).with(read, [&texts] {
    return texts.empty() ? "" : '[' + joined(texts, ", ", yaml_quoted) + ']';
  });
}

}  // namespace ordeal::tools
