#include "tools/backends/servers/script_failures.hpp"

#include <algorithm>
#include <array>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "tools/backends/servers/test_commands.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kCheckWordsMax = 16;  // The names of two checks often begin alike.
constexpr std::string_view kTargetVariable = "ORDEAL_TARGET=";
constexpr std::string_view kPrerequisitesVariable = "ORDEAL_PREREQUISITES=";

// Returns the groups of a line that reports a failed target: 2 is its depth, and 4 its name.
std::vector<std::string> make_error(const std::string& line) {
  static const LogPattern error("^g?make(\\[([0-9]+)])?: \\*\\*\\* \\[([^]]*: )?([^]]+)] ");
  return error.groups(line);
}

// Likewise, for an error that make has ignored.
std::vector<std::string> ignored_error(const std::string& line) {
  static const LogPattern error("^g?make(\\[([0-9]+)])?: \\[([^]]*: )?([^]]+)] .*\\(ignored\\)$");
  return error.groups(line);
}

ExitCause failed_step(std::string cause) { return {std::move(cause), "", "", true}; }

// A folder outside the working folder may have a random name.
ExitCause failed_target(const std::string& name, const std::string& folder) {
  const bool is_named = !folder.empty() && folder != "." && !folder.starts_with("..");
  return failed_step(kTargetPrefix + name + (is_named ? " in " + folder : ""));
}

// Replaces each id in `text` with N. It also replaces the number in a word such as "user17", unless
// `is_test_name` is set.
std::string without_ids(const std::string& text, bool is_test_name) {
  static const LogPattern uuid("[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}"),
      id("^[[:xdigit:]]+$|[0-9][A-Za-z]+[0-9]|[a-z][A-Z]"), number("[0-9]+");
  std::string result, word;
  for (const char c : uuid.replace_all(text, "N") + '/') {
    if (is_word_character(c, "")) {
      word += c;
      continue;
    }
    if (number.match(word) && id.match(word)) word = "N";
    result += (is_test_name ? word : number.replace_all(word, "N")) + c;
    word.clear();
  }
  result.pop_back();
  return result;
}

// Returns the words of a `FAIL:` line that name its check although message_pattern() takes them for
// values: the file, number or quoted name of a test, a path with N for its ids, and the
// status that a request of HTTP should have.
std::vector<std::string> check_names(const std::string& line) {
  static const LogPattern punctuation("^[[(\"']+|[])\"':,;.]+$"),
      script("^\\./|\\.(sh|py|js|rb|pl|t|bats)$"),
      test("(^|[/_-])([Tt]est|[Ss]pec|[Cc]heck)s?([^a-z]|$)"), varying("^/(tmp|var|dev)/|://|="),
      path("/.*[A-Za-z]|[A-Za-z].*/"), mark("FAIL(ED)?[]:]$"),
      precedes_number("^([Tt]est|[Cc]ase)$"), precedes_name("^([Tt]est|[Cc]ase|[Ss]tep|[Cc]heck)$"),
      status_code(
          "(GET|PUT|POST|PATCH|DELETE|HEAD) .* (should )?(returns?|responds with|gives|is) "
          "([2-5][0-2][0-9])($|[ ,:])");
  std::vector<std::string> names;
  std::string previous;
  char quote = 0;  // The character that ends the current name.
  bool is_test_name = false;
  for (const std::string& word : split_at(line, ' ')) {
    if (word.empty()) continue;
    const std::string bare = punctuation.replace_all(word, "");
    if (quote == 0) is_test_name = precedes_name.match(previous).has_value();
    const bool is_first = mark.match(previous).has_value();
    if ((word[0] == '\'' || word[0] == '"') &&
        (is_test_name || (is_first && std::ranges::count(line, word[0]) == 2)))
      quote = word[0];
    const bool has_value = bare.find_first_of("0123456789/") != bare.npos && !varying.match(bare);
    if (has_value &&
        (script.match(bare) || (is_first && test.match(bare)) || precedes_number.match(previous))) {
      names.push_back(bare);
    } else if (quote != 0 || (has_value && path.match(bare))) {
      names.push_back(without_ids(bare, quote != 0 && is_test_name));
    }
    if (word.find(quote, 1) != word.npos) quote = 0;
    previous = word;
  }
  if (const auto parts = status_code.groups(line); !parts.empty()) names.push_back(parts[4]);
  return names;
}

ExitCause failed_check(const std::string& line) {
  static const LogPattern head("^(.*FAIL[A-Z]*( [Tt]est| [Cc]ase| [Ss]tep| [Cc]heck)?)( |$)");
  const std::string text = without_colors(line);
  std::string words = message_pattern(text, kCheckWordsMax);
  std::string names;
  for (const std::string& name : check_names(text)) {
    if (!has_word(words, name)) names += ' ' + name;
  }
  return failed_step(words.insert(head.match(words).value_or(words).size(), names));
}

// Returns true if a summary counts more failures than there are lines.
bool has_unnamed_check(const std::vector<std::string>& lines) {
  const auto named = std::ranges::count_if(lines, is_failed_check);
  return named > 0 && std::cmp_greater(counted_failures(lines), named);
}

