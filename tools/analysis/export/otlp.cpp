// Writes OpenTelemetry spans (OTLP 1) as JSON lines, in the format of OpenTelemetry's file
// exporter.
//
// Each client operation is one trace and one line. The root span is the operation. Every message
// that the operation causes to be delivered starts a child span, which lasts until the last
// resulting event on that machine. Events after the client has received its response are omitted,
// because they add no latency.
//
// A response may be triggered by another client's request, for example when a leader answers all
// requests that waited for the same round of heartbeats. The operation then has a link to the
// triggering span.
//
// Trace and span IDs are derived from the run's digest and the event indices.
//
// A graph of services reports its own spans; see tools/analysis/service_spans.

#include "tools/analysis/export/otlp.hpp"

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "sim/core/hash.hpp"
#include "tools/analysis/export/service_spans.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/run/workload.hpp"

namespace ordeal::tools {
namespace {

using namespace otlp;

struct Span {
  std::uint64_t event = 0;  // The event that starts the span.
  std::optional<std::size_t> parent;
  std::uint32_t machine = 0;
  sim::Time begin, end;
  Json members;  // Additional JSON fields.
};

struct OperationTrace {
  std::vector<Span> spans;            // The first is the root span.
  std::vector<std::uint64_t> led_to;  // Events caused by the operation.
};

/// Identifies a span of the operation that is in progress on `client`: a client node or, under
/// open-loop load, a process.
struct SpanPlace {
  std::int64_t client = 0;
  std::size_t span = 0;
};

class OperationTraces {
 public:
  OperationTraces(const ExportedRun& run, std::ostream& output)
      : run_(run), output_(output), is_open_loop_(run.scenario.workload.arrivals) {}

  void add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    if (event.node == sim::kNoNode) return;
    if (event.payload && event.payload.holds<Invoked>()) return begin(index, event);
    if (event.payload && event.payload.holds<Completed>()) {
      const Completed& completed = event.payload.get<Completed>();
      return end(is_open_loop_ ? completed.process.number : event.node.value, event.time,
                 completed.ending);
    }
    const auto cause = led_to_.find(event.cause);
    const bool has_cause = cause != led_to_.end();
    const bool is_lost = event.kind == sim::EventKind::drop;
    const std::int64_t client = client_of(event);
    if (open_.contains(client) && !is_lost) {
      const SpanPlace own{client, 0};
      if (event.kind == sim::EventKind::deliver && has_cause) link(own, cause->second);
      happen(index, event, own, names);
    } else if (has_cause && event.kind == sim::EventKind::deliver) {
      arrive(index, event, cause->second, names);
    } else if (has_cause) {
      happen(index, event, SpanPlace(cause->second), names);
    }
  }

  void finish(sim::Time time) {
    while (!open_.empty()) end(open_.begin()->first, time, "no response before the run ended");
  }

 private:
  // Returns the client to which an event on a client node belongs, or -1. Under open-loop load, a
  // node has many operations in progress, and the cause of the event selects one.
  std::int64_t client_of(const sim::TraceEvent& event) {
    if (!is_open_loop_) return event.node.value;
    const auto cause = led_to_.find(event.cause);
    if (cause == led_to_.end()) return -1;
    return at({cause->second.client, 0}).machine == event.node.value ? cause->second.client : -1;
  }

  Span& at(SpanPlace place) { return open_.at(place.client).spans[place.span]; }
  void remember(std::uint64_t index, SpanPlace place) {
    led_to_.emplace(index, place);
    open_.at(place.client).led_to.push_back(index);
  }

  void begin(std::uint64_t index, const sim::TraceEvent& event) {
    const OperationLabel& operation = event.payload.get<Invoked>().operation;
    Span span{index, {}, event.node.value, event.time, event.time, {}};
    span.members = {{"name", operation.function},
                    {"kind", SpanKind::client},
                    {"attributes", Json::array({attribute("operation", operation.text)})}};
    const std::int64_t client =
        is_open_loop_ ? event.payload.get<Invoked>().process.number : event.node.value;
    open_[client] = {{std::move(span)}, {}};
    if (!is_open_loop_) return;
    led_to_.erase(event.cause);  // The rest of this step belongs to the new operation.
    remember(event.cause, {client, 0});
  }

