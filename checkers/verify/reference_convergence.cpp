#include <map>
#include <set>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// A summary of the updates to one key.
struct Replicas {
  EventNumber settled = 0;    // latest update completion (invocation, if pending)
  std::set<Value> in_doubt;   // inputs of the indeterminate updates
  bool has_numbers = false;   // reads return sums, which any add changes
  bool has_doubtful = false;  // an indeterminate update may change more than its own input
};

std::multiset<Value> seen_by(const History& history, const Operation& read) {
  if (!read.output.is_list()) return {read.output};
  const auto elements = elements_in(history, read.output);
  return {elements.begin(), elements.end()};
}

// Returns true if two reads differ in a way that no indeterminate update explains.
bool differ(const std::multiset<Value>& left, const std::multiset<Value>& right,
            const std::set<Value>& in_doubt) {
  if (left == right) return false;
  std::set<Value> all(left.begin(), left.end());
  all.insert(right.begin(), right.end());
  return std::ranges::none_of(in_doubt, [&](Value value) {
    return all.contains(value) && left.count(value) != right.count(value);
  });
}

}  // namespace

// Compares only reads that began after all updates of their key had completed.
bool has_diverged(const History& history, const VerdictClaim& claim, const Members& members) {
  std::map<KeyId, Replicas> keys;
  for (const Operation& operation : history.operations()) {
    const bool is_read = operation.function == Function::read;
    keys[operation.key].has_numbers |=
        is_read && operation.is_ok() && operation.output.is_integer();
  }
  for (const Operation& update : history.operations()) {
    if (update.function == Function::read) continue;
    Replicas& key = keys[update.key];
    key.settled =
        std::max(key.settled, update.is_pending() ? update.invoke_event : update.complete_event);
    if (!update.is_info()) continue;
    key.in_doubt.insert(update.input);
    const bool overwrites = update.function == Function::write || update.function == Function::cas;
    const bool adds = update.function == Function::add || update.function == Function::append;
    key.has_doubtful |= !overwrites && (!adds || key.has_numbers);
  }
  std::map<KeyId, std::multiset<Value>> first;
  const bool has_final = std::ranges::any_of(history.operations(), &Operation::is_final);
  for (OperationId id = 0; id < members.size(); ++id) {
    const Operation& read = history.operation(id);
    const Replicas& key = keys[read.key];
    const bool is_read = members[id] && read.function == Function::read && read.is_ok();
    const bool is_uninformative =
        read.output.is_nil() && claim.switches.nil_read == NilRead::matches_anything;
    if (!is_read || is_uninformative || read.invoke_event < key.settled || key.has_doubtful)
      continue;
    if (has_final && !read.is_final) continue;
    const auto seen = seen_by(history, read);
    if (differ(first.emplace(read.key, seen).first->second, seen, key.in_doubt)) return true;
  }
  return false;
}

}  // namespace ordeal::checkers
