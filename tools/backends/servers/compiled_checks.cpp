#include "tools/backends/servers/compiled_checks.hpp"

#include <algorithm>
#include <map>

#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/source_branches.hpp"

namespace ordeal::tools {
namespace {

struct CompiledPatterns {
  LogPattern exit{"(^|[^A-Za-z])_?[Ee]xit *\\((.*)\\)"}, result{"(^|[ )])return (.*)"};
  LogPattern jump{"(^|[ )])goto "}, alternative{"^(catch|case|default)[ (:]"};
  // Group 1 is the variable without its object, 2 is the operator and 3 the value.
  LogPattern assignment{"([A-Za-z_][A-Za-z0-9_]*)\\)? *(\\+\\+|[:+|&]?=)([^=][^,(]*(\\(.*)?|$)"};
  LogPattern increment{"\\+\\+[(*]*([A-Za-z_0-9]+(\\.|->))*([A-Za-z_][A-Za-z0-9_]*)"};
  LogPattern insertion{
      "([A-Za-z_][A-Za-z0-9_]*)(\\.|->)(push_back|emplace_back|insert|push|add)\\("};
  LogPattern size{"\\.(size|len|length|empty|is_empty|isEmpty)\\(\\)"};
  LogPattern object{"[A-Za-z_][A-Za-z0-9_]*(\\.|->|::)"};
  LogPattern success{
      "^(all_?|is_?|n_?|num_?|tests?_?)?(ok|Ok|OK|good|[Ss]uccess|[Pp]ass(ed|es)?)$"};
  LogPattern zero{"^[ (]*(0|false|EXIT_SUCCESS|NULL|nullptr|nil)[ )]*$"};
  LogPattern constant{"^([0-9]+|[A-Z_]+|if|else|true|false|nil|int|as|i32|u8|from)$"};
};

const CompiledPatterns& compiled_patterns() {
  static const CompiledPatterns patterns;
  return patterns;
}

// A member stands for itself in all objects, and a size for its container.
Words names_in(const std::string& code) {
  return words_in(' ' + compiled_patterns().object.replace_all(
                            compiled_patterns().size.replace_all(without_literals(code), ""), ""));
}

// Returns the runs of at least three letters in `text`.
Words letters_in(const std::string& text) {
  static const LogPattern other("[^A-Za-z]+");
  Words words(std::from_range, split_at(other.replace_all(text, " "), ' '));
  std::erase_if(words, [](const std::string& word) { return word.size() < 3; });
  return words;
}

// One statement, with the facts of its branch.
struct Step {
  std::string function;
  std::string condition;  // Empty for an `else`, and outside any condition.
  bool is_conditional;
  std::string text;    // Without the condition.
  std::string loop;    // The header of the loop directly around it, if any.
  std::string branch;  // The texts of all statements under that condition.
};

std::vector<Step> steps_in(const std::string& source) {
  std::vector<Branch> branches;
  split_branches(source, 0, branches);
  std::vector<Step> steps;
  for (const Branch& branch : branches) {
    const std::string all = joined(branch.statements, "; ", &Branch::Statement::text);
    const bool is_in_block = branch.is_conditional() && branch.header != all;
    for (const Branch::Statement& each : branch.statements) {
      const std::size_t size = condition_size(each.text);
      const bool is_conditional = size != 0 || is_in_block ||
                                  compiled_patterns().alternative.match(branch.header) ||
                                  compiled_patterns().alternative.match(each.text);
      const std::string condition = size != 0     ? each.text.substr(0, size)
                                    : is_in_block ? branch.header
                                                  : "";
      steps.push_back({branch.function, condition == "else" ? "" : condition, is_conditional,
                       each.text.substr(size),
                       each.text.starts_with("for ") ? each.text.substr(0, each.text.find(')'))
                       : branch.header.starts_with("for ") ? branch.header
                                                           : "",
                       is_conditional ? all.substr(size) : each.text});
      // A helper may return on success, and then print and record the failure.
      if (!is_conditional && branch.function != "main") steps.back().branch = all;
    }
  }
  return steps;
}

// Returns the variable that `text` changes, and the value that it adds or assigns.
std::optional<std::pair<std::string, std::string>> write_in(const std::string& text) {
  const std::string code = without_literals(text);
  if (const auto container = compiled_patterns().insertion.match(code))
    return std::pair(*container, std::string("1"));
  if (const auto parts = compiled_patterns().assignment.groups(code); !parts.empty())
    return std::pair(parts[1], parts[2] == "++" ? "1" : parts[3]);
  const std::vector<std::string> parts = compiled_patterns().increment.groups(code);
  return parts.empty() ? std::nullopt : std::optional(std::pair(parts[3], std::string("1")));
}

// Follows the exit code back to the statements that may make it a failure. Each of them needs a
// `FAIL:` line, or evidence in the output that it has not run.
class CompiledChecks {
 public:
  CompiledChecks(const std::string& source, const std::string& output, int code)
      : code_(code), steps_(steps_in(source)) {
    for (const std::string& line : split_at(output, '\n')) {
      output_.push_back(letters_in(line));
      has_other_output_ |=
          !line.empty() && !has_line(line) && !line.contains("PASS") && !has_word(line, "ok");
    }
    for (const Step& each : steps_)
      names_[each.function].merge(names_in(each.condition + ' ' + each.text));
    names_.erase("");
    for (const Step& each : steps_) {
      if (has_line(each.text) && !each.loop.contains(';')) listed_.merge(names_in(each.loop));
    }
    reporters_ = callers_of([](const Step& each) { return has_line(each.text); });
    printers_ = callers_of([](const Step& each) { return is_message(each.text); });
    find_flags();
    find_progress();
  }

