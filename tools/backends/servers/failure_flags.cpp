#include "tools/backends/servers/failure_flags.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/source_branches.hpp"

namespace ordeal::tools {
namespace {

struct FlagPatterns {
  LogPattern addition{"^[^ (]+\\.push\\(|^push[ (]|^[^ ]+ << "};
  LogPattern ending{"(^|[^A-Za-z_])exit(Code|!)?([^A-Za-z_]|$)"},
      failed_ending{"(^|[^A-Za-z_])exit(Code *=|!)? *\\(? *[1-9]"};
};

const FlagPatterns& flag_patterns() {
  static const FlagPatterns patterns;
  return patterns;
}

// The last exit of a script, and one that reads a flag, only report the recorded failures.
std::optional<std::string> silent_check_of(const std::vector<Branch>& branches,
                                           const Words& flags) {
  const FlagPatterns& patterns = flag_patterns();
  const auto sets_flag = [&](const Branch::Statement& each) {
    const std::optional<FlagUpdate> update = update_of(each);
    return update && flags.contains(update->variable);
  };
  const auto ends = [&](const Branch& each) { return each.has(patterns.ending); };
  for (auto each = branches.begin(); each != branches.end(); ++each) {
    for (const Branch::Statement& statement : each->statements) {
      if (flags.contains(compared_into(statement))) return statement.text;
    }
    if (!each->is_conditional() || each->has_message() || each->has(check_patterns().failure_text))
      continue;
    const auto is_read = [&](const std::string& flag) { return each->header.contains(flag); };
    if (std::ranges::any_of(each->statements, sets_flag) ||
        (each->has(patterns.failed_ending) && std::ranges::none_of(flags, is_read) &&
         (flags.contains("process.exitCode") || std::any_of(each + 1, branches.end(), ends))))
      return each->header;
  }
  return std::nullopt;
}

}  // namespace

FailureFlags find_failure_flags(std::vector<ScriptEdit> texts,
                                const std::set<std::string>& known_lines) {
  if (known_lines.empty()) return {};
  std::vector<Branch> branches;
  for (std::size_t i = 0; i < texts.size(); ++i) split_branches(texts[i].original, i, branches);
  Words flags;
  for (const Branch& branch : branches | std::views::reverse) {
    if (std::ranges::none_of(known_lines, std::bind_front(&Branch::may_print, &branch))) continue;
    for (const Branch::Statement& each : branch.statements | std::views::reverse) {
      if (flag_patterns().addition.match(each.text)) {
        if (!each.text.contains("FAIL"))
          texts[branch.part].edited.replace(each.begin, each.text.size(), "0");
        continue;
      }
      const std::optional<FlagUpdate> update = update_of(each);
      if (!update || check_patterns().count.match(update->variable)) continue;
      flags.insert(update->variable);
      texts[branch.part].edited.replace(update->begin, update->size, "0");
    }
  }
  FailureFlags result;
  if (!flags.empty()) result.silent_check = silent_check_of(branches, flags);
  std::erase_if(texts, [](const ScriptEdit& each) { return each.edited == each.original; });
  if (result.silent_check) result.forced.edits = std::move(texts);
  return result;
}

}  // namespace ordeal::tools
