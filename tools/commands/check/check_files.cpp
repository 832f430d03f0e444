#include "tools/commands/check/check_files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <fstream>
#include <future>
#include <iostream>
#include <set>
#include <utility>

#include "checkers/core/stop.hpp"
#include "checkers/core/workers.hpp"
#include "tools/commands/check/check_assumptions.hpp"
#include "tools/commands/check/check_stream.hpp"
#include "tools/commands/check/missing_value.hpp"
#include "tools/commands/check/stream_observer.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::set<std::string> function_names_in(const checkers::History& history) {
  std::set<std::string> names;
  for (const checkers::Operation& operation : history.operations()) {
    names.emplace(history.function_name(operation.function));
  }
  return names;
}

// Adds to a refusal the flags that would map the functions that no checker knows.
void suggest_function_flags(const checkers::History& history, checkers::Report& report) {
  if (report.refusal.empty()) return;
  std::vector<std::string> ours = {"transfer", "generate",   "echo", "insert", "drain",
                                   "vote",     "decide",     "send", "poll",   "begin",
                                   "step",     "compensate", "end"};
  for (auto i = static_cast<int>(checkers::Function::other); i-- > 0;) {
    ours.emplace(ours.begin(), checkers::known_function_name(static_cast<checkers::Function>(i)));
  }
  std::string flags;
  for (const std::string& name : function_names_in(history)) {
    if (std::ranges::find(ours, name) == ours.end())
      flags += " --function " + shell_quote(name + "=NAME");
  }
  if (flags.empty()) return;
  report.refusal += ". If the file has its own names for our functions, add" + flags +
                    ", where NAME is one of " + joined(ours, ", ");
}

checkers::Report no_checker_fits(const checkers::History& history) {
  const std::string list = joined(function_names_in(history), ", ");
  checkers::Report report;
  report.verdict = checkers::Verdict::unknown;
  report.refusal = "no checker fits a history of " + (list.empty() ? "nothing" : list) +
                   "; choose one with --checker, see " + sim_command("list checkers");
  return report;
}

// Computes an order of operations for the diagram of a valid history whose latest report has none.
// This costs about as much as the check itself, so long histories are skipped; they need
// `--verify`.
std::optional<checkers::Certification> order_for_diagram(
    const CheckedFile& file, checkers::HistoryChecker& history_checker) {
  constexpr std::size_t kOperationsMax = 10'000;
  const checkers::Report& report = file.reports.back();
  const bool has_order = std::ranges::any_of(
      report.keys, [](const checkers::KeyReport& key) { return !key.order.empty(); });
  if (report.verdict != checkers::Verdict::valid || has_order ||
      file.history->operations().size() > kOperationsMax) {
    return std::nullopt;
  }
  return certify(history_checker, report);
}

// Certifies `report` unless the time limit has expired, so that the certificate does not delay the
// verdict.
checkers::Certification certify_in_time(checkers::HistoryChecker& history_checker,
                                        const checkers::Report& report) {
  if (!checkers::is_stopped()) return certify(history_checker, report);
  checkers::Certification none;
  none.verification.why = "the time ran out";
  return none;
}

// `fitting` is the checker to use if the request names none; it may be null.
void run_checkers(CheckedFile& file, const CheckRequest& request,
                  const checkers::CheckerSpec* fitting, checkers::CheckOptions options) {
  checkers::HistoryChecker history_checker(*file.history, std::move(options));
  std::vector<const checkers::CheckerSpec*> chosen;
  for (const std::string& name : request.checkers) chosen.push_back(checkers::find_checker(name));
  if (chosen.empty()) chosen.push_back(fitting);
  for (const checkers::CheckerSpec* checker : chosen) {
    if (checker != nullptr) {
      log_info("checking ", file.history->operations().size(), " operations with ", checker->name);
    }
    file.reports.push_back(checker == nullptr ? no_checker_fits(*file.history)
                                              : history_checker.check(*checker));
    suggest_function_flags(*file.history, file.reports.back());
    if (checker != nullptr && !request.missing)
      suggest_missing_value(history_checker, *checker, file.reports.back());
    if (checker != nullptr && file.format != "jsonl")
      warn_about_assumptions(history_checker, *checker, file.reports.back());
    if (file.format == "operations") warn_about_missing_times(history_checker, file.reports.back());
    const bool is_downgraded =
        checker != nullptr &&
        (downgrade_guessed_verdict(history_checker, *checker, file.reports.back()) ||
         (request.needs_update && downgrade_without_update(history_checker, file.reports.back())));
    record_info(request.info, file.reports.back());
    if (request.verify) {
      file.certifications.push_back(certify_in_time(history_checker, file.reports.back()));
    }
    if (request.diagram) file.orders.push_back(order_for_diagram(file, history_checker));
    if (request.model_bounds && !is_downgraded)
      find_model_bounds(history_checker, *request.model_bounds, file.reports.back());
  }
}

using Deadline = std::optional<std::chrono::steady_clock::time_point>;

// Makes checks on the current thread stop at `deadline`, while the result lives.
std::optional<checkers::StopWhen> stop_at(Deadline deadline) {
  if (!deadline) return std::nullopt;
  return std::make_optional<checkers::StopWhen>(
      [deadline] { return std::chrono::steady_clock::now() >= *deadline; });
}

