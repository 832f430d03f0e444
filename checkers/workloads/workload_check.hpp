#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/history/occurrence.hpp"
#include "checkers/workloads/workloads.hpp"

namespace ordeal::checkers {

/// Returns the elements of `list`, or an empty span if it is not a list.
inline std::span<const Value> list_items(const History& history, Value list) {
  return list.is_list() ? history.values().elements_of(list) : std::span<const Value>();
}
/// Returns true if `value` is the string `expected`.
inline bool is_string_equal(const History& history, Value value, std::string_view expected) {
  return value.is_string() && history.values().text_of(value) == expected;
}
inline bool has_function(const History& history, const Operation& operation,
                         std::string_view name) {
  return history.function_name(operation.function) == name;
}

/// Returns true if `value` is a string that begins like a number: a number that is not a 64-bit
/// integer, or one that was recorded in quotes. A checker of integers must refuse it.
bool is_unsupported_number(const History& history, Value value);

using OperationTest = bool (*)(const History&, const Operation&);
/// Returns true if `history` is not empty and all its operations pass `test`.
bool has_only(const History& history, OperationTest test);
bool has_any(const History& history, Function function);

/// A map from values to per-value records, in order of first appearance. `Element` must have a
/// member `value`.
template <class Element>
struct ElementTable {
  Element& of(Value value) {
    const std::uint32_t id = index.id_of(value);
    if (id == all.size()) all.emplace_back().value = value;
    return all[id];
  }

  std::vector<Element> all;
  ValueIndex index;
};

/// The description of a workload that `WorkloadCheck` needs.
struct WorkloadRules {
  std::string_view checker;
  std::string_view method;  ///< the method name shown in the report's rows
  /// A history that contains an operation failing this test is rejected, with an error message that
  /// begins with `has_text`.
  OperationTest has;
  std::string_view has_text;  ///< e.g. "a queue has enqueue and dequeue"
  /// The workload's anomaly codes, most important first. The report explains the first forbidden
  /// one that occurs.
  std::vector<std::string_view> codes;
  std::string_view real_time_text = {};  ///< why real time is needed; empty if it is not
};

/// The common base of all workload checkers. It rejects histories with unsupported operations,
/// counts anomalies and keeps the first of each kind, and builds the report with its per-key rows,
/// evidence and certificate. Example:
///
///   WorkloadCheck check(history, options,
///                       {"odd", "numbers", &is_read, "it has reads", {kEven}});
///   for (const OperationId id : check.ids()) {
///     if (is_even(id)) check.found(kEven, {id}, {check.opening(id) + " is even."});
///   }
///   return check.finish();
class WorkloadCheck {
 public:
  using Ids = std::vector<OperationId>;

  /// REQUIRES: `history` and `options` outlive this object.
  WorkloadCheck(const History& history, const CheckOptions& options, WorkloadRules rules);

  /// Rejects the history with the message `why` and makes the verdict unknown. Only the first
  /// message is kept. Afterwards `ids()` is empty and `check_each_key()` visits no keys.
  void refuse(const std::string& why);
  bool is_refused() const { return !report_.refusal.empty(); }
  /// Selects `options.model`, or `usual` if that is empty. Rejects the history if `options.model`
  /// is set and is not one of `models`.
  void choose_model(std::string_view usual, std::initializer_list<std::string_view> models);
  /// Sets whether anomaly `code` is allowed. An allowed anomaly is reported but does not make the
  /// verdict invalid.
  void allow(std::string_view code, bool is_allowed) { kind_of(code).is_forbidden = !is_allowed; }

  Ids ids() const;  ///< all operation ids, unless the history was rejected
  /// Calls `evaluate` with the operations of each key, and adds a row for each key to the report.
  void check_each_key(const std::function<void(const Ids&)>& evaluate);
  /// Calls `visit(id, true)` for each invocation and `visit(id, false)` for each ok completion, in
  /// history order.
  void each_event(const Ids& ids, const std::function<void(OperationId, bool)>& visit) const;

  /// Counts an occurrence of anomaly `code`. Calls `describe` only for the first occurrence.
  /// REQUIRES: `code` is in `WorkloadRules::codes`.
  void found(std::string_view code, const std::function<Occurrence()>& describe);
  void found(std::string_view code, Ids operations, std::vector<Sentence> reasons);

  /// How well a race between two operations explains a wrong read.
  enum class Fit : std::uint8_t { none, possible, likely, exact };
  /// Adds likely causes of the wrong read `shown.operations.front()` to the witness and the
  /// reasons: the last two pairs of overlapping operations with the best `fit`, since the `good`
  /// read or else since the start.
  void add_races(Occurrence& shown, std::optional<OperationId> good,
                 const std::function<Fit(const Operation&, const Operation&)>& fit) const;

  /// Adds a warning (EVD050) to a valid report: the checker tests only necessary conditions of its
  /// model. `missed_violation` describes a violation that it misses.
  void note_necessary_conditions(std::string_view missed_violation) {
    missed_violation_ = missed_violation;
  }

  /// Returns the report. `missing` describes evidence that the history lacks, such as "nothing was
  /// polled". If it is not empty and no forbidden anomaly was found, the verdict is unknown,
  /// and the warning has `missing` and `details`.
  Report finish(const std::string& missing = {}, const std::string& details = {});

  const Operation& operation(OperationId id) const { return history_.operation(id); }
  std::span<const Value> items(Value list) const { return list_items(history_, list); }
  /// Returns true if `read` is ok and its result is not an uninformative nil.
  bool has_learned(const Operation& read) const;
  bool may_have_happened(const Operation& operation) const;

  /// These format an operation for explanations: "the read by c1", "The read by c1", "operation 4
  /// by c1", and its times of invocation and completion.
  Sentence text(OperationId id) const { return {subject_text(history_, operation(id)), id}; }
  Sentence opening(OperationId id) const { return {opening_text(history_, operation(id)), id}; }
  std::string process_label(OperationId id) const;
  Sentence invoked(OperationId id) const {
    return {invoked_text(history_, operation(id)), id, Mention::At::invocation};
  }
  Sentence completed(OperationId id) const {
    return {completed_text(history_, operation(id)), id, Mention::At::completion};
  }

 protected:
  const History& history_;
  const CheckOptions& options_;
  Report report_;  ///< Evidence that a checker adds here is listed after the operation counts.

 private:
  struct Kind {
    std::string_view code;
    bool is_forbidden = true;
    std::uint64_t count = 0;
    Occurrence first = {};
  };

  Kind& kind_of(std::string_view code) { return *std::ranges::find(kinds_, code, &Kind::code); }

  std::string_view method_;
  std::string_view missed_violation_;
  std::vector<Kind> kinds_;
  bool is_by_key_ = false;
};

}  // namespace ordeal::checkers
