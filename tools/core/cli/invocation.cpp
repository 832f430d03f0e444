#include "tools/core/cli/invocation.hpp"

#include <algorithm>
#include <stdexcept>

#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

Invocation::Invocation(const Subcommand& subcommand, const protocols::ProtocolCatalog& catalog,
                       Environment& environment)
    : command(subcommand),
      specs(catalog),
      env(environment),
      uses_(flags_of(subcommand)),
      values_(uses_.size()) {}

std::size_t Invocation::index_of(const Flag& flag) const {
  for (std::size_t i = 0; i < uses_.size(); ++i) {
    if (uses_[i].flag->name == flag.name) return i;
  }
  throw std::logic_error("the command " + std::string(command.name) + " reads the flag " +
                         std::string(flag.name) + " without declaring it");
}

std::optional<std::string> Invocation::value(const Flag& flag) const {
  if (!has(flag)) return std::nullopt;
  return values(flag).front();
}

std::optional<std::size_t> Invocation::choice(const Flag& flag) const {
  if (!has(flag)) return std::nullopt;
  const Args choices = words_of(uses_[index_of(flag)].choices);
  const auto found = std::find(choices.begin(), choices.end(), values(flag).front());
  if (found != choices.end()) return static_cast<std::size_t>(found - choices.begin());
  throw std::logic_error(std::string(flag.name) + " declares no such choice");
}

std::string Invocation::color() const {
  for (const FlagUse& use : uses_) {
    if (use.flag->name == flag::kColor.name) return value(flag::kColor).value_or("auto");
  }
  return "auto";
}

ExitCode Invocation::report(const Error& error) const {
  env.err << error_text(error, err_style(), usage_of(command));
  return error.exit;
}

std::vector<FlagUse> flags_of(const Subcommand& command) {
  std::vector<FlagUse> uses = {flag::kShortHelp, flag::kHelp, flag::kVerbose};
  for (const FlagUse& use : command.flags) uses.push_back(use);
  return uses;
}

std::string usage_of(const Subcommand& command) {
  return sim_command(command.name) + (command.usage.empty() ? "" : " ") +
         std::string(command.usage);
}

Args words_of(std::string_view list) { return split_at(list, ' '); }

Error bad_value(std::string_view flag_name, const std::string& wanted, const std::string& word) {
  return usage_error("CLI006",
                     std::string(flag_name) + " takes " + wanted + ", not \"" + word + '"');
}

Status check_choice(std::string_view flag_name, const std::string& word, const Args& choices) {
  if (std::find(choices.begin(), choices.end(), word) != choices.end()) return {};
  const std::string question = did_you_mean(nearest_or_completion(word, choices));
  constexpr std::size_t kListedMax = 6;  // a longer list does not help with a typo
  if (!question.empty() && choices.size() > kListedMax) {
    return usage_error("CLI006",
                       std::string(flag_name) + " does not accept \"" + word + '"' + question);
  }
  Error error = bad_value(flag_name, "one of " + comma_list(choices), word);
  error.message += question;
  return error;
}

}  // namespace ordeal::tools
