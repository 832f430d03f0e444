#include "tools/backends/servers/compiled_checks.hpp"

#include <algorithm>
#include <functional>
#include <span>

#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/source_branches.hpp"

namespace ordeal::tools {
namespace {

struct CompiledPatterns {
  LogPattern exit{"(^|[^A-Za-z])_?[Ee]xit *\\((.*)\\)"}, result{"(^|[ )])return (.*)"};
  LogPattern assignment{"([A-Za-z_][A-Za-z0-9_]*) *[:+|&]?=[^=]"};
  LogPattern success{"^(all_?|is_?)?(ok|Ok|OK|good|[Ss]uccess|[Pp]ass(ed)?)$"};
  LogPattern constant{"^([0-9]+|EXIT_.*|if|else|return|true|false|nil|int|os|std|System|[Ee]xit)$"};
};

const CompiledPatterns& compiled_patterns() {
  static const CompiledPatterns patterns;
  return patterns;
}

Words names_in(const std::string& code) {
  Words names = words_in(' ' + without_literals(code));
  std::erase_if(names, [](const std::string& name) {
    return name.empty() || compiled_patterns().constant.match(name);
  });
  return names;
}

std::string text_of(const Branch& branch) {
  return joined(branch.statements, "; ", &Branch::Statement::text);
}

// Returns the header of `branch` without the statement that may follow it in C.
std::string condition_of(const Branch& branch) {
  if (!branch.is_conditional() || branch.header != branch.statements.front().text)
    return branch.is_conditional() ? branch.header : "";
  if (branch.header.starts_with("else") && !branch.header.starts_with("else if")) return "";
  int depth = 0;
  for (std::size_t i = 0; i < branch.header.size(); ++i) {
    depth += int{branch.header[i] == '('} - int{branch.header[i] == ')'};
    if (depth == 0 && branch.header[i] == ')') return branch.header.substr(0, i + 1);
  }
  return branch.header;
}

// Removes the functions that main() never names, directly or through others.
void remove_unused(std::vector<Branch>& branches) {
  Words used = {"", "main"};
  for (std::size_t count = 0; count != used.size();) {
    count = used.size();
    for (const Branch& each : branches) {
      if (used.contains(each.function))
        used.merge(words_in(' ' + each.header + ' ' + text_of(each)));
    }
  }
  std::erase_if(branches, [&](const Branch& each) { return !used.contains(each.function); });
}

// Returns the expression of the exit code with which `branch` ends the program, if it does.
std::optional<std::string> exit_code_of(const Branch& branch) {
  const std::string& last = branch.statements.back().text;
  std::vector<std::string> parts = compiled_patterns().exit.groups(last);
  if (parts.empty() && branch.function == "main") parts = compiled_patterns().result.groups(last);
  if (parts.empty()) return std::nullopt;
  return parts[2] == "EXIT_FAILURE" ? "1" : parts[2] == "-1" ? "255" : parts[2];
}

class CompiledChecks {
 public:
  CompiledChecks(const std::string& source, const std::string& output) : output_(output) {
    split_branches(source, 0, all_);
    remove_unused(all_);
    reporters_ =
        functions_with([](const Branch& each) { return each.has(check_patterns().failure_text); });
    printers_ = functions_with(&Branch::has_message);
    for (std::size_t i = 0; i < all_.size(); ++i) {
      add_variables(all_[i]);
      if (all_[i].function != "main") continue;
      if (all_[i].is_conditional()) unreached_ += ' ' + all_[i].header;
      for (const Branch::Statement& each : all_[i].statements) {
        unreached_ += ' ' + each.text;
        if (!has_printed(each)) continue;
        reached_ = i;
        unreached_.clear();
      }
    }
  }

  // A program that ends at its known check has not run the others.
  bool stops_at(const std::string& line) const {
    return std::ranges::all_of(
        all_, [&](const Branch& each) { return !each.may_print(line) || exit_code_of(each); });
  }

  std::optional<std::string> find(int code) const {
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Branch& each = all_[i];
      for (const Branch::Statement& statement : each.statements) {
        const std::string flag = compared_into(statement);
        if (flags_.contains(flag) && !is_reported(i, statement.text.substr(flag.size())))
          return statement.text;
      }
      const std::string condition = condition_of(each);
      const bool is_exit = exit_code_of(each) == std::to_string(code) && may_have_ended_at(i);
      if (!each.is_conditional() || !(is_exit || records_failure(each)) ||
          has_any_word(text_of(each), reporters_) || has_any_word(condition, flags_) ||
          is_reported(i, condition))
        continue;
      const bool prints = each.has_message() || has_any_word(text_of(each), printers_);
      if (!prints ||
          std::ranges::any_of(each.statements, std::bind_front(&CompiledChecks::has_printed, this)))
        return each.header;
    }
    return std::nullopt;
  }

 private:
  // Returns the functions that have such a branch, and their callers other than main().
  Words functions_with(auto is_wanted) const {
    Words functions;
    for (std::size_t count = SIZE_MAX; count != functions.size();) {
      count = functions.size();
      for (const Branch& each : all_) {
        if (!each.function.empty() && each.function != "main" &&
            (std::invoke(is_wanted, each) ||
             has_any_word(without_literals(each.header + ' ' + text_of(each)), functions)))
          functions.insert(each.function);
      }
    }
    return functions;
  }