  std::optional<std::string> find() const {
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const Step& each = steps_[i];
      if (each.function.empty() || (each.function == "main" && i > end_)) continue;
      const std::optional<std::string> value = failure_value(i);
      if (!value || is_reported(i, *value) || has_not_run(each)) continue;
      if (each.is_conditional ? !is_reported(i, each.condition) : !is_derived(*value))
        return each.condition + (each.condition.empty() || each.text.starts_with(' ') ? "" : " ") +
               each.text;
    }
    return std::nullopt;
  }

 private:
  static bool has_line(const std::string& code) {
    return check_patterns().failure_text.match(code).has_value();
  }

  // Returns the functions other than main() that have such a step, and their callers.
  Words callers_of(auto is_wanted) const {
    Words functions;
    for (const Step& each : steps_) {
      if (is_wanted(each) && each.function != "main" && !each.function.empty())
        functions.insert(each.function);
    }
    for (std::size_t count = 0; count != functions.size();) {
      count = functions.size();
      for (const auto& [function, names] : names_) {
        if (function != "main" && has_any(names, functions)) functions.insert(function);
      }
    }
    return functions;
  }

  static bool has_any(const Words& names, const Words& wanted) {
    return std::ranges::any_of(names, [&](const auto& name) { return wanted.contains(name); });
  }

  // Returns the expression that `step` gives to the exit code, directly or through its callers.
  std::optional<std::string> result_of(const Step& step) const {
    std::vector<std::string> parts = compiled_patterns().exit.groups(step.text);
    if (parts.empty() && returns_code_.contains(step.function))
      parts = compiled_patterns().result.groups(step.text);
    return parts.empty() ? std::nullopt : std::optional(parts[2]);
  }

  void find_flags() {
    Words counters;  // The variables that are written under a condition, or by a reporter's result.
    for (const Step& each : steps_) {
      const auto write = write_in(each.text);
      if (!write) continue;
      const Words read = names_in(write->second);
      if (has_any(read, reporters_)) results_.insert(write->first);
      if (each.is_conditional || has_any(read, reporters_) || has_line(each.branch))
        counters.insert(write->first);
      if (has_line(each.branch) && each.is_conditional && is_derived(write->second))
        flags_.insert(write->first);
    }
    for (std::size_t count = SIZE_MAX; count != flags_.size() + returns_code_.size();) {
      count = flags_.size() + returns_code_.size();
      for (const Step& each : steps_) {
        const auto write = write_in(each.text);
        const std::optional<std::string> result = result_of(each);
        if (!result && !(write && flags_.contains(write->first))) continue;
        for (const std::string& name : names_in(result ? *result : write->second)) {
          if (result && names_.contains(name) && !each.is_conditional &&
              (reporters_.contains(name) || result->find_first_of("=<>") == result->npos))
            returns_code_.insert(name);
          if (counters.contains(name) || (result && is_plain(*result, name))) flags_.insert(name);
        }
        if (!result || has_line(each.branch)) continue;
        for (const std::string& name : names_in(each.condition)) {
          if (is_tally(name)) flags_.insert(name);
        }
      }
    }
  }

