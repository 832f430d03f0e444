#pragma once

#include <cstdint>
#include <map>

#include "checkers/core/verdict.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// Counts the operations that observed the state of the system. Only such an operation can violate
/// a model, so a history without one satisfies every model vacuously: a write succeeds in any
/// state.
///
/// An observation is a successful read, cas, dequeue, pop or acquire, a transaction that read, an
/// update that returned a result, or a cas whose failure shows that the value differed. A
/// successful operation with a function that is not built in counts too, and its checker may demand
/// more.
class Observations {
 public:
  /// If `is_model_known` is false, every successful operation counts: a user's model may reject
  /// any.
  /// REQUIRES: `values` is the history's pool, and outlives this object.
  Observations(const ValuePool& values, const Semantics& semantics, bool is_model_known = true)
      : values_(values), semantics_(semantics), is_model_known_(is_model_known) {}

  /// Every operation is added when it is invoked, and again if it completes.
  void add_invocation(const Operation& operation);
  void add_completion(const Operation& operation);
  bool is_empty() const { return observed_ == 0; }
  /// Returns true if an update succeeded, or a read saw a changed state.
  bool has_data() const { return has_data_; }

  /// Makes a valid report unknown if nothing was observed, if all final reads of some key failed,
  /// or if ten updates were attempted, or three have failed, and the state stayed empty. (A shorter
  /// history may be a test of a failed update.) The reason becomes the first warning (EVD001).
  void withdraw_unsupported_verdict(Report& report) const;

 private:
  bool observes(const Operation& operation) const;
  bool is_write(Value micro_operation) const;
  bool is_update(const Operation& operation) const;
  bool shows_data(const Operation& operation) const;

  const ValuePool& values_;
  Semantics semantics_;
  bool is_model_known_;
  std::uint64_t succeeded_ = 0;
  std::uint64_t observed_ = 0;
  std::uint64_t updates_ = 0;  // with any outcome
  std::uint64_t failed_updates_ = 0;
  bool has_data_ = false;
  std::map<KeyId, bool> final_reads_;  // by key that has any: whether one succeeded
};

/// Returns the observations of all operations of `history`.
Observations observations_of(const History& history, const Semantics& semantics,
                             bool is_model_known = true);

/// Withdraws the verdicts of `report` and of its keys, and the models that it lists as satisfied.
void make_unknown(Report& report);

}  // namespace ordeal::checkers
