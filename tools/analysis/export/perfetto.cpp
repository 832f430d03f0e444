// Writes Chrome's Trace Event Format, which ui.perfetto.dev and chrome://tracing can open. Each
// machine is a process with two threads:
// - "events": all events that share a cause and a timestamp form one zero-length slice, such as a
//   message delivery with its effects nested inside. A flow arrow connects each send to the
//   message's delivery or drop.
// - "state": the roles of a node and the periods in which it is down or paused, or the operations
//   of a client.
//
// Faults, script steps and the run's failure are shown separately from the machines.

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/text/json_text.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/core/run/node_states.hpp"
#include "tools/core/run/workload.hpp"

namespace ordeal::tools {
namespace {

using sim::EventKind;

// Formats a time in microseconds, the unit of the format. Viewers accept three decimals, which
// preserves nanoseconds.
std::string microseconds(sim::Time time) {
  const std::int64_t ns = time.time_since_epoch().count();
  std::string fraction = std::to_string(ns % 1000);
  fraction.insert(0, 3 - fraction.size(), '0');
  return std::to_string(ns / 1000) + '.' + fraction;
}

std::string in_quotes(std::string_view text) {
  std::string out;
  checkers::add_json_text(out, text);
  return out;
}

// Returns the "args" member of a slice. The indices are the ones that `sim trace` uses:
//   {"event":193,"cause":192,"text":"Committed{through: 2, term: 1}"}
std::string args_json(std::uint64_t index, std::uint64_t cause, const std::string& text = {}) {
  std::string members = "\"event\":" + std::to_string(index);
  if (cause != 0) members += ",\"cause\":" + std::to_string(cause);
  if (!text.empty()) members += ",\"text\":" + in_quotes(text);
  return ",\"args\":{" + members + '}';
}

/// A row in the viewer. The thread IDs of machines differ from all process IDs, because viewers
/// follow Linux and treat a thread whose ID equals its process ID as the main thread.
struct Track {
  std::size_t process = 0;
  std::size_t thread = 0;
};

class TraceFile {
 public:
  explicit TraceFile(std::ostream& output) : output_(output) { output_ << "{\"traceEvents\":["; }
  ~TraceFile() { output_ << "\n]}\n"; }
  TraceFile(const TraceFile&) = delete;
  TraceFile& operator=(const TraceFile&) = delete;

  /// Writes one event. `more` holds additional JSON members, each preceded by a comma.
  void add(char phase, Track track, sim::Time time, std::string_view name,
           const std::string& more = {}) {
    output_ << (is_first_ ? "\n" : ",\n") << "{\"ph\":\"" << phase << "\",\"pid\":" << track.process
            << ",\"tid\":" << track.thread << ",\"ts\":" << microseconds(time);
    if (!name.empty()) output_ << ",\"name\":" << in_quotes(name);
    output_ << more << '}';
    is_first_ = false;
  }
  void name(const char* metadata, Track track, std::string_view name) {
    add('M', track, {}, metadata, ",\"args\":{\"name\":" + in_quotes(name) + '}');
  }
  /// Writes one end of a message's flow arrow, which binds to the latest slice on `track`.
  void arrow(char phase, Track track, sim::Time time, std::uint64_t sending) {
    add(phase, track, time, "message",
        ",\"cat\":\"message\",\"id\":" + std::to_string(sending) +
            (phase == 'f' ? ",\"bp\":\"e\"" : ""));
  }

 private:
  std::ostream& output_;
  bool is_first_ = true;
};

/// Converts the events of one machine into slices.
class Machine {
 public:
  /// `role_number` is the protocol's name for the number that accompanies a role, such as "term".
  Machine(TraceFile& file, Track events, Track state, const std::string& role_number,
          bool is_open_loop)
      : file_(file),
        events_(events),
        state_(state),
        role_number_(role_number),
        is_open_loop_(is_open_loop) {}

  void add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    switch (event.kind) {
      case EventKind::start:
      case EventKind::crash:
      case EventKind::pause:
      case EventKind::resume:
      case EventKind::role:
        return change_state(index, event);
      case EventKind::timer:
      case EventKind::wake:
        return go_on(index, event);
      case EventKind::deliver:
      case EventKind::drop:
      case EventKind::hold:
        return arrive(index, event, names);
      default:
        if (!operate(index, event)) act(index, event, names);
    }
  }

  void finish(sim::Time end) {
    end_slice();
    leave_states(end);
  }

 private:
  /// The steps that result from one cause at one instant.
  struct Slice {
    sim::Time time;
    std::vector<std::uint64_t> steps;
    std::string begin;  ///< Name for the slice, which is opened at the first visible event.
    bool is_open = false;
  };

  bool belongs(const sim::TraceEvent& event) const {
    return event.time == slice_.time &&
           std::ranges::find(slice_.steps, event.cause) != slice_.steps.end();
  }
  void begin_slice(std::uint64_t index, const sim::TraceEvent& event) {
    end_slice();
    slice_ = {event.time, {index}, std::string(sim::kind_text(event.kind)), false};
  }
  void end_slice() {
    if (slice_.is_open) file_.add('E', events_, slice_.time, "");
    slice_ = {};
  }
  void go_on(std::uint64_t index, const sim::TraceEvent& event) {
    if (!belongs(event)) return begin_slice(index, event);
    slice_.steps.push_back(index);
  }