  // Returns true if `name` is the only variable of `expression`.
  bool is_plain(const std::string& expression, const std::string& name) const {
    return !names_.contains(name) && !is_constant(name) &&
           std::ranges::all_of(names_in(expression),
                               [&](auto& each) { return each == name || is_constant(each); });
  }

  // Returns true if a variable counts the results of checks, perhaps through a pointer.
  static bool is_tally(const std::string& name) {
    static const LogPattern tally("[Ff]ail|^(n_?|num_?)?(errors|bad)$");
    return tally.match(name) || compiled_patterns().success.match(name);
  }

  static bool is_constant(const std::string& name) {
    return name.empty() || compiled_patterns().constant.match(name);
  }

  // Returns true if `expression` reads only constants and flags, or a count of successes.
  bool is_derived(const std::string& expression) const {
    const Words names = names_in(expression);
    const auto counts_successes = [this](const std::string& name) {
      return compiled_patterns().success.match(name) && is_counted(name);
    };
    return std::ranges::any_of(names, counts_successes) ||
           std::ranges::all_of(names, [this](const std::string& name) {
             return is_constant(name) || flags_.contains(name) || returns_code_.contains(name);
           });
  }

  bool is_counted(const std::string& name) const {
    return std::ranges::any_of(steps_, [&](const Step& each) {
      return each.text.contains(name + "++") || each.text.contains("++" + name) ||
             each.text.contains(name + " += 1");
    });
  }

  // Returns the value with which step `index` may contribute to the exit code, if any.
  std::optional<std::string> failure_value(std::size_t index) const {
    const Step& step = steps_[index];
    const bool may_have_ended =
        step.function == "main" ? index >= reached_ : later_functions_.contains(step.function);
    if (const std::optional<std::string> result = result_of(step)) {
      const std::string code = *result == "EXIT_FAILURE" ? "1" : *result == "-1" ? "255" : *result;
      const bool is_other =
          has_only_word_characters(code, "_") && is_constant(code) && code != std::to_string(code_);
      return may_have_ended && !is_other ? result : std::nullopt;
    }
    if (compiled_patterns().jump.match(step.text) && returns_code_.contains(step.function) &&
        may_have_ended)
      return "1";
    const auto write = write_in(step.text);
    if (!write || !flags_.contains(write->first) || listed_.contains(write->first))
      return std::nullopt;
    const bool is_zero = compiled_patterns().zero.match(write->second).has_value();
    const bool is_counter = step.text.contains('+');
    if (is_counter || is_zero == compiled_patterns().success.match(write->first).has_value() ||
        !is_derived(write->second))
      return write->second;
    return std::nullopt;
  }

  // Returns true if a `FAIL:` line accounts for `expression`, the condition or the value of step
  // `index`. The line may be in its branch, in a function that it calls, or in a neighbor that
  // tests the same, as in `puts(ok ? "PASS" : "FAIL"); if (!ok) ++failed;`.
  bool is_reported(std::size_t index, const std::string& expression) const {
    constexpr std::size_t kDistanceMax = 3;
    const Step& own = steps_[index];
    const Words names = names_in(expression);
    const bool has_reporter = has_line(own.branch) || has_any(names_in(own.branch), reporters_);
    if ((has_reporter && (own.is_conditional || own.function != "main")) ||
        has_any(names, reporters_))
      return true;
    if (expression != own.condition && is_derived(expression)) return false;
    const auto is_result = [this](const std::string& name) {
      return results_.contains(name) && !flags_.contains(name);
    };
    if (std::ranges::any_of(names, is_result) ||
        (!expression.empty() && is_derived(expression) && has_any(names, flags_)))
      return true;
    const std::size_t begin = index - std::min(index, kDistanceMax);
    for (std::size_t i = begin; i < std::min(index + kDistanceMax + 1, steps_.size()); ++i) {
      const Step& each = steps_[i];
      if (each.function != own.function || !has_line(each.text)) continue;
      const auto write = write_in(own.text);
      const bool is_success =
          write && compiled_patterns().success.match(write->first) && own.text.contains('+');
      const bool is_read = write && !own.is_conditional && i > index &&
                           names_in(each.condition + ' ' + each.text).contains(write->first);
      if (is_read || (is_success && i > index && each.condition.empty()) ||
          tests_same(expression, each))
        return true;
    }
    return false;
  }

