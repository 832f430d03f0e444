#pragma once

#include <string>

#include "checkers/registry/certify.hpp"

namespace ordeal::checkers::testing {

// Builds and verifies the certificate for `report`. Returns the verifier's error message, or an
// empty string if the certificate is verified.
inline std::string problem_with(const History& history, const CheckOptions& options,
                                const Report& report) {
  const Verification verification = certify(history, options, report).verification;
  if (verification.outcome == Verification::Outcome::verified) return {};
  return "certificate: " + verification.why;
}

// Returns true if a certificate was produced and the verifier rejects it.
inline bool is_refused(const History& history, const CheckOptions& options, const Report& report) {
  const Verification verification = certify(history, options, report).verification;
  return verification.outcome == Verification::Outcome::refused;
}

}  // namespace ordeal::checkers::testing
