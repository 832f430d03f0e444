#include "tools/cli/check_flags.hpp"

#include <algorithm>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/checker_names.hpp"
#include "sim/core/time.hpp"
#include "tools/app/check_readings.hpp"
#include "tools/app/flag_effects.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

// Adds the flags that choose among conventions for transactions on read-write registers.
void add_conventions_of_registers(CheckArgs& words, CommandLine& line) {
  line.add({"--sessions", "MEANING",
            "rw-register: which levels require process order: bind-every-level, or "
            "bind-causal-and-session-levels; default: the format's"},
           words.sessions);
  line.add({"--wfr-keys", "YES",
            "rw-register: a transaction's write of a key follows its read of that key; "
            "default: yes"},
           words.wfr_keys);
  line.add(
      {"--sequential-keys", "NO", "rw-register: each key is sequentially consistent; default: no"},
      words.sequential_keys);
  line.add({"--linearizable-keys", "NO", "rw-register: each key is linearizable; default: no"},
           words.linearizable_keys);
}

// Adds the flags that choose how a history is interpreted where conventions differ between tools.
void add_conventions(CheckArgs& words, CommandLine& line) {
  line.add({"--initial", "VALUE",
            "initial value of all keys (nil, 0, a string) or of one (KEY=VALUE); unknown: the "
            "first value read from each key; repeatable; default: the format's"},
           words.initial);
  line.add({"--fail", "MEANING",
            "never-happened, or in-doubt: the operation may still have taken effect"},
           words.fail);
  line.add({"--info", "MEANING",
            "in-doubt: the operation may take effect at any later time, like one that never "
            "returned; or "
            "never-happened"},
           words.info);
  line.add({"--failed-cas", "MEANING",
            "no-information, or value-differed: the value was not the expected one"},
           words.failed_cas);
  line.add({"--nil-read", "MEANING",
            "nothing-there, or matches-anything: the read gives no information"},
           words.nil_read);
  line.add({"--negative-balance", "MEANING", "bank: allowed or forbidden; default: the format's"},
           words.negative_balance);
  line.add({"--failed-adds", "MEANING",
            "like --fail, for sets and queues: whether an element whose add failed may be present; "
            "default: the format's"},
           words.failed_adds);
  line.add({"--duplicates", "MEANING",
            "sets and total queues: forbidden or allowed; default: forbidden for sets, the "
            "format's for queues"},
           words.duplicates);
  line.add(
      {"--unseen-messages", "MEANING",
       "logs: allowed, or forbidden: every sent message must eventually be polled; default: the "
       "format's"},
      words.unseen_messages);
  add_conventions_of_registers(words, line);
}

void add_places(CheckArgs& words, CommandLine& line) {
  line.add({"--picture", "OUT.html",
            "write a diagram of a single history and its verdicts as self-contained HTML"},
           words.picture);
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, words.runs_dir);
  line.add({"--json", "", "print one JSON document"}, words.json);
  line.add({"--color", "WHEN", "auto, always or never"}, words.color);
}

void add_budgets(CheckArgs& words, CommandLine& line) {
  line.add(
      {"--budget", "STEPS", "search steps per key; default: 200M, or 1000 per operation if more"},
      words.budget);
  line.add({"--memory", "BYTES", "search memory per key; default: 1G"}, words.memory);
  line.add({"--time", "SECONDS",
            "timeout per file, in seconds or such as 500ms, after which the verdict is unknown; "
            "default: none"},
           words.time);
}

}  // namespace

void add_semantic_flags(CheckArgs& words, CommandLine& line) {
  line.add({"--missing", "VALUE",
            "the value that a read returns for a key that does not exist, such as Go's '' or 0; "
            "default: nil"},
           words.missing);
  add_conventions(words, line);
  line.add({"--total", "NUMBER", "total balance of a bank; default: the total of most reads"},
           words.total);
}

