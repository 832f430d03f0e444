// Implements the part of ScriptSource that makes known checks pass. It finds the statements that
// have printed their `FAIL:` lines, and forces the conditions that lead there to the other outcome.
// Source: Zhang, Gupta and Gupta 2006, "Locating faults through automated predicate switching".

#include <algorithm>
#include <span>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

class ScriptSource::Forcing {
 public:
  Forcing(const ScriptSource& source, const std::set<std::string>& lines)
      : source_(source), all_(source.statements_), lines_(lines) {
    for (const Statement& each : all_) note_variables(each);
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const std::string& text = all_[i].text;
      if (!check_patterns().failure_text.match(text) || !text.contains(' ')) continue;
      const MessageText message(text.substr(text.find(' ')), false);
      if (message.names_check() || !avoid_collected_messages(i)) avoid_message(i, message, false);
    }
  }

  ForcedChecks result() const {
    ForcedChecks forced{.is_exact = is_exact_};
    for (const Part& part : source_.parts_) {
      std::string text = part.text;
      std::erase(text, '\r');
      const std::size_t size = text.size();
      for (auto each = insertions_.rbegin(); each != insertions_.rend(); ++each) {
        if (each->first >= part.begin && each->first <= part.begin + size)
          text.insert(each->first - part.begin, each->second);
      }
      if (text.size() != size) forced.edits.push_back({part.path, part.text, text});
    }
    return forced;
  }

 private:
  void note_variables(const Statement& each) {
    const std::string name = updated_variable(each.text);
    if (each.is_in_report && !name.empty()) counters_.insert(name);
    const bool is_ending = check_patterns().ending.match(each.text).has_value();
    const bool is_bare_test = each.keyword.empty() && check_patterns().test.match(each.text);
    if (name.empty() && !is_ending && !is_bare_test && !each.text.starts_with('$')) return;
    Words read = words_in(each.text);
    read.erase(name);
    read.erase("");
    results_.merge(read);
    if (each.condition) results_.merge(words_in(all_[*each.condition].text));
  }

  // `has_record` is true if a statement that is avoided together with this one records the failure.
  void avoid_message(std::size_t index, const MessageText& message, bool has_record) {
    if ((message.has_values || message.names_check()) &&
        std::ranges::any_of(lines_, [&](const auto& line) { return message.fits(line); }))
      avoid(index, message.names_check(), has_record);
  }

  // If the message at `index` prints a list of failures, avoids the known additions to that list
  // and returns true.
  bool avoid_collected_messages(std::size_t index) {
    const std::string& message = all_[index].source;
    const bool is_in_loop = index > 0 && all_[index - 1].text.starts_with("for ");
    static const LogPattern all_items("\\$\\{[A-Za-z_]+\\[[@*]]}|join\\(");
    if (!is_in_loop && !all_items.match(message)) return false;
    const Words printed = words_in(is_in_loop ? all_[index - 1].text : message);
    bool is_list = false;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const std::string& text = all_[i].text;
      const std::string list = updated_variable(text), value = text.substr(text.find('=') + 1);
      if (!printed.contains(list) || !(text.contains("+=") || has_word(value, list))) continue;
      is_list = true;
      const std::size_t item = source_.is_python_ ? value.find_first_of("\"'") : value.npos;
      avoid_message(i, MessageText(value.substr(item == value.npos ? 0 : item), true), true);
    }
    return is_list;
  }

  // Keeps statement `index` from running. Unless its message `is_named`, that may be a summary.
  void avoid(std::size_t index, bool is_named, bool has_record) {
    if (!visited_.insert(index).second) return;
    const Statement& own = all_[index];
    note_ending(index);
    if (source_.is_python_ && skip_handler(index)) return;
    const std::optional<std::size_t> early =
        own.condition ? std::nullopt : early_return_before(index);
    const std::optional<std::size_t> condition = all_[early.value_or(index)].condition;
    if (!is_named && condition && has_any_word(all_[*condition].text, counters_)) return;
    if (!is_named && early && all_[*early].text.starts_with("exit")) return;
    if (own.condition && chooses_format(index)) return avoid(*own.condition, is_named, has_record);
    has_record |= is_beside_record(own);
    // As in `if ! check; then [ "$1" ] && echo "FAIL: $1"; bad=1; fi`.
    if (const Statement* inner = own.condition ? &all_[*own.condition] : nullptr;
        inner != nullptr && !has_record && !source_.is_python_ && inner->condition &&
        inner->text.starts_with('[') && inner->text.ends_with(']') && is_beside_record(*inner)) {
      guards_[*inner->condition] = {inner->text, source_.is_else(index) == inner->is_negated};
      return avoid(*own.condition, is_named, true);
    }
    if (own.condition) return switch_branch(index, false, has_record);
    if (early) return switch_branch(*early, true, has_record);
    for (const std::size_t call : calls_of(own.function)) {
      const std::string& text = all_[call].text;
      MessageText message(text.substr(text.find(own.function) + own.function.size()), true);
      message.has_values = true;
      avoid_message(call, message, has_record);
    }
  }

  std::vector<std::size_t> calls_of(const std::string& function) const {
    std::vector<std::size_t> calls;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (all_[i].function != function && has_word(all_[i].text, function)) calls.push_back(i);
    }
    return calls;
  }

  bool is_beside_record(const Statement& own) const {
    return std::ranges::any_of(all_, [&](const Statement& each) {
      return each.condition == own.condition && each.function == own.function && is_record(each);
    });
  }

  // Returns true if `statement` may pass the outcome of a check on to the exit code.
  bool is_record(const Statement& statement) const {
    static const LogPattern mark("^(touch |false$)|> *[^&/ ]|> */[^d]");
    const auto updates = [&](const Statement& each) {
      return each.function == first_word(statement.text) &&
             results_.contains(updated_variable(each.text));
    };
    return results_.contains(updated_variable(statement.text)) ||
           check_patterns().ending.match(statement.text) ||
           (!source_.is_python_ && mark.match(statement.text)) ||
           std::ranges::any_of(all_, updates);
  }

  // Returns true if the condition of the message at `index` is no check: both of its branches
  // report, or its function records the failure in any case.
  bool chooses_format(std::size_t index) const {
    const Statement& own = all_[index];
    return std::ranges::any_of(all_, [&](const Statement& each) {
      if (each.condition != own.condition)
        return !own.function.empty() && each.function == own.function && !each.condition &&
               check_patterns().recorded_failure.match(each.text);
      const auto other = static_cast<std::size_t>(&each - all_.data());
      return check_patterns().failure_text.match(each.text) &&
             !all_[*own.condition].text.starts_with("case ") &&
             source_.is_else(other) != source_.is_else(index);
    });
  }

  // Finds the `return` of `check && return; echo FAIL`.
  std::optional<std::size_t> early_return_before(std::size_t index) const {
    static const LogPattern success("^(continue|(return|exit)( +0)?)$");
    for (std::size_t i = index; i-- > 0 && all_[i].function == all_[index].function;) {
      if (all_[i].condition && success.match(all_[i].text)) return i;
      if (all_[i].text != "fi" && all_[i].text != "}" && updated_variable(all_[i].text).empty())
        break;
    }
    return std::nullopt;
  }

  // The edited script goes on if the original one has ended after the message at `index`, or has
  // left a function with further steps.
  void note_ending(std::size_t index) {
    const Statement& own = all_[index];
    const auto is_step = [&](const Statement& each) {
      return each.function == own.function && !each.is_message() && each.text != "done" &&
             !check_patterns().quiet.match(each.text) &&
             !check_patterns().ending.match(each.text) && each.condition != own.condition &&
             updated_variable(each.text).empty();
    };
    for (std::size_t i = index + 1; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      if (each.function != own.function || each.depth < own.depth || each.begins_branch) break;
      if (each.condition != own.condition || (!own.condition && own.function.empty())) continue;
      const std::string word = first_word(each.text);
      const bool fails = word == "return" || word == "false";
      const bool skips = (word == "return" || word == "continue" || word == "break") &&
                         std::ranges::any_of(std::span(all_).subspan(i + 1), is_step);
      is_exact_ &= word != "exit" && !skips && !(fails && source_.stops_at_errors());
    }
  }

  // Makes the branch with statement `index` always run, or never.
  void switch_branch(std::size_t index, bool runs, bool has_record) {
    const std::size_t condition = *all_[index].condition;
    const Statement& own = all_[condition];
    const bool outcome = source_.is_else(index) != runs;
    is_exact_ &= (has_record || is_repair_recorded(condition, outcome) ||
                  repair_earlier_record(condition, outcome)) &&
                 !has_passed_flag(own);
    if (own.text.starts_with("case ")) return runs ? void() : skip_case(index);
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      // The checks of the other branch may depend on this one.
      is_exact_ &= each.condition != condition || source_.is_else(i) == source_.is_else(index) ||
                   each.is_message() || (each.keyword.empty() && each.connector.empty());
      if (i == condition || repeats(i, condition))
        force(i, outcome != (each.is_negated != own.is_negated));
    }
    // As in `check && ((++passed)) || fail`.
    const bool counts_success = outcome && !updated_variable(own.text).empty() && condition > 0 &&
                                all_[condition - 1].connector == "&&";
    if (counts_success) force(condition - 1, true);
  }

  // Returns true if a later statement evaluates the same `condition` again, with the same values.
  bool repeats(std::size_t index, std::size_t condition) const {
    const std::string& text = all_[condition].text;
    const auto changes_operand = [&](const Statement& each) {
      return has_word(text, updated_variable(each.text));
    };
    constexpr std::size_t kDistanceMax = 20;
    return index > condition && index <= condition + kDistanceMax && all_[index].text == text &&
           !text.contains("$?") &&
           std::ranges::none_of(std::span(all_).subspan(condition, index - condition),
                                changes_operand) &&
           source_.repeats_reported_check(index);
  }

  // Returns true if the variable that repair() sets is recorded just after its branches.
  bool is_repair_recorded(std::size_t condition, bool outcome) const {
    const std::string assignment = repair(condition, outcome);
    const std::string name = assignment.substr(0, assignment.find_first_of(" ="));
    for (const Statement& each : std::span(all_).subspan(condition + 1)) {
      if (each.condition == condition || each.text == "fi" || each.text == "}") continue;
      return name != assignment && is_record(each) && has_word(each.source, name);
    }
    return false;
  }

  // If the variable that repair() sets is recorded just before `condition`, as in
  // `results.append(ok); if not ok: ...`, repairs it there too and returns true.
  bool repair_earlier_record(std::size_t condition, bool outcome) {
    const std::string assignment = repair(condition, outcome);
    const std::string name = assignment.substr(0, assignment.find_first_of(" ="));
    if (name == assignment || condition == 0) return false;
    const Statement &own = all_[condition], &record = all_[condition - 1];
    if (record.function != own.function || record.condition != own.condition ||
        updated_variable(record.text) == name || !has_word(record.source, name) ||
        !results_.contains(updated_variable(record.text)))
      return false;
    insertions_.emplace(record.range.begin,
                        (source_.is_python_ ? '(' + assignment + ')' : assignment) + "; ");
    return true;
  }

  // Returns true if `condition` tests a status that is a parameter, and which its function or a
  // caller may use again.
  bool has_passed_flag(const Statement& condition) const {
    static const LogPattern flag(
        "(\\$\\{?[0-9])}?\"? *(==?|!=|-eq|-ne) *\"?([01]|true|false)\"? *]");
    const std::optional<std::string> parameter = flag.match(condition.text);
    const auto uses = [&](const Statement& each) {
      return each.function == condition.function && each.text.contains(*parameter) &&
             is_record(each);
    };
    const auto passes_variable = [this](std::size_t call) {
      return !all_[call].text.contains("$?");
    };
    return parameter && (std::ranges::any_of(all_, uses) ||
                         std::ranges::any_of(calls_of(condition.function), passes_variable));
  }

  std::string repair(std::size_t index, bool outcome) const {
    const Statement& own = all_[index];
    if (source_.is_python_) return python_repair(own.source, outcome);
    const bool is_alone = index == 0 || all_[index - 1].connector.empty();
    return is_alone ? shell_repair(own.text, outcome != own.is_negated) : "true";
  }

  void force(std::size_t index, bool outcome) {
    static const LogPattern header("^((el)?if)[ (]");
    const Statement& own = all_[index];
    const std::string assignment = repair(index, outcome);
    if (source_.is_python_) {
      const std::optional<std::string> keyword = header.match(own.source);
      if (!keyword) return;
      insertions_.emplace(own.range.begin + keyword->size(), " (");
      insertions_.emplace(own.range.end, outcome ? ") or (" + assignment + ", True)[1]"
                                                 : ") and (" + assignment + ", False)[1]");
    } else if (guards_.contains(index)) {
      const auto& [test, value] = guards_.at(index);
      insertions_.emplace(own.range.end, std::string(outcome ? " || " : " && ") +
                                             (outcome == value ? "" : "! ") + test);
    } else if (!own.is_in_loop_condition()) {
      insertions_.emplace(own.range.end,
                          outcome ? " || " + assignment : " && " + assignment + " && false");
    }
  }

  void skip_case(std::size_t index) {
    const int depth = all_[index].depth;
    while (index > 0 && !(all_[index].begins_branch && all_[index].depth <= depth)) --index;
    if (all_[index].keyword.empty()) skip_branch(all_[index].range.begin, ";; __never__) ");
  }

  // Returns false unless statement `index` is directly within an `except` clause.
  bool skip_handler(std::size_t index) {
    static const LogPattern handler("^[ \t]*(except( [^:#]*)?):");
    const std::string& text = source_.text_;
    const auto line_at = [&](std::size_t position) { return text.rfind('\n', position) + 1; };
    const auto indentation = [&](std::size_t line) {
      return text.find_first_not_of(" \t", line) - line;
    };
    std::size_t line = line_at(all_[index].range.begin);
    const std::size_t column = all_[index].range.begin - line;
    while (line > 1 && (indentation(line) >= column || text[line + indentation(line)] == '\n'))
      line = line_at(line - 2);
    const std::vector<std::string> parts = handler.groups(text.substr(line, 200));
    if (parts.empty()) return false;
    // An ignored exception would also skip a statement that passes a result on.
    static const LogPattern result(
        "return|[Ee]xit|append|^[^(]*] *[-+|&]?=[^=]|^[A-Za-z0-9_.]+,[^=(]*=[^=]");
    const std::size_t body = text.rfind('\n' + text.substr(line, indentation(line)) + "try", line);
    const std::size_t body_end =
        text.find('\n' + text.substr(line, indentation(line)) + "except", body);
    const auto passes_result = [&](const Statement& each) {
      return each.range.begin > body && each.range.begin < body_end &&
             (result.match(each.source) || is_read_after(updated_variable(each.text), body_end));
    };
    const auto passed = std::ranges::find_if(all_, passes_result);
    if (passed != all_.end() && returns_success(*passed, body_end)) {
      insertions_.emplace(all_[index].range.begin, passed->source + "; ");
      is_exact_ &= index == 0 || all_[index - 1].range.begin < line;
      return true;
    }
    if (passed != all_.end() || has_ending_after(index)) return true;
    is_exact_ &= is_beside_record(all_[index]);
    skip_branch(line + parts[0].size() - 1,
                (parts[2].empty() ? " BaseException: pass\n" : ": pass\n") +
                    text.substr(line, indentation(line)) + "except ()");
    return true;
  }

  // Returns true if `statement` returns a constant success, and is the last before `position`.
  bool returns_success(const Statement& statement, std::size_t position) const {
    static const LogPattern success("^return (True|0)$");
    return success.match(statement.source) && std::ranges::none_of(all_, [&](const auto& each) {
             return each.range.begin > statement.range.begin && each.range.begin < position;
           });
  }

  bool is_read_after(const std::string& name, std::size_t position) const {
    return results_.contains(name) && std::ranges::any_of(all_, [&](const Statement& each) {
             return each.range.begin > position && !each.is_message() &&
                    has_word(each.text, name) && updated_variable(each.text) != name;
           });
  }

  // Returns true if a `return` or an exit follows statement `index` at the same indentation.
  bool has_ending_after(std::size_t index) const {
    const auto column = [this](const Statement& each) {
      return each.range.begin - source_.text_.rfind('\n', each.range.begin);
    };
    for (const Statement& each : std::span(all_).subspan(index + 1)) {
      if (column(each) < column(all_[index])) break;
      if (check_patterns().ending.match(each.text)) return true;
    }
    return false;
  }

  // No other branch runs in its place, so a count of successes may fall short.
  void skip_branch(std::size_t position, const std::string& insertion) {
    insertions_.emplace(position, insertion);
    is_exact_ &= std::ranges::none_of(all_, [](const Statement& each) {
      return check_patterns().success_count.match(updated_variable(each.text)).has_value();
    });
  }

  const ScriptSource& source_;
  const std::vector<Statement>& all_;
  const std::set<std::string>& lines_;
  Words counters_ = source_.status_variables();  // They record failures for a summary.
  Words results_;                                // The variables that may reach the exit code.
  std::set<std::size_t> visited_;
  // The conditions that are forced only if a further test has this value.
  std::map<std::size_t, std::pair<std::string, bool>> guards_;
  std::map<std::size_t, std::string> insertions_;  // By their position in the whole source.
  bool is_exact_ = true;
};

ForcedChecks ScriptSource::force_checks(const std::set<std::string>& lines) const {
  return Forcing(*this, lines).result();
}

}  // namespace ordeal::tools
