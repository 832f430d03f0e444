#include "tools/commands/check/check_flags.hpp"

#include <algorithm>
#include <tuple>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/registry/checker_names.hpp"
#include "sim/core/time.hpp"
#include "tools/commands/check/check_assumptions.hpp"
#include "tools/commands/check/flag_effects.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

// Adds the flags that choose among conventions for transactions on read-write registers.
void add_conventions_of_registers(CheckArgs& args, CommandLine& line) {
  line.add({"--sessions", "MEANING",
            "rw-register: which levels require process order: bind-every-level, or "
            "bind-causal-and-session-levels; default: the format's"},
           args.sessions);
  line.add({"--wfr-keys", "YES",
            "rw-register: a transaction's write of a key follows its read of that key; "
            "default: yes"},
           args.wfr_keys);
  line.add(
      {"--sequential-keys", "NO", "rw-register: each key is sequentially consistent; default: no"},
      args.sequential_keys);
  line.add({"--linearizable-keys", "NO", "rw-register: each key is linearizable; default: no"},
           args.linearizable_keys);
}

// Adds the flags that choose how a history is interpreted where conventions differ between tools.
void add_conventions(CheckArgs& args, CommandLine& line) {
  line.add({"--initial", "VALUE",
            "initial value of all keys (nil, 0, a string) or of one (KEY=VALUE); unknown: the "
            "first value read from each key; repeatable; default: the format's"},
           args.initial);
  line.add({"--fail", "MEANING",
            "never-happened, or in-doubt: the operation may still have taken effect"},
           args.fail);
  line.add({"--info", "MEANING",
            "in-doubt: the operation may take effect at any later time, like one that never "
            "returned; or "
            "never-happened"},
           args.info);
  line.add({"--failed-cas", "MEANING",
            "no-information, or value-differed: the value was not the expected one"},
           args.failed_cas);
  line.add({"--nil-read", "MEANING",
            "nothing-there, or matches-anything: the read gives no information"},
           args.nil_read);
  line.add({"--negative-balance", "MEANING", "bank: allowed or forbidden; default: the format's"},
           args.negative_balance);
  line.add({"--failed-adds", "MEANING",
            "like --fail, for sets and queues: whether an element whose add failed may be present; "
            "default: the format's"},
           args.failed_adds);
  line.add({"--duplicates", "MEANING",
            "sets and total queues: forbidden or allowed; default: forbidden for sets, the "
            "format's for queues"},
           args.duplicates);
  line.add(
      {"--unseen-messages", "MEANING",
       "logs: allowed, or forbidden: every sent message must eventually be polled; default: the "
       "format's"},
      args.unseen_messages);
  add_conventions_of_registers(args, line);
}

void add_quota_flags(CheckArgs& args, CommandLine& line) {
  line.add(
      {"--permits", "N", "semaphore: the number of permits; rate-limit: the permits per window"},
      args.permits);
  line.add({"--lease", "DURATION", "semaphore: a permit expires after this long; default: never"},
           args.lease);
  line.add({"--window", "DURATION", "rate-limit: the length of the window, such as 1s"},
           args.window);
  line.add({"--burst", "N", "rate-limit: the capacity of a token bucket; default: --permits"},
           args.burst);
}

void add_path_flags(CheckArgs& args, CommandLine& line) {
  line.add({"--diagram", "OUT.html",
            "write a diagram of a single history and its verdicts as self-contained HTML"},
           args.diagram);
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, args.runs_dir);
  line.add({"--json", "", "print one JSON document"}, args.json);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
}

void add_budgets(CheckArgs& args, CommandLine& line) {
  line.add(
      {"--budget", "STEPS", "search steps per key; default: 200M, or 1000 per operation if more"},
      args.budget);
  line.add({"--memory", "BYTES", "search memory per key; default: 1G"}, args.memory);
  line.add({"--time", "SECONDS",
            "timeout per file, in seconds or such as 500ms, after which the verdict is unknown; "
            "default: none"},
           args.time);
  line.add({"--follow", "",
            "check the linearizability of registers while FILE grows, until the first violation, "
            "Ctrl-C or the end of --time"},
           args.follow);
  line.add({"-j,--jobs", "N",
            "number of threads, for reading and for independent keys and files; does not change "
            "the output; default: one per processor"},
           args.jobs);
}

}  // namespace

void add_semantic_flags(CheckArgs& args, CommandLine& line) {
  line.add({"--missing", "VALUE",
            "the value that a read returns for a key that does not exist, such as Go's '' or 0; "
            "default: nil"},
           args.missing);
  add_conventions(args, line);
  line.add({"--total", "NUMBER", "total balance of a bank; default: the total of most reads"},
           args.total);
}

