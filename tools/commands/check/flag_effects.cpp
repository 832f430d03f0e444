#include "tools/commands/check/flag_effects.hpp"

#include <algorithm>

#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/result.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

void FlagEffects::add_checker(const std::string& name, const std::string& model) {
  if (const checkers::CheckerSpec* checker = checkers::find_checker(name)) {
    checkers_.emplace(checker->name, checker->models().empty() ? "" : model);
  }
}

void FlagEffects::add_file(const CheckedFile& file, const CheckRequest& request) {
  has_history_ = has_history_ || file.history.has_value();
  renamed_functions_.insert(file.renamed_functions.begin(), file.renamed_functions.end());
  for (const checkers::Report& report : file.reports) {
    if (report.refusal.empty()) add_checker(report.checker, report.model);
  }
  if (file.history && !request.initial.empty()) add_initial_keys(file);
}

void FlagEffects::add_initial_keys(const CheckedFile& file) {
  const checkers::History& history = *file.history;
  const checkers::ValuePool& pool = history.values();
  auto absent = history.initial_values().by_key;
  // Of a stream, only a part of the operations is known.
  if (file.extent.operations || file.extent.last_event) absent.clear();
  for (const checkers::Operation& operation : history.operations()) {
    absent.erase(history.key_value(operation.key));
    if (operation.function != checkers::Function::txn || !operation.input.is_list()) continue;
    for (const checkers::Value part : pool.elements_of(operation.input)) {
      if (part.is_list() && pool.elements_of(part).size() > 1)
        absent.erase(pool.elements_of(part)[1]);
    }
  }
  for (const auto& [key, value] : history.initial_values().by_key)
    initial_keys_[pool.text(key)] |= !absent.contains(key);
}

Status FlagEffects::check_initial(const CheckRequest& request) const {
  const bool has_counter = std::ranges::any_of(checkers_, [](const auto& used) {
    return used.first == "counter" || used.second == "counter";
  });
  for (const std::string& argument : request.initial) {
    const std::string value = argument.substr(argument.rfind('=') + 1);
    std::int64_t number = 0;
    if (!has_counter || argument == "unknown" || value == "nil" || parse_integer(value, number))
      continue;
    return usage_error("CLI006",
                       "--initial " + argument + ": a counter starts at a 64-bit integer");
  }
  for (const auto& [key, is_used] : initial_keys_) {
    if (is_used) continue;
    return usage_error("CLI007", "--initial has no effect: no operation has the key " + key +
                                     ". Write a key as the file does: x, :x, 1 or '\"1\"'");
  }
  return {};
}

Status FlagEffects::check(const CheckRequest& request) const {
  for (const auto& [theirs, ours] : request.functions) {
    if (!has_history_ || renamed_functions_.contains(theirs)) continue;
    return usage_error("CLI007",
                       "--function has no effect: no operation is called \"" + theirs +
                           "\". Write the name used in the file first, then the checker's");
  }
  for (const std::string& flag : request.checker_flags) {
    const auto reads = [&](const auto& used) {
      return reads_option(*checkers::find_checker(used.first), used.second, flag);
    };
    if (checkers_.empty() || std::ranges::any_of(checkers_, reads)) continue;
    const std::string text =
        "--" + flag + " has no effect on " + joined(checkers_, " or ", [](const auto& used) {
          return used.first + (used.second.empty() ? "" : " (model " + used.second + ')');
        });
    const checkers::CheckerSpec& first = *checkers::find_checker(checkers_.begin()->first);
    return usage_error("CLI007", text + "; " + where_option_applies(first, flag) +
                                     ". Remove the flag, or choose one of these");
  }
  return check_initial(request);
}

}  // namespace ordeal::tools
