#include "tools/backends/maelstrom/exec_program.hpp"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <utility>

#include "sim/world.hpp"
#include "tools/backends/maelstrom/services.hpp"
#include "tools/backends/maelstrom/topology.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kHarness = "c0";  // sender of `init`
constexpr const char* kAlarms = "clock";
constexpr const char* kObserver = "observer";
constexpr std::int64_t kNotSupported = 10;  // Maelstrom's error code
// Node libraries number their requests from the msg_id of `init` on, so that a late response to an
// earlier process matches none of them.
constexpr std::int64_t kIdsPerProcess = 1'000'000;

std::string excerpt(const std::string& line) {
  constexpr std::size_t kShownMax = 200;
  return line.size() <= kShownMax ? line : line.substr(0, kShownMax) + " ...";
}

// A fiber cannot kill its own node.
void restart_at_once(sim::Node& node) {
  node.kernel().at(node.kernel().now(), [&world = node.world(), id = node.id()] {
    if (!world.is_up(id)) return;
    world.kill(id);
    world.start(id);
  });
}

// Returns advice for a program that failed to start with errno `error`.
std::string advice_on(const std::string& program, int error) {
  if (error == EACCES) return "the file must be executable: chmod +x FILE";
  char start[256] = {};
  if (is_host_file(program)) std::ifstream(program).getline(start, sizeof start);
  const std::string first_line = start;
  if (first_line.starts_with("#!")) {
    return "its #! line names " + first_line.substr(2) + ", which does not exist";
  }
  return "files are resolved relative to the scenario, programs through PATH";
}

}  // namespace

ExecProgram::ExecProgram(sim::Node& node, const ExecOptions& options)
    : node_(node), options_(options), log_(options.state->logs[node.id()]) {
  for (const sim::NodeId id : options_.nodes) names_.push_back(node_.world().node(id).name());
}

// The 1 ns sleep lets all nodes launch their programs before any node waits for its own.
void ExecProgram::start() {
  if (!log_.text().empty()) {
    log_.append("--- starts again at " + instant_text(node_.kernel().now()) + '\n');
  }
  session_ = {};
  options_.state->exited.erase(node_.id());
  try {
    launch();
  } catch (const std::system_error& error) {
    fail(NodeError::ended,
         node_.name() + " cannot run its program: " + options_.command.front() + ": " +
             error.code().message(),
         {advice_on(options_.command.front(), error.code().value())});
  }
  ++launches_;
  session_.init_id += options_.state->launches[node_.id()]++ * kIdsPerProcess;
  node_.sleep(sim::Duration(1));
  const Json init = {{"type", "init"},
                     {"msg_id", session_.init_id},
                     {"node_id", node_.name()},
                     {"node_ids", names_}};
  deliver({kHarness, compact_json(init)});
  watch_init();
}

// Until the program has answered `init`, only responses are delivered, since it may call services
// while initializing. Other messages are queued. So are the responses that arrive before `init` has
// been written, which were meant for an earlier process.
void ExecProgram::on(const WireMessage& message, sim::NodeId /*from*/) {
  if (launches_ == 0 || options_.state->exited.contains(node_.id())) return;
  if (const auto& observe = options_.state->on_message) {
    observe(node_, message.source, Json::parse(message.body), false);
  }
  if (is_initialised() ||
      (session_.messages_written > 0 && integer_field(Json::parse(message.body), "in_reply_to"))) {
    deliver(message);
  } else {
    session_.early.push_back(message);
  }
}

void ExecProgram::deliver(const WireMessage& message) {
  std::optional<std::int64_t> time_ns;
  if (options_.time_mode == ExecOptions::TimeMode::lockstep)
    time_ns = node_.clock().monotonic().count();
  write_line(line_of(message, node_.name(), ++session_.messages_written, time_ns));
}