void run_on_threads(std::size_t threads, Deadline deadline, std::size_t count,
                    const std::function<void(std::size_t)>& task) {
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t index = next++; index < count; index = next++) task(index);
  };
  std::vector<std::future<void>> others;
  for (std::size_t i = 1; i < std::min(threads, count); ++i) {
    // If no thread can be created, the call is deferred and finds nothing left to do.
    others.push_back(std::async(std::launch::async | std::launch::deferred, [&] {
      auto time_limit = stop_at(deadline);
      work();
    }));
  }
  work();
  for (std::future<void>& other : others) other.get();
}

// Sets `name` to the file that has the error, if `input` is a directory of logs.
CheckedFile read_and_check(const CheckInput& input, const CheckRequest& request, Environment& env,
                           std::string& name) {
  if (!input.logs.empty()) return check_read_file(input, request, read_logs(input, name));
  if (input.name == "-") {
    const bool is_stream = &env.in == &std::cin && !flag_against_streaming(request);
    return is_stream
               ? check_stream(input, request, STDIN_FILENO, env)
               : check_read_file(input, request, checkers::read_history(env.in, request.format));
  }
  if (request.follows) {
    const Descriptor file(::open(input.name.c_str(), O_RDONLY | O_CLOEXEC));
    if (file) return check_stream(input, request, file.number(), env);
  } else if (std::ifstream stream(input.name, std::ios::binary); stream) {
    return check_read_file(input, request, checkers::read_history(stream, request.format));
  }
  CheckedFile file;
  file.outcome = CheckedFile::Outcome::absent;
  return file;
}

CheckedFile check_file(const CheckInput& input, const CheckRequest& request, Environment& env) {
  Deadline deadline;
  if (request.time && !request.follows) deadline = std::chrono::steady_clock::now() + *request.time;
  auto time_limit = stop_at(deadline);
  const checkers::UseWorkers workers(request.jobs, [&](std::size_t count, const auto& task) {
    run_on_threads(request.jobs, deadline, count, task);
  });
  std::string name = input.name == "-" ? "stdin" : input.name;
  log_info("reading the history ", name);
  checkers::FunctionRenaming renaming(request.functions);
  CheckedFile file = read_and_check(input, request, env, name);
  file.name = std::move(name);
  file.renamed_functions = renaming.used();
  return file;
}

}  // namespace

void record_info(const std::string& info, checkers::Report& report) {
  if (!report.refusal.empty()) return;
  auto& switches = report.switches;
  const auto fail =
      std::ranges::find_if(switches, [](const auto& entry) { return entry.first == "fail"; });
  switches.insert(fail == switches.end() ? fail : fail + 1, {"info", info});
}

CheckedFile check_read_file(const CheckInput& input, const CheckRequest& request,
                            checkers::HistoryFile read) {
  CheckedFile file;
  file.name = input.name;
  file.format = read.format;
  if (!read.history) {
    file.error = read.error;
    const bool is_other = read.format.empty() || !read.error.has_position();
    file.outcome = input.is_discovered && !input.is_jepsen_run && input.logs.empty() && is_other
                       ? CheckedFile::Outcome::skipped
                       : CheckedFile::Outcome::unreadable;
    return file;
  }
  file.history = std::move(read.history);
  file.faults = std::move(read.faults);
  checkers::CheckOptions options = request.options;
  const checkers::CheckerSpec* fitting =
      request.checkers.empty() ? checkers::first_matching_checker(*file.history) : nullptr;
  if (request.info == "never-happened") {
    // The omitted operations may be the only ones that reveal the type of the object.
    if (fitting != nullptr && options.model.empty())
      options.model = checkers::matching_object_model(*fitting, *file.history);
    file.history = file.history->without_indeterminate();
  }
  options.semantics = read.semantics;
  if (request.scales_budget) {
    constexpr std::uint64_t kStepsPerOperation = 1000;
    options.steps_max = std::max<std::uint64_t>(
        options.steps_max, kStepsPerOperation * file.history->operations().size());
  }
  options.keep_order = request.verify || request.diagram;
  if (request.missing)
    set_missing(parse_history_value(*request.missing, *file.history), *file.history,
                options.semantics);
  if (!request.initial.empty()) set_initial(request.initial, *file.history, options.semantics);
  for (const auto& [name, value] : request.switches) {
    checkers::set_switch(name, value, options.semantics);
  }
  run_checkers(file, request, fitting, options);
  return file;
}

checkers::Verdict CheckedFile::verdict() const {
  auto worst = checkers::Verdict::valid;
  for (const checkers::Report& report : reports) worst = checkers::worse(worst, report.verdict);
  return worst;
}

bool CheckedFile::has_rejected_certificate() const {
  return std::ranges::any_of(certifications, [](const checkers::Certification& each) {
    return each.verification.outcome == checkers::Verification::Outcome::refused;
  });
}

void check_files(const std::vector<CheckInput>& inputs, const CheckRequest& request,
                 Environment& env, const std::function<void(const CheckedFile&)>& show) {
  CheckRequest each = request;
  each.jobs = std::max<std::size_t>(1, request.jobs / std::max<std::size_t>(1, inputs.size()));
  std::deque<std::future<CheckedFile>> running;
  for (std::size_t next = 0; next < inputs.size() || !running.empty(); running.pop_front()) {
    for (; next < inputs.size() && running.size() < request.jobs; ++next) {
      const CheckInput& input = inputs[next];
      const bool stays = request.jobs == 1 || inputs.size() == 1 || input.name == "-";
      running.push_back(
          std::async(stays ? std::launch::deferred : std::launch::async | std::launch::deferred,
                     [&input, &each, &env] { return check_file(input, each, env); }));
    }
    show(running.front().get());
  }
}

}  // namespace ordeal::tools
