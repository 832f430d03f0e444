#pragma once
// Many scenarios, each run once to see whether it breaks a claim as another run did. They run in
// processes of their own, so one that takes its process with it is only a candidate less; what
// comes out depends on the scenarios alone, not on who was faster.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "tools/report/run_record.hpp"
#include "tools/run/judge_availability.hpp"

namespace ordeal::tools {

/// The identity of a failure, which shrinking preserves: the first check that a run violates, its
/// anomaly code, and the symptom.
struct BrokenClaim {
  std::string check;  ///< "linearizable", "leader-completeness"
  std::string code;   ///< "LIN001"
  /// The words of the violation message, without the parts that change when a run gets smaller
  /// (numbers, units, generated names of nodes and keys). All properties share one code, and a
  /// property can be violated in several ways, which it describes in different words.
  std::set<std::string> symptom;

  bool operator==(const BrokenClaim&) const = default;

  /// Returns the identity of the run's failure. REQUIRES: the record of a violation.
  static BrokenClaim of(const RunRecord& record);
  /// Returns true if the run fails, and its report would lead with this failure.
  bool is_broken_by(const RunRecord& record) const;
  /// Is it that somebody was not served?
  bool is_of_outage() const { return code == kOutageCode || code == kPromiseCode; }
};

class Trials {
 public:
  struct Limits {
    int processes = 1;
    std::uint64_t events_max = 0;  ///< simulated in all; beyond that, nothing more is tried
  };
  /// The candidate of that number, from 0 on; its first seed is run.
  using Make = std::function<Scenario(std::uint64_t)>;
  struct Failure {
    std::uint64_t number = 0;
    RunRecord record;
  };

  Trials(const protocols::Room& room, BrokenClaim claim, Limits limits)
      : room_(room), claim_(std::move(claim)), limits_(limits) {}

  /// The first of `count` candidates that breaks the claim. An outage has to come of faults:
  /// without luck two servers may stand for election at once, again and again, whatever befalls
  /// them.
  std::optional<Failure> first(std::uint64_t count, const Make& make);
  /// Tells each that breaks it, in their order, until `take` wants no more.
  void each(std::uint64_t count, const Make& make, const std::function<bool(const Failure&)>& take);

  const protocols::Room& room() const { return room_; }
  /// Somebody wants the end, or the events are used up.
  bool is_over() const;
  std::uint64_t runs() const { return runs_; }
  std::uint64_t events() const { return events_; }

 private:
  bool is_served_without_faults(Scenario scenario, const RunOptions& options) const;

  const protocols::Room& room_;
  const BrokenClaim claim_;
  const Limits limits_;
  std::uint64_t runs_ = 0;
  std::uint64_t events_ = 0;
};

}  // namespace ordeal::tools