  // Handles the delivery, drop or hold of a message.
  void arrive(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    begin_slice(index, event);
    std::string name = std::string(event.payload.type().name) + " from " + names.of(event.peer);
    if (event.kind == EventKind::drop) name += ": " + event.label;
    if (event.kind == EventKind::hold) name += ": held";
    file_.add('B', events_, event.time, name,
              args_json(index, event.cause, event.payload.text(names)));
    slice_.is_open = true;
    const bool is_over = event.kind != EventKind::hold && event.cause != 0;
    if (is_over) file_.arrow('f', events_, event.time, event.cause);
    if (event.kind != EventKind::deliver) end_slice();
  }

  void act(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    if (!belongs(event)) begin_slice(event.cause, event);
    if (!slice_.is_open) file_.add('B', events_, event.time, slice_.begin);
    slice_.is_open = true;
    const bool is_sending = event.kind == EventKind::send;
    std::string name(event.payload ? event.payload.type().name : sim::kind_text(event.kind));
    if (!event.label.empty()) name += ' ' + event.label;
    if (is_sending) name += " to " + names.of(event.peer);
    file_.add('X', events_, event.time, name,
              ",\"dur\":0" + args_json(index, event.cause, event.payload.text(names)));
    if (is_sending) file_.arrow('s', events_, event.time, index);
  }

  // Handles the invocation or completion of a client operation. Returns false for any other event.
  bool operate(std::uint64_t index, const sim::TraceEvent& event) {
    if (!event.payload) return false;
    if (is_open_loop_) return operate_concurrently(index, event);
    if (event.payload.holds<Invoked>()) {
      enter_state(index, event, event.payload.get<Invoked>().operation.text);
    } else if (event.payload.holds<Completed>()) {
      leave_state(event.time, ",\"args\":{\"ending\":" +
                                  in_quotes(event.payload.get<Completed>().ending) + '}');
    } else {
      return false;
    }
    return true;
  }

  // Operations that overlap on one node do not nest, so they are asynchronous slices.
  bool operate_concurrently(std::uint64_t index, const sim::TraceEvent& event) {
    const auto add_slice = [&](char phase, std::int64_t process, const std::string& text) {
      file_.add(phase, state_, event.time, "operation",
                ",\"cat\":\"operation\",\"id\":" + std::to_string(process) +
                    args_json(index, event.cause, text));
    };
    if (event.payload.holds<Invoked>()) {
      const Invoked& invoked = event.payload.get<Invoked>();
      add_slice('b', invoked.process.number, invoked.operation.text);
      return true;
    }
    if (!event.payload.holds<Completed>()) return false;
    const Completed& completed = event.payload.get<Completed>();
    add_slice('e', completed.process.number, completed.ending);
    return true;
  }

  void change_state(std::uint64_t index, const sim::TraceEvent& event) {
    if (event.kind == EventKind::pause) return enter_state(index, event, "paused");
    if (event.kind == EventKind::resume) return leave_state(event.time);
    leave_states(event.time);
    if (event.kind == EventKind::crash) enter_state(index, event, "down");
    if (event.kind != EventKind::role) return roles_.clear();
    roles_[component_of_role(event.label)] = event.label;
    enter_state(index, event, join_components(roles_, ", "),
                role_number_.empty() ? "" : role_number_ + ' ' + std::to_string(event.detail));
  }
  void enter_state(std::uint64_t index, const sim::TraceEvent& event, std::string_view name,
                   const std::string& text = {}) {
    file_.add('B', state_, event.time, name, args_json(index, event.cause, text));
    ++states_;
  }
  void leave_state(sim::Time time, const std::string& more = {}) {
    if (states_ == 0) return;
    file_.add('E', state_, time, "", more);
    --states_;
  }
  void leave_states(sim::Time time) {
    while (states_ > 0) leave_state(time);
  }

  TraceFile& file_;
  Track events_, state_;
  const std::string& role_number_;
  bool is_open_loop_;
  Slice slice_;
  ByComponent roles_;
  int states_ = 0;  // Nesting depth of open state slices.
};

void write_faults(const RunResult& result, sim::Time end, std::size_t process, TraceFile& file) {
  file.name("process_name", {process, process}, "faults");
  for (std::size_t i = 0; i < result.faults.size(); ++i) {
    const sim::FaultRecord& fault = result.faults[i];
    if (!fault.affected_any_node) continue;
    const std::string id = ",\"cat\":\"fault\",\"id\":" + std::to_string(i + 1);
    const Track track{process, process};
    file.add('b', track, fault.began, fault.text, id + args_json(fault.began_event, 0));
    file.add('e', track, fault.ended.value_or(end), fault.text, id);
  }
}

}  // namespace

void write_perfetto(const ExportedRun& run, std::ostream& output) {
  const std::vector<std::string>& names = run.result.node_names;
  const sim::Time end = sim::Time(run.result.simulated);
  TraceFile file(output);
  std::vector<Machine> machines;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::size_t process = i + 1;
    const Track events{process, names.size() + 2 * process};
    const Track state{process, events.thread + 1};
    file.name("process_name", events, names[i]);
    file.name("thread_name", events, "events");
    file.name("thread_name", state, "state");
    machines.emplace_back(file, events, state, run.result.cluster.role_number,
                          run.scenario.workload.arrivals.has_value());
  }
  const std::size_t world = names.size() + 1;
  write_faults(run.result, end, world, file);
  run.replay_events(
      [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames node_names) {
        if (event.node != sim::kNoNode) {
          machines[event.node.value].add(index, event, node_names);
        } else if (event.kind != EventKind::fault) {
          file.add('i', {world, world}, event.time, event.label,
                   ",\"s\":\"g\"" + args_json(index, event.cause));
        }
      });
  for (Machine& machine : machines) machine.finish(end);
}

}  // namespace ordeal::tools
