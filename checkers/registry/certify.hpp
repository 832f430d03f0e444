#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "checkers/registry/history_checker.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

/// The certificate for a verdict and the result of verifying it.
struct Certification {
  Certificate certificate;    ///< empty if none was produced
  Verification verification;  ///< gives the reason if there is no certificate
};

/// Passes the report's proof to the independent verifier. If `options` did not request a proof
/// (CheckOptions::keep_order), runs the checker again to obtain one. A rejected certificate
/// indicates a bug in Ordeal, and the verdict may be wrong.
/// REQUIRES: the checker produced `report` for `history` with `options`.
Certification certify(const History& history, const CheckOptions& options, const Report& report);
/// As above, for a report that `history_checker` produced with its own options.
Certification certify(HistoryChecker& history_checker, const Report& report);

}  // namespace ordeal::checkers