CommandLine check_command_line(CheckArgs& args) {
  CommandLine line(
      "check", "check FILE... [--checker NAME]... [flags]",
      "checks recorded histories from any source. FILE may be - for stdin, or a folder, which is "
      "searched recursively (a folder of Cobra logs is one history). A saved run is named as in "
      "other commands: @last, quiet_cluster@17, or its folder.",
      {{"check @last", "a run's history, with the default checker"},
       {"check @last --diagram run.html", "also write a diagram"},
       {"check store/latest/history.edn --checker serializable", "a Jepsen history"},
       {"check - --checker linearizable --model register <FILE", "from a pipe"},
       {"check --follow history.jsonl", "while another program writes it"}});
  line.add_positionals("FILE", args.files, 1, 0);
  line.add({"--checker", "NAME",
            "see " + sim_command("list checkers") + "; default: the first that fits; repeatable"},
           args.checkers);
  line.add(
      {"--model", "NAME", "see " + sim_command("list models") + "; default: the first that fits"},
      args.model);
  line.add({"--format", "NAME",
            "file format, see " + sim_command("list formats") + "; default: detected per file"},
           args.format);
  line.add({"--function", "THEIRS=OURS",
            "treat the file's function THEIRS as the checker's function OURS: put-member=add; "
            "repeatable"},
           args.functions);
  add_semantic_flags(args, line);
  add_quota_flags(args, line);
  add_budgets(args, line);
  line.add({"--classify", "",
            "find the strongest satisfied and the weakest violated models; default: a quick "
            "search, for a single history of at most 10,000 operations"},
           args.classify);
  line.add({"--verify", "",
            "produce a certificate for each verdict (an order that explains the history, or a "
            "subset that fails alone) and verify it independently"},
           args.verify);
  add_path_flags(args, line);
  return line;
}

