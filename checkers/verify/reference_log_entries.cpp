#include "checkers/verify/reference_log_entries.hpp"

#include <map>

namespace ordeal::checkers {
namespace {

// Parses one micro-operation into `entries`. The accepted forms are:
//   ["send" key value]
//   ["send" key [offset value]]
//   ["poll" [[key [[offset value] ...]] ...]]
//   ["rebalanced" key ...]
void read_log_part(const History& history, OperationId id, Value part,
                   ReferenceLogEntries& entries) {
  const auto items = elements_in(history, part);
  if (items.empty() || !items[0].is_string()) return;
  std::string_view kind = history.values().text_of(items[0]);
  if (kind.starts_with(':')) kind.remove_prefix(1);
  const auto add = [&](Value key, Value message) {
    const auto placement = elements_in(history, message);
    ReferenceLogEntry entry{key, placement.size() == 2 ? placement[1] : message, std::nullopt, id,
                            kind == "poll"};
    if (placement.size() == 2 && placement[0].is_integer())
      entry.offset = placement[0].as_integer();
    entries.all.push_back(entry);
  };
  if (kind == "send" && items.size() == 3) {
    add(items[1], items[2]);
  } else if (kind == "poll" && items.size() == 2) {
    for (const Value of_key : elements_in(history, items[1])) {
      const auto pair = elements_in(history, of_key);
      if (pair.size() != 2) return;
      for (const Value message : elements_in(history, pair[1])) {
        if (elements_in(history, message).size() != 2) return;
        add(pair[0], message);
      }
    }
  } else if (kind == "rebalanced") {
    for (const Value key : items.subspan(1)) entries.rebalanced.emplace(id, key);
  }
}

}  // namespace

ReferenceLogEntries::ReferenceLogEntries(const History& history, const VerdictClaim& claim,
                                         const Members& members) {
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    const std::string_view function = history.function_name(operation.function);
    if (function != "send" && function != "poll" && function != "txn") continue;
    const bool is_known = operation.is_ok() || operation.output.is_list();
    for (const Value part : elements_in(history, is_known ? operation.output : operation.input)) {
      read_log_part(history, id, part, *this);
    }
  }
  std::set<ReferenceLogEntry::Name> polled_by_members;
  for (const ReferenceLogEntry& entry : all) {
    if (!entry.is_poll || !history.operation(entry.id).is_ok()) continue;
    polled.insert(entry.name());
    if (members[entry.id]) polled_by_members.insert(entry.name());
  }
  for (const ReferenceLogEntry& entry : all) {
    const Operation& operation = history.operation(entry.id);
    if (entry.is_poll || !may_have_happened(operation, claim)) continue;
    sent.insert(entry.name());
    const bool is_seen = operation.is_ok() || polled_by_members.contains(entry.name());
    if (members[entry.id] && is_seen) committed.insert(entry.id);
  }
}

bool has_empty_final_poll(const History& history, const ReferenceLogEntries& entries,
                          const Members& members, Value key) {
  EventNumber last_send = 0;
  std::set<OperationId> got_message;
  for (const ReferenceLogEntry& entry : entries.all) {
    const Operation& by = history.operation(entry.id);
    if (entry.is_poll && entry.key == key) got_message.insert(entry.id);
    if (!entry.is_poll && by.is_ok()) last_send = std::max(last_send, by.complete_event);
  }
  std::map<ProcessId, bool> has_key;  // by the latest assignment of each consumer
  bool is_found = false;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    const bool assigns =
        is_called(history, operation, "assign") || is_called(history, operation, "subscribe");
    if (assigns && !operation.is_fail()) {
      has_key[operation.process] =
          std::ranges::count(elements_in(history, operation.input), key) > 0;
    }
    if (!members[id] || !operation.is_ok()) continue;
    if (operation.invoke_event < last_send || got_message.contains(id)) continue;
    for (const Value part : elements_in(history, operation.output)) {
      const auto items = elements_in(history, part);
      if (items.empty() || !history.values().plain(items[0]).ends_with("poll")) continue;
      if (has_key.contains(operation.process) && has_key[operation.process]) return true;
      is_found = true;
    }
  }
  return is_found && has_key.empty();
}

}  // namespace ordeal::checkers
