// Implements the part of ScriptSource that decides whether a script may rightly succeed after it
// has printed a failed check.

#include <algorithm>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"

namespace ordeal::tools {

class ScriptSource::Recoveries {
 public:
  Recoveries(const ScriptSource& source, const std::string& line)
      : source_(source), all_(source.statements_), line_(line) {}

  // If several statements may have printed the line, only a repetition shows that it was retried.
  std::optional<Recovery> result() {
    const auto has_mark = [&](const Statement& each) {
      return line_.starts_with("not ok") ? each.text.contains("not ok")
                                         : !!check_patterns().failure_text.match(each.text);
    };
    if (std::ranges::none_of(all_, has_mark)) return std::nullopt;
    std::vector<std::size_t> origins;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const std::string& text = all_[i].text;
      if (has_mark(all_[i]) && text.contains(' ') &&
          MessageText(text.substr(text.find(' ')), false).fits(line_))
        origins.push_back(i);
    }
    for (const std::size_t i : most_similar(origins)) follow(i, all_[i].condition);
    if (outcomes_ == std::set{Recovery::certain}) return Recovery::certain;
    return outcomes_.empty() || outcomes_ == std::set{Recovery::none} ? Recovery::none
                                                                      : Recovery::by_repetition;
  }

 private:
  struct Loop {
    std::size_t begin, end;
  };

  // Returns those of `indexes` whose statements have the most words of the line.
  std::vector<std::size_t> most_similar(std::vector<std::size_t> indexes) const {
    const Words printed = words_in(line_);
    const auto score = [&](std::size_t i) {
      return std::ranges::count_if(words_in(all_[i].text),
                                   [&](auto& word) { return printed.contains(word); });
    };
    if (indexes.empty()) return indexes;
    const auto best = score(std::ranges::max(indexes, {}, score));
    std::erase_if(indexes, [&](std::size_t i) { return score(i) < best; });
    return indexes;
  }

  // Statement `index` prints the line, or calls a function that does, if its `check` has failed.
  void follow(std::size_t index, std::optional<std::size_t> check) {
    if (!visited_.insert(index).second) return;
    for (const Loop& loop : loops_around(index)) {
      const Recovery recovery =
          recovery_in(loop, index, check >= loop.begin ? check : std::nullopt);
      if (recovery != Recovery::none) return void(outcomes_.insert(recovery));
    }
    if (check == index && source_.may_retry({all_[index].text, {first_word(command_of(index))}}) &&
        !all_[index].connector.empty())
      return void(outcomes_.insert(Recovery::by_repetition));
    if (check == index && is_handled(index)) return void(outcomes_.insert(Recovery::certain));
    const std::string& function = all_[index].function;
    std::vector<std::size_t> calls, indirect_calls;
    for (const std::size_t call : source_.calls_of({function, {function}})) {
      if (all_[call].function == function) continue;
      (has_word(all_[call].text, function) ? calls : indirect_calls).push_back(call);
    }
    if (calls.empty() && !ends_script(index)) outcomes_.insert(Recovery::none);
    const bool is_check = check || std::ranges::any_of(all_, [&](const Statement& each) {
                            return each.function == function && each.text.starts_with("return");
                          });
    for (const std::size_t call : most_similar(calls)) {
      const std::string helper = first_word(command_of(call));  // As in `retry 3 check`.
      const auto inner = std::ranges::find_if(indirect_calls, [&](std::size_t each) {
        return all_[each].function == helper && all_[each].text.contains('$');
      });
      const std::size_t next = inner != indirect_calls.end() ? *inner : call;
      follow(next, is_check ? next : all_[next].condition);
    }
  }

  std::string command_of(std::size_t index) const {
    static const LogPattern python_call("^command +(not +)?");
    return python_call.replace_all(all_[index].text, "");
  }

  // The script has succeeded, so a call whose failure would have ended it did not print the line.
  bool ends_script(std::size_t call) const {
    return (all_[call].keyword.empty() && all_[call].connector.empty() &&
            source_.stops_at_errors() && !all_[call].is_message()) ||
           std::ranges::any_of(all_, [&](const Statement& each) {
             return each.condition == call && check_patterns().failed_exit.match(each.text);
           });
  }