namespace {

Args format_names() {
  Args names;
  for (const checkers::HistoryFormat& row : checkers::history_formats())
    names.emplace_back(row.name);
  return names;
}

std::optional<UsageError> check_names(const CheckArgs& args) {
  Args known;
  Args models;
  for (const checkers::CheckerAlias& alias : checkers::checker_aliases()) {
    known.emplace_back(alias.name);
  }
  for (const checkers::CheckerSpec& row : checkers::checkers()) {
    known.emplace_back(row.name);
    const bool is_requested = std::ranges::any_of(args.checkers, [&](const std::string& name) {
      return checkers::find_checker(name) == &row;
    });
    if (!args.checkers.empty() && !is_requested) continue;
    for (const std::string_view model : row.models()) {
      if (std::ranges::find(models, model) == models.end()) models.emplace_back(model);
    }
  }
  for (const std::string& name : args.checkers) {
    if (checkers::find_checker(name) != nullptr) continue;
    if (auto error = check_choice("--checker", name, known)) return error;
  }
  if (args.model) {
    const checkers::ModelSpec* row = checkers::find_model(*args.model);
    const bool is_alias = row != nullptr && std::ranges::find(models, row->name) != models.end();
    if (!is_alias && !models.empty()) {
      if (auto error = check_choice("--model", *args.model, models)) return error;
    }
    // The models of this checker are orders of updates, not data types.
    const bool is_order = std::ranges::count(args.checkers, "eventual-consistency") != 0;
    if (!args.initial.empty() && !is_order && !accepts_initial_values(*args.model)) {
      return UsageError{"CLI006", "--initial is for registers and counters; a " + *args.model +
                                      " begins empty (a mutex free)"};
    }
  }
  if (args.format && !checkers::is_history_format(*args.format)) {
    if (auto error = check_choice("--format", *args.format, format_names())) return error;
  }
  return check_color(args.color.value_or("auto"));
}

std::optional<UsageError> read_info(const CheckArgs& args, CheckRequest& request) {
  if (args.info) {
    if (auto error = check_choice("--info", *args.info, {"in-doubt", "never-happened"})) {
      return error;
    }
    request.info = *args.info;
    if (*args.info == "never-happened" && args.fail == "in-doubt") {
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

std::optional<UsageError> read_budgets(const CheckArgs& args, CheckRequest& request) {
  if (args.budget) {
    const auto steps = parse_count(*args.budget);
    if (!steps || *steps == 0) {
      return UsageError{"CLI006", "--budget takes a number of steps such as 200M, not \"" +
                                      *args.budget + "\"; for a timeout, use --time"};
    }
    request.options.steps_max = *steps;
    request.scales_budget = false;
  }
  if (args.memory) {
    const auto bytes = parse_bytes(*args.memory);
    if (!bytes || *bytes == 0) {
      return UsageError{"CLI006", "--memory takes a number of bytes such as 1G or 512MiB, not \"" +
                                      *args.memory + '"'};
    }
    request.options.memory_max = *bytes;
  }
  request.follows = args.follow;
  if (args.jobs) {
    std::uint64_t jobs = 0;
    if (!parse_unsigned(*args.jobs, jobs) || jobs == 0 || jobs > 1024) {
      return UsageError{"CLI006",
                        "-j takes a number of threads from 1 to 1024, not \"" + *args.jobs + '"'};
    }
    request.jobs = jobs;
  }
  if (args.time) {
    sim::Duration span{};
    const bool is_span =
        sim::parse_duration(*args.time, span) || sim::parse_duration(*args.time + 's', span);
    if (!is_span || span <= sim::Duration{}) {
      return UsageError{"CLI006",
                        "--time takes seconds, or a span such as 500ms, not \"" + *args.time + '"'};
    }
    request.time = span;
  }
  return std::nullopt;
}

std::optional<UsageError> read_quota(const CheckArgs& args, checkers::Quota& quota) {
  using Flag = std::tuple<std::string, const std::optional<std::string>&, std::int64_t&>;
  constexpr std::int64_t kMax = checkers::Quota::kPermitsMax;
  for (const auto& [name, text, count] :
       {Flag{"--permits", args.permits, quota.permits}, Flag{"--burst", args.burst, quota.burst}}) {
    if (!text || (parse_integer(*text, count) && count > 0 && count <= kMax)) continue;
    return UsageError{"CLI006", name + " takes a number from 1 to " + std::to_string(kMax) +
                                    ", not \"" + *text + '"'};
  }
  for (const auto& [name, text, span_ns] : {Flag{"--lease", args.lease, quota.lease_ns},
                                            Flag{"--window", args.window, quota.window_ns}}) {
    sim::Duration span{};
    if (text && (!sim::parse_duration(*text, span) || span <= sim::Duration{})) {
      return UsageError{
          "CLI006", name + " takes a positive duration such as 1s or 500ms, not \"" + *text + '"'};
    }
    span_ns = span.count();
  }
  return std::nullopt;
}

std::optional<UsageError> read_translation_flags(const CheckArgs& args, CheckRequest& request) {
  request.missing = args.missing;
  const auto without_colon = [](const std::string& name) {
    return name.substr(name.starts_with(':') ? 1 : 0);
  };
  for (const std::string& token : args.functions) {
    const std::size_t sign = std::min(token.rfind('='), token.size());
    const std::string theirs = without_colon(token.substr(0, sign));
    const std::string ours = without_colon(token.substr(std::min(sign + 1, token.size())));
    if (theirs.empty() || ours.empty()) {
      return UsageError{
          "CLI006", "--function takes THEIRS=OURS, such as put-member=add, not \"" + token + '"'};
    }
    if (!request.functions.emplace(theirs, ours).second) {
      return UsageError{"CLI007", "--function is given twice for " + theirs};
    }
  }
  return std::nullopt;
}

// Lists the given flags that only some checkers read, and rejects one that no named checker reads.
// Without --checker that is known only after the files are read.
std::optional<UsageError> check_flag_effects(const CheckArgs& args, CheckRequest& request) {
  const std::pair<const char*, bool> flags[] = {
      {"model", args.model.has_value()},     {"initial", !args.initial.empty()},
      {"missing", args.missing.has_value()}, {"total", args.total.has_value()},
      {"budget", args.budget.has_value()},   {"memory", args.memory.has_value()},
      {"permits", args.permits.has_value()}, {"lease", args.lease.has_value()},
      {"window", args.window.has_value()},   {"burst", args.burst.has_value()}};
  for (const auto& [name, is_given] : flags) {
    if (is_given) request.checker_flags.emplace_back(name);
  }
  for (const auto& [name, value] : request.switches) request.checker_flags.push_back(name);
  FlagEffects effects;
  for (const std::string& name : request.checkers) effects.add_checker(name, request.options.model);
  return effects.error(request);
}

}  // namespace

std::optional<UsageError> read_check_args(const CheckArgs& args, CheckRequest& request) {
  if (auto error = check_names(args)) return error;
  request.checkers = args.checkers;
  request.format = args.format.value_or("");
  request.verify = args.verify;
  request.options.model = args.model.value_or("");
  request.initial = args.initial;
  const std::pair<const char*, const std::optional<std::string>*> switches[] = {
      {"fail", &args.fail},
      {"failed-cas", &args.failed_cas},
      {"nil-read", &args.nil_read},
      {"negative-balance", &args.negative_balance},
      {"failed-adds", &args.failed_adds},
      {"duplicates", &args.duplicates},
      {"unseen-messages", &args.unseen_messages},
      {"sessions", &args.sessions},
      {"wfr-keys", &args.wfr_keys},
      {"sequential-keys", &args.sequential_keys},
      {"linearizable-keys", &args.linearizable_keys}};
  for (const auto& [name, token] : switches) {
    if (!*token) continue;
    Args meanings;
    for (const std::string_view meaning : checkers::switch_values(name)) {
      meanings.emplace_back(meaning);
    }
    if (auto error = check_choice("--" + std::string(name), **token, meanings)) return error;
    request.switches.emplace_back(name, **token);
  }
  if (args.total && !parse_integer(*args.total, request.options.total.emplace())) {
    return UsageError{"CLI006", "--total takes a number, not \"" + *args.total + '"'};
  }
  if (auto error = read_quota(args, request.options.quota)) return error;
  if (auto error = read_info(args, request)) return error;
  if (auto error = read_translation_flags(args, request)) return error;
  if (auto error = read_budgets(args, request)) return error;
  return check_flag_effects(args, request);
}

}  // namespace ordeal::tools
