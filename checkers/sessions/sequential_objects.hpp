#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// Checks sequential consistency for any object type that has a model in linearizability/. Uses
/// `model` if it is not null, otherwise `options.model`, otherwise the first model that fits the
/// history. The verdict is unknown if no model applies or the search budget runs out.
Report check_sequential_objects(const History& history, const CheckOptions& options,
                                const ModelSpec* model = nullptr);

}  // namespace ordeal::checkers
