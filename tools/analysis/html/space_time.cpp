#include "tools/analysis/html/space_time.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <unordered_map>

#include "checkers/history/describe.hpp"
#include "sim/net/segment.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kKeptMax = 50'000;
constexpr std::size_t kKeptBeforeMax = 40'000;  // Events kept before the focus point.

std::int64_t nanoseconds(sim::Time time) { return time.time_since_epoch().count(); }

// Timer, wake, disk, failpoint and operation events are not drawn; they only propagate causality.
bool is_drawn(sim::EventKind kind) {
  using enum sim::EventKind;
  return kind != timer && kind != wake && kind != disk && kind != failpoint && kind != operation;
}

bool is_bare_ack(const sim::TraceEvent& event) {
  return segment_of(event) != nullptr && segment_of(event)->kind == sim::SegmentKind::ack;
}

bool is_node(const Scenario& scenario, const std::string& name) {
  return std::ranges::find(scenario.nodes, name) != scenario.nodes.end();
}

std::string role_text(const sim::TraceEvent& event, const std::string& number) {
  const std::string of = number.empty() ? "" : " of " + number + ' ' + std::to_string(event.detail);
  return event.label + of;
}

// Returns true if the delivered payload differs from the payload that was sent.
bool differ(const sim::TraceEvent& arrival, const sim::TraceEvent& sending) {
  return arrival.kind == sim::EventKind::deliver && sending.kind == sim::EventKind::send &&
         arrival.payload && sending.payload &&
         arrival.payload.content_hash() != sending.payload.content_hash();
}

// Returns the maximum latency of a healthy link or, for an unbounded distribution, a latency that
// few messages exceed.
sim::Duration usual_latency(const sim::Distribution& latency) {
  if (latency.kind == sim::Distribution::Kind::constant) return latency.low;
  if (latency.kind == sim::Distribution::Kind::uniform) return latency.high;
  return latency.low + 5 * latency.high;
}

// Builds the event table in columnar form. Repeated strings are stored once.
class Columns {
 public:
  Columns(const RunResult& result, const PacketLabels& packets, std::int64_t from)
      : packets_(packets),
        names_{&result.node_names},
        role_number_(result.cluster.role_number),
        last_(from) {}

  void add(std::uint64_t index, const sim::TraceEvent& event, std::size_t cause, bool is_damaged) {
    number_.push_back(index - last_index_);
    last_index_ = index;
    at_.push_back(nanoseconds(event.time) - last_);
    last_ = nanoseconds(event.time);
    kind_.push_back(static_cast<int>(event.kind));
    node_.push_back(lane_of(event.node));
    peer_.push_back(lane_of(event.peer));
    cause_.push_back(cause);
    text_.push_back(number_of(text_of(event, is_damaged)));
    if (is_damaged) damaged_.push_back(text_.size() - 1);
    if (const auto line = log_line_of(event))
      logs_.emplace_back(text_.size() - 1, number_of(*line));
  }

  /// Interns `text` and returns its 1-based index, or 0 if it is empty.
  std::size_t number_of(std::string text) {
    if (text.empty()) return 0;
    const auto [known, is_new] = known_.emplace(text, texts_.size() + 1);
    if (is_new) texts_.push_back(std::move(text));
    return known->second;
  }

  void write(Json& out) {
    out["number"] = std::move(number_);
    out["at"] = std::move(at_);
    out["kind"] = std::move(kind_);
    out["node"] = std::move(node_);
    out["peer"] = std::move(peer_);
    out["cause"] = std::move(cause_);
    out["text"] = std::move(text_);
    out["damaged"] = std::move(damaged_);
    out["logs"] = std::move(logs_);
    out["texts"] = std::move(texts_);
  }

 private:
  static std::optional<std::string> log_line_of(const sim::TraceEvent& event) {
    if (!event.payload) return std::nullopt;
    if (event.payload.holds<Log>()) return event.payload.get<Log>().line;
    if (event.payload.holds<ServerEvent>()) return event.payload.get<ServerEvent>().line();
    return std::nullopt;
  }

  static std::int64_t lane_of(sim::NodeId node) {
    return node == sim::kNoNode ? -1 : static_cast<std::int64_t>(node.value);
  }

  // Returns the event's text. A delivery omits the payload, which its send event already has,
  // unless the payload was corrupted.
  std::string text_of(const sim::TraceEvent& event, bool is_damaged) const {
    if (event.kind == sim::EventKind::role) return role_text(event, role_number_);
    const bool is_known = event.kind == sim::EventKind::deliver && event.cause != 0 && !is_damaged;
    std::string text = event.label;
    if (!event.payload || is_known) return text;
    return text + (text.empty() ? "" : " ") + payload_text(event);
  }

