#include "tools/app/flag_effects.hpp"

#include <algorithm>

#include "tools/support/usage_error.hpp"

namespace ordeal::tools {

void FlagEffects::add_checker(const std::string& name, const std::string& model) {
  if (const checkers::CheckerSpec* checker = checkers::find_checker(name)) {
    checkers_.emplace(checker->name, checker->models().empty() ? "" : model);
  }
}

void FlagEffects::add_file(const CheckedFile& file) {
  has_history_ = has_history_ || file.history.has_value();
  renamed_functions_.insert(file.renamed_functions.begin(), file.renamed_functions.end());
  for (const checkers::Report& report : file.reports) {
    if (report.refusal.empty()) add_checker(report.checker, report.model);
  }
}

std::optional<UsageError> FlagEffects::error(const CheckRequest& request) const {
  for (const auto& [theirs, ours] : request.functions) {
    if (!has_history_ || renamed_functions_.contains(theirs)) continue;
    return UsageError{"CLI007",
                      "--function has no effect: no operation is called \"" + theirs +
                          "\". Write the name used in the file first, then the checker's"};
  }
  for (const std::string& flag : request.checker_flags) {
    const auto reads = [&](const auto& used) {
      return reads_option(*checkers::find_checker(used.first), used.second, flag);
    };
    if (checkers_.empty() || std::ranges::any_of(checkers_, reads)) continue;
    std::string text = "--" + flag + " has no effect on";
    const char* separator = " ";
    for (const auto& [name, model] : checkers_) {
      text +=
          std::exchange(separator, " or ") + name + (model.empty() ? "" : " (model " + model + ')');
    }
    const checkers::CheckerSpec& first = *checkers::find_checker(checkers_.begin()->first);
    return UsageError{"CLI007", text + "; " + where_option_applies(first, flag) +
                                    ". Remove the flag, or choose one of these"};
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
