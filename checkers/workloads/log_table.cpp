#include "checkers/workloads/log_table.hpp"

#include <algorithm>
#include <tuple>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

template <class Known>
const Known* known_of(const std::map<LogTable::Message, Known>& all, const LogEntry& entry) {
  const auto known = all.find({entry.key, entry.value});
  return known == all.end() ? nullptr : &known->second;
}

// A message without an offset has nil in its place.
bool is_log_offset(Value value) { return value.is_integer() || value.is_nil(); }

}  // namespace

LogTable::LogTable(const History& history, FailMeaning fail) : history_(history) {
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    const bool is_known = operation.is_ok() || operation.output.is_list();
    const Value parts = is_known ? operation.output : operation.input;
    for (const Value part : elements(is_kafka_operation(operation) ? parts : Value::nil())) {
      if (!read_part(id, elements(part)) && operation.is_ok() && !first_malformed_)
        first_malformed_ = id;
    }
    sends_.end_row();
    polls_.end_row();
    rebalanced_.end_row();
  }
  find_senders(fail);
  compute_offset_ranges();
}

std::span<const Value> LogTable::elements(Value list) const { return list_items(history_, list); }

bool LogTable::is_token(Value value, std::string_view token) const {
  if (!value.is_string()) return false;
  std::string_view text = history_.values().text_of(value);
  if (text.starts_with(':')) text.remove_prefix(1);
  return text == token;
}

bool LogTable::is_kafka_operation(const Operation& operation) const {
  const std::string_view name = history_.function_name(operation.function);
  return name == "send" || name == "poll" || name == "txn";
}

bool LogTable::read_part(OperationId id, std::span<const Value> items) {
  if (items.empty()) return false;
  if (is_token(items[0], "poll")) return items.size() < 2 || read_poll(id, items[1]);
  if (is_token(items[0], "rebalanced")) {
    for (const Value key : items.subspan(1)) rebalanced_.add(key);
    return true;
  }
  if (!is_token(items[0], "send") || items.size() != 3) return false;
  LogEntry entry{id, items[1], items[2], std::nullopt};
  const auto placed = elements(items[2]);
  if (placed.size() == 2) {
    entry.value = placed[1];
    if (placed[0].is_integer()) entry.offset = placed[0].as_integer();
  }
  sends_.add(entry);
  return placed.size() != 2 || is_log_offset(placed[0]);
}

bool LogTable::read_poll(OperationId id, Value messages) {
  if (!messages.is_list()) return messages.is_nil();
  for (const Value of_key : elements(messages)) {
    const auto pair = elements(of_key);
    if (pair.size() != 2 || !(pair[1].is_list() || pair[1].is_nil())) return false;
    for (const Value message : elements(pair[1])) {
      const auto placed = elements(message);
      if (placed.size() != 2 || !is_log_offset(placed[0])) return false;
      LogEntry entry{id, pair[0], placed[1], std::nullopt};
      if (placed[0].is_integer()) entry.offset = placed[0].as_integer();
      polls_.add(entry);
      if (history_.operation(id).is_ok()) polled_.emplace(Message(pair[0], placed[1]), entry);
    }
  }
  return true;
}

void LogTable::find_senders(FailMeaning fail) {
  is_committed_.assign(history_.operations().size(), false);
  for (const LogEntry& send : sends()) {
    const Operation& operation = history_.operation(send.id);
    const bool never = operation.is_fail() && fail == FailMeaning::never_happened;
    const SendOutcome sending = operation.is_ok() ? SendOutcome::sent
                                : never           ? SendOutcome::failed
                                                  : SendOutcome::maybe;
    const bool is_seen = polled_.contains({send.key, send.value});
    if (sending == SendOutcome::sent || (sending == SendOutcome::maybe && is_seen))
      is_committed_[send.id] = true;
    const auto [known, is_first] =
        senders_.emplace(Message(send.key, send.value), Sender{send.id, sending, true});
    if (is_first) continue;
    if (sending < known->second.sending) known->second = {send.id, sending, true};
    known->second.is_unique = false;
  }
}

void LogTable::compute_offset_ranges() {
  for (const LogEntry& send : sends()) {
    if (send.offset && is_committed_[send.id]) sightings_.push_back(send);
  }
  for (const LogEntry& poll : polls()) {
    if (poll.offset) sightings_.push_back(poll);
  }
  std::ranges::stable_sort(sightings_, [](const LogEntry& a, const LogEntry& b) {
    return std::tie(a.key, a.offset, a.id) < std::tie(b.key, b.offset, b.id);
  });
  for (const LogEntry& sighting : sightings_) {
    const auto [range, is_first] = offset_ranges_.emplace(
        Message(sighting.key, sighting.value), OffsetRange{*sighting.offset, *sighting.offset});
    if (!is_first) range->second.last = *sighting.offset;
  }
}

const LogTable::Sender* LogTable::sender_of(const LogEntry& entry) const {
  return known_of(senders_, entry);
}

const LogEntry* LogTable::poll_of(const LogEntry& entry) const { return known_of(polled_, entry); }

const LogTable::OffsetRange* LogTable::offsets_of(const LogEntry& entry) const {
  return known_of(offset_ranges_, entry);
}

const LogEntry* LogTable::sighting_of(const LogEntry& entry, LogOffset offset) const {
  auto sighting = first_from(entry.key, offset);
  while (sighting != sightings_.end() && sighting->key == entry.key &&
         *sighting->offset == offset) {
    if (sighting->value == entry.value) return &*sighting;
    ++sighting;
  }
  return nullptr;
}

const LogEntry* LogTable::known_between(Value key, LogOffset from, LogOffset to) const {
  const auto first = first_from(key, from + 1);
  const bool is_between = first != sightings_.end() && first->key == key && *first->offset < to;
  return is_between ? &*first : nullptr;
}

std::vector<LogEntry>::const_iterator LogTable::first_from(Value key, LogOffset offset) const {
  return std::ranges::lower_bound(
      sightings_, std::pair(key, offset), {},
      [](const LogEntry& sighting) { return std::pair(sighting.key, *sighting.offset); });
}

bool LogTable::changes_assignment(const Operation& operation) const {
  const std::string_view name = history_.function_name(operation.function);
  return (name == "subscribe" || name == "assign") && !operation.is_fail();
}

std::map<Value, OperationId> LogTable::empty_final_polls(const std::set<Value>& keys) const {
  EventNumber last_send = 0;
  for (const LogEntry& send : sends()) {
    const Operation& sender = history_.operation(send.id);
    if (sender.is_ok()) last_send = std::max(last_send, sender.complete_event);
  }
  const auto assigns = [&](const Operation& operation) { return changes_assignment(operation); };
  const auto is_poll = [&](Value part) {
    return !elements(part).empty() && is_token(elements(part)[0], "poll");
  };
  const bool has_assignments = std::ranges::any_of(history_.operations(), assigns);
  std::map<ProcessId, std::span<const Value>> assigned;
  std::map<Value, OperationId> polls;
  for (OperationId id = 0; id < history_.operations().size(); ++id) {
    const Operation& operation = history_.operation(id);
    if (assigns(operation)) assigned[operation.process] = elements(operation.input);
    if (!operation.is_ok() || operation.invoke_event < last_send) continue;
    if (std::ranges::none_of(elements(operation.output), is_poll)) continue;
    for (const Value key : keys) {
      if (has_assignments && std::ranges::count(assigned[operation.process], key) == 0) continue;
      if (std::ranges::count(of(id).polls, key, &LogEntry::key) == 0) polls[key] = id;
    }
  }
  return polls;
}

}  // namespace ordeal::checkers