CommandLine check_command_line(CheckArgs& words) {
  CommandLine line(
      "check", "check FILE... [--checker NAME]... [flags]",
      "checks recorded histories from any source. FILE may be - for stdin, or a folder, which is "
      "searched recursively (a folder of Cobra logs is one history). A saved run is named as in "
      "other commands: @last, quiet_cluster@17, or its folder.",
      {{"check @last", "a run's history, with the default checker"},
       {"check @last --picture run.html", "also write a diagram"},
       {"check store/latest/history.edn --checker serializable", "a Jepsen history"},
       {"check - --checker linearizable --model register <FILE", "from a pipe"}});
  line.add_positionals("FILE", words.files, 1, 0);
  line.add({"--checker", "NAME",
            "see " + as_typed("list checkers") + "; default: the first that fits; repeatable"},
           words.checkers);
  line.add({"--model", "NAME", "see " + as_typed("list models") + "; default: the first that fits"},
           words.model);
  line.add({"--format", "NAME",
            "file format, see " + as_typed("list formats") + "; default: detected per file"},
           words.format);
  line.add({"--function", "THEIRS=OURS",
            "treat the file's function THEIRS as the checker's function OURS: put-member=add; "
            "repeatable"},
           words.functions);
  add_semantic_flags(words, line);
  add_budgets(words, line);
  line.add({"--border", "",
            "find the strongest satisfied and the weakest violated models; default: a quick "
            "search, for a single history of at most 10,000 operations"},
           words.border);
  line.add({"--verify", "",
            "produce a certificate for each verdict (an order that explains the history, or a "
            "subset that fails alone) and verify it independently"},
           words.verify);
  add_places(words, line);
  return line;
}

namespace {

Args format_names() {
  Args names;
  for (const checkers::HistoryFormat& row : checkers::history_formats())
    names.emplace_back(row.name);
  return names;
}

std::optional<UsageError> check_names(const CheckArgs& words) {
  Args known;
  Args models;
  for (const checkers::CheckerAlias& alias : checkers::checker_aliases()) {
    known.emplace_back(alias.name);
  }
  for (const checkers::CheckerSpec& row : checkers::checkers()) {
    known.emplace_back(row.name);
    const bool asked = std::ranges::any_of(words.checkers, [&](const std::string& name) {
      return checkers::find_checker(name) == &row;
    });
    if (!words.checkers.empty() && !asked) continue;
    for (const std::string_view model : row.models()) {
      if (std::ranges::find(models, model) == models.end()) models.emplace_back(model);
    }
  }
  for (const std::string& name : words.checkers) {
    if (checkers::find_checker(name) != nullptr) continue;
    if (auto error = check_choice("--checker", name, known)) return error;
  }
  if (words.model) {
    const checkers::ModelSpec* row = checkers::find_model(*words.model);
    const bool is_alias = row != nullptr && std::ranges::find(models, row->name) != models.end();
    if (!is_alias && !models.empty()) {
      if (auto error = check_choice("--model", *words.model, models)) return error;
    }
    if (!words.initial.empty() && !may_hold_something(*words.model)) {
      return UsageError{"CLI006", "--initial is for registers and counters; a " + *words.model +
                                      " begins empty (a mutex free)"};
    }
  }
  if (words.format && !checkers::is_history_format(*words.format)) {
    if (auto error = check_choice("--format", *words.format, format_names())) return error;
  }
  return check_color(words.color.value_or("auto"));
}

std::optional<UsageError> read_info(const CheckArgs& words, CheckRequest& request) {
  if (words.info) {
    if (auto error = check_choice("--info", *words.info, {"in-doubt", "never-happened"})) {
      return error;
    }
    request.info = *words.info;
    if (*words.info == "never-happened" && words.fail == "in-doubt") {
      return UsageError{"CLI007", "--info never-happened and --fail in-doubt exclude each other"};
    }
  }
  return std::nullopt;
}

// Parses a size such as 50M, 50MB or 50MiB. Returns nullopt if `text` is malformed.
std::optional<std::uint64_t> parse_bytes(std::string text) {
  for (const auto& [name, shift] : {std::pair{"KiB", 10}, {"MiB", 20}, {"GiB", 30}}) {
    if (!text.ends_with(name)) continue;
    std::uint64_t number = 0;
    if (!parse_unsigned(std::string_view(text).substr(0, text.size() - 3), number)) return {};
    if (number >> (64 - shift) != 0) return {};
    return number << shift;
  }
  if (text.ends_with('B')) text.pop_back();
  return parse_count(text);
}

std::optional<UsageError> read_budgets(const CheckArgs& words, CheckRequest& request) {
  if (words.budget) {
    const auto steps = parse_count(*words.budget);
    if (!steps || *steps == 0) {
      return UsageError{"CLI006", "--budget takes a number of steps such as 200M, not \"" +
                                      *words.budget + "\"; for a timeout, use --time"};
    }
    request.options.steps_max = *steps;
    request.scales_budget = false;
  }
  if (words.memory) {
    const auto bytes = parse_bytes(*words.memory);
    if (!bytes || *bytes == 0) {
      return UsageError{"CLI006", "--memory takes a number of bytes such as 1G or 512MiB, not \"" +
                                      *words.memory + '"'};
    }
    request.options.memory_max = *bytes;
  }
  if (words.time) {
    sim::Duration span{};
    const bool is_span =
        sim::parse_duration(*words.time, span) || sim::parse_duration(*words.time + 's', span);
    if (!is_span || span <= sim::Duration{}) {
      return UsageError{
          "CLI006", "--time takes seconds, or a span such as 500ms, not \"" + *words.time + '"'};
    }
    request.time = span;
  }
  return std::nullopt;
}

std::optional<UsageError> read_translation_flags(const CheckArgs& words, CheckRequest& request) {
  request.missing = words.missing;
  const auto without_colon = [](const std::string& name) {
    return name.substr(name.starts_with(':') ? 1 : 0);
  };
  for (const std::string& word : words.functions) {
    const std::size_t sign = std::min(word.rfind('='), word.size());
    const std::string theirs = without_colon(word.substr(0, sign));
    const std::string ours = without_colon(word.substr(std::min(sign + 1, word.size())));
    if (theirs.empty() || ours.empty()) {
      return UsageError{
          "CLI006", "--function takes THEIRS=OURS, such as put-member=add, not \"" + word + '"'};
    }
    if (!request.functions.emplace(theirs, ours).second) {
      return UsageError{"CLI007", "--function is given twice for " + theirs};
    }
  }
  return std::nullopt;
}

// Lists the given flags that only some checkers read, and rejects one that no named checker reads.
// Without --checker that is known only after the files are read.
std::optional<UsageError> check_flag_effects(const CheckArgs& words, CheckRequest& request) {
  const std::pair<const char*, bool> flags[] = {
      {"model", words.model.has_value()},     {"initial", !words.initial.empty()},
      {"missing", words.missing.has_value()}, {"total", words.total.has_value()},
      {"budget", words.budget.has_value()},   {"memory", words.memory.has_value()}};
  for (const auto& [name, is_given] : flags) {
    if (is_given) request.checker_flags.emplace_back(name);
  }
  for (const auto& [name, value] : request.switches) request.checker_flags.push_back(name);
  FlagEffects effects;
  for (const std::string& name : request.checkers) effects.add_checker(name, request.options.model);
  return effects.error(request);
}

}  // namespace

