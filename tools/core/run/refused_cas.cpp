#include "tools/core/run/refused_cas.hpp"

#include <utility>
#include <vector>

#include "tools/core/scenario/sample.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kCasMismatch = "not the expected value";
// The default search budget. Any indeterminate write might explain a refusal, so a history with
// many timeouts can take far longer to check with refusals than without.
constexpr std::uint64_t kRefusalStepsMax = 5'000'000;

}  // namespace

std::string_view recorded_error(const Scenario& scenario, const protocols::Operation& operation,
                                const protocols::Outcome& outcome) {
  const bool is_refused_cas = operation.function == protocols::Function::cas && outcome.is_refusal;
  return is_refused_cas && scenario.traits().has_reliable_refusals
             ? kCasMismatch
             : std::string_view(outcome.error);
}

std::optional<RefusalEvidence> with_refusals_as_evidence(const Scenario& scenario,
                                                         const Check& check,
                                                         const checkers::History& history) {
  if (!scenario.traits().has_reliable_refusals || check.name != "linearizable") return std::nullopt;
  std::vector operations(history.operations().begin(), history.operations().end());
  bool has_refusal = false;
  for (checkers::Operation& operation : operations) {
    if (operation.function != checkers::Function::cas || !operation.is_fail()) continue;
    if (history.text(operation.error) == kCasMismatch) {
      has_refusal = true;
    } else {  // It neither changed nor observed the register, just like a failed write.
      operation.function = checkers::Function::write;
      operation.expected = checkers::Value::nil();
    }
  }
  if (!has_refusal) return std::nullopt;
  RefusalEvidence evidence{history.with_operations(std::move(operations)),
                           check_options_of(check, scenario.workload)};
  evidence.options.semantics.failed_cas = checkers::FailedCas::value_differed;
  if (check.get_if<HistoryCheck>()->budget == 0) evidence.options.steps_max = kRefusalStepsMax;
  return evidence;
}

void explain_wrong_refusal(checkers::Report& report) {
  report.short_title = "wrong refusal";
  report.title =
      report.short_title + ": a cas was refused although the key held the expected value";
  report.reasons.emplace_back(
      "The errors 20 and 22 state that the key does not hold the expected value, so they must be "
      "as up to date as a read.");
}

}  // namespace ordeal::tools