// Returns an empty string if the `arguments` of make name no goal.
std::string last_goal(const std::vector<std::string>& arguments) {
  static const LogPattern other("^-|=|^[0-9.]+$"),
      takes_value("^-[a-z]*[CfIoW]$|^--(directory|file|makefile)$");
  for (std::size_t i = arguments.size(); i-- > 1;) {
    if (!other.match(arguments[i]) && !takes_value.match(arguments[i - 1])) return arguments[i];
  }
  return "";
}

}  // namespace

void MakeFolders::add(std::string_view bytes, sim::process::Host& host, int process) {
  if (!bytes.contains("make")) return;
  for (const std::string& line : split_at(bytes, '\n')) {
    if (make_error(line).empty() && ignored_error(line).empty()) continue;
    if (const auto writer = host.find_process(process); writer && is_make(writer->name))
      folders_.emplace(line, writer->folder);
  }
}

std::string MakeFolders::take(const std::string& line) {
  return folders_.contains(line) ? folders_.extract(folders_.lower_bound(line)).mapped() : "";
}

// The summary of Automake has a line "# FAIL: 0", and Go prints "--- FAIL: " for a test.
bool is_failed_check(const std::string& line) {
  static const LogPattern check(
      "^( *|.*(\\.\\.\\.|]) *| *[^ -~]+ *|[-0-9T ]*[0-9]:[0-9][-0-9Z:.,+]* +)"
      "(FAIL(ED)?(:| -) |\\[FAIL(ED)?] )");
  static const LogPattern total(
      "(^[^A-Za-z]*[^A-Za-z. ]|^|[]Z]) *FAIL(ED)?(:| -) +[0-9]+"
      "( ?(/|of|out of) ?[0-9]+)?( (check|test)s?)?( failed)? *$|FAIL(ED)?(:| -) +(0 *$|see "
      "(above|below|the ))");
  if (!line.contains("FAIL")) return false;
  const std::string text = without_colors(line);
  return check.match(text) && !total.match(text);
}

// The causes omit the exit code, which may be the number of failed checks. A target counts only
// if neither a check nor a recursive call of make explains its failure.
std::vector<ExitCause> printed_failures(std::string_view output, MakeFolders folders,
                                        bool with_ignored) {
  std::vector<ExitCause> causes;
  int explained_below = 0;  // The depth of recursion below which an error is explained.
  for (const std::string& line : split_at(output, '\n')) {
    if (is_failed_check(line)) {
      causes.push_back(failed_check(line));
      explained_below = INT_MAX;
    } else if (const std::vector<std::string> parts = make_error(line); !parts.empty()) {
      const int depth = std::atoi(parts[2].c_str());
      const ExitCause target = failed_target(parts[4], folders.take(line));
      if (depth >= std::exchange(explained_below, depth)) causes.push_back(target);
    } else if (with_ignored && !ignored_error(line).empty()) {
      causes.push_back(failed_target(ignored_error(line)[4], folders.take(line)));
    }
  }
  return causes;
}

std::uint64_t counted_failures(const std::vector<std::string>& lines) {
  static const LogPattern total(
      "(^ *|[,:=(/|] *)([0-9]+) ((check|test)(s|\\(s\\))? )?(failed|failures)|"
      "(^|[ ,])([Ff]ail(ed|ures)|FAILED)( (check|test)s)? *[:=] *([0-9]+) *($|[,/|])");
  static const LogPattern summary(
      "[Pp]ass|PASS|[Oo][Kk]|[Tt]otal|[Cc]heck|[Tt]est|^[^a-z]*[FfA-Z]ail[a-z]*[^a-z]*$");
  std::uint64_t counted = 0;
  for (const std::string& line : lines) {
    if (is_failed_check(line)) {
      counted = 0;
    } else if (const auto parts = total.groups(without_colors(line));
               !parts.empty() && summary.match(line)) {
      counted = std::strtoull((parts[2] + parts[12]).c_str(), nullptr, 10);
    }
  }
  return counted;
}

std::map<std::string, std::vector<ExitCause>> listed_checks(std::string_view output) {
  static const LogPattern parts("^(.*FAIL(ED)?(:| -|]) )(.*)"), separator("[;,] "),
      files("^([^ ]*[./][^ ]* )+[^ ]*[./][^ ]*$");
  std::map<std::string, std::vector<ExitCause>> lists;
  for (const std::string& line : split_at(output, '\n')) {
    const auto found =
        is_failed_check(line) ? parts.groups(without_colors(line)) : std::vector<std::string>();
    if (found.empty()) continue;
    std::vector<ExitCause>& items = lists[failed_check(line).cause];
    for (const std::string& item : files.match(found[4])
                                       ? split_at(found[4], ' ')
                                       : split_at(separator.replace_all(found[4], "\n"), '\n'))
      items.push_back(failed_check(found[1] + item));
  }
  std::erase_if(lists, [](const auto& each) { return each.second.size() < 2; });
  return lists;
}

