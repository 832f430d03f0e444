#include "tools/backends/servers/silent_checks.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <ranges>
#include <utility>

#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"

namespace ordeal::tools {

// Lists the checks in the order of execution, with the functions inlined.
class ScriptSource::SilentCheckSearch {
 public:
  SilentCheckSearch(const ScriptSource& source, const ScriptExit& exit)
      : source_(source), all_(source.statements_), exit_(exit) {
    for (std::size_t i = 0; i < all_.size(); ++i) {
      bodies_[all_[i].function].push_back(i);
      if (all_[i].condition && all_[i].is_silent) outcomes_.emplace(*all_[i].condition, i);
    }
    for (const Statement& each : all_) {
      for (const std::string& word :
           each.text.starts_with("trap ") ? words_in(each.text) : Words()) {
        if (bodies_.contains(word))
          visit(word, {.text = " in " + word, .is_result_checked = false});
      }
    }
    trap_checks_ = std::exchange(checks_, {});
    step_.clear();
    visit("", {.stops_at_errors = source.stops_at_errors()});
  }

  std::size_t size() const { return checks_.size(); }

  SilentChecks result() {
    keep_checks_after_step();
    if (checks_.size() + trap_checks_.size() < 2) return {};
    if (source_.stops_at_first_failure()) {
      keep_last_command();
      keep_failed_filter();
    }
    checks_.append_range(trap_checks_);
    if (checks_.size() == 1) return {checks_.front().text, {}};
    return {"", {std::from_range, checks_ | std::views::transform(&Check::text)}};
  }

 private:
  // The calls that lead to a statement.
  struct Caller {
    std::optional<std::size_t> outermost = {};
    std::string text = {};  // E.g. " in check total in main".
    int depth = 0;
    bool stops_at_errors = false;
    bool is_result_checked = true;
  };

  struct Check {
    std::size_t statement, outermost;
    std::string text;
    std::string step;  // The last statement before it that runs a step, with its callers.
    bool is_filter;    // It fails if a `grep`, `diff` or `cmp` does.
  };

  void visit(const std::string& function, const Caller& caller) {
    static const LogPattern filter("(^|\\| *)(grep|diff|cmp) [^|]*$");
    constexpr int kDepthMax = 5, kVisitsMax = 10'000;
    for (const std::size_t i : bodies_[function]) {
      const Statement& own = all_[i];
      if (++visits_ > kVisitsMax || own.text.starts_with("trap ")) continue;
      if (runs_step(own.text)) step_ = own.text + caller.text;
      const std::optional<bool> failure = failing_outcome(i, caller);
      const Words words = caller.depth < kDepthMax ? called_words(own.text) : Words();
      for (const std::string& callee : words) {
        if (callee.empty() || callee == function || !bodies_.contains(callee)) continue;
        const bool is_direct = callee == first_word(own.text);
        visit(callee,
              {caller.outermost.value_or(i), " in " + own.source + caller.text, caller.depth + 1,
               caller.stops_at_errors && is_direct && is_bare(own), is_direct && failure == false});
      }
      const bool is_filter = filter.match(own.text) && updated_variable(own.text).empty();
      const bool is_test = check_patterns().test.match(own.text) &&
                           !own.text.starts_with("command ") && updated_variable(own.text).empty();
      if (failure && (is_filter || is_test) && !has_any_word(own.text, status_variables_)) {
        checks_.push_back({i, caller.outermost.value_or(i), condition_text(i) + caller.text, step_,
                           is_filter && failure == false});
      }
    }
  }

  // Returns the source of the list that ends with statement `index`, such as `[ $a ] && [ $b ]`.
  std::string condition_text(std::size_t index) const {
    std::string text = all_[index].source;
    if (closes_subshell(text)) text.erase(text.rfind(')'));
    for (; index > 0 && !all_[index - 1].connector.empty() && !source_.is_python_; --index)
      text.insert(0, all_[index - 1].source + ' ' + all_[index - 1].connector + ' ');
    return text;
  }

  static bool is_bare(const Statement& own) { return own.keyword.empty() && own.connector.empty(); }

