#include "tools/commands/ui/frame_recorder.hpp"

#include <deque>
#include <map>
#include <nlohmann/json.hpp>
#include <tuple>

#include "sim/core/qualified_name.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/run/workload.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kEarlierItemsMax = 40;  // events and operations from before the stretch
// A message that was sent longer ago and has not arrived, e.g. at a paused node, is not drawn.
constexpr sim::Duration kFlightMax = std::chrono::seconds(5);

std::int64_t frame_time(sim::Time time) {
  return std::chrono::ceil<std::chrono::microseconds>(time.time_since_epoch()).count();
}

class FrameRecorder {
 public:
  FrameRecorder(const protocols::ProtocolSpec& spec, sim::Time begin)
      : spec_(spec), begin_(begin) {}

  void observe(sim::World& world) {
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

  void sample_states(sim::World& world, sim::Time at) {
    for (std::uint32_t id = 0; id < world.node_count(); ++id) {
      std::string text = world.node({id}).state_text(world.kernel().names());
      if (std::exchange(states_[{id}], text) != text) change(at, {id}, "state", text);
    }
  }

  void add(std::uint64_t index, const sim::TraceEvent& event) {
    using enum sim::EventKind;
    if (event.kind == send) return add_message(index, event);
    if (event.kind == deliver || event.kind == drop) return end_message(event);
    if (event.kind == start || event.kind == resume) change(event.time, event.node, "status", "up");
    if (event.kind == pause) change(event.time, event.node, "status", "paused");
    if (event.kind == crash) change(event.time, event.node, "status", "down");
    if (event.kind == role) add_role(event);
    if (event.kind == emit && event.payload.holds<Invoked>()) return add_operation(event);
    if (event.kind == emit && event.payload.holds<Completed>()) return end_operation(event);
    if (event.kind != role && event.kind != emit && event.kind != fault) return;
    events_.push_back(event);
    if (event.time <= begin_ && events_.size() > kEarlierItemsMax) events_.pop_front();
  }

  Json to_json(const std::vector<std::string>& node_names) const;

 private:
  using ChangedValue = std::variant<std::string, std::vector<protocols::StateRow>>;
  struct Change {
    sim::Time at;
    sim::NodeId node;
    std::string key;
    ChangedValue value;
  };
  struct Message {
    sim::TraceEvent sent;
    std::uint64_t number = 0;  // among those of its link and type
    std::optional<sim::Time> ended = {};
    std::string fate = {};
  };
  struct ClientOperation {
    sim::TraceEvent invoked;
    std::optional<sim::TraceEvent> completed = {};
  };

  void change(sim::Time at, sim::NodeId node, const std::string& key, ChangedValue value) {
    if (at >= begin_) return changes_.push_back({at, node, key, std::move(value)});
    initial_[{node, key}] = {at, node, key, std::move(value)};
  }

  void add_role(const sim::TraceEvent& event) {
    std::string text(sim::unqualified(event.label));
    const std::string component =
        event.label.substr(0, std::max(event.label.size() - text.size(), 1UL) - 1);
    if (!spec_.vocabulary.role_number.empty()) text += ' ' + std::to_string(event.detail);
    change(event.time, event.node, "role:" + component, text);
  }

  void add_message(std::uint64_t index, const sim::TraceEvent& event) {
    const std::uint64_t number = ++sent_[{event.node, event.peer, event.payload.type().name_hash}];
    if (event.time + kFlightMax >= begin_) messages_.emplace(index, Message{event, number});
  }

  void end_message(const sim::TraceEvent& event) {
    const auto message = messages_.find(event.cause);
    if (message == messages_.end() || message->second.ended) return;
    message->second.ended = event.time;
    message->second.fate = event.kind == sim::EventKind::drop ? event.label : "delivered";
    // A drop is shown for a while, because one at the sender takes no time.
    const sim::Duration shown =
        std::chrono::milliseconds(event.kind == sim::EventKind::drop ? 20 : 0);
    if (event.time + shown < begin_) messages_.erase(message);
  }

  void add_operation(const sim::TraceEvent& event) {
    operations_.push_back({event});
    if (event.time <= begin_ && operations_.size() > kEarlierItemsMax) operations_.pop_front();
  }

  void end_operation(const sim::TraceEvent& event) {
    const auto latest = std::find_if(operations_.rbegin(), operations_.rend(),
                                     [&](const ClientOperation& operation) {
                                       return operation.invoked.payload.get<Invoked>().process ==
                                              event.payload.get<Completed>().process;
                                     });
    if (latest != operations_.rend()) latest->completed = event;
  }

  static Json change_json(const Change& change, sim::NodeNames names);
  static Json message_json(const Message& message, sim::NodeNames names);
  static Json operation_json(const ClientOperation& operation, sim::NodeNames names);

  const protocols::ProtocolSpec& spec_;
  const sim::Time begin_;
  std::map<std::pair<sim::NodeId, std::string>, Change> initial_;
  std::vector<Change> changes_;
  std::map<sim::NodeId, std::string> states_;
  std::map<std::tuple<sim::NodeId, sim::NodeId, std::uint64_t>, std::uint64_t> sent_;
  std::map<std::uint64_t, Message> messages_;  // by the index of the send
  std::deque<sim::TraceEvent> events_;
  std::deque<ClientOperation> operations_;
};

Json FrameRecorder::change_json(const Change& change, sim::NodeNames names) {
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

Json FrameRecorder::message_json(const Message& message, sim::NodeNames names) {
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

Json FrameRecorder::operation_json(const ClientOperation& operation, sim::NodeNames names) {
  const auto& completed = operation.completed;
  return {{"client", names.of(operation.invoked.node)},
          {"operation", operation.invoked.payload.get<Invoked>().operation},
          {"invoked", frame_time(operation.invoked.time)},
          {"completed", completed ? Json(frame_time(completed->time)) : Json()},
          {"ending", completed ? completed->payload.get<Completed>().ending : ""}};
}

Json FrameRecorder::to_json(const std::vector<std::string>& node_names) const {
  const sim::NodeNames names{&node_names};
  Json changes = Json::array();
  Json messages = Json::array();
  Json events = Json::array();
  Json operations = Json::array();
  for (const auto& [key, change] : initial_) changes.push_back(change_json(change, names));
  for (const Change& change : changes_) changes.push_back(change_json(change, names));
  for (const auto& [index, message] : messages_) messages.push_back(message_json(message, names));
  for (const ClientOperation& operation : operations_)
    operations.push_back(operation_json(operation, names));
  for (const sim::TraceEvent& event : events_) {
    const bool is_role = event.kind == sim::EventKind::role;
    events.push_back({{"at", frame_time(event.time)},
                      {"node", event.node == sim::kNoNode ? "" : names.of(event.node)},
                      {"text", event.payload ? event.payload.text(names)
                                             : (is_role ? "becomes " : "") + event.label}});
  }
  return {
      {"changes", changes}, {"messages", messages}, {"events", events}, {"operations", operations}};
}

}  // namespace

Json record_frame(const Scenario& scenario, const protocols::ProtocolSpec& spec, sim::Time begin) {
  FrameRecorder recorder(spec, begin);
  sim::World* observed = nullptr;
  RunOptions options;
  options.seed = scenario.seeds.first;
  options.part = RunPart::trace;
  options.on_event = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
    recorder.add(index, event);
  };
  options.on_world = [&](sim::World* world) {
    world != nullptr ? recorder.observe(*world)
                     : recorder.sample_states(*observed, observed->now());
    observed = world;
  };
  const RunResult result = run_scenario(scenario, spec, options);
  Json frame = recorder.to_json(result.node_names);
  for (const std::string& name : result.node_names) {
    const bool is_server = std::ranges::count(scenario.nodes, name) != 0;
    const bool is_client =
        !is_server && name.size() > 1 && name[0] == 'c' && name[1] >= '1' && name[1] <= '9';
    if (is_server || is_client)
      frame["nodes"].push_back({{"name", name}, {"is_client", is_client}});
  }
  return frame;
}

}  // namespace ordeal::tools