void ExecProgram::take_line(const std::string& line) {
  block_if_exited();
  ++session_.lines_read;
  const Json message = Json::parse(line, nullptr, false);
  const bool is_message = message.is_object() && message.contains("dest") &&
                          message["dest"].is_string() && message.contains("body") &&
                          message["body"].is_object();
  const bool has_type =
      is_message && message["body"].contains("type") && message["body"]["type"].is_string();
  if (has_type) return send(line, message);
  const std::string wanted = R"({"src": ")" + node_.name() +
                             R"(", "dest": "c1", "body": {"type": "...", "in_reply_to": 1}})";
  const std::string defect = message.is_discarded() ? "that is not JSON"
                             : is_message           ? "whose body has no \"type\""
                                                    : "that is not a message";
  fail(NodeError::not_json,
       node_.name() + " wrote a line to its standard output " + defect + " (line " +
           std::to_string(session_.lines_read) + ")",
       {excerpt(line), "expected: " + wanted,
        "Standard output is the network. Logs go to standard error."});
}

void ExecProgram::send(const std::string& line, const Json& message) {
  const Json& body = message["body"];
  const std::string& destination = message["dest"].get_ref<const std::string&>();
  if (body["type"] == "error" && integer_field(body, "code") == kNotSupported) {
    const Json text = body.value("text", Json("not supported"));
    options_.state
        ->unsupported[excerpt(text.is_string() ? text.get<std::string>() : compact_json(text))]
        .insert(node_.name());
    if (destination == kObserver) return;
  }
  if (destination == kObserver) return on_report(line, body);
  if (destination == kHarness) return on_init_response(body);
  if (destination == kAlarms) return set_timer(body);
  sim::Node* receiver = node_.world().find(destination);
  if (receiver == nullptr) {
    std::vector<std::string> services(service_names().begin(), service_names().end());
    std::erase_if(services, [&](const std::string& name) { return !node_.world().find(name); });
    const std::string names = comma_list(names_) + "; the clients c1, c2, ..." +
                              (services.empty() ? "" : "; " + comma_list(services));
    const bool is_service = std::ranges::contains(service_names(), destination);
    fail(NodeError::no_destination,
         node_.name() + " sent a message to \"" + destination + "\", which " +
             (is_service ? "this scenario does not offer" : "does not exist"),
         {excerpt(line), "valid destinations: " + names});
  }
  if (options_.state->on_message) options_.state->on_message(node_, destination, body, true);
  const auto source = message.find("src");
  const bool is_named = source != message.end() && source->is_string();
  node_.send(receiver->id(),
             to_payload(is_named ? source->get<std::string>() : node_.name(), body));
}

void ExecProgram::on_init_response(const Json& body) {
  const auto request = integer_field(body, "in_reply_to");
  if (session_.is_initialised || (request != session_.init_id && request != 1)) return;
  session_.is_initialised = true;
  on_initialised();
  // Use a separate fiber, so that responses to the queued messages come after the output now being
  // processed.
  node_.spawn("early messages", [this] {
    if (!options_.topology.empty()) send_topology();
    for (const WireMessage& message : std::exchange(session_.early, {})) deliver(message);
  });
}

void ExecProgram::on_report(const std::string& line, const Json& body) {
  ReportedState& state = options_.state->reported[node_.id()];
  if (!std::exchange(session_.has_reported, true)) state = {};
  StateReport report;
  std::string error;
  try {
    if (body["type"] != "state") throw std::invalid_argument(R"(its "type" must be "state")");
    report.changes = state.apply(body);
  } catch (const std::invalid_argument& invalid) {
    error = invalid.what();
  }
  if (!error.empty()) {
    fail(NodeError::invalid_report, node_.name() + " reported an invalid state: " + error,
         {excerpt(line)});
  }
  if (!state.role.empty() && (state.role != node_.role() || state.term != node_.role_number())) {
    node_.take_role(state.role, state.term);
  }
  node_.emit(report);
}

void ExecProgram::send_topology() {
  const Json message = {
      {"type", "topology"}, {"msg_id", 2}, {"topology", topology_of(options_.topology, names_)}};
  deliver({kHarness, compact_json(message)});
}

