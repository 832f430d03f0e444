#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/occurrence.hpp"
#include "checkers/workloads/workloads.hpp"

namespace ordeal::checkers {

// The elements of a list; none if the value is no list.
inline std::span<const Value> list_items(const History& history, Value list) {
  return list.is_list() ? history.values().elements_of(list) : std::span<const Value>();
}
inline bool is_the_word(const History& history, Value value, std::string_view word) {
  return value.is_string() && history.values().text_of(value) == word;
}
inline bool has_function(const History& history, const Operation& one, std::string_view name) {
  return history.function_name(one.function) == name;
}

using OperationTest = bool (*)(const History&, const Operation&);
// Whether the history has operations, and all of them pass the test.
bool has_only(const History& history, OperationTest test);
bool has_any(const History& history, Function function);

// What is known of each value, in order of first appearance. An Element has a member `value`.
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

// What the frame has to know of a workload.
struct WorkloadRules {
  std::string_view checker;
  std::string_view method;  // for the rows of the report
  // A history with another operation is refused, by a sentence that begins with these words.
  OperationTest has;
  std::string_view has_text;  // "a queue has enqueue and dequeue"
  // The codes of its anomalies, the most important first: the first one found is explained.
  std::vector<std::string_view> codes;
  std::string_view real_time_text = {};  // why it needs real time; empty if it does not
};

// The frame of every workload's checker: it refuses foreign histories, counts anomalies and keeps
// the first of each kind, and makes the report with its rows, its evidence and its proof.
//
//   WorkloadCheck check(history, options, {"odd", "numbers", &is_read, "it has reads", {kEven}});
//   for (const OperationId id : check.ids()) {
//     if (is_even(id)) check.found(kEven, {id}, {check.opening(id) + " is even."});
//   }
//   return check.finish();
class WorkloadCheck {
 public:
  using Ids = std::vector<OperationId>;

  // Requires: the history and the options outlive it.
  WorkloadCheck(const History& history, const CheckOptions& options, WorkloadRules rules);

  // The first refusal counts. After it there are no ids and no keys to judge.
  void refuse(const std::string& why);
  bool is_refused() const { return !report_.refusal.empty(); }
  // Takes options.model, or else `usual`, and refuses a model that is not one of these.
  void choose_model(std::string_view usual, std::initializer_list<std::string_view> models);
  // An allowed anomaly is reported, but makes nothing invalid.
  void allow(std::string_view code, bool is_allowed) { kind_of(code).is_forbidden = !is_allowed; }

  Ids ids() const;  // of all operations
  // Calls `judge` with the operations of each key, which gets a row of its own in the report.
  void judge_keys(const std::function<void(const Ids&)>& judge);
  // Calls `visit(id, true)` at each invocation and `visit(id, false)` at each ok completion.
  void each_event(const Ids& ids, const std::function<void(OperationId, bool)>& visit) const;

  // Counts an occurrence. `describe` is called only for the first one of its kind.
  void found(std::string_view code, const std::function<Occurrence()>& describe);
  void found(std::string_view code, Ids operations, std::vector<std::string> reasons);

  // `missing`: what the history lacks to prove anything, such as "nothing was polled". Unless it is
  // empty or an anomaly was found, the verdict is unknown.
  Report finish(const std::string& missing = {});

  const Operation& operation(OperationId id) const { return history_.operation(id); }
  std::span<const Value> items(Value list) const { return list_items(history_, list); }
  // Whether the operation is ok, and its result is not a nil that says nothing.
  bool has_learned(const Operation& read) const;
  bool may_have_happened(const Operation& operation) const;

  // Words: "the read by c1", "The read by c1", "operation 4 by c1", and when it completed.
  std::string text(OperationId id) const { return subject_text(history_, operation(id)); }
  std::string opening(OperationId id) const { return opening_text(history_, operation(id)); }
  std::string who(OperationId id) const;
  std::string completed(OperationId id) const { return completed_text(history_, operation(id)); }

 protected:
  const History& history_;
  const CheckOptions& options_;
  Report report_;  // what a checker adds to its evidence follows the counts of the operations

 private:
  struct Kind {
    std::string_view code;
    bool is_forbidden = true;
    std::uint64_t count = 0;
    Occurrence first = {};
  };

  Kind& kind_of(std::string_view code) { return *std::ranges::find(kinds_, code, &Kind::code); }

  std::string_view method_;
  std::vector<Kind> kinds_;
  bool is_by_key_ = false;
};

}  // namespace ordeal::checkers
