#include "tools/commands/ui/frame_recorder.hpp"

#include <nlohmann/json.hpp>

#include "sim/core/qualified_name.hpp"
#include "sim/net/segment.hpp"
#include "tools/analysis/shrink/disk_losses.hpp"
#include "tools/backends/servers/deployment_control.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::process::LostChange;

constexpr std::size_t kEarlierItemsMax = 40;      // events and operations from before the stretch
constexpr std::size_t kEarlierLogLinesMax = 200;  // for each node
constexpr std::uint64_t kEventsPerTrim = 256;
// A message that was sent longer ago and has not arrived, e.g. at a paused node, is not drawn.
constexpr sim::Duration kFlightMax = std::chrono::seconds(5);

// A reset is kept, because it explains a failed request.
bool is_tcp_bookkeeping(const sim::Payload& message) {
  if (!message.holds<sim::Segment>()) return false;
  using enum sim::SegmentKind;
  const sim::SegmentKind kind = message.get<sim::Segment>().kind;
  return kind == syn || kind == syn_ack || kind == ack || kind == fin;
}

// A protocol's own events are shown with their fields, as in reports.
std::string frame_event_text(const sim::TraceEvent& event, sim::NodeNames names) {
  const sim::Payload& payload = event.payload;
  if (!payload) return (event.kind == sim::EventKind::role ? "becomes " : "") + event.label;
  if (payload.holds<StateReport>()) return payload.get<StateReport>().changes;
  if (payload.holds<ServerFailed>()) return payload.get<ServerFailed>().reason;
  return payload.text(names);
}

}  // namespace

void FrameRecorder::observe(sim::World& world) {
  if (spec_.diagrams.watch_states) {
    spec_.diagrams.watch_states(world, [this, &world](const sim::Node& node, auto rows) {
      change(world.now(), node.id(), "rows:" + node.component_name(), std::move(rows));
    });
  }
  // A program's state() is sampled whenever its node may have run.
  world.kernel().observe_slices(
      [this, &world, changed_at = sim::Time{}](const sim::Fiber*) mutable {
        if (world.now() >= begin_) sample_states(world, changed_at);
        changed_at = world.now();
        return true;
      });
}

void FrameRecorder::sample_states(sim::World& world, sim::Time at) {
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    std::string text = world.node({id}).state_text(world.kernel().names());
    if (std::exchange(states_[{id}], text) != text) change(at, {id}, "state", text);
  }
}

void FrameRecorder::add(std::uint64_t index, const sim::TraceEvent& event) {
  using enum sim::EventKind;
  if (index % kEventsPerTrim == 0) trim_lists();
  if (event.kind == send) return add_message(index, event);
  if (event.kind == deliver || event.kind == drop) return end_message(event);
  if (event.kind == start || event.kind == resume) change(event.time, event.node, "status", "up");
  if (event.kind == pause) change(event.time, event.node, "status", "paused");
  if (event.kind == crash) change(event.time, event.node, "status", "down");
  if (event.kind == crash) abandon_operations(event);
  if (event.kind == role) add_role(event);
  if (event.kind == emit && event.payload.holds<Invoked>()) return add_operation(event);
  if (event.kind == emit && event.payload.holds<Completed>()) return end_operation(event);
  if (event.kind == emit && (event.payload.holds<Log>() || event.payload.holds<ServerEvent>()))
    return logs_[event.node].push_back(event);
  if (event.kind == emit && event.payload.holds<sim::process::ThreadPause>()) return;  // too many
  if (event.kind == emit && event.payload.holds<LostChange>()) return add_loss(event);
  if (event.kind == role || event.kind == emit || event.kind == fault || event.kind == failure)
    events_.push_back(event);
}

void FrameRecorder::forget_before(sim::Time time) {
  begin_ = std::max(begin_, time);
  for (Change& old : std::exchange(changes_, {}))
    change(old.at, old.node, old.key, std::move(old.value));
  std::erase_if(messages_, [this](const auto& entry) { return is_over(entry.second); });
  trim_lists();
}

void FrameRecorder::trim_lists() {
  const auto trim = [this](auto& items, std::size_t kept, auto event_of) {
    while (items.size() > kept && std::invoke(event_of, items[kept]).time <= begin_)
      items.pop_front();
  };
  trim(events_, kEarlierItemsMax, std::identity());
  trim(operations_, kEarlierItemsMax, &ClientOperation::invoked);
  for (auto& [node, lines] : logs_) trim(lines, kEarlierLogLinesMax, std::identity());
}