// Handles {"type": "sleep", "ms": 100} by replying after that much simulated time on this node.
// This gives programs timers that take no real time.
void ExecProgram::set_timer(const Json& body) {
  const std::int64_t span = std::max<std::int64_t>(integer_field(body, "ms").value_or(0), 0);
  const WireMessage response = {kAlarms, compact_json(response_to(body, "sleep_ok"))};
  node_.after(std::chrono::milliseconds(span), [this, response, launch = launches_] {
    if (launch == launches_) deliver(response);
  });
}

void ExecProgram::fail_silent() {
  const std::string name = node_.name();
  if (!partial_line().empty()) {
    fail(NodeError::no_newline, name + " answered init, but did not end the line",
         {excerpt(std::string(partial_line())) + "   <- no newline"});
  }
  if (const std::optional<std::string> line = close_input()) {
    fail(NodeError::not_flushed,
         name + " answered init only when its input was closed: its output is buffered",
         {excerpt(*line), "Flush after every message."});
  }
  fail(NodeError::no_init_response, name + " did not answer init and waits for more input",
       {"expected: " + (R"({"src": ")" + name) +
        R"(", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 1}})"});
}

void ExecProgram::fail_init_timeout() {
  fail(NodeError::no_init_response, node_.name() + " did not answer init within 10 s", log_tail());
}

void ExecProgram::fail_ended(const std::string& exit_description, const ExitCause& cause,
                             const std::vector<std::string>& advice) {
  fail_with_log("ended before the run did, with " + exit_description,
                "ended with " + exit_description, cause, advice);
}

void ExecProgram::fail_child(const std::string& event, const ExitCause& cause,
                             const std::vector<std::string>& advice) {
  fail_with_log(event, event, cause, advice);
}

// After a known exit, any further error of this incarnation is a consequence.
void ExecProgram::block_if_exited() {
  if (!options_.state->exited.contains(node_.id())) return;
  for (;;) node_.sleep(std::chrono::hours(1));
}

// Shows the end of the log, which then gets `event` as its last line.
void ExecProgram::fail_with_log(const std::string& title, const std::string& event,
                                const ExitCause& cause, const std::vector<std::string>& advice) {
  block_if_exited();
  std::vector<std::string> details = log_tail();
  details.insert(details.end(), advice.begin(), advice.end());
  log_.append("--- " + event + '\n');
  const sim::FailureMessage message = node_error_text(
      NodeError::ended, "the program of " + node_.name() + ' ' + title, details, options_.command);
  const sim::Failure failure = failure_of_exit(node_.kernel(), message, "", cause);
  options_.state->exited.insert(node_.id());
  const AfterExit next = options_.state->known_exits->decide(node_.id(), failure, true);
  if (next == AfterExit::restart) restart_at_once(node_);
  if (next != AfterExit::fail) block_if_exited();
  fail_at_exit(node_.kernel(), message, "", cause);
  throw std::logic_error("a fiber continued after its run was aborted");
}

void ExecProgram::fail_not_reading(const std::string& observation,
                                   const std::vector<std::string>& advice) {
  fail(NodeError::never_waits, node_.name() + " did not read its next message: " + observation,
       advice);
}

void ExecProgram::fail(NodeError error_kind, const std::string& title,
                       const std::vector<std::string>& details) {
  block_if_exited();
  node_.kernel().fail(sim::FailureKind::program,
                      node_error_text(error_kind, title, details, options_.command));
  throw std::logic_error("a fiber continued after its run was aborted");
}

std::vector<std::string> ExecProgram::log_tail() const {
  constexpr std::ptrdiff_t kLines = 12;
  std::istringstream log(log_.text());
  std::vector<std::string> lines;
  for (std::string line; std::getline(log, line);) lines.push_back(excerpt(line));
  if (std::ssize(lines) > kLines) lines.erase(lines.begin(), lines.end() - kLines);
  return lines;
}

}  // namespace ordeal::tools
