#include "tools/core/cli/command_line.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <string_view>

#include "tools/core/support/style.hpp"
#include "tools/core/support/suggest.hpp"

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

std::vector<std::string> names_of(const FlagSpec& spec) {
  std::vector<std::string> names;
  for (std::size_t at = 0; at <= spec.names.size();) {
    const std::size_t comma = std::min(spec.names.find(',', at), spec.names.size());
    names.push_back(spec.names.substr(at, comma - at));
    at = comma + 1;
  }
  return names;
}

std::string label_of(const FlagSpec& spec) {
  std::string label;
  for (const std::string& name : names_of(spec)) label += (label.empty() ? "" : ", ") + name;
  return spec.value.empty() ? label : label + ' ' + spec.value;
}

}  // namespace

std::optional<UsageError> unicode_dash_error(const std::vector<std::string>& arguments) {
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
    return UsageError{"CLI003", '"' + argument + "\" starts with " + std::string(first->name) +
                                    did_you_mean(meant)};
  }
  return std::nullopt;
}

CommandLine::CommandLine(std::string subcommand, std::string usage, std::string about,
                         std::vector<std::pair<std::string, std::string>> examples)
    : subcommand_(std::move(subcommand)),
      usage_(std::move(usage)),
      about_(std::move(about)),
      examples_(std::move(examples)) {
  add({"-h", "", "show a usage summary"}, short_help_);
  add({"--help", "", "show this help"}, help_);
  Flag& verbose = flags_.emplace_back();
  verbose.spec = {"-v,--verbose", "", "write a log to stderr; -vv: in more detail"};
  verbose.count = &verbosity_;
}

void CommandLine::add(FlagSpec spec, bool& value) {
  Flag flag;
  flag.spec = std::move(spec);
  flag.on = &value;
  flags_.push_back(std::move(flag));
}

void CommandLine::add(FlagSpec spec, std::optional<std::string>& value) {
  Flag flag;
  flag.spec = std::move(spec);
  flag.one = &value;
  flags_.push_back(std::move(flag));
}

void CommandLine::add(FlagSpec spec, std::vector<std::string>& values) {
  Flag flag;
  flag.spec = std::move(spec);
  flag.many = &values;
  flags_.push_back(std::move(flag));
}

void CommandLine::add_no_exec() {
  add({"--no-exec", "", "refuse scenarios that start external programs; for untrusted files"},
      no_exec_);
}

void CommandLine::add_positionals(std::string name, std::vector<std::string>& values,
                                  std::size_t min_count, std::size_t max_count) {
  positional_name_ = std::move(name);
  positionals_ = &values;
  positionals_min_ = min_count;
  positionals_max_ = max_count;
}

UsageError CommandLine::unknown_flag(const std::string& flag) const {
  std::vector<std::string> known;
  for (const Flag& each : flags_) {
    for (const std::string& name : names_of(each.spec)) known.push_back(name);
  }
  const std::string name = flag.substr(0, flag.find('='));
  return {"CLI001",
          "unknown flag \"" + name + '"' + did_you_mean(nearest_or_completion(name, known))};
}

std::optional<UsageError> CommandLine::leftover_error(
    const std::vector<std::string>& leftovers) const {
  for (const std::string& left : leftovers) {
    if (left == "--") continue;  // "--" only marks the end of the flags
    if (left.starts_with("-") && left.size() > 1) return unknown_flag(left);
    return UsageError{"CLI005", "unexpected argument \"" + left + '"'};
  }
  return std::nullopt;
}

std::optional<UsageError> CommandLine::take_values() {
  for (Flag& flag : flags_) {
    if (flag.one == nullptr || flag.raw_values.empty()) continue;
    if (flag.raw_values.size() > 1) {
      return UsageError{"CLI007", names_of(flag.spec).back() + " is given twice"};
    }
    *flag.one = flag.raw_values.front();
  }
  if (short_help_ || help_) return std::nullopt;
  if (positionals_ != nullptr && positionals_->size() < positionals_min_) {
    return UsageError{"CLI008", "missing argument: " + positional_name_};
  }
  if (positionals_ != nullptr && positionals_max_ != 0 && positionals_->size() > positionals_max_) {
    return UsageError{"CLI005", "unexpected argument \"" + (*positionals_)[positionals_max_] + '"'};
  }
  return std::nullopt;
}

std::optional<UsageError> CommandLine::parse(const std::vector<std::string>& arguments) {
  if (auto error = unicode_dash_error(arguments)) return error;
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  for (Flag& flag : flags_) {
    if (flag.on != nullptr) {
      app.add_flag(flag.spec.names, *flag.on);
    } else if (flag.count != nullptr) {
      app.add_flag(flag.spec.names, *flag.count);
    } else {
      app.add_option(flag.spec.names, flag.many != nullptr ? *flag.many : flag.raw_values)
          ->allow_extra_args(false);
    }
  }
  if (positionals_ != nullptr) app.add_option("positionals", *positionals_);
  try {
    std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
    app.parse(reversed);
  } catch (const CLI::ArgumentMismatch& mismatch) {
    const std::string what = mismatch.what();
    const std::string name = what.substr(0, what.find(':'));
    for (const Flag& flag : flags_) {
      if (names_of(flag.spec).back() != name && names_of(flag.spec).front() != name) continue;
      return UsageError{"CLI004", name + " needs a value: " + name + ' ' + flag.spec.value};
    }
    return UsageError{"CLI004", what};
  } catch (const CLI::ParseError& error) {
    return UsageError{"CLI006", error.what()};
  }
  if (auto error = leftover_error(app.remaining())) return error;
  return take_values();
}

std::string CommandLine::short_help() const {
  return list_item_line("usage: ", usage()) + list_item_line("", about_) +
         list_item_line("", "All flags and examples: " + sim_command(subcommand_ + " --help"));
}

std::string CommandLine::usage() const { return sim_command(usage_); }

std::string CommandLine::help() const {
  std::string out = hanging("", sim_command(subcommand_ + ": " + about_)) + "\nExamples:\n";
  std::size_t width = 0;
  for (const auto& [command, about] : examples_) width = std::max(width, columns_of(command));
  width += terminal().program.size() + 1;
  for (const auto& [command, about] : examples_) {
    out += hanging("  " + padded(sim_command(command), width + 3), about);
  }
  out += '\n' + hanging("Usage: ", usage()) + "\nFlags:\n";
  constexpr std::size_t kLabelColumns = 26;
  for (const Flag& flag : flags_) {
    const std::string label = label_of(flag.spec);
    if (columns_of(label) < kLabelColumns) {
      out += hanging("  " + padded(label, kLabelColumns), flag.spec.about);
    } else {
      out += "  " + label + '\n' + hanging(std::string(kLabelColumns + 2, ' '), flag.spec.about);
    }
  }
  return out;
}

}  // namespace ordeal::tools