  // Returns true if `step` has all names, numbers and quoted texts of `condition`.
  static bool tests_same(const std::string& condition, const Step& step) {
    Words wanted = words_in(' ' + condition);
    std::erase_if(wanted, [](const std::string& word) {
      return word.empty() || word == "if" || word == "else";
    });
    const bool has_choice = !step.is_conditional || step.condition.empty();
    return !wanted.empty() &&
           std::ranges::includes(
               words_in(' ' + step.condition + ' ' + (has_choice ? step.text : "")), wanted);
  }

  // Returns true if `output_` has a line with all words of the first quoted text of `code`, or
  // nothing if that has no words.
  std::optional<bool> has_printed(const std::string& code) const {
    static const LogPattern text("\"(([^\"\\\\]|\\\\.)*)\""),
        value("%[-0-9.l*]*[a-z]|\\{[^}]*}|\\\\.|FAIL(ED)?");
    const Words words = letters_in(value.replace_all(text.match(code).value_or(""), " "));
    if (words.empty()) return std::nullopt;
    return std::ranges::any_of(
        output_, [&](const Words& line) { return std::ranges::includes(line, words); });
  }

  // Returns true if the branch of `step` has a message that the output lacks.
  bool has_not_run(const Step& step) const {
    const bool prints = is_message(step.branch) || has_any(names_in(step.branch), printers_);
    if (!prints || (!step.is_conditional && step.function == "main")) return false;
    return !has_printed(step.branch).value_or(has_other_output_);
  }

  // Sets the members that describe how far the program has come.
  void find_progress() {
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const Step& each = steps_[i];
      if (each.function != "main" || i > end_) continue;
      const bool is_check = has_line(each.text) || has_any(names_in(each.text), reporters_);
      const bool is_shown =
          (is_check || is_message(each.text)) && has_printed(each.text).value_or(false);
      later_functions_.merge(names_in(each.condition + ' ' + each.text));
      if (!is_shown) continue;
      reached_ = i;
      later_functions_.clear();
      if (is_check && each.is_conditional && result_of({"main", "", true, each.branch, "", ""}))
        end_ = i + 1;
    }
    for (std::size_t count = 0; count != later_functions_.size();) {
      count = later_functions_.size();
      for (const auto& [function, names] : names_) {
        if (later_functions_.contains(function)) later_functions_.insert_range(names);
      }
    }
  }

  const int code_;
  const std::vector<Step> steps_;
  std::vector<Words> output_;           // The words of each line.
  bool has_other_output_ = false;       // A line is neither a failed nor a passed check.
  std::map<std::string, Words> names_;  // Those that each function uses.
  Words reporters_;                     // The functions that may print a `FAIL:` line.
  Words printers_;                      // Those that may print anything.
  Words returns_code_ = {"main"};       // Those whose result is the exit code.
  Words flags_;                         // The variables that decide the exit code.
  Words results_;                       // The variables that hold the results of reporters.
  Words listed_;                        // The containers whose elements get `FAIL:` lines.
  std::size_t reached_ = 0;             // The last step of main() whose text is in the output.
  std::size_t end_ = SIZE_MAX;          // The exit that follows that text, if any.
  Words later_functions_;               // Those that may have run after that text.
};

}  // namespace

std::optional<std::string> unreported_check(const std::string& source, const std::string& output,
                                            int code) {
  return CompiledChecks(source, output, code).find();
}

}  // namespace ordeal::tools
