// Checks Jepsen's long-fork workload. Every key is written once, so each read either observed that
// write or did not.

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if `part` has the form [kind key ...].
bool is_micro_operation(const History& history, Value part, std::string_view kind) {
  const auto fields = list_items(history, part);
  return fields.size() >= 2 && is_string_equal(history, fields[0], kind);
}

bool is_read_or_write(const History& history, Value part) {
  return is_micro_operation(history, part, "r") || is_micro_operation(history, part, "w");
}

bool is_read_only_or_single_write(const History& history, const Operation& txn) {
  const auto is_read = [&](Value part) { return is_micro_operation(history, part, "r"); };
  const auto parts = list_items(history, txn.input);
  return txn.function == Function::txn && !parts.empty() &&
         (parts.size() == 1 ? is_read_or_write(history, parts[0])
                            : std::ranges::all_of(parts, is_read));
}

// Returns the reason why `txn` cannot be checked, or an empty string if it can. Adds the key that
// it writes to `written`.
std::string fault_of(const History& history, const Operation& txn, std::set<Value>& written) {
  for (const Value part : list_items(history, txn.output)) {
    if (!is_read_or_write(history, part)) return "its parts are not reads or writes";
  }
  const Value first = list_items(history, txn.input)[0];
  const Value key = list_items(history, first)[1];
  if (!is_micro_operation(history, first, "w") || written.insert(key).second) return "";
  return "key " + history.values().plain(key) + " is written twice";
}

struct ForkRead {
  OperationId id = 0;
  std::vector<bool> saw = {};  // for each key, in sorted order: its write was observed
  std::size_t count = 0;       // number of writes observed
};

// Checks that `reads` is totally ordered by inclusion. After sorting by the number of writes
// observed, each read must include the previous one, so comparing neighbors suffices.
void check_chain(const History& history, const std::vector<Value>& keys,
                 std::vector<ForkRead>& reads, WorkloadCheck& check) {
  std::ranges::stable_sort(reads, {}, &ForkRead::count);
  const auto sees = [&](const ForkRead& read, Value seen, Value unseen) {
    return check.process_label(read.id) + " saw the write of key " + history.values().plain(seen) +
           " and not that of key " + history.values().plain(unseen) + '.';
  };
  for (std::size_t i = 1; i < reads.size(); ++i) {
    const ForkRead& less = reads[i - 1];
    const ForkRead& more = reads[i];
    std::optional<Value> only_less;
    std::optional<Value> only_more;
    for (std::size_t k = 0; k < keys.size(); ++k) {
      if (less.saw[k] != more.saw[k]) (less.saw[k] ? only_less : only_more) = keys[k];
    }
    if (!only_less || !only_more) continue;
    check.found(kLongFork, {more.id, less.id},
                {sees(less, *only_less, *only_more), sees(more, *only_more, *only_less)});
  }
}

}  // namespace

Report check_long_fork(const History& history, const CheckOptions& options) {
  WorkloadCheck check(history, options,
                      {"long-fork",
                       "chains of reads",
                       &is_read_only_or_single_write,
                       "this workload has transactions that read, or write one key",
                       {kLongFork}});
  std::set<Value> written;
  std::map<std::vector<Value>, std::vector<ForkRead>> groups;  // by set of keys read
  for (const OperationId id : check.ids()) {
    const Operation& txn = history.operation(id);
    if (const std::string fault = fault_of(history, txn, written); !fault.empty()) {
      check.refuse(operation_text(history, txn) + " (operation " + std::to_string(id) +
                   "): " + fault);
      return check.finish();
    }
    const auto parts = check.items(txn.output);
    if (!txn.is_ok() || parts.empty() || !is_micro_operation(history, parts[0], "r")) continue;
    std::map<Value, bool> view;  // if a key is read twice, the later read counts
    for (const Value part : parts) {
      const auto fields = check.items(part);
      view[fields[1]] = fields.size() > 2 && !fields[2].is_nil();
    }
    std::vector<Value> keys;
    ForkRead read{id};
    for (const auto& [key, was_seen] : view) {
      keys.push_back(key);
      read.saw.push_back(was_seen);
      read.count += was_seen;
    }
    groups[keys].push_back(std::move(read));
  }
  bool is_compared = false;
  for (auto& [keys, reads] : groups) {
    is_compared |= reads.size() > 1 && keys.size() > 1;
    check_chain(history, keys, reads, check);
  }
  return check.finish(is_compared ? "" : "no two reads covered the same two or more keys");
}

}  // namespace ordeal::checkers