  // Returns true if the script expects `call` to fail, or takes another step if it does.
  bool is_handled(std::size_t call) const {
    static const LogPattern negation("^command +not "),
        failure("^(exit|return) +[1-9]|^echo raise");
    if (all_[call].keyword == "!" && all_[call].connector.empty()) return true;
    if (all_[call].is_in_loop_condition()) return false;
    for (std::size_t i = call + 1; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      if (each.condition != call) continue;
      const bool fails = each.is_in_report || failure.match(each.text) ||
                         has_any_word(each.text, source_.reporters_) ||
                         check_patterns().recorded_failure.match(each.text);
      const bool is_step = !each.is_message() && updated_variable(each.text).empty() &&
                           !check_patterns().quiet.match(each.text) &&
                           !check_patterns().ending.match(each.text) &&
                           !is_shell_utility(first_word(each.text));
      const bool follows_failure =
          source_.is_else(i) != (all_[call].is_negated || negation.match(all_[call].text));
      const bool is_fallback = is_step && first_word(command_of(i)) == first_word(command_of(call));
      if (follows_failure ? is_fallback || (is_step && !fails) : fails) return true;
    }
    return false;
  }

  // Returns the innermost loop first.
  std::vector<Loop> loops_around(std::size_t index) const {
    static const LogPattern end_of_loop("^done([ \t<>|)&]|$)");
    std::vector<Loop> loops;
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Statement& each = all_[i];
      if (each.text.starts_with("for ") ||
          (each.is_in_loop_condition() && (i == 0 || all_[i - 1].connector.empty())))
        open.push_back(i);
      if (!end_of_loop.match(each.text) || open.empty()) continue;
      if (open.back() <= index && index < i) loops.push_back({open.back(), i});
      open.pop_back();
    }
    return loops;
  }

  // Python buffers its output, so only the source shows whether it has given up without failing.
  bool fails_at_end(Loop loop) const {
    constexpr std::size_t kDistanceMax = 4;
    static const LogPattern failure("^(exit|return) +[^0]|^echo (raise|assert)");
    for (std::size_t i = loop.begin; i < all_.size() && i <= loop.end + kDistanceMax; ++i) {
      if (failure.match(all_[i].text) || check_patterns().recorded_failure.match(all_[i].text))
        return true;
    }
    return false;
  }

  // A loop retries a check if the success of that check ends it. Otherwise it takes samples.
  Recovery recovery_in(Loop loop, std::size_t index, std::optional<std::size_t> check) const {
    static const LogPattern jump("^break( |$)|^(return|exit)( +[0$]|$)"),
        limit(" -[lg][te] |[<>]|^(true|:|read|IFS=|for |\\[ +True )");
    std::size_t header_end = loop.begin;  // The last statement of its condition.
    Words tested;                         // By the condition of the loop, apart from its limit.
    bool has_limit = false, has_jump = false, sets_condition = false;
    for (std::size_t i = loop.begin; i < loop.end; ++i) {
      const Statement& each = all_[i];
      const bool is_unconditional = !(each.condition >= loop.begin);
      if (i == header_end) {
        header_end += std::size_t{!each.connector.empty()};
        has_limit |= limit.match(each.text).has_value();
        if (!limit.match(each.text)) tested.merge(words_in(each.text));
      } else if (jump.match(each.text)) {
        const bool gives_up =
            each.is_in_report || (i == index + 1 && index != check && !each.begins_branch);
        has_limit = true;
        has_jump |=
            !gives_up && (is_unconditional || each.condition == check || (!check && i < index));
      } else if (const std::string name = updated_variable(each.text);
                 check && !name.empty() && tested.contains(name)) {
        sets_condition |= each.condition == check || has_word(all_[*check].text, name);
      }
    }
    const bool is_condition = !tested.empty() && (!check || check <= header_end);
    if (is_condition && !has_limit) return Recovery::certain;
    if (source_.is_python_ && !fails_at_end(loop)) return Recovery::none;
    return is_condition || has_jump || sets_condition ? Recovery::by_repetition : Recovery::none;
  }

  const ScriptSource& source_;
  const std::vector<Statement>& all_;
  const std::string& line_;
  std::set<std::size_t> visited_;
  std::set<Recovery> outcomes_;
};

std::optional<ScriptSource::Recovery> ScriptSource::recovery_from(const std::string& line) const {
  return Recoveries(*this, line).result();
}

}  // namespace ordeal::tools