  // The protocol of a decoded packet takes the place of its message type.
  std::string payload_text(const sim::TraceEvent& event) const {
    constexpr std::size_t kSummaryColumns = 200;
    const sim::Segment* segment = segment_of(event);
    const PacketLabel label = segment != nullptr ? packets_.of(*segment) : PacketLabel{};
    if (label.protocol.empty()) return event.payload.text(names_);
    return label.protocol + '{' + std::to_string(segment->source_port) + '>' +
           std::to_string(segment->port) + ": " + shortened(label.summary, kSummaryColumns) + '}';
  }

  const PacketLabels& packets_;
  const sim::NodeNames names_;
  const std::string& role_number_;
  std::int64_t last_;
  std::uint64_t last_index_ = 0;
  std::vector<std::uint64_t> number_;
  std::vector<std::int64_t> at_, node_, peer_;
  std::vector<int> kind_;
  std::vector<std::size_t> cause_, text_, damaged_;
  std::vector<std::pair<std::size_t, std::size_t>> logs_;  // An event and the number of its line.
  std::vector<std::string> texts_;
  std::unordered_map<std::string, std::size_t> known_;
};

// After an indeterminate operation, a client's machine continues as a new process. A client program
// is killed then, so its operation ends and its successor takes over the lane.
Json operations_of(const Scenario& scenario, const RunResult& result, std::int64_t from,
                   std::int64_t to) {
  const bool kills_clients = scenario.server_traits().kills_clients;
  std::vector<checkers::OperationId> culprits;
  for (const CheckResult& check : result.checks) {
    if (check.report && check.report->culprit) culprits.push_back(*check.report->culprit);
  }
  Json all = Json::array();
  const auto operations = result.history.operations();
  for (std::size_t id = 0; id < operations.size(); ++id) {
    const checkers::Operation& operation = operations[id];
    const bool is_open = (operation.is_info() && !kills_clients) || operation.is_pending();
    if (operation.invoked_ns > to || (!is_open && operation.completed_ns < from)) continue;
    const OperationCells cells = operation_cells(Style{}, result.history, operation);
    // The operations of other processes would overlap that of the first.
    const auto lane = std::ranges::find(
        result.node_names, kills_clients ? client_of(result.history, operation) : cells[0]);
    if (lane == result.node_names.end()) continue;
    const std::string request = is_transaction(operation)
                                    ? micro_operations_text(Style{}, result.history, operation)
                                    : cells[3];
    all.push_back({{"lane", lane - result.node_names.begin()},
                   {"from", operation.invoked_ns},
                   {"to", is_open ? Json() : Json(operation.completed_ns)},
                   {"text", request + ' ' + cells[4]},
                   {"culprit", std::ranges::find(culprits, id) != culprits.end()}});
  }
  return all;
}

// Encodes a row of a node's state for script/details.js.
std::string tab_separated(const StateLine& line) {
  return line.name + '\t' + line.settled + (line.unsettled.empty() ? "" : '\t' + line.unsettled);
}

// Returns the side of each lane and the affected pairs of sides. See `LinkSet`.
Json links_of(const sim::LinkSet& links) {
  Json hit = Json::array();
  for (std::size_t from = 0; from < sim::LinkSet::kSidesMax; ++from) {
    for (std::size_t to = 0; to < sim::LinkSet::kSidesMax; ++to) {
      if (links.affected[from][to]) hit.push_back({from, to});
    }
  }
  return {{"side", links.side}, {"hit", hit}};
}

Json faults_of(const RunResult& result, std::int64_t from, std::int64_t to) {
  Json all = Json::array();
  for (const sim::FaultRecord& fault : result.faults) {
    const std::int64_t ended = fault.ended ? nanoseconds(*fault.ended) : to;
    if (!fault.affected_any_node || nanoseconds(fault.began) > to || ended < from) continue;
    all.push_back({{"from", nanoseconds(fault.began)},
                   {"to", fault.ended ? Json(ended) : Json()},
                   {"text", fault.text},
                   {"nodes", Json::array()},
                   {"links", Json::array()}});
    for (const sim::NodeId node : fault.victims.nodes) all.back()["nodes"].push_back(node.value);
    for (const sim::LinkSet& links : fault.victims.links) {
      all.back()["links"].push_back(links_of(links));
    }
  }
  return all;
}

}  // namespace

bool SpaceTime::is_full() const { return is_over_ && events_.size() >= kKeptMax; }

std::optional<std::size_t> SpaceTime::position_of(std::uint64_t index) const {
  const auto found = std::ranges::lower_bound(events_, index, {}, &Kept::index);
  if (found == events_.end() || found->index != index) return std::nullopt;
  return static_cast<std::size_t>(found - events_.begin());
}

