#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Callbacks that produce a client's next invocation and its completion. interleave() fills in the
// time and the process.
using MakeInvocation = std::function<Invocation(HistoryBuilder&)>;
using MakeCompletion = std::function<CompletionEvent(HistoryBuilder&, const Invocation&)>;

// Returns a history in which clients invoke and complete operations in random order until
// `operations` have been invoked. A client with an indeterminate operation is replaced by a new
// process. `response` is called when an operation completes.
History interleave(Splitmix& rng, std::size_t clients, std::size_t operations,
                   const MakeInvocation& next_invocation, const MakeCompletion& response);

// Parses a sequential history with one operation per line: PROCESS F KEY INPUT OUTPUT OUTCOME.
// Fields are EDN, with `_` for spaces. KEY may be nil. OUTCOME is ok, fail, info, or "-" for no
// completion.
History one_by_one(const std::string& text);

// Returns the number of histories to test: `usual` times the test scale, or a tenth of that if
// is_quick().
std::uint64_t histories_wanted(std::uint64_t usual);

// Returns the anomaly reported under `code`, or null if there is none.
const AnomalyReport* anomaly_of(const Report& report, const std::string& code);

// Checks the certificate of a workload report, and the verifier's response to tampered copies of
// it. Returns an error message, or an empty string if there is no problem or no certificate.
std::string problem_with_workload(const History& history, const CheckOptions& options,
                                  const Report& report);

// Returns `history` as JSON Lines, for printing when a checker and an oracle disagree.
std::string text_of(const History& history);

// Returns true if the witness of an invalid report, checked on its own, exhibits the same anomaly.
bool is_shown_alone(const History& history, const std::string& checker, const Report& report,
                    CheckOptions options = {});

}  // namespace ordeal::checkers::testing
