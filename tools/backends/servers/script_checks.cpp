#include "tools/backends/servers/script_checks.hpp"

#include <algorithm>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kLineStep = "check ";
constexpr std::string_view kReadStep = "read ";

// The other utilities prepare a check, or clean up after it.
bool may_perform_check(const std::string& name) {
  static const LogPattern reader("^(\\[|[gm]?awk|cat|cmp|diff|grep|head|sed|stat|tail|test|wc)$");
  static const LogPattern helper("^(basename|dirname|echo|hostname|mktemp|tput|uname)$");
  return runs_scripts(name) || reader.match(name) ||
         !(is_shell_utility(name) || helper.match(name));
}

bool is_utility(const sim::process::ExecutedProgram& program) {
  return is_shell_utility(program.name) && !runs_scripts(program.name);
}

// Returns the words of the name of a check, in a `FAIL:` line or a line that skips it.
std::set<std::string> name_words(const std::string& text) {
  static const LogPattern separator("[^A-Za-z0-9_]+"),
      filler("^(.{0,2}|fail(ed)?|skip[a-z]*|check|test|the)$");
  std::set<std::string> words;
  for (const std::string& word : split_at(separator.replace_all(lower_case(text), " "), ' ')) {
    if (!filler.match(word)) words.insert(word);
  }
  return words;
}

// Returns e.g. "check total" for the lines "PASS: total" and "FAIL: total (8)", or an empty string.
std::string line_step(const std::string& line) {
  static const LogPattern result("^[[ ]*(PASS|PASSED|ok|OK|FAIL|FAILED)[]:-]* +(- )?([A-Za-z].*)"),
      details("( \\(|[:,] (expected|got|want)).*| +$");
  const std::vector<std::string> parts = result.groups(line);
  return parts.empty() || lower_case(line).contains("skip")
             ? ""
             : kLineStep + details.replace_all(parts[3], "");
}

}  // namespace

void ScriptChecks::on_program_start(const sim::process::ExecutedProgram& program, int process) {
  running_[process] = {};
  steps_.insert({step_name(program), request_name(program)});
}

void ScriptChecks::on_output(std::string_view bytes, int process, bool is_visible) {
  const int writer = programs_.owner_of(process);
  read_lines(bytes, writer);
  if (is_visible && writer != 0)
    running_[writer].has_output = running_[writer].has_printed_since = true;
}

void ScriptChecks::read_lines(std::string_view bytes, int writer) {
  static const LogPattern skip("(^|[^a-z] |\\[)(SKIP|[Ss]kip)"),
      total("[Ss]kipped[:=]? *[0-9]|[0-9] [Ss]kipped");
  const auto has = [&](const char* text) { return bytes.contains(text); };
  if (!has("FAIL") && !has("SKIP") && !has("kip") && !has("PASS") && !has("ok") && !has("OK"))
    return;
  for (const std::string& line : visible_lines(bytes)) {
    (is_failed_check(line) ? steps_ : passed_lines_).insert(line_step(line));
    if (is_failed_check(line)) add_failed_check(line, writer);
    if (!skip.match(line) || total.match(line)) continue;
    // Any program other than a shell may have performed checks itself.
    const CommandPrograms::Process* own = programs_.find(writer);
    const bool is_idle = own != nullptr && !running_[writer].has_checked &&
                         (is_shell_utility(own->program.name) || !running_[writer].has_output);
    skips_.push_back({line, is_idle ? step_name(own->program) : ""});
  }
}

// A later writer of the same line has only copied it.
void ScriptChecks::add_failed_check(const std::string& line, int writer) {
  const auto [entry, is_new] = failed_.try_emplace(printed_failures(line).front().cause);
  if (!is_new || writer == 0) return;
  const auto is_message = [&](const std::string& argument) {
    return argument.contains(' ') && line.contains(argument);
  };
  // A program that only prints its arguments does not run if the check passes.
  if (const CommandPrograms::Process& own = *programs_.find(writer);
      programs_.find(own.parent) != nullptr &&
      std::ranges::any_of(own.program.arguments, is_message))
    writer = own.parent;
  const CommandPrograms::Process& script = *programs_.find(writer);
  if (script.parent != 0) entry->second.push_back(step_name(script.program));
  if (const std::string step = checking_step(writer, line); !step.empty())
    entry->second.push_back(step);
  const std::string text = programs_.source_of(script).text();
  if (entry->second.empty() && has_success_message(text))
    line_steps_[entry->first] = line_step(line);
  // A file that the script itself names may be read only after the failure.
  static const LogPattern file("^[(\"']?(\\./)?([-A-Za-z0-9_/]+\\.[A-Za-z]+)[)\"':,]*$");
  for (const std::string& word : split_at(line, ' ')) {
    if (const auto parts = file.groups(word);
        !parts.empty() && has_read(parts[2]) && !text.contains(parts[2]))
      entry->second.push_back(std::string(kReadStep) + parts[2]);
  }
}

