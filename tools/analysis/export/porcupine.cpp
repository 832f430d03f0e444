// Writes JSON that Go's encoding/json can decode into the types of
// github.com/anishathalye/porcupine:
//   {"Operations":[{"ClientId":0,"Input":{"op":"write","key":"x","value":3},
//                   "Call":20104553,"Output":null,"Return":24337187}, ...],
//    "Annotations":[{"Tag":"faults","Start":...,"End":...,"Description":"crash n2"}, ...]}
//
// Porcupine treats intervals as closed, so an operation that returns at the instant another is
// called is concurrent with it. A run also orders events within one instant. To preserve that
// order, every event gets a distinct timestamp, one nanosecond after its predecessor if necessary.
//
// Porcupine assumes that every operation took effect. Failed operations and indeterminate reads are
// therefore omitted. Other indeterminate operations return "unknown" after all other events. The
// "Outcome" field is for `sim check`, which also reads this format; Porcupine ignores it.

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "checkers/text/event_order.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {
namespace {

using checkers::Function;
using checkers::Operation;
using checkers::Value;

constexpr const char* kUnknown = "unknown";

Json json_of(const checkers::ValuePool& pool, Value value) {
  if (value.is_integer()) return value.as_integer();
  if (value.is_string()) return pool.text_of(value);
  if (!value.is_list()) return nullptr;
  Json list = Json::array();
  for (const Value element : pool.elements_of(value)) list.push_back(json_of(pool, element));
  return list;
}

struct Interval {
  std::int64_t call = 0;
  std::int64_t end = -1;  // -1 if the operation never completed.
};

// Returns the interval of each operation, indexed by operation ID. Sets `last` to a time after all
// of them.
std::vector<Interval> intervals_of(const checkers::History& history, std::int64_t& last) {
  std::vector<Interval> intervals(history.operations().size());
  last = -1;
  for (const checkers::HistoryEvent& event : checkers::events_in_order(history)) {
    const Operation& operation = history.operation(event.operation);
    last = std::max(last + 1, event.is_completion ? operation.completed_ns : operation.invoked_ns);
    Interval& interval = intervals[event.operation];
    (event.is_completion ? interval.end : interval.call) = last;
  }
  ++last;
  return intervals;
}

Json input_of(const checkers::History& history, const Operation& operation) {
  const checkers::ValuePool& pool = history.values();
  Json input = {{"op", history.function_name(operation.function)}};
  const Value key = history.key_value(operation.key);
  if (!key.is_nil()) input["key"] = json_of(pool, key);
  if (operation.function == Function::cas) input["expected"] = json_of(pool, operation.expected);
  if (!operation.input.is_nil()) input["value"] = json_of(pool, operation.input);
  return input;
}

void write_operations(const checkers::History& history, std::int64_t& last, std::ostream& output) {
  const std::vector<Interval> intervals = intervals_of(history, last);
  const char* separator = "";
  for (std::size_t id = 0; id < intervals.size(); ++id) {
    const Operation& operation = history.operation(static_cast<checkers::OperationId>(id));
    const bool is_in_doubt = operation.is_info() || operation.is_pending();
    if (operation.is_fail() || (is_in_doubt && operation.function == Function::read)) continue;
    const Json json = {
        {"ClientId", static_cast<std::uint32_t>(operation.process)},
        {"Input", input_of(history, operation)},
        {"Call", intervals[id].call},
        {"Output", is_in_doubt ? Json(kUnknown) : json_of(history.values(), operation.output)},
        {"Return", is_in_doubt ? last : intervals[id].end},
        {"Outcome", is_in_doubt ? kUnknown : "ok"},
        {"Metadata", history.text(operation.served_by)}};
    output << separator << compact_json(json);
    separator = ",\n";
  }
}

}  // namespace

void write_porcupine(const ExportedRun& run, std::ostream& output) {
  output << "{\"Operations\":[\n";
  std::int64_t last = 0;
  write_operations(run.result.history, last, output);
  output << "],\n\"Annotations\":[";
  const char* separator = "\n";
  for (const sim::FaultRecord& fault : run.result.faults) {
    if (!fault.affected_any_node) continue;
    const std::int64_t end = fault.ended ? fault.ended->time_since_epoch().count() : last;
    output << separator
           << compact_json(Json{{"Tag", "faults"},
                                {"Start", fault.began.time_since_epoch().count()},
                                {"End", end},
                                {"Description", fault.text}});
    separator = ",\n";
  }
  output << "]}\n";
}

}  // namespace ordeal::tools
