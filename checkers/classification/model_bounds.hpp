#pragma once

#include <cstdint>
#include <limits>

#include "checkers/core/verdict.hpp"
#include "checkers/registry/history_checker.hpp"

namespace ordeal::checkers {

/// Limits on the work that find_model_bounds() may do.
struct ModelBoundsLimits {
  /// Longer histories are not checked against further models. The result is then derived from the
  /// existing report alone.
  std::uint64_t operations_max = 10'000;
  /// Step budget of each additional search.
  std::uint64_t steps_max = 50'000;
};

/// Limits used when the user explicitly asks for the strongest satisfied and weakest violated
/// models: any history length, and about half a second per model.
inline constexpr ModelBoundsLimits kUnboundedModelLimits{std::numeric_limits<std::uint64_t>::max(),
                                                         5'000'000};

/// Adds to `report` the strongest consistency models that the history satisfies and the weakest
/// that it violates. For example, a history whose only anomaly is write skew satisfies snapshot
/// isolation and violates serializability.
///
/// Starts from the report's verdict and anomalies and applies the implications of the lattice. It
/// then repeatedly checks the strongest undecided model, so a correct history needs only one more
/// check. Models that remain undecided are listed in `models_undecided`.
///
/// Workload checkers are not in the lattice. Their histories are checked against the models that
/// apply. If none applies, the violated models are inferred from what the anomaly implies about the
/// underlying transactions. Does nothing if the report is a refusal or no operation succeeded.
void find_model_bounds(HistoryChecker& history_checker, const ModelBoundsLimits& limits,
                       Report& report);

}  // namespace ordeal::checkers