std::optional<UsageError> read_check_words(const CheckArgs& words, CheckRequest& request) {
  if (auto error = check_names(words)) return error;
  request.checkers = words.checkers;
  request.format = words.format.value_or("");
  request.verify = words.verify;
  request.options.model = words.model.value_or("");
  request.initial = words.initial;
  const std::pair<const char*, const std::optional<std::string>*> switches[] = {
      {"fail", &words.fail},
      {"failed-cas", &words.failed_cas},
      {"nil-read", &words.nil_read},
      {"negative-balance", &words.negative_balance},
      {"failed-adds", &words.failed_adds},
      {"duplicates", &words.duplicates},
      {"unseen-messages", &words.unseen_messages},
      {"sessions", &words.sessions},
      {"wfr-keys", &words.wfr_keys},
      {"sequential-keys", &words.sequential_keys},
      {"linearizable-keys", &words.linearizable_keys}};
  for (const auto& [name, word] : switches) {
    if (!*word) continue;
    Args meanings;
    for (const std::string_view meaning : checkers::switch_values(name)) {
      meanings.emplace_back(meaning);
    }
    if (auto error = check_choice("--" + std::string(name), **word, meanings)) return error;
    request.switches.emplace_back(name, **word);
  }
  if (words.total) {
    std::int64_t total = 0;
    if (!parse_integer(*words.total, total)) {
      return UsageError{"CLI006", "--total takes a number, not \"" + *words.total + '"'};
    }
    request.options.total = total;
  }
  if (auto error = read_info(words, request)) return error;
  if (auto error = read_translation_flags(words, request)) return error;
  if (auto error = read_budgets(words, request)) return error;
  return check_flag_effects(words, request);
}

}  // namespace ordeal::tools