bool is_idle_make(const std::vector<std::string>& lines) {
  static const LogPattern idle("^g?make: (.* is up to date|Nothing to be done for .*)\\.$"),
      notice("^g?make: ((Entering|Leaving) directory |[Ww]arning: )");
  return has_match(lines, idle) && std::ranges::all_of(lines, [](const std::string& line) {
           return idle.match(line) || notice.match(line);
         });
}

bool is_make(const std::string& name) {
  const std::filesystem::path file = std::filesystem::path(name).filename();
  return file == "make" || file == "gmake";
}

bool is_check_cause(const std::string& cause) {
  static const LogPattern mark("(^| )FAIL(ED)?( |$)"),
      ending("^(exit [0-9]+|SIG[A-Z0-9]+) (in |\\()");
  return mark.match(cause) && !ending.match(cause);
}

// Make exports the variables of its command line, and expands them anew for each recipe.
void request_target_names(sim::process::Command& command) {
  prepend_options("GNUMAKEFLAGS",
                  std::string(kTargetVariable) + "$$@ " + std::string(kPrerequisitesVariable) +
                      "$$(wordlist\\ 1,200,$$|\\ $$^)",
                  command);
}

void add_steps(std::vector<ExitCause>& causes, const FailedSteps& steps) {
  for (const auto& [name, step] : steps) {
    const auto is_same = [&](const ExitCause& each) {
      return std::ranges::any_of(std::array{&step.exit, &step.message}, [&](const ExitCause* own) {
        return !own->suffix.empty() && each.suffix == own->suffix && each.site == own->site;
      });
    };
    const auto same = std::ranges::find_if(causes, is_same);
    if (same == causes.end()) {
      causes.push_back(step.exit);
    } else if (same->suffix == step.exit.suffix && step.status.signal == 0) {
      same->cause = step.exit.cause;  // See printed_errors().
    }
  }
}

void prefer_sites(ExitCause target, const std::function<bool(const ExitCause&)>& is_preferred,
                  FailedSteps& steps) {
  for (auto& [cause, step] : steps) {
    target.site = step.name;
    if (!step.name.empty() && is_preferred(target)) step.exit = target;
  }
}

std::optional<Recipe> recipe_of(const sim::process::ChildExit& child, sim::process::Host& host) {
  const auto make = is_make(child.parent_name) ? host.find_process(child.parent) : std::nullopt;
  if (!make) return std::nullopt;
  Recipe recipe;
  for (const std::string& variable : child.program.environment) {
    if (variable.starts_with(kTargetVariable) && variable != kTargetVariable)
      recipe.target = failed_target(variable.substr(kTargetVariable.size()), make->folder);
    if (!variable.starts_with(kPrerequisitesVariable)) continue;
    for (const std::string& name : split_at(variable.substr(kPrerequisitesVariable.size()), ' '))
      recipe.prerequisites.push_back(failed_target(name, make->folder).cause);
  }
  return recipe.target.is_step ? std::optional(recipe) : std::nullopt;
}

// With `-k`, make says so if it gives up a goal because of another target.
bool has_make_stopped(const sim::process::ExecutedProgram& program, std::string_view output) {
  static const LogPattern keep_going("^(-[bBdeiLmnpqrRstvw]*k|--keep-going)"),
      inherited("^MAKEFLAGS=([a-zA-Z]*k|(.* )?(-[bBdeiLmnpqrRstvw]*k|--keep-going))");
  if (!is_make(program.name)) return false;
  std::string failed;
  for (const std::string& line : split_at(output, '\n')) {
    if (const std::vector<std::string> parts = make_error(line); !parts.empty()) failed = parts[4];
    if (line.ends_with("not remade because of errors.")) return false;
  }
  const auto has = [](const std::vector<std::string>& texts, const LogPattern& pattern) {
    return std::ranges::any_of(texts, [&](auto& text) { return pattern.match(text).has_value(); });
  };
  return !failed.empty() && failed != last_goal(program.arguments) &&
         !has(program.arguments, keep_going) && !has(program.environment, inherited);
}

std::vector<ExitCause> script_failures(sim::process::ExitStatus status, std::string_view output,
                                       bool ends_with_message, const MakeFolders& folders) {
  static const LogPattern summary(
      "^g?make(\\[[0-9]+])?: |^[0-9]+ [a-z0-9 ,]*fail|^ *(FAIL(ED)?|[Ff]ail(ed|ures)?)[ "
      ":=]*[0-9]*$");
  std::vector<std::string> lines = split_at(output, '\n');
  std::erase(lines, "");
  std::vector<ExitCause> causes = printed_failures(output, folders);
  if (causes.empty()) return {exit_cause(status, output, {}, ends_with_message)};
  if (has_unnamed_check(lines)) causes.push_back(failed_step("a check without a name"));
  if (status.signal == 0 && (is_failed_check(lines.back()) ||
                             (lines.back().starts_with("Failed: ") && summary.match(lines.back()))))
    return causes;
  const ExitCause last =
      exit_cause(status, output, {}, ends_with_message && !summary.match(lines.back()));
  if (status.signal == 0 && last.cause == exit_cause(status, "").cause) return causes;
  causes.push_back(last);
  return causes;
}

}  // namespace ordeal::tools
