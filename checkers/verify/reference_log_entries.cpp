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
  const auto words = elements_in(history, part);
  if (words.empty() || !words[0].is_string()) return;
  std::string_view kind = history.values().text_of(words[0]);
  if (kind.starts_with(':')) kind.remove_prefix(1);
  const auto add = [&](Value key, Value message) {
    const auto place = elements_in(history, message);
    ReferenceLogEntry entry{key, place.size() == 2 ? place[1] : message, std::nullopt, id,
                            kind == "poll"};
    if (place.size() == 2 && place[0].is_integer()) entry.offset = place[0].as_integer();
    entries.all.push_back(entry);
  };
  if (kind == "send" && words.size() == 3) {
    add(words[1], words[2]);
  } else if (kind == "poll" && words.size() == 2) {
    for (const Value of_key : elements_in(history, words[1])) {
      const auto pair = elements_in(history, of_key);
      if (pair.size() != 2) return;
      for (const Value message : elements_in(history, pair[1])) {
        if (elements_in(history, message).size() != 2) return;
        add(pair[0], message);
      }
    }
  } else if (kind == "rebalanced") {
    for (const Value key : words.subspan(1)) entries.rebalanced.emplace(id, key);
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
  for (const ReferenceLogEntry& one : all) {
    if (!one.is_poll || !history.operation(one.id).is_ok()) continue;
    polled.insert(one.name());
    if (members[one.id]) polled_by_members.insert(one.name());
  }
  for (const ReferenceLogEntry& one : all) {
    const Operation& operation = history.operation(one.id);
    if (one.is_poll || !may_have_happened(operation, claim)) continue;
    sent.insert(one.name());
    const bool is_seen = operation.is_ok() || polled_by_members.contains(one.name());
    if (members[one.id] && is_seen) committed.insert(one.id);
  }
}

bool has_empty_final_poll(const History& history, const ReferenceLogEntries& entries,
                          const Members& members, Value key) {
  EventNumber last_send = 0;
  std::set<OperationId> got_message;
  for (const ReferenceLogEntry& one : entries.all) {
    const Operation& by = history.operation(one.id);
    if (one.is_poll && one.key == key) got_message.insert(one.id);
    if (!one.is_poll && by.is_ok()) last_send = std::max(last_send, by.complete_event);
  }
  std::map<ProcessId, bool> has_key;  // by the latest assignment of each consumer
  bool is_found = false;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& one = history.operation(id);
    const bool assigns = is_called(history, one, "assign") || is_called(history, one, "subscribe");
    if (assigns && !one.is_fail()) {
      has_key[one.process] = std::ranges::count(elements_in(history, one.input), key) > 0;
    }
    if (!members[id] || !one.is_ok()) continue;
    if (one.invoke_event < last_send || got_message.contains(id)) continue;
    for (const Value part : elements_in(history, one.output)) {
      const auto words = elements_in(history, part);
      if (words.empty() || !history.values().plain(words[0]).ends_with("poll")) continue;
      if (has_key.contains(one.process) && has_key[one.process]) return true;
      is_found = true;
    }
  }
  return is_found && has_key.empty();
}

}  // namespace ordeal::checkers
