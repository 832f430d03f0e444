#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/verify/certificate.hpp"
#include "checkers/verify/plain_object.hpp"

namespace ordeal::checkers {

//   c0: write x=1     c1: read x -> 1
//   The read alone has no order and proves nothing: the write is missing from the part.
//
// Finds what a part of an object's history lacks before it proves anything of the whole: operations
// that could explain a member. Requires: the part is not empty; the arguments outlive this.
class PlainNeeds {
 public:
  // The part is judged in real time, or else by process order alone.
  PlainNeeds(const History& history, const PlainRules& rules, const Certificate& certificate,
             bool is_sequential);

  // The missing operations, ascending.
  std::vector<OperationId> missing() const;

  // When the operation had certainly happened, as far as the part goes; otherwise kNever.
  EventNumber end_of(const Operation& operation) const;

 private:
  using Whole = std::pair<ProcessId, std::size_t>;

  void find_wholes();
  bool is_needed(OperationId id) const;
  bool saw_some(const Operation& observer, const Operation& writer) const;
  bool writes(const Operation& operation, Value key, std::optional<Value> value) const;
  bool could_see(const Operation& observer, const Operation& writer) const;
  bool is_overwritten(const Operation& writer, const Operation& observer) const;

  const History& history_;
  const PlainRules& rules_;
  const std::vector<OperationId>& part_;
  EventNumber until_ = 0;
  std::vector<const Operation*> members_;
  std::set<KeyId> keys_;         // of members
  std::vector<Whole> whole_of_;  // for a lock: the group of each operation; below, those of members
  std::set<Whole> held_;
  std::set<Value> values_;    // of members, with the elements of lists that they read
  EventNumber last_end_ = 0;  // what begins after it explains nothing
};

}  // namespace ordeal::checkers