  void arrive(std::uint64_t index, const sim::TraceEvent& event, SpanPlace sender,
              sim::NodeNames names) {
    std::vector<Span>& spans = open_.at(sender.client).spans;
    Span span{index, sender.span, event.node.value, event.time, event.time, {}};
    span.members = {{"name", event.payload.type().name},
                    {"kind", SpanKind::server},
                    {"attributes",
                     {attribute("message", event.payload.text(names)),
                      attribute("from", names.of(event.peer))}}};
    spans.push_back(std::move(span));
    remember(index, {sender.client, spans.size() - 1});
  }

  // Attributes an event to the span at `place`. Timers and wake-ups only propagate causality.
  // `emit` events and message drops are recorded as span events.
  void happen(std::uint64_t index, const sim::TraceEvent& event, SpanPlace place,
              sim::NodeNames names) {
    using enum sim::EventKind;
    if (event.kind == hold) return;
    if (event.kind != drop) remember(index, place);
    if (event.kind == timer || event.kind == wake) return;
    Span& span = at(place);
    span.end = std::max(span.end, event.time);
    if (event.kind != emit && event.kind != drop) return;
    std::string name(event.payload.type().name);
    if (event.kind == drop) name += " to " + names.of(event.node) + ": " + event.label;
    span.members["events"].push_back(
        {{"timeUnixNano", unix_nanoseconds(event.time)},
         {"name", name},
         {"attributes", Json::array({attribute("text", event.payload.text(names))})}});
  }

  // Links `own` to the span that triggered its response, if that span belongs to another client's
  // operation.
  void link(SpanPlace own, SpanPlace other) {
    if (other.client == own.client) return;
    at(own).members["links"].push_back(
        {{"traceId", trace_id(open_.at(other.client))}, {"spanId", span_id(at(other).event)}});
  }

  void end(std::int64_t client, sim::Time time, const std::string& ending) {
    if (!open_.contains(client)) return;
    OperationTrace& trace = open_.at(client);
    Span& operation = trace.spans.front();
    operation.end = time;
    operation.members["attributes"].push_back(attribute("ending", ending));
    if (!ending.starts_with("ok")) {
      operation.members["status"] = {{"code", kStatusError}, {"message", ending}};
    }
    write(trace);
    for (const std::uint64_t event : trace.led_to) led_to_.erase(event);
    open_.erase(client);
  }

  std::string trace_id(const OperationTrace& trace) const {
    return sim::digest_text(run_.result.trace.digest) + span_id(trace.spans.front().event);
  }
  std::string span_id(std::uint64_t event) const {
    return sim::digest_text(sim::fold(run_.result.trace.digest, event));
  }

  Json span_json(const OperationTrace& trace, const Span& span) const {
    Json json = {{"traceId", trace_id(trace)}, {"spanId", span_id(span.event)}};
    if (span.parent) json["parentSpanId"] = span_id(trace.spans[*span.parent].event);
    json["startTimeUnixNano"] = unix_nanoseconds(span.begin);
    json["endTimeUnixNano"] = unix_nanoseconds(span.end);
    json.update(span.members);
    return json;
  }

  // Writes one trace. Each machine is a service, and spans are grouped by service.
  void write(const OperationTrace& trace) {
    Json resources = Json::array();
    for (std::uint32_t machine = 0; machine < run_.result.node_names.size(); ++machine) {
      Json spans = Json::array();
      for (const Span& span : trace.spans) {
        if (span.machine == machine) spans.push_back(span_json(trace, span));
      }
      if (spans.empty()) continue;
      resources.push_back(resource_spans(run_, run_.result.node_names[machine], std::move(spans)));
    }
    output_ << compact_json(Json{{"resourceSpans", resources}}) << '\n';
  }

  const ExportedRun& run_;
  std::ostream& output_;
  const bool is_open_loop_;
  std::map<std::int64_t, OperationTrace> open_;  // by SpanPlace::client
  // Maps events to their spans, for open traces only.
  std::unordered_map<std::uint64_t, SpanPlace> led_to_;
};

}  // namespace

void write_otlp(const ExportedRun& run, std::ostream& output) {
  if (run.scenario.traits().emits_spans) return write_service_spans(run, output);
  OperationTraces traces(run, output);
  run.replay_events(std::bind_front(&OperationTraces::add, &traces));
  traces.finish(sim::Time(run.result.simulated));
}

}  // namespace ordeal::tools