void FrameRecorder::change(sim::Time at, sim::NodeId node, const std::string& key,
                           ChangedValue value) {
  if (at >= begin_) return changes_.push_back({at, node, key, std::move(value)});
  initial_[{node, key}] = {at, node, key, std::move(value)};
}

void FrameRecorder::add_role(const sim::TraceEvent& event) {
  std::string text(sim::unqualified(event.label));
  const std::string component =
      event.label.substr(0, std::max(event.label.size() - text.size(), 1UL) - 1);
  if (!spec_.vocabulary.role_number.empty()) text += ' ' + std::to_string(event.detail);
  change(event.time, event.node, "role:" + component, text);
}

void FrameRecorder::add_loss(const sim::TraceEvent& event) {
  std::vector<sim::Payload>& losses = losses_[{event.node, event.time}];
  if (losses.empty()) events_.push_back(event);
  losses.push_back(event.payload);
}

void FrameRecorder::add_message(std::uint64_t index, const sim::TraceEvent& event) {
  if (is_tcp_bookkeeping(event.payload)) return;
  add_contact(event);
  const std::uint64_t number = ++sent_[{event.node, event.peer, event.payload.type().name_hash}];
  if (event.time + kFlightMax >= begin_) messages_.emplace(index, Message{event, number});
}

void FrameRecorder::end_message(const sim::TraceEvent& event) {
  const auto message = messages_.find(event.cause);
  if (message == messages_.end() || message->second.ended) return;
  message->second.ended = event.time;
  message->second.fate = event.kind == sim::EventKind::drop ? event.label : "delivered";
  if (is_over(message->second)) messages_.erase(message);
}

bool FrameRecorder::is_over(const Message& message) const {
  // A drop is shown for a while, because one at the sender takes no time.
  const std::chrono::milliseconds shown(message.fate == "delivered" ? 0 : 20);
  return message.sent.time + kFlightMax < begin_ ||
         (message.ended && *message.ended + shown < begin_);
}

void FrameRecorder::choose_server(sim::NodeId client, sim::Time at, const std::string& server) {
  chosen_servers_[{client, at}] = server;
}

void FrameRecorder::add_operation(const sim::TraceEvent& event) {
  operations_.push_back({event});
  const auto chosen = chosen_servers_.find({event.node, event.time});
  if (chosen != chosen_servers_.end()) operations_.back().through = chosen->second;
}

void FrameRecorder::add_contact(const sim::TraceEvent& send) {
  const auto chosen = chosen_servers_.lower_bound({send.node, sim::Time{}});
  if (chosen == chosen_servers_.end() || chosen->first.first != send.node) return;
  for (ClientOperation& operation : operations_) {
    if (operation.invoked.node == send.node && !operation.completed && !operation.through.empty())
      operation.first_sent.try_emplace(send.peer, send.time);
  }
}

void FrameRecorder::end_operation(const sim::TraceEvent& event) {
  const auto latest =
      std::find_if(operations_.rbegin(), operations_.rend(), [&](const ClientOperation& operation) {
        return operation.invoked.payload.get<Invoked>().process ==
               event.payload.get<Completed>().process;
      });
  if (latest == operations_.rend()) return;
  latest->completed = event.time;
  latest->ending = event.payload.get<Completed>().ending;
}

// A client that crashes emits no completion, but is free again after its restart.
void FrameRecorder::abandon_operations(const sim::TraceEvent& crash) {
  for (ClientOperation& operation : operations_) {
    if (operation.invoked.node != crash.node || operation.completed) continue;
    operation.completed = crash.time;
    operation.ending = "info: the client crashed";
  }
}

std::int64_t FrameRecorder::frame_time(sim::Time time) const {
  return std::chrono::ceil<std::chrono::microseconds>(time - origin_).count();
}

Json FrameRecorder::change_json(const Change& change, sim::NodeNames names) const {
  Json value = Json::array();
  if (const auto* text = std::get_if<std::string>(&change.value)) {
    value = *text;
  } else {
    for (const protocols::StateRow& row : std::get<1>(change.value))
      value.push_back({{"name", row.name}, {"cells", row.cells}, {"settled", row.settled}});
  }
  return {{"at", frame_time(change.at)},
          {"node", names.of(change.node)},
          {"key", change.key},
          {"value", value}};
}

