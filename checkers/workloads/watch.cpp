// Checks watches of a store with revisions. The acknowledged changes and the events of all watches
// together give a partial log of the store; each watch must agree with it on the revisions that it
// covers. Source: etcd's documentation, "etcd API guarantees", section "Watch APIs".

#include <map>
#include <set>
#include <utility>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_watch(const History& history, const Operation& operation) {
  return has_function(history, operation, "watch");
}

bool is_watch_item(const History& history, Value item) {
  const auto fields = list_items(history, item);
  return (fields.size() == 1 || fields.size() == 3) && fields[0].is_integer();
}

bool is_watch_or_update(const History& history, const Operation& operation) {
  const auto is_revision = [](Value value) { return value.is_nil() || value.is_integer(); };
  const Value output = operation.is_ok() ? operation.output : Value();
  if (!is_watch(history, operation)) {
    return has_function(history, operation, "update") &&
           !history.key_value(operation.key).is_nil() && is_revision(output);
  }
  return is_revision(operation.input) && (output.is_nil() || output.is_list()) &&
         std::ranges::all_of(list_items(history, output),
                             [&](Value item) { return is_watch_item(history, item); });
}

class WatchCheck : WorkloadCheck {
 public:
  WatchCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"watch",
                       "revisions",
                       &is_watch_or_update,
                       "a watched store has update KEY VALUE, which returns a revision, and watch, "
                       "which returns a list of [revision key value] and [revision]",
                       {kWatchUnexpectedEvent, kWatchConflict, kWatchAppliedTwice, kWatchDuplicate,
                        kWatchOutOfOrder, kWatchGap, kWatchRevisionWentBack}}) {}

  Report run() {
    const Ids all = ids();
    for (const OperationId id : all) {
      if (!is_watch(history_, operation(id))) add_change(id);
    }
    std::uint64_t events = 0;
    for (const OperationId id : all) {
      if (is_watch(history_, operation(id))) events += add_events(id);
    }
    for (const OperationId id : all) {
      if (is_watch(history_, operation(id))) check_stream(id);
    }
    for (const auto& [update, record] : updates_) check_count(update, record);
    if (history_.has_real_time()) check_revision_order(all);
    report_.evidence.emplace_back("events", events);
    return finish(events == 0 ? "no watch delivered an event" : "");
  }

 private:
  using Revision = std::int64_t;
  using Position = std::pair<Revision, Value>;  // a revision and a key
  using Update = std::pair<Value, Value>;       // a key and its new value; nil for a deletion
  struct Change {
    Value value;
    OperationId source;  // the first operation that reported it
  };
  struct UpdateRecord {
    Ids writers;  // the operations that may have made this update, in invocation order
    std::map<Revision, OperationId> reported;
  };

  Value key_of(OperationId id) const { return history_.key_value(operation(id).key); }
  std::span<const Value> stream_of(OperationId id) const {
    return items(operation(id).is_ok() ? operation(id).output : Value());
  }
  std::string update_text(const Update& update) const {
    const std::string key = history_.values().plain(update.first);
    return update.second.is_nil() ? "the deletion of " + key
                                  : key + " = " + history_.value_text(update.second);
  }
  Sentence report_text(OperationId id, Revision revision, const Update& update) const {
    return text(id) + (is_watch(history_, operation(id)) ? " delivered " : " acknowledged ") +
           update_text(update) + " at revision " + std::to_string(revision) + '.';
  }

  // Building the partial log

  void add_change(OperationId id) {
    const Operation& change = operation(id);
    if (!may_have_happened(change) || (change.is_ok() && change.output == Value::integer(0)))
      return;
    const Update update{key_of(id), change.input};
    updates_[update].writers.push_back(id);
    if (change.is_ok() && change.output.is_integer()) learn(id, change.output.as_integer(), update);
  }

  // Returns the number of events.
  std::uint64_t add_events(OperationId id) {
    std::uint64_t events = 0;
    for (const Value item : stream_of(id)) {
      const auto fields = items(item);
      if (fields.size() == 1) continue;
      ++events;
      const Revision revision = fields[0].as_integer();
      const Update update{fields[1], fields[2]};
      learn(id, revision, update);
      const Ids& writers = updates_[update].writers;
      const bool is_early = !writers.empty() && history_.has_real_time() &&
                            operation(writers[0]).invoke_event > operation(id).complete_event;
      if (!writers.empty() && !is_early) continue;
      found(kWatchUnexpectedEvent, is_early ? Ids{id, writers[0]} : Ids{id},
            {report_text(id, revision, update),
             is_early ? text(writers[0]) + " began only after that watch had returned."
                      : "No operation that may have taken effect made that change."});
    }
    return events;
  }

  void learn(OperationId id, Revision revision, const Update& update) {
    updates_[update].reported.try_emplace(revision, id);
    const Change& first =
        log_.try_emplace({revision, update.first}, Change{update.second, id}).first->second;
    if (first.value == update.second) return;
    found(kWatchConflict, {id, first.source},
          {report_text(first.source, revision, {update.first, first.value}),
           report_text(id, revision, update)});
  }

  // Checking against it

  bool covers(OperationId watch, Value key) const {
    const Value scope = key_of(watch);
    if (scope.is_nil() || scope == key) return true;
    if (!scope.is_string() || !key.is_string()) return false;
    const std::string_view pattern = history_.values().text_of(scope);
    return pattern.ends_with('*') &&
           history_.values().text_of(key).starts_with(pattern.substr(0, pattern.size() - 1));
  }

  void check_stream(OperationId id) {
    const auto stream = stream_of(id);
    if (stream.empty()) return;
    const Value input = operation(id).input;
    // Without a start revision, the watch covers everything after its first item.
    const Revision start = input.is_integer() && input.as_integer() > 0
                               ? input.as_integer()
                               : items(stream[0])[0].as_integer() + (items(stream[0]).size() == 1);
    std::set<Position> delivered;
    Revision reached = 0;   // the greatest revision in the stream so far
    Revision complete = 0;  // no event up to this revision may follow
    for (const Value item : stream) {
      const auto fields = items(item);
      const Revision revision = fields[0].as_integer();
      if (fields.size() == 3) {
        const bool is_repeated = !delivered.emplace(revision, fields[1]).second;
        const auto report = [&](std::string_view code, const std::string& reason) {
          found(code, {id}, {report_text(id, revision, {fields[1], fields[2]}), reason});
        };
        if (!covers(id, fields[1])) {
          report(kWatchUnexpectedEvent, "It does not watch that key.");
        } else if (is_repeated) {
          report(kWatchDuplicate, "It had already delivered that event.");
        } else if (revision < start) {
          report(kWatchDuplicate, "It was to start at revision " + std::to_string(start) + '.');
        } else if (revision <= complete) {
          report(kWatchOutOfOrder,
                 "It had already reached revision " + std::to_string(reached) + '.');
        }
      }
      reached = std::max(reached, revision);
      complete = std::max(complete, fields.size() == 1 ? revision : revision - 1);
    }
    check_gaps(id, start, reached, delivered);
  }

  void check_gaps(OperationId id, Revision start, Revision end,
                  const std::set<Position>& delivered) {
    for (auto entry = log_.lower_bound({start, Value()});
         entry != log_.end() && entry->first.first <= end; ++entry) {
      const auto& [revision, key] = entry->first;
      if (!covers(id, key) || delivered.contains(entry->first)) continue;
      found(kWatchGap, {id, entry->second.source},
            {report_text(entry->second.source, revision, {key, entry->second.value}),
             text(id) + " covered the revisions " + std::to_string(start) + " to " +
                 std::to_string(end) + ", but did not deliver it."});
    }
  }

  void check_count(const Update& update, const UpdateRecord& record) {
    if (record.writers.empty() || record.reported.size() <= record.writers.size()) return;
    Occurrence occurrence{kWatchAppliedTwice, {}};
    for (const auto& [revision, id] : record.reported) {
      occurrence.operations.insert(occurrence.operations.begin(), id);
      occurrence.reasons.push_back(report_text(id, revision, update));
    }
    occurrence.operations.insert(occurrence.operations.end(), record.writers.begin(),
                                 record.writers.end());
    occurrence.reasons.push_back("Only " + count_text(record.writers.size(), "operation") +
                                 " may have made that change.");
    found(kWatchAppliedTwice, [&] { return occurrence; });
  }

  // Returns the greatest revision in the result of a successful operation, or 0.
  Revision revision_of(OperationId id) const {
    Revision greatest = operation(id).output.is_integer() ? operation(id).output.as_integer() : 0;
    for (const Value item : stream_of(id))
      greatest = std::max(greatest, items(item)[0].as_integer());
    return greatest;
  }

  // A change must get a greater revision than any that was reported before it began.
  void check_revision_order(const Ids& all) {
    std::pair<Revision, OperationId> latest{0, 0};
    each_event(all, [&](OperationId id, bool begins) {
      if (!begins) latest = std::max(latest, {revision_of(id), id});
      if (!begins || !operation(id).is_ok() || is_watch(history_, operation(id))) return;
      const Revision revision = revision_of(id);
      if (revision <= 0 || revision > latest.first) return;
      found(kWatchRevisionWentBack, {id, latest.second},
            {text(latest.second) + " returned revision " + std::to_string(latest.first) + " (" +
                 completed(latest.second) + ").",
             text(id) + " began after that, and got revision " + std::to_string(revision) + '.'});
    });
  }

  std::map<Position, Change> log_;
  std::map<Update, UpdateRecord> updates_;
};

}  // namespace

Report check_watch(const History& history, const CheckOptions& options) {
  return WatchCheck(history, options).run();
}

bool fits_watch(const History& history) {
  return has_only(history, &is_watch_or_update) &&
         std::ranges::any_of(history.operations(), [&](const Operation& operation) {
           return is_watch(history, operation);
         });
}

}  // namespace ordeal::checkers