void SpaceTime::add(std::uint64_t index, const sim::TraceEvent& event) {
  const bool is_skipped = is_sparse_ && (!is_drawn(event.kind) || is_bare_ack(event));
  const std::uint64_t cause = is_sparse_ ? stand_ins_[event.cause] : event.cause;
  if (is_sparse_) stand_ins_.push_back(is_skipped ? cause : index);
  if (is_skipped) return;
  all_ = is_sparse_ ? all_ + 1 : index;
  is_over_ = event.time > focus_.time;
  if (is_full()) return;
  if (is_sparse_) packets_.add(event);
  events_.emplace_back(Kept{index, event}).event.cause = cause;
  if (!is_over_ && events_.size() > kKeptBeforeMax) drop_oldest();
}

void SpaceTime::add_state(std::uint64_t index, const sim::Node& node,
                          const std::vector<protocols::StateRow>& rows) {
  if (states_.size() <= node.id().value) states_.resize(node.id().value + 1);
  auto& components = latest_states_[node.id()];
  std::vector<StateLine>& own = components[node.component_name()] = {};
  for (const protocols::StateRow& row : rows) {
    const std::span cells(row.cells);
    const std::size_t settled = std::min<std::size_t>(row.settled, cells.size());
    own.push_back({row_name(node, row), joined(cells.first(settled), " "),
                   joined(cells.subspan(settled), " ")});
  }
  std::vector<StateLine> lines;
  for (const auto& [name, part] : components) lines.insert(lines.end(), part.begin(), part.end());
  std::deque<State>& states = states_[node.id().value];
  if (is_full() || (!states.empty() && states.back().lines == lines)) return;
  states.push_back({index, std::move(lines)});
}

void SpaceTime::add_clock(sim::Time now, const sim::Node& node) {
  const sim::Clock& clock = node.clock();
  const sim::Duration shown = clock.wall().time_since_epoch() - sim::Clock::kWallStart;
  clocks_.push_back({node.id(), now, shown, clock.is_frozen() ? -1'000'000 : clock.drift_ppm()});
}

void SpaceTime::add_cut(std::uint64_t index, const std::string& cut, const std::string& cut_label) {
  if (!is_full()) cuts_.push_back({index, cut, cut_label});
}

void SpaceTime::drop_oldest() {
  using enum sim::EventKind;
  const sim::TraceEvent& event = events_.front().event;
  if (event.node != sim::kNoNode) {
    if (before_.size() <= event.node.value) before_.resize(event.node.value + 1);
    Before& before = before_[event.node.value];
    if (event.kind == role) before.roles[component_of_role(event.label)] = event.label;
    if (event.kind == start || event.kind == resume) before.up = "";
    if (event.kind == crash) before = {{}, "down"};
    if (event.kind == pause) before.up = "paused";
  }
  events_.pop_front();
  while (!cuts_.empty() && cuts_.front().index < events_.front().index) cuts_.pop_front();
  for (std::deque<State>& states : states_) {
    while (states.size() > 1 && states[1].index <= events_.front().index) states.pop_front();
  }
}

// Returns the index in `events_` of the last drawn event up to the focus point. A client that
// records a response may send its next request at the same instant, so if a node is given, its
// first `emit` event at that instant is chosen.
std::size_t SpaceTime::focus_event_index() const {
  std::size_t position = 0;
  bool is_noted = false;
  for (std::size_t i = 0; i < events_.size() && events_[i].event.time <= focus_.time; ++i) {
    const auto& [index, event] = events_[i];
    if (!is_drawn(event.kind)) continue;
    const bool is_there = focus_.node == sim::kNoNode || event.node == focus_.node;
    if (focus_.event != 0 ? index > focus_.event : !is_there || is_noted) continue;
    position = i;
    is_noted = focus_.node != sim::kNoNode && event.time == focus_.time &&
               event.kind == sim::EventKind::emit;
  }
  return position;
}

const sim::TraceEvent* SpaceTime::focus_event() const {
  return events_.empty() ? nullptr : &events_[focus_event_index()].event;
}

std::vector<SpaceTime::Arrow> SpaceTime::last_arrows(std::size_t most) const {
  if (events_.empty()) return {};
  std::set<std::size_t> causes;  // Indices into `events_`, including the focus event.
  std::set<sim::NodeId> lanes;
  for (std::size_t position = focus_event_index(); causes.insert(position).second;) {
    const sim::TraceEvent& event = events_[position].event;
    lanes.insert(event.node);
    position = position_of(event.cause).value_or(position);
  }
  std::vector<Arrow> arrows;
  std::size_t others = 0;
  for (std::size_t i = *causes.rbegin() + 1; i-- > 0 && arrows.size() < most;) {
    const std::optional<Arrow> arrow = arrow_to(i);
    if (!arrow || !lanes.contains(arrow->from)) continue;
    if (!arrow->is_lost && !lanes.contains(arrow->to)) continue;
    if (causes.contains(i) || ++others <= (most + 1) / 2) arrows.push_back(*arrow);
  }
  std::ranges::reverse(arrows);
  if (!arrows.empty()) return arrows;
  for (std::size_t i = 0; i < events_.size() && arrows.size() < most; ++i) {
    if (const std::optional<Arrow> arrow = arrow_to(i)) arrows.push_back(*arrow);
  }
  return arrows;
}