// Describes a power cut in a few lines, so that its losses do not displace all other events.
std::vector<std::string> FrameRecorder::loss_lines(const sim::TraceEvent& first,
                                                   sim::NodeNames names) const {
  constexpr std::size_t kLossLinesMax = 4;
  const std::string node = names.of(first.node);
  DiskLosses losses;
  for (const sim::Payload& loss : losses_.at({first.node, first.time}))
    losses.listed.push_back({.node = node, .cut_at = first.time, .change = loss.get<LostChange>()});
  std::vector<std::string> lines;
  for (const LossSummary& summary : loss_summaries(losses)) lines.push_back(summary.loss);
  if (const std::size_t count = lines.size(); count > kLossLinesMax) {
    lines.erase(lines.begin(), lines.end() - kLossLinesMax);
    lines.front() = node + " lost " + counted(count - kLossLinesMax + 1, "other unsynced change");
  }
  return lines;
}

Json FrameRecorder::events_json(sim::NodeNames names) const {
  Json events = Json::array();
  for (const sim::TraceEvent& event : events_) {
    const auto append = [&](const std::string& node, const std::string& text) {
      events.push_back({{"at", frame_time(event.time)}, {"node", node}, {"text", text}});
    };
    if (event.payload && event.payload.holds<LostChange>()) {
      for (const std::string& line : loss_lines(event, names)) append("", line);
    } else {
      append(event.node == sim::kNoNode ? "" : names.of(event.node),
             frame_event_text(event, names));
    }
  }
  return events;
}

Json FrameRecorder::message_json(const Message& message, sim::NodeNames names) const {
  const std::string from = names.of(message.sent.node);
  const std::string to = names.of(message.sent.peer);
  const std::string type(message.sent.payload.type().name);
  return {
      {"decision", "net/" + from + '>' + to + '/' + type + '/' + std::to_string(message.number)},
      {"from", from},
      {"to", to},
      {"type", type},
      {"text", message.sent.payload.text(names)},
      {"sent", frame_time(message.sent.time)},
      {"ended", message.ended ? Json(frame_time(*message.ended)) : Json()},
      {"fate", message.fate}};
}

Json FrameRecorder::operation_json(const ClientOperation& operation, sim::NodeNames names) const {
  const auto& completed = operation.completed;
  Json contacted = Json::array();
  for (const auto& [node, at] : operation.first_sent)
    contacted.push_back({{"at", frame_time(at)}, {"node", names.of(node)}});
  const Invoked& invoked = operation.invoked.payload.get<Invoked>();
  const std::string client = names.of(operation.invoked.node);
  return {{"client", client},
          {"process", checkers::extra_process_name(client, invoked.process.session)},
          {"operation", invoked.operation.text},
          {"invoked", frame_time(operation.invoked.time)},
          {"completed", completed ? Json(frame_time(*completed)) : Json()},
          {"ending", operation.ending},
          {"through", operation.through},
          {"contacted", std::move(contacted)}};
}

Json FrameRecorder::to_json(sim::NodeNames names) const {
  Json changes = Json::array();
  Json messages = Json::array();
  Json operations = Json::array();
  for (const auto& [key, change] : initial_) changes.push_back(change_json(change, names));
  for (const Change& change : changes_) changes.push_back(change_json(change, names));
  for (const auto& [index, message] : messages_) messages.push_back(message_json(message, names));
  for (const ClientOperation& operation : operations_)
    operations.push_back(operation_json(operation, names));
  Json logs = Json::array();
  for (const auto& [node, lines] : logs_) {
    for (const sim::TraceEvent& line : lines)
      logs.push_back(
          {{"at", frame_time(line.time)},
           {"node", names.of(node)},
           {"text", line.payload.holds<Log>() ? line.payload.get<Log>().line
                                              : line.payload.get<ServerEvent>().line()}});
  }
  return {{"changes", std::move(changes)},
          {"messages", std::move(messages)},
          {"events", events_json(names)},
          {"logs", std::move(logs)},
          {"operations", std::move(operations)}};
}

}  // namespace ordeal::tools
