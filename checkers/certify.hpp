#pragma once

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/judge.hpp"
#include "checkers/verdict.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// The certificate of a verdict, and the answer of the verifier.
struct Certification {
  Certificate certificate;    // empty if none was made
  Verification verification;  // if there is no certificate, it says why
};

// Hands the proof of a report to the verifier. Requires: the checker gave this report for this
// history with these options. If they did not ask for the proof (CheckOptions::keep_order), the
// checker is asked again.
//
// A refused certificate is a bug of ours: the verdict may be wrong.
Certification certify(const History& history, const CheckOptions& options, const Report& report);
// The same for a report that this judge gave with its own options.
Certification certify(Judge& judge, const Report& report);

}  // namespace ordeal::checkers