  void add_variables(const Branch& branch) {
    if (const auto code = exit_code_of(branch); code && branch.function == "main") {
      Words read = names_in(*code + ' ' + condition_of(branch));
      std::erase_if(read, [this](const std::string& name) { return !is_flag(name); });
      flags_.merge(read);
    }
    for (const Branch::Statement& each : branch.statements) {
      const std::optional<FlagUpdate> update = update_of(each);
      if (update && branch.has(check_patterns().failure_text) && branch.is_conditional())
        flags_.insert(update->variable);
      const auto result = compiled_patterns().assignment.match(each.text);
      if (result && has_any_word(without_literals(each.text), reporters_)) results_.insert(*result);
    }
  }

  // A flag collects the outcomes of checks, whereas other variables hold their inputs.
  bool is_flag(const std::string& name) const {
    return std::ranges::any_of(all_, [&](const Branch& branch) {
      return std::ranges::any_of(branch.statements, [&](const Branch::Statement& each) {
        const std::optional<FlagUpdate> update = update_of(each);
        return (update && update->variable == name && branch.is_conditional()) ||
               (each.text.starts_with(name + ' ') && has_any_word(each.text, reporters_)) ||
               compared_into(each) == name;
      });
    });
  }

  bool records_failure(const Branch& branch) const {
    return std::ranges::any_of(branch.statements, [&](const Branch::Statement& each) {
      const std::optional<FlagUpdate> update = update_of(each);
      if (!update || !flags_.contains(update->variable)) return false;
      return compiled_patterns().success.match(update->variable)
                 ? update->is_reset
                 : !update->is_reset && !check_patterns().count.match(update->variable);
    });
  }

  // Returns true if `output_` has a line that begins with the first text of `statement`, or that
  // names its check.
  bool has_printed(const Branch::Statement& statement) const {
    static const LogPattern text("\"(\\\\n)*([^\"%{\\\\]{4,})");
    std::string code = statement.text;
    if (code.starts_with("if") && code.contains(") ")) code.erase(0, code.find(") "));
    const std::vector<std::string> parts = text.groups(code);
    return !parts.empty() && parts[2].find_first_not_of("FAILED: ") != parts[2].npos &&
           (has_any_word(code, reporters_) ? output_.contains(parts[2])
                                           : ('\n' + output_).contains('\n' + parts[2]));
  }

  // Returns true if a `FAIL:` line accounts for the `condition` of branch `index`: that calls a
  // function with such a line, reads its result, or is the condition of a line nearby.
  bool is_reported(std::size_t index, const std::string& condition) const {
    constexpr std::size_t kDistanceMax = 2;
    if (all_[index].has(check_patterns().failure_text) && all_[index].is_conditional()) return true;
    Words names = names_in(condition);
    std::erase_if(names, [this](const std::string& name) { return flags_.contains(name); });
    const auto is_result = [this](const std::string& name) {
      return reporters_.contains(name) || results_.contains(name);
    };
    if (std::ranges::any_of(names, is_result)) return true;
    const std::size_t begin = index - std::min(index, kDistanceMax);
    const std::size_t end = std::min(index + kDistanceMax + 1, all_.size());
    return std::ranges::any_of(
        std::span(all_).subspan(begin, end - begin), [&](const Branch& each) {
          const std::string text = text_of(each),
                            code = (each.is_conditional() ? each.header : "") + ' ' + text;
          const bool has_choice = text.contains('?') || !each.is_conditional();
          const bool is_same =
              literals_agree(condition, code) && std::ranges::includes(names_in(code), names);
          return each.function == all_[index].function && each.has(check_patterns().failure_text) &&
                 (names.empty() ? has_choice : is_same);
        });
  }

  // Returns true if `code` has the quoted texts of `condition`.
  static bool literals_agree(const std::string& condition, const std::string& code) {
    const std::vector<std::string> pieces = split_at(condition, '"');
    for (std::size_t i = 1; i < pieces.size(); i += 2) {
      if (!code.contains(pieces[i])) return false;
    }
    return true;
  }

  // An exit outside main() requires a call after the last text that the program has printed.
  bool may_have_ended_at(std::size_t index) const {
    const std::string& function = all_[index].function;
    if (function == "main") return index >= reached_;
    return has_any_word(
        unreached_, functions_with([&](const Branch& each) { return each.function == function; }));
  }

  const std::string& output_;
  std::vector<Branch> all_;
  Words reporters_;          // The functions that may print a `FAIL:` line.
  Words printers_;           // Those that may print anything.
  Words flags_;              // The variables that decide the exit code.
  Words results_;            // The variables that hold the results of reporters.
  std::size_t reached_ = 0;  // The last branch of main() whose text is in the output.
  std::string unreached_;    // The code of main() after that text.
};

}  // namespace

std::optional<std::string> unreported_check(const std::string& source,
                                            const std::string& known_line,
                                            const std::string& output, int code) {
  const CompiledChecks checks(source, output);
  return checks.stops_at(known_line) ? std::nullopt : checks.find(code);
}

}  // namespace ordeal::tools