// A file that the command has created is no input.
bool ScriptChecks::has_read(const std::string& file) const {
  return std::ranges::any_of(files_read_, [&](const std::string& path) {
    return path.ends_with('/' + file) && !files_created_.contains(path);
  });
}

// Another failure may end the script before a check that runs no program. Its line then shows that
// it has run, unless a second check has that name.
std::optional<std::vector<std::string>> ScriptChecks::steps_of(const std::string& cause) const {
  if (!failed_.contains(cause)) return std::nullopt;
  const std::string line = line_steps_.contains(cause) ? line_steps_.at(cause) : "";
  const bool is_needed = !line.empty() && failed_.size() > 1 && !passed_lines_.contains(line);
  return is_needed ? std::vector{line} : failed_.at(cause);
}

bool ScriptChecks::has_run(const std::string& step) const {
  if (step.starts_with(kReadStep) && has_read(step.substr(kReadStep.size()))) return true;
  return steps_.contains(step) || passed_lines_.contains(step) ||
         (failed_.empty() && step.starts_with(kLineStep));
}

// Returns an empty string if there is none. A utility often only filters the output of the program
// before it.
std::string ScriptChecks::checking_step(int id, const std::string& line) {
  const Process& script = running_[id];
  for (const std::string& step : script.failed_steps) {
    if (has_word(line, step.substr(0, step.find_first_of(". ")))) return step;
  }
  const ScriptSource& source = programs_.source_of(*programs_.find(id));
  std::vector<sim::process::ExecutedProgram> steps(script.recent_steps.rbegin(),
                                                   script.recent_steps.rend());
  std::erase_if(steps, [&](const auto& step) { return source.runs_only_after_failure(step); });
  const auto program = std::ranges::find_if_not(steps, is_utility);
  return steps.empty() ? "" : request_name(program != steps.end() ? *program : steps.front());
}

// A step that prints something and succeeds may only show the details of a failure.
void ScriptChecks::on_child_exit(const sim::process::ChildExit& child) {
  constexpr std::size_t kRecentStepsMax = 16;
  const auto entry = running_.extract(child.id);
  if (!entry || !running_.contains(programs_.find(child.id)->parent)) return;
  const CommandPrograms::Process& step = *programs_.find(child.id);
  Process& script = running_.at(step.parent);
  const bool is_failed_program = !child.status.is_success() && !is_utility(step.program);
  script.has_checked |= may_perform_check(step.program.name);
  if (!may_perform_check(step.program.name) || (entry.mapped().has_output && !is_failed_program))
    return;
  if (is_failed_program) script.failed_steps.insert(step_name(step.program));
  auto& recent = script.recent_steps;
  if (std::exchange(script.has_printed_since, false)) recent.clear();
  if (recent.size() == kRecentStepsMax) recent.erase(recent.begin());
  recent.push_back(step.program);
}

// The reason for a skip follows its name.
std::vector<std::string> ScriptChecks::skips_if(const NamePredicate& fits) const {
  static const LogPattern reason("([(,]| - ).*"), value("[A-Za-z_]*[0-9][A-Za-z0-9_]*");
  std::vector<std::string> skips;
  for (const auto& [line, program] : skips_) {
    if (!fits(name_words(reason.replace_all(line, "")), program)) continue;
    std::string skip = "skip";
    for (const std::string& word : name_words(value.replace_all(line, ""))) skip += ' ' + word;
    skips.push_back(std::move(skip));
  }
  return skips;
}

// Either name may have more words than the other.
std::vector<std::string> ScriptChecks::skips_of(const std::string& cause, bool has_steps) const {
  return skips_if(
      [&, check = name_words(cause)](const std::set<std::string>& name, const std::string&) {
        return !has_steps ||
               (!check.empty() && !name.empty() &&
                (std::ranges::includes(check, name) || std::ranges::includes(name, check)));
      });
}

std::vector<std::string> ScriptChecks::skips_about(const std::string& text,
                                                   const std::vector<std::string>& steps) const {
  std::set<std::string> words = name_words(text);
  for (const char* general : {"exit", "target", "after", "not", "tests"}) words.erase(general);
  return skips_if([&](const std::set<std::string>& name, const std::string& program) {
    return std::ranges::find_first_of(name, words) != name.end() ||
           std::ranges::contains(steps, program);
  });
}

}  // namespace ordeal::tools
