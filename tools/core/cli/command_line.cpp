#include "tools/core/cli/command_line.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <string_view>

#include "checkers/options/semantics.hpp"
#include "tools/core/cli/help.hpp"
#include "tools/core/report/test_case.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

struct Dash {
  std::string_view bytes;
  std::string_view name;
};

constexpr std::array<Dash, 9> kDashes = {{{"‐", "a hyphen (U+2010)"},
                                          {"‑", "a non-breaking hyphen (U+2011)"},
                                          {"‒", "a figure dash (U+2012)"},
                                          {"–", "an en dash (U+2013)"},
                                          {"—", "an em dash (U+2014)"},
                                          {"―", "a horizontal bar (U+2015)"},
                                          {"−", "a minus sign (U+2212)"},
                                          {"﹣", "a small hyphen (U+FE63)"},
                                          {"－", "a full-width hyphen (U+FF0D)"}}};

const Dash* leading_dash(std::string_view text) {
  const auto dash = std::find_if(kDashes.begin(), kDashes.end(),
                                 [&](const Dash& each) { return text.starts_with(each.bytes); });
  return dash == kDashes.end() ? nullptr : &*dash;
}

Error unknown_flag(const std::string& argument, const std::vector<FlagUse>& uses) {
  const std::string name = argument.substr(0, argument.find('='));
  Args known;
  std::string meant;
  for (const FlagUse& use : uses) {
    if (use.former_name == name) meant = use.flag->name;
    if (!use.flag->short_name.empty()) known.emplace_back(use.flag->short_name);
    known.emplace_back(use.flag->name);
  }
  if (meant.empty()) meant = nearest_or_completion(name, known);
  return usage_error("CLI001", "unknown flag \"" + name + '"' + did_you_mean(meant));
}

Error unexpected_argument(const std::string& argument) {
  return usage_error("CLI005", "unexpected argument \"" + argument + '"');
}

Status reject_leftovers(const Args& leftovers, const std::vector<FlagUse>& uses) {
  for (const std::string& left : leftovers) {
    if (left == "--") continue;  // "--" only marks the end of the flags
    if (left.starts_with("-") && left.size() > 1) return unknown_flag(left, uses);
    return unexpected_argument(left);
  }
  return {};
}

// `message` is CLI11's, which begins with the flag's name and a colon.
Error missing_value(const std::string& message, const std::vector<FlagUse>& uses) {
  const std::string name = message.substr(0, message.find(':'));
  for (const FlagUse& use : uses) {
    if (use.flag->name != name && use.flag->short_name != name) continue;
    return usage_error("CLI004",
                       name + " needs a value: " + name + ' ' + std::string(use.flag->value));
  }
  return usage_error("CLI004", message);
}

// Stores the flags and positionals in `call`. Each further type of variable costs compile time.
Status parse_with_cli11(const Args& arguments, Invocation& call) {
  const std::vector<FlagUse> uses = flags_of(call.command);
  std::vector<Args> values(uses.size());
  std::vector<int> counts(uses.size());
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  for (std::size_t i = 0; i < uses.size(); ++i) {
    const Flag& flag = *uses[i].flag;
    std::string names(flag.name);
    if (!flag.short_name.empty()) names = std::string(flag.short_name) + ',' + names;
    if (flag.value.empty()) {
      app.add_flag(names, counts[i]);
    } else {
      app.add_option(names, values[i])->allow_extra_args(false);
    }
  }
  if (call.command.positionals.max_count > 0) app.add_option("positionals", call.positionals);
  try {
    Args reversed(arguments.rbegin(), arguments.rend());
    app.parse(reversed);
  } catch (const CLI::ArgumentMismatch& mismatch) {
    return missing_value(mismatch.what(), uses);
  } catch (const CLI::ParseError& error) {
    return usage_error("CLI006", error.what());
  }
  constexpr int kCountMax = 2;  // `--verbose=N` sets the count, and only -vv differs from -v.
  for (std::size_t i = 0; i < uses.size(); ++i) {
    for (int n = 0; n < std::min(counts[i], kCountMax); ++n) values[i].emplace_back();
    call.set(*uses[i].flag, std::move(values[i]));
  }
  return reject_leftovers(app.remaining(), uses);
}

// Compares the parsed arguments with the subcommand's declaration.
Status check_declaration(const Invocation& call) {
  for (const FlagUse& use : call.command.flags) {
    if (use.is_repeatable || use.flag->value.empty() || call.values(*use.flag).size() < 2) continue;
    return usage_error("CLI007", std::string(use.flag->name) + " is given twice");
  }
  if (call.has(flag::kShortHelp) || call.has(flag::kHelp)) return {};
  const Positionals& declared = call.command.positionals;
  if (call.positionals.size() < declared.min_count) {
    return usage_error("CLI008", "missing argument: " + std::string(declared.name));
  }
  if (call.positionals.size() > declared.max_count) {
    return unexpected_argument(call.positionals[declared.max_count]);
  }
  for (const FlagUse& use : call.command.flags) {
    Args choices = words_of(use.choices);
    for (const std::string_view word : checkers::switch_values(use.flag->name.substr(2)))
      choices.emplace_back(word);
    if (choices.empty()) continue;
    for (const std::string& word : call.values(*use.flag)) {
      ORDEAL_TRY(check_choice(use.flag->name, word, choices));
    }
  }
  return {};
}

