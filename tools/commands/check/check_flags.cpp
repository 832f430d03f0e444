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

Args format_names() {
  Args names;
  for (const checkers::HistoryFormat& format : checkers::history_formats())
    names.emplace_back(format.name);
  return names;
}

Status check_names(const CheckRequest& request, const std::optional<std::string>& chosen_model) {
  Args known;
  Args models;
  for (const checkers::CheckerAlias& alias : checkers::checker_aliases()) {
    known.emplace_back(alias.name);
  }
  for (const checkers::CheckerSpec& checker : checkers::checkers()) {
    known.emplace_back(checker.name);
    const bool is_requested = std::ranges::any_of(request.checkers, [&](const std::string& name) {
      return checkers::find_checker(name) == &checker;
    });
    if (!request.checkers.empty() && !is_requested) continue;
    for (const std::string_view model : checker.models()) {
      if (std::ranges::find(models, model) == models.end()) models.emplace_back(model);
    }
  }
  for (const std::string& name : request.checkers) {
    if (checkers::find_checker(name) != nullptr) continue;
    ORDEAL_TRY(check_choice("--checker", name, known));
  }
  if (chosen_model) {
    const checkers::ModelSpec* model_spec = checkers::find_model(*chosen_model);
    const bool is_alias =
        model_spec != nullptr && std::ranges::find(models, model_spec->name) != models.end();
    if (!is_alias && !models.empty()) {
      ORDEAL_TRY(check_choice("--model", *chosen_model, models));
    }
  }
  return {};
}

Status read_input_format(const Invocation& call, CheckRequest& request) {
  const auto format = call.value(flag::kInputFormat);
  request.format = format.value_or("");
  if (!format || checkers::is_history_format(*format)) return {};
  return check_choice(flag::kInputFormat.name, *format, format_names());
}

