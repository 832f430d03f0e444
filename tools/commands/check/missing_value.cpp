#include "tools/commands/check/missing_value.hpp"

#include <algorithm>
#include <set>

#include "checkers/core/stop.hpp"
#include "tools/commands/check/check_assumptions.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// Returns the zero values that reads returned. Of transactions it looks at the witness only, since
// checking them a second time is expensive.
std::set<checkers::Value> zero_values_read(const checkers::History& history,
                                           const checkers::Report& report) {
  const checkers::ValuePool& pool = history.values();
  std::set<checkers::Value> zeros;
  const auto note = [&](checkers::Value value) {
    const bool is_zero = value.is_string()
                             ? pool.text_of(value).empty() || pool.text_of(value) == "false"
                             : value == checkers::Value::integer(0);
    if (is_zero) zeros.insert(value);
  };
  for (const checkers::Operation& operation : history.operations()) {
    if (operation.function == checkers::Function::read) note(operation.output);
  }
  for (const checkers::OperationId id : report.witness) {
    const checkers::Operation& operation = history.operation(id);
    if (operation.function != checkers::Function::txn || !operation.output.is_list()) continue;
    for (const checkers::Value step : pool.elements_of(operation.output)) {
      if (step.is_list() && pool.elements_of(step).size() == 3) note(pool.elements_of(step)[2]);
    }
  }
  return zeros;
}

// Like set_missing(), but returns a copy of the history. The initial values that all copies share
// are left alone; the semantics only stop referring to them.
checkers::History with_missing(checkers::Value missing, const checkers::History& history,
                               checkers::Semantics& semantics) {
  if (!semantics.is_initial_specified) semantics.initial_of_keys = nullptr;
  if (semantics.initial.is_nil()) semantics.initial = missing;
  semantics.is_initial_specified = true;
  return history.with_nil_as(missing, semantics.nil_read == checkers::NilRead::value_was_nil);
}

}  // namespace

void set_missing(checkers::Value missing, checkers::History& history,
                 checkers::Semantics& semantics) {
  if (!semantics.is_initial_specified) history.forget_initial_values();
  history = with_missing(missing, history, semantics);
}

void suggest_missing_value(const checkers::HistoryChecker& history_checker,
                           const checkers::CheckerSpec& checker, checkers::Report& report) {
  if (report.verdict == checkers::Verdict::valid || !report.refusal.empty() || report.exhausted ||
      !reads_option(checker, report.model, "missing")) {
    return;
  }
  const checkers::History& history = history_checker.history();
  for (const checkers::Value zero : zero_values_read(history, report)) {
    if (checkers::is_stopped()) return;
    checkers::Semantics semantics = history_checker.options().semantics;
    const checkers::History reread = with_missing(zero, history, semantics);
    if (verdict_if(history_checker, checker, semantics, &reread) != checkers::Verdict::valid)
      continue;
    report.warnings.push_back(
        {kDependsOnAssumption, "valid if the client returns " + history.value_text(zero) +
                                   " for a key that does not exist, as Go does (--missing " +
                                   shell_quote(history.values().plain(zero)) + ')'});
    return;
  }
}

}  // namespace ordeal::tools
