#pragma once
// Runs candidate scenarios once each to test whether they reproduce a given violation. Candidates
// run in worker processes, so a crash loses only that candidate. The result depends only on the
// scenarios, not on which worker finishes first.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "tools/run/check_availability.hpp"
#include "tools/run/run_record.hpp"

namespace ordeal::tools {

/// The identity of a failure, which shrinking preserves: the first check that a run violates, its
/// anomaly code, and the symptom; or the code and cause of a crash.
struct FailureIdentity {
  std::string check;  ///< "linearizable", "leader-completeness", or the cause of a crash
  std::string code;   ///< "LIN001"
  /// The words of the violation message, without the parts that change when a run gets smaller
  /// (numbers, units, generated names of nodes and keys). All properties share one code, and a
  /// property can be violated in several ways, which it describes in different words.
  std::set<std::string> symptom;

  bool operator==(const FailureIdentity&) const = default;

  /// Returns the identity of the run's failure. REQUIRES: is_shrinkable(record).
  static FailureIdentity of(const RunRecord& record);
  /// Returns true if the run fails, and its report would lead with this failure.
  bool is_reproduced_by(const RunRecord& record) const;
  /// Returns true if this is an availability or liveness violation.
  bool is_outage() const { return code == kOutageCode || code == kLivenessCode; }
};

/// Tests candidates against one violation, within a budget shared by all calls.
class CandidateRunner {
 public:
  struct Limits {
    int processes = 1;
    std::uint64_t events_max = 0;         ///< total budget of simulated events
    std::uint64_t runs_max = UINT64_MAX;  ///< total budget of candidates
  };
  /// Returns the candidate with the given 0-based number. Its first seed is run.
  using Make = std::function<Scenario(std::uint64_t)>;
  struct Failure {
    std::uint64_t number = 0;
    RunRecord record;
  };

  CandidateRunner(const protocols::ProtocolSpec& spec, FailureIdentity property, Limits limits)
      : spec_(spec), property_(std::move(property)), limits_(limits) {}

  /// Returns the first of `count` candidates that reproduces the violation, or nullopt. An outage
  /// counts only if it is caused by faults: without randomness, two servers may split the vote in
  /// every election regardless of any fault.
  std::optional<Failure> first(std::uint64_t count, const Make& make);
  /// Calls `take` for each candidate that reproduces the violation, in order, until `take` returns
  /// false.
  void each(std::uint64_t count, const Make& make, const std::function<bool(const Failure&)>& take);

  const protocols::ProtocolSpec& spec() const { return spec_; }
  /// Returns true if the user interrupted or a budget is exhausted.
  bool is_over() const;
  std::uint64_t runs() const { return runs_; }
  std::uint64_t events() const { return events_; }

 private:
  bool is_served_without_faults(Scenario scenario, const RunOptions& options) const;

  const protocols::ProtocolSpec& spec_;
  const FailureIdentity property_;
  const Limits limits_;
  std::uint64_t runs_ = 0;
  std::uint64_t events_ = 0;
};

}  // namespace ordeal::tools
