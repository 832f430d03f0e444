#pragma once
// Formats the output of `--verify`: a verdict's certificate and the result of checking it with the
// independent verifier.

#include <string>

#include "checkers/registry/certify.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns a one-line summary, such as "certificate verified: an order of 1,204 operations",
/// "certificate verified: 5 operations fail alone", "no certificate: ..." or "certificate refused:
/// ...".
std::string certificate_text(const checkers::Certification& certification);

/// Returns the verification result and the certificate itself as JSON.
Json certificate_json(const checkers::Certification& certification);

}  // namespace ordeal::tools