bool declares(const Subcommand& command, const Flag& flag) {
  return std::ranges::any_of(command.flags,
                             [&](const FlagUse& use) { return use.flag->name == flag.name; });
}

// If the file of `--junit` has an earlier report, replaces it by one with a single error, which
// remains if the command is killed or rejects its input.
void invalidate_junit_report(const Args& arguments, const Invocation& call) {
  const std::string name(flag::kJunit.name);
  std::string file;
  for (std::size_t i = 0; i < arguments.size(); ++i) {  // They may be impossible to parse.
    if (arguments[i] == flag::kHelp.name || arguments[i] == flag::kShortHelp.name) return;
    if (arguments[i] == name && i + 1 < arguments.size()) file = arguments[i + 1];
    if (arguments[i].starts_with(name + '=')) file = arguments[i].substr(name.size() + 1);
  }
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored) ||
      !read_file_or_empty(file).ends_with("</testsuites>\n"))
    return;
  const TestCase unfinished = unchecked_case(
      "sim", "the command ended without results; see its output",
      sim_command(
          std::string(call.command.name) + ' ' +
          joined(call.arguments, " ", [](const std::string& each) { return shell_quote(each); })));
  (void)write_file_atomically(file, junit_xml({unfinished}));  // The final write reports an error.
}

// In `--junit scenarios/*.yaml`, the name of the report is missing. Only `sim shrink` replaces a
// scenario, if that is an earlier result.
Status protect_scenarios(const Invocation& call) {
  for (const Flag* output : {&flag::kJunit, &flag::kDiagram, &flag::kOutput}) {
    const auto file = declares(call.command, *output) ? call.value(*output) : std::nullopt;
    if (!file || !is_scenario_file(*file) ||
        (output == &flag::kOutput &&
         read_file_or_empty(*file).find("\nshrunk:") != std::string::npos))
      continue;
    return usage_error("CLI007", std::string(output->name) + " would overwrite the scenario " +
                                     *file + "; name another file");
  }
  return {};
}

Result<ExitCode> parse_and_run(Args arguments, Invocation& call) {
  call.arguments = arguments;
  const auto dashes = std::find(arguments.begin(), arguments.end(), "--");
  if (call.command.takes_program && dashes != arguments.end()) {
    call.program.assign(dashes + 1, arguments.end());
    arguments.erase(dashes, arguments.end());
  }
  if (declares(call.command, flag::kJunit)) invalidate_junit_report(arguments, call);
  ORDEAL_TRY(reject_unicode_dashes(arguments));
  ORDEAL_TRY(parse_with_cli11(arguments, call));
  ORDEAL_TRY(check_declaration(call));
  if (call.has(flag::kVerbose)) {
    set_log_level(call.values(flag::kVerbose).size() == 1 ? LogLevel::info : LogLevel::debug);
    log_info("sim ", sim_version(), ", ", compiler_text(), ", ", build_text());
  }
  if (call.has(flag::kHelp)) return print_plain(command_help(call.command), call.env);
  if (call.has(flag::kShortHelp)) return print_plain(short_command_help(call.command), call.env);
  ORDEAL_TRY(protect_scenarios(call));
  if (declares(call.command, flag::kNoExec)) call.env.no_exec = call.has(flag::kNoExec);
  return call.command.run(call);
}

}  // namespace

Status reject_unicode_dashes(const Args& arguments) {
  for (const std::string& argument : arguments) {
    if (argument == "--") break;
    std::string_view rest = argument;
    if (leading_dash(rest) == nullptr && !(rest.starts_with("-") && leading_dash(rest.substr(1)))) {
      continue;
    }
    const Dash* first = nullptr;
    while (!rest.empty()) {
      const Dash* dash = leading_dash(rest);
      if (dash == nullptr && rest[0] != '-') break;
      if (first == nullptr) first = dash;
      rest.remove_prefix(dash == nullptr ? 1 : dash->bytes.size());
    }
    const std::string meant = (rest.size() == 1 ? "-" : "--") + std::string(rest);
    return usage_error("CLI003", '"' + argument + "\" starts with " + std::string(first->name) +
                                     did_you_mean(meant));
  }
  return {};
}

ExitCode run_command(const Subcommand& command, const Args& arguments,
                     const protocols::ProtocolCatalog& specs, Environment& env) {
  Invocation call(command, specs, env);
  const Result<ExitCode> exit = parse_and_run(arguments, call);
  return exit.ok() ? *exit : call.report(exit.error());
}

}  // namespace ordeal::tools
