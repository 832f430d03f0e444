#include "tools/core/run/streamed_check.hpp"

#include <algorithm>
#include <chrono>

#include "tools/core/scenario/sample.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

bool is_register_function(protocols::Function function) {
  using enum protocols::Function;
  return function == read || function == write || function == cas || function == remove;
}

bool is_checker(const Check& check) { return check.is<HistoryCheck>(); }

bool is_streamable(const Check& check) {
  return is_checker(check) && check.name == "linearizable" &&
         (check.model().empty() || check.model() == "register" || check.model() == "cas-register");
}

}  // namespace

std::unique_ptr<StreamedCheck> StreamedCheck::start(const Scenario& scenario,
                                                    checkers::HistoryBuilder& history) {
  if (scenario.run_time <= kLongRun) return nullptr;
  const auto check = std::ranges::find_if(scenario.checks, is_streamable);
  if (check == scenario.checks.end() ||
      !std::ranges::all_of(find_workload(scenario.workload.kind)->functions,
                           is_register_function)) {
    return nullptr;
  }
  return std::make_unique<StreamedCheck>(scenario, *check, history);
}

StreamedCheck::StreamedCheck(const Scenario& scenario, const Check& check,
                             checkers::HistoryBuilder& history)
    : scenario_(scenario),
      check_(check),
      stream_(history.names(), check_options_of(check, scenario.workload), {.is_eager = false}) {
  history.set_listener(
      [this](const checkers::Operation& operation) { unchecked_.push_back(operation); });
}

std::optional<Violation> StreamedCheck::catch_up() {
  for (const checkers::Operation& operation : unchecked_) stream_.add(operation);
  unchecked_.clear();
  stream_.check_now();
  const std::optional<checkers::StreamViolation>& found = stream_.violation();
  if (!found) return std::nullopt;
  Violation violation{{found->report.code, check_.name}, {}};
  for (const checkers::Operation& operation : found->history.operations()) {
    if (operation.is_pending()) continue;
    violation.at = std::max(violation.at, sim::Time{sim::Duration{operation.completed_ns}});
  }
  return violation;
}

bool StreamedCheck::can_replace_history() const {
  const auto& options = std::get<HistoryCheck>(check_.kind);
  return !stream_.violation() && !stream_.is_exhausted() && stream_.refusal().empty() &&
         !options.verify && !options.classify &&
         std::ranges::count_if(scenario_.checks, is_checker) == 1;
}

void StreamedCheck::finish(RunResult& result) {
  if (catch_up()) result.history = stream_.violation()->history;
  result.clients.streamed_report = stream_.finish();
}

}  // namespace ordeal::tools