  // Returns the outcome of statement `index` that fails the script without a message, if any.
  std::optional<bool> failing_outcome(std::size_t index, const Caller& caller) const {
    const Statement& own = all_[index];
    for (auto [each, end] = outcomes_.equal_range(index); each != end; ++each) {
      const std::string& text = all_[each->second].text;
      const std::vector<std::string> ending = check_patterns().ending.groups(text);
      const bool fails = ending.empty() ? status_variables_.contains(updated_variable(text))
                         : ending[1] == "exit"
                             ? ending[2] == std::to_string(exit_.code)
                             : caller.is_result_checked && !contains({"", "0"}, ending[2]);
      if (fails) return source_.is_else(each->second) == own.is_negated;
    }
    const bool is_result = caller.is_result_checked && index == bodies_.at(own.function).back();
    const bool fails = !source_.is_python_ && is_bare(own) && !own.text.starts_with("case ") &&
                       (caller.stops_at_errors || is_result);
    return fails ? std::optional(false) : std::nullopt;
  }

  // Returns the words of the statement `text` that may name a function or a program.
  Words called_words(const std::string& text) const {
    static const LogPattern separator("[$<]\\(|`|\\|"), arithmetic("\\$?\\(\\([^)]*\\)\\)"),
        literal("'[^']*'"), command("^ *([A-Za-z_0-9]+=[^ ]* +)*([^ =)]+)($|[ )])");
    if (source_.is_python_) return words_in(text);
    Words words;
    const std::string code = literal.replace_all(arithmetic.replace_all(text, "0"), "0");
    for (const std::string& part : split_at(separator.replace_all(code, "\n"), '\n')) {
      if (const auto groups = command.groups(part); !groups.empty()) words.insert(groups[2]);
    }
    return words;
  }

  // A program that prints something is no step; see StepFailures::note_sites().
  bool runs_step(const std::string& text) const {
    static const LogPattern captured("[$<]\\(|`|\\||(^|[^2])>[^&]"),
        builtin(
            "^([]:.[}\"0]+|echo|read|cd|export|local|declare|readonly|set|source|exec|command|"
            "type|eval|wait|case|for|done|fi|pwd)$");
    return !source_.is_python_ && std::ranges::any_of(called_words(text), [&](const auto& word) {
      const std::string name = word.substr(word.rfind('/') + 1);
      return exit_.step_programs.contains(name) ||
             (captured.match(text) && !builtin.match(word) && !bodies_.contains(word) &&
              (!is_shell_utility(name) || runs_scripts(name)));
    });
  }

  // Does nothing if no check satisfies `predicate`.
  void keep_if(const auto& predicate) {
    if (std::ranges::any_of(checks_, predicate)) std::erase_if(checks_, std::not_fn(predicate));
  }

  // The checks before the first step only concern the arguments and the installation.
  void keep_checks_after_step() {
    if (!source_.stops_at_first_failure())
      return keep_if([](const Check& each) { return !each.step.empty(); });
    const auto resemblance = [this](const std::string& statement) -> std::ptrdiff_t {
      if (!exit_.last_step) return statement.empty();
      static const LogPattern punctuation("[\"']|[|)`>].*");
      const std::string name = request_name(*exit_.last_step);
      const std::size_t begin = std::min(statement.find(first_word(name)), statement.size());
      const std::vector<std::string> arguments =
          split_at(punctuation.replace_all(statement.substr(begin), ""), ' ');
      const auto is_in = [](const std::string& text) { return std::bind_front(&has_word, text); };
      const auto common = std::ranges::count_if(split_at(name, ' '), is_in(statement));
      const bool has_other_name =
          !std::ranges::all_of(split_at(request_name({"", arguments}), ' '), is_in(name));
      return 2 * common - int{common > 0 && has_other_name};
    };
    std::ptrdiff_t best = 0;
    for (const Check& each : checks_) best = std::max(best, resemblance(each.step));
    keep_if([&](const Check& each) { return resemblance(each.step) == best; });
  }