Status read_switches(const Invocation& call, CheckRequest& request) {
  for (const Flag& flag :
       {flag::kFail, flag::kFailedCas, flag::kNilRead, flag::kNegativeBalance, flag::kFailedAdds,
        flag::kDuplicates, flag::kUnseenMessages, flag::kSessions, flag::kWfrKeys,
        flag::kSequentialKeys, flag::kLinearizableKeys}) {
    if (const auto meaning = call.value(flag))
      request.switches.emplace_back(flag.name.substr(2), *meaning);
  }
  request.info = call.value(flag::kInfo).value_or(request.info);
  if (request.info != "never-happened" || call.value(flag::kFail) != "in-doubt") return {};
  return usage_error("CLI007", "--info never-happened and --fail in-doubt exclude each other");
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

Status read_budgets(const Invocation& call, CheckRequest& request) {
  if (const auto text = call.value(flag::kBudget)) {
    const auto steps = parse_count(*text);
    if (!steps || *steps == 0) {
      return usage_error("CLI006", "--budget takes a number of steps such as 200M, not \"" + *text +
                                       "\"; for a timeout, use --time");
    }
    request.options.steps_max = *steps;
    request.scales_budget = false;
  }
  if (const auto text = call.value(flag::kMemory)) {
    const auto bytes = parse_bytes(*text);
    if (!bytes || *bytes == 0)
      return bad_value("--memory", "a number of bytes such as 1G or 512MiB", *text);
    request.options.memory_max = *bytes;
  }
  request.follows = call.has(flag::kFollow);
  if (const auto text = call.value(flag::kJobs)) {
    std::uint64_t jobs = 0;
    if (!parse_unsigned(*text, jobs) || jobs == 0 || jobs > 1024)
      return bad_value("-j", "a number of threads from 1 to 1024", *text);
    request.jobs = jobs;
  }
  if (const auto text = call.value(flag::kTime)) {
    sim::Duration span{};
    const bool is_span = sim::parse_duration(*text, span) || sim::parse_duration(*text + 's', span);
    if (!is_span || span <= sim::Duration{})
      return bad_value("--time", "seconds, or a span such as 500ms", *text);
    request.time = span;
  }
  return {};
}

Status read_quota(const Invocation& call, checkers::Quota& quota) {
  using Given = std::tuple<std::string, std::optional<std::string>, std::int64_t&>;
  constexpr std::int64_t kMax = checkers::Quota::kPermitsMax;
  for (const auto& [name, text, count] :
       {Given{"--permits", call.value(flag::kPermits), quota.permits},
        Given{"--burst", call.value(flag::kBurst), quota.burst}}) {
    if (!text || (parse_integer(*text, count) && count > 0 && count <= kMax)) continue;
    return bad_value(name, "a number from 1 to " + std::to_string(kMax), *text);
  }
  for (const auto& [name, text, span_ns] :
       {Given{"--lease", call.value(flag::kLease), quota.lease_ns},
        Given{"--window", call.value(flag::kWindow), quota.window_ns}}) {
    sim::Duration span{};
    if (text && (!sim::parse_duration(*text, span) || span <= sim::Duration{})) {
      return bad_value(name, "a positive duration such as 1s or 500ms", *text);
    }
    span_ns = span.count();
  }
  return {};
}

Status read_function_names(const Invocation& call, CheckRequest& request) {
  const auto without_colon = [](const std::string& name) {
    return name.substr(name.starts_with(':') ? 1 : 0);
  };
  for (const std::string& token : call.values(flag::kFunction)) {
    const std::size_t sign = std::min(token.rfind('='), token.size());
    const std::string theirs = without_colon(token.substr(0, sign));
    const std::string ours = without_colon(token.substr(std::min(sign + 1, token.size())));
    if (theirs.empty() || ours.empty())
      return bad_value("--function", "THEIRS=OURS, such as put-member=add", token);
    if (!request.functions.emplace(theirs, ours).second) {
      return usage_error("CLI007", "--function is given twice for " + theirs);
    }
  }
  return {};
}

// Adds those of `flags` that are given to the flags that only some checkers read.
void add_checker_flags(const Invocation& call, std::initializer_list<Flag> flags,
                       CheckRequest& request) {
  for (const Flag& flag : flags) {
    if (call.has(flag)) request.checker_flags.emplace_back(flag.name.substr(2));
  }
}

// Rejects a flag that no named checker reads. Without --checker, that is known only after the files
// are read.
Status check_flag_effects(const CheckRequest& request) {
  FlagEffects effects;
  for (const std::string& name : request.checkers) effects.add_checker(name, request.options.model);
  return effects.check(request);
}

}  // namespace

Status read_semantic_flags(const Invocation& call, CheckRequest& request) {
  request.checkers = call.values(flag::kChecker);
  request.options.model = call.value(flag::kModel).value_or("");
  request.initial = call.values(flag::kInitial);
  request.missing = call.value(flag::kMissing);
  ORDEAL_TRY(check_names(request, call.value(flag::kModel)));
  ORDEAL_TRY(read_switches(call, request));
  const auto total = call.value(flag::kTotal);
  if (total && !parse_integer(*total, request.options.total.emplace()))
    return bad_value("--total", "a number", *total);
  add_checker_flags(call, {flag::kModel, flag::kInitial, flag::kMissing, flag::kTotal}, request);
  for (const auto& [name, value] : request.switches) request.checker_flags.push_back(name);
  return check_flag_effects(request);
}

Status read_check_flags(const Invocation& call, CheckRequest& request) {
  request.verify = call.has(flag::kVerify);
  ORDEAL_TRY(read_input_format(call, request));
  ORDEAL_TRY(read_quota(call, request.options.quota));
  ORDEAL_TRY(read_function_names(call, request));
  ORDEAL_TRY(read_budgets(call, request));
  add_checker_flags(
      call,
      {flag::kBudget, flag::kMemory, flag::kPermits, flag::kLease, flag::kWindow, flag::kBurst},
      request);
  return read_semantic_flags(call, request);
}

}  // namespace ordeal::tools
