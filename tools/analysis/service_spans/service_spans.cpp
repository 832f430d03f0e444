// Writes the spans that a graph of services reports: a root span for each request, a client span
// for each attempt, and a server span for each attempt that a replica has answered.
//
// A line holds the spans of one trace, and is written when the root span ends. Spans that end later
// are work for a client that has left; they follow in lines of their own. As in a real system, a
// span is lost if its process crashes first.

#include "tools/analysis/export/service_spans.hpp"

#include <map>

#include "protocols/patterns/services/graph.hpp"
#include "protocols/patterns/services/messages.hpp"
#include "sim/core/hash.hpp"
#include "tools/analysis/export/otlp.hpp"

namespace ordeal::tools {
namespace otlp {
namespace {

namespace services = protocols::services;

class ServiceSpans {
 public:
  ServiceSpans(const ExportedRun& run, std::ostream& output) : run_(run), output_(output) {}

  void add(std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    if (event.kind != sim::EventKind::emit) return;
    if (event.payload.holds<services::Responded>()) {
      const auto& response = event.payload.get<services::Responded>();
      Json& attributes = add_span(event, response.span, SpanKind::server, service_of(event.node));
      attributes.push_back(integer_attribute("queue.wait_ns", response.queued.count()));
      if (response.is_cache_hit) attributes.push_back(attribute("cache", "hit"));
    } else if (event.payload.holds<services::AttemptEnded>()) {
      const auto& attempt = event.payload.get<services::AttemptEnded>();
      const std::string& callee = graph_.services[edges_[attempt.edge]->callee].name;
      Json& attributes = add_span(event, attempt.span, SpanKind::client, "call " + callee);
      attributes.push_back(attribute("peer.service", callee));
      attributes.push_back(integer_attribute("attempt", attempt.attempt));
    } else if (event.payload.holds<services::RequestEnded>()) {
      const auto& request = event.payload.get<services::RequestEnded>();
      add_span(event, request.span, SpanKind::internal, edges_[request.edge]->name);
      write(pending_.extract(request.span.trace).mapped());
    }
  }

  void finish() {
    for (auto& [trace, spans] : pending_) write(spans);
  }

 private:
  using SpansByService = std::map<std::string, Json>;

  static Json integer_attribute(const char* key, std::int64_t number) {
    return {{"key", key}, {"value", {{"intValue", std::to_string(number)}}}};
  }
  std::string id_text(services::SpanId id) const {
    return sim::digest_text(sim::fold(run_.result.trace.digest, id));
  }
  std::string service_of(sim::NodeId node) const {
    const std::string& name = run_.result.node_names[node.value];
    for (const ProtocolGroup& group : run_.scenario.groups) {
      if (std::ranges::contains(group.nodes, name)) return group.name;
    }
    return node.value < run_.scenario.nodes.size() ? name : "client";
  }

  // Returns the span's list of attributes.
  Json& add_span(const sim::TraceEvent& event, const services::Span& span, SpanKind kind,
                 const std::string& name) {
    const char* status = services::status_text(span.status);
    Json json = {{"traceId", sim::digest_text(run_.result.trace.digest) + id_text(span.trace)},
                 {"spanId", id_text(span.id)}};
    if (span.parent != 0) json["parentSpanId"] = id_text(span.parent);
    json["startTimeUnixNano"] = unix_nanoseconds(event.time - span.elapsed);
    json["endTimeUnixNano"] = unix_nanoseconds(event.time);
    json["name"] = name;
    json["kind"] = kind;
    if (!is_success(span.status)) json["status"] = {{"code", kStatusError}, {"message", status}};
    json["attributes"] = {attribute("host.name", run_.result.node_names[event.node.value]),
                          attribute("outcome", status)};
    Json& spans = pending_[span.trace][service_of(event.node)];
    spans.push_back(std::move(json));
    return spans.back()["attributes"];
  }

  void write(SpansByService& trace) {
    Json resources = Json::array();
    for (auto& [service, spans] : trace) {
      resources.push_back(resource_spans(run_, service, std::move(spans)));
    }
    output_ << compact_json(Json{{"resourceSpans", resources}}) << '\n';
  }

  const ExportedRun& run_;
  std::ostream& output_;
  const services::Graph graph_ = services::read_graph(run_.scenario.settings);
  const std::vector<const services::Edge*> edges_ = graph_.edges();
  std::map<services::SpanId, SpansByService> pending_;  // By trace.
};

}  // namespace
}  // namespace otlp

void write_service_spans(const ExportedRun& run, std::ostream& output) {
  otlp::ServiceSpans spans(run, output);
  run.replay_events(std::bind_front(&otlp::ServiceSpans::add, &spans));
  spans.finish();
}

}  // namespace ordeal::tools