  void keep_last_command() {
    if (exit_.script == nullptr || exit_.script->text.empty()) return;
    const auto part = std::ranges::find(source_.parts_, exit_.script->path, &Part::path);
    if (part == source_.parts_.end() || part->text != exit_.script->text) return;
    const auto [begin, end] = exit_.script->last_command;
    std::erase_if(checks_, [&](const Check& each) {
      const std::size_t position = all_[each.outermost].range.begin;
      return position < part->begin + begin || position >= part->begin + end;
    });
  }

  // A failed filter has ended the script only if it cannot have been another statement.
  void keep_failed_filter() {
    const auto may_be = [](const Statement& statement, const sim::process::ExecutedProgram& run) {
      return has_word(statement.text, run.name) && !has_other_argument(statement.text, run);
    };
    std::erase_if(checks_, [&](const Check& each) {
      return each.is_filter && std::ranges::none_of(exit_.failed_filters,
                                                    std::bind_front(may_be, all_[each.statement]));
    });
    for (const sim::process::ExecutedProgram& run : exit_.failed_filters) {
      if (std::ranges::count_if(all_, std::bind_back(may_be, run)) != 1) continue;
      keep_if(
          [&](const Check& each) { return each.is_filter && may_be(all_[each.statement], run); });
    }
  }

  const ScriptSource& source_;
  const std::vector<Statement>& all_;
  const ScriptExit& exit_;
  const Words status_variables_ = source_.status_variables();
  std::map<std::string, std::vector<std::size_t>> bodies_;  // By function; "" is the top level.
  std::multimap<std::size_t, std::size_t> outcomes_;  // The silent statements, by their condition.
  std::vector<Check> checks_;
  std::vector<Check> trap_checks_;  // They may follow any command.
  std::string step_;
  int visits_ = 0;
};

std::vector<std::size_t> ScriptSource::command_ends() const {
  static const LogPattern sourcing("^(\\.|source) "), loop("^for |\\| *(while|until) ");
  std::vector<std::size_t> ends;
  if (!has_statement(sourcing) && SilentCheckSearch(*this, ScriptExit()).size() < 2) return ends;
  int open_loops = 0;
  for (std::size_t i = 0; i + 1 < statements_.size(); ++i) {
    const Statement& own = statements_[i];
    open_loops +=
        int{loop.match(own.text) || (own.is_in_loop_condition() && own.connector.empty())};
    open_loops -= int{open_loops > 0 && first_word(own.text) == "done"};
    const std::size_t end = text_.find('\n', own.range.end);
    if (own.range.begin >= parts_.back().begin && end < statements_[i + 1].range.begin &&
        own.depth <= int{closes_subshell(own.text)} && open_loops == 0 && own.connector.empty() &&
        !own.keyword.ends_with("if") && !own.text.starts_with("case "))
      ends.push_back(end + 1 - parts_.back().begin);
  }
  return ends;
}

// Tests start the same scripts many times, and in every run.
void ServedScript::load(std::string contents) {
  constexpr std::size_t kBytesMax = 64 << 10, kCachedMax = 256;
  thread_local std::map<std::string, std::vector<std::size_t>> cache;
  if (contents.size() > kBytesMax || contents.contains('\r') || contents.contains('\0')) return;
  if (cache.size() > kCachedMax) cache.clear();
  const auto [entry, is_new] = cache.try_emplace(contents);
  if (is_new) {
    entry->second = ScriptSource({"sh"}, {"script"}, [&](const std::string&) {
                      return contents;
                    }).command_ends();
  }
  ends = entry->second;
  is_served = !ends.empty();
  if (is_served) text = std::move(contents);
}

std::string_view ServedScript::read(std::size_t offset, std::size_t size) {
  if (offset >= text.size()) return {};
  const auto end = std::ranges::upper_bound(ends, offset);
  last_command = {end == ends.begin() ? 0 : *std::prev(end),
                  end == ends.end() ? text.size() : *end};
  size = std::min(size, last_command.end - offset);
  is_served = offset + size < text.size();
  return std::string_view(text).substr(offset, size);
}

SilentChecks ScriptSource::silent_checks(const ScriptExit& exit) const {
  return SilentCheckSearch(*this, exit).result();
}

}  // namespace ordeal::tools
