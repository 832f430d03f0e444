#pragma once
// Connects a history reader to the streaming linearizability checker, for `sim check` and
// `sim record`.

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "checkers/formats/history_observer.hpp"
#include "checkers/stream/stream_checker.hpp"
#include "tools/commands/check/check_files.hpp"

namespace ordeal::tools {

/// Returns the flag of `request` that needs the complete history, such as "--verify", or nullopt if
/// the request can be checked as operations arrive.
std::optional<std::string> flag_against_streaming(const CheckRequest& request);

/// Checks a history while it is read. Some conventions of a file, such as the type of its objects
/// and their initial values, depend on all of its events; this class tracks whether later events
/// can still change the verdict.
class StreamObserver final : public checkers::HistoryObserver {
 public:
  /// If `keeps_history` is true, the reader builds the history as usual. Otherwise it discards the
  /// operations, and stops once obstacle() is set.
  /// REQUIRES: `request` outlives this object, and flag_against_streaming() accepts it.
  StreamObserver(const CheckRequest& request, bool keeps_history)
      : request_(request), keeps_history_(keeps_history) {}

  void begin(checkers::HistoryBuilder& builder, const checkers::Semantics& semantics) override;
  bool after_event(checkers::HistoryBuilder& builder, checkers::EventOrder order) override;
  /// The listener that begin() gives to the builder. Call it if another listener replaces that.
  void add(const checkers::Operation& operation);

  /// Checks the recent operations, unless that would take more than a tenth of the elapsed time.
  /// Call it often.
  void poll();
  void check_now();
  /// Ignores all further events, which may come from an incomplete line.
  void stop() { is_stopped_ = true; }

  /// Explains why the history cannot be checked as a stream. Empty if it can, so far.
  const std::string& obstacle() const { return obstacle_; }
  /// Returns the first violation, or null. Also null while the objects may not be registers.
  const checkers::StreamViolation* violation() const;
  /// Returns true if violation() would be explained by another initial value, which `sim check` may
  /// infer from the complete history.
  bool depends_on_initial_value() const;
  bool is_order_final() const { return order_ == checkers::EventOrder::final; }
  bool is_exhausted() const { return checker_ && checker_->is_exhausted(); }
  /// Returns one past the number of the latest event.
  checkers::EventNumber event_end() const { return event_end_; }

  /// Returns the result for violation(), whose history has only the key's recent operations.
  /// REQUIRES: violation() is not null.
  CheckedFile violation_result() const;
  /// Returns the result for the events so far if they are valid, and otherwise nullopt.
  std::optional<CheckedFile> valid_result();

 private:
  bool is_of_registers() const { return has_update_ || !request_.options.model.empty(); }
  CheckedFile result_of(checkers::History history, checkers::Report report) const;

  const CheckRequest& request_;
  bool keeps_history_;
  checkers::History names_;
  checkers::CheckOptions options_;
  std::optional<checkers::StreamChecker> checker_;
  checkers::EventOrder order_ = checkers::EventOrder::sorted_so_far;
  checkers::EventNumber event_end_ = 0;
  std::uint64_t operations_ = 0;
  std::string obstacle_;
  bool is_stopped_ = false;
  bool has_update_ = false;  ///< a write or cas; reads alone fit counters and sets too
  bool has_refused_cas_ =
      false;  ///< a cas returned false, which changes the default of --failed-cas
  std::vector<checkers::EventNumber> written_at_;  ///< by key: completion of the first ok update
  std::vector<checkers::Operation> samples_;       ///< the first ok operation of each function
  std::chrono::steady_clock::time_point next_poll_;
};

}  // namespace ordeal::tools