// Returns the message delivered or dropped at `events_[place]`, if any. Messages from a node to
// itself are ignored.
std::optional<SpaceTime::Arrow> SpaceTime::arrow_to(std::size_t position) const {
  const sim::TraceEvent& event = events_[position].event;
  const std::optional<std::size_t> cause = position_of(event.cause);
  const bool is_lost = event.kind == sim::EventKind::drop;
  const bool is_end = is_lost || event.kind == sim::EventKind::deliver;
  if (!is_end || !cause || event.node == event.peer) return {};
  return Arrow{event.time, event.peer, event.node,
               std::string(event.payload ? event.payload.type().name : ""), is_lost};
}

std::string SpaceTime::data(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                            const RunResult& result) const {
  const sim::Time end = events_.empty() ? sim::Time{} : events_.back().event.time;
  const std::int64_t from = all_ == kept() ? 0 : nanoseconds(events_.front().event.time);
  Columns columns(result, packets_, from);
  // For each kept event, its 1-based row in the output or, if it is not drawn, the row of its
  // nearest drawn cause.
  std::vector<std::size_t> shown(events_.size());
  const std::size_t focus_index = events_.empty() ? 0 : focus_event_index();
  std::size_t count = 0, focus = 0;
  for (std::size_t i = 0; i < events_.size(); ++i) {
    const auto& [index, event] = events_[i];
    const std::optional<std::size_t> position = position_of(event.cause);
    const std::size_t cause = position ? shown[*position] : 0;
    shown[i] = cause;
    if (!is_drawn(event.kind)) continue;
    const bool is_damaged = position && differ(event, events_[*position].event);
    columns.add(index, event, cause == 0 ? 0 : count + 1 - cause, is_damaged);
    shown[i] = ++count;
    if (i <= focus_index) focus = count - 1;
  }
  Json out = {{"from", from}, {"to", nanoseconds(end)}, {"focus", focus}};
  out["hasFocus"] = focus_.time != sim::Time{};
  sim::Duration usual = usual_latency(scenario.network.latency);
  for (const sim::ZoneLatency& pair : scenario.network.zone_latencies) {
    usual = std::max(usual, usual_latency(pair.latency));
  }
  out["handshakes"] = is_sparse_ ? Json::array({"Syn", "SynAck", "Fin"}) : Json::array();
  out["usual"] = usual.count();
  out["roles"] = spec.vocabulary.roles.value_or(std::vector<std::string>());
  out["lanes"] = Json::array();
  for (std::size_t i = 0; i < result.node_names.size(); ++i) {
    const Before before = i < before_.size() ? before_[i] : Before{};
    const std::string& name = result.node_names[i];
    out["lanes"].push_back({{"name", name},
                            {"client", !is_node(scenario, name)},
                            {"role", join_components(before.roles, ", ")},
                            {"up", before.up}});
  }
  for (int kind = 0; kind <= static_cast<int>(sim::EventKind::step); ++kind) {
    out["kinds"].push_back(sim::kind_text(static_cast<sim::EventKind>(kind)));
  }
  out["operations"] = operations_of(scenario, result, from, nanoseconds(end));
  out["faults"] = faults_of(result, from, nanoseconds(end));
  out["states"] = Json::array();
  for (std::size_t node = 0; node < states_.size(); ++node) {
    for (const State& state : states_[node]) {
      out["states"].push_back(
          {node, state.index, columns.number_of(joined(state.lines, "\n", tab_separated))});
    }
  }
  out["clocks"] = Json::array();
  for (const ClockReading& clock : clocks_) {
    out["clocks"].push_back(
        {clock.node.value, nanoseconds(clock.at), clock.shown.count(), clock.drift_ppm});
  }
  out["cuts"] = Json::array();
  for (const CutPart& part : cuts_) {
    if (part.index > events_.back().index) break;
    out["cuts"].push_back(
        {part.index, columns.number_of(part.cut), columns.number_of(part.cut_label)});
  }
  columns.write(out);
  std::string text = Escaper().escape(out.dump(-1, ' ', false, Json::error_handler_t::replace));
  for (std::size_t at = 0; (at = text.find('<', at)) != std::string::npos;) {
    text.replace(at, 1, "\\u003c");
  }
  return text;
}

}  // namespace ordeal::tools
