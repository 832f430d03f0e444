#pragma once

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_row.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// Checks the sequential consistency of any object that linearizability/ has a model of:
// `model`, or else options.model, or else the first one that fits.
Report check_sequential_objects(const History& history, const CheckOptions& options,
                                const ModelRow* model = nullptr);

}  // namespace ordeal::checkers
