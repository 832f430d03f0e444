#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// How soon a StreamChecker notices a violation, and how much it keeps to explain one. Neither
/// affects the verdict.
struct StreamOptions {
  /// If true, a key is checked at each completion, as long as that costs at most about 64 times as
  /// much as checking the operation once. A key with a longer window is checked at every n-th
  /// completion instead. If false, operations are checked in batches, which is several times
  /// faster, and the caller calls check_now() when it wants to know.
  bool is_eager = true;
  std::size_t batch = 128;  ///< completions on a busy key between attempts to discard some
  /// Discarded operations kept for explanations, of all keys together.
  std::size_t context = 50'000;
};

/// The first violation in a stream.
struct StreamViolation {
  EventNumber event = 0;  ///< the history is linearizable up to, but not including, this event
  /// The recent operations on the violated key, as they were after `event`. The witness and the
  /// culprit in `report` are indices into this history.
  History history;
  Report report;  ///< from check_linearizable()
};

/// Checks the linearizability of registers (read, write and cas), key by key, while the history is
/// being produced:
///
///   HistoryBuilder builder;
///   StreamChecker stream(builder.names(), options);
///   builder.set_listener([&](const Operation& operation) { stream.add(operation); });
///   builder.discard_operations();  // optional: the builder's memory stays flat too
///   ... builder.invoke(...), builder.complete(...); stop if stream.violation() is set ...
///   const Report report = stream.finish();
///
/// The verdict equals that of check_linearizable() on the same events with the same options, unless
/// either exhausts its budget. Results depend only on the events, the options and the calls.
///
/// Each key keeps a window of operations, which the ordinary algorithms check. Operations leave the
/// window once they provably cannot affect the verdict (window_cut.hpp), so its size usually
/// depends on the concurrency and not on the length of the history. These stay:
/// - Indeterminate writes, until their value is observed. They may take effect at any time.
/// - Everything since the invocation of an operation that is still pending.
/// - Everything since an observation that needs an indeterminate write, if the value has other
///   sources too. This cannot happen if written values are unique.
/// A key whose window exceeds CheckOptions::memory_max, or whose search exceeds the budget, is
/// unknown. Other keys are still checked.
class StreamChecker {
 public:
  /// `names` is HistoryBuilder::names() of the builder that produces the operations. Uses the
  /// semantics and budgets of `options`; there are no certificates.
  /// REQUIRES: options.model is empty, "register" or "cas-register".
  StreamChecker(History names, CheckOptions options, StreamOptions stream = {});
  ~StreamChecker();

  /// Adds the next event: the invocation of `operation` if it is pending, and otherwise its
  /// completion. Does nothing after a violation or a refusal.
  /// REQUIRES: events arrive in order, as a HistoryBuilder's listener receives them.
  void add(const Operation& operation);
  /// Checks every key that has changed since its last check. This changes when a violation is
  /// found, but not which event is reported.
  void check_now() { check_changed(false); }

  /// Returns the first violation, or nullopt if none has been found yet.
  const std::optional<StreamViolation>& violation() const { return violation_; }
  /// Explains why the stream cannot be checked, such as a function that registers do not have.
  /// Empty if it can.
  const std::string& refusal() const { return refusal_; }
  /// Returns true if some key has exhausted a budget, so that the verdict cannot become valid.
  bool is_exhausted() const { return exhausted_.has_value(); }
  /// Returns the number of operations that can still affect a verdict. Takes O(keys) time.
  std::uint64_t retained_count() const;

  /// Calls check_now() and returns the report for the events so far, in which pending operations
  /// count as indeterminate. After a violation, returns violation()->report. As in HistoryChecker,
  /// a history in which no operation succeeded is unknown.
  Report finish();

 private:
  struct Key;
  struct State;

  bool accepts(const Operation& operation);
  void invoke(Key& key, const Operation& operation);
  void complete(Key& key, const Operation& operation);
  void check_changed(bool skips_costly);
  void give_up(Key& key, BudgetReport report);
  void report_first_violation();

  std::unique_ptr<State> state_;
  std::optional<StreamViolation> violation_;
  std::optional<BudgetReport> exhausted_;
  std::string refusal_;
};

}  // namespace ordeal::checkers
