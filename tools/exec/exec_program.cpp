#include "tools/exec/exec_program.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <system_error>
#include <thread>
#include <utility>

#include "sim/world.hpp"
#include "tools/exec/topology.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;

constexpr const char* kHarness = "c0";  // sender of `init`
constexpr const char* kAlarms = "clock";
constexpr auto kInitTimeout = std::chrono::seconds(10);
constexpr auto kSettleTimeout = std::chrono::seconds(2);
constexpr auto kTick = milliseconds(1);  // poll interval while running in real time

std::string shortened(const std::string& line) {
  constexpr std::size_t kShownMax = 200;
  return line.size() <= kShownMax ? line : line.substr(0, kShownMax) + " ...";
}

// Returns advice for a program that failed to start with errno `error`.
std::string advice_on(const std::string& program, int error) {
  if (error == EACCES) return "the file must be executable: chmod +x FILE";
  std::string first_line;
  std::getline(std::ifstream(program), first_line);
  if (first_line.starts_with("#!")) {
    return "its #! line names " + first_line.substr(2) + ", which does not exist";
  }
  return "files are resolved relative to the scenario, programs through PATH";
}

}  // namespace

ExecProgram::ExecProgram(sim::Node& node, const ExecOptions& options)
    : node_(node), options_(options), log_(options.folder->log()) {}

// The 1 ns sleep lets all nodes launch their programs before any node waits for its own.
void ExecProgram::start() {
  for (const sim::NodeId node : options_.nodes) names_.push_back(node_.world().node(node).name());
  launch();
  node_.sleep(sim::Duration(1));
  const Json init = {
      {"type", "init"}, {"msg_id", 1}, {"node_id", node_.name()}, {"node_ids", names_}};
  deliver({kHarness, compact_json(init)});
  require_init_response();
  node_.after(kInitTimeout, [this] {
    if (is_initialised_) return;
    fail(NodeError::no_init_response, node_.name() + " did not answer init within 10 s",
         log_tail());
  });
}

void ExecProgram::launch() {
  if (!log().empty()) {
    const std::string line =
        "--- starts again at " + sim::seconds_text(node_.kernel().now().time_since_epoch()) + '\n';
    [[maybe_unused]] const auto written = ::write(log_.number(), line.data(), line.size());
  }
  const std::vector<std::string> variables = {
      "SIM_SEED=" + std::to_string(node_.kernel().seed()), "PYTHONHASHSEED=0",
      // Go's garbage collector sets timers unless it is triggered by the memory limit alone. With
      // spare processors, no goroutine has to wait for the scheduler's periodic check.
      "GOGC=off", "GOMEMLIMIT=256MiB", "GOMAXPROCS=4"};
  try {
    child_ = std::make_unique<ChildProcess>(options_.command, variables, log_.number(),
                                            options_.folder->path().string());
    if (node_.world().network().interrupts_senders()) child_->stop_at_output();
  } catch (const std::system_error& error) {
    fail(NodeError::ended, node_.name() + " cannot run its program: " + error.what(),
         {advice_on(options_.command.front(), error.code().value())});
  }
}

// Until the program has answered `init`, only responses are delivered, since it may call services
// while initializing. Other messages are queued.
void ExecProgram::on(const WireMessage& message, sim::NodeId /*from*/) {
  if (!child_) return;
  if (is_initialised_ || integer_field(Json::parse(message.body), "in_reply_to")) {
    deliver(message);
    if (!is_initialised_) require_init_response();
  } else {
    early_.push_back(message);
  }
}

void ExecProgram::deliver(const WireMessage& message) {
  child_->write_line(line_of(message, node_.name(), ++messages_written_));
  settle();
}

void ExecProgram::settle() {
  if (follows_real_time_) {
    activity_ = child_->sample(kTick / 4);
  } else {
    const auto settle_timeout = is_initialised_ ? kSettleTimeout : kInitTimeout;
    if (options_.time_mode == ExecOptions::TimeMode::lockstep)
      return wait_until_idle(settle_timeout);
    activity_ = settle_child(settle_timeout);
    if (options_.time_mode == ExecOptions::TimeMode::watched) wait_for_short_sleeps();
  }
  take_output();
  require_alive();
  if (follows_real_time_) return;
  const bool continues = options_.time_mode == ExecOptions::TimeMode::simulated
                             ? activity_ == Activity::busy
                             : activity_ != Activity::idle;
  if (!continues && options_.time_mode != ExecOptions::TimeMode::real) return;
  follows_real_time_ = true;
  node_.emit(BackgroundActivity{activity_ == Activity::sleeping ? "has a timer" : "is busy"});
  node_.spawn("real time", [this] { follow_real_time(); });
}

// Waits up to 30 ms for the program to become idle. Runtime threads take short sleeps that must not
// be mistaken for the program's own timers.
void ExecProgram::wait_for_short_sleeps() {
  constexpr int kShortSleep = 30;
  if (activity_ != Activity::sleeping) return;
  for (int i = 0; i < kShortSleep && activity_ != Activity::idle; ++i) {
    std::this_thread::sleep_for(milliseconds(1));
    activity_ = child_->sample({});
    take_output();
  }
}

Activity ExecProgram::settle_child(std::chrono::nanoseconds settle_timeout) {
  const bool is_lockstep = options_.time_mode == ExecOptions::TimeMode::lockstep;
  for (;;) {
    const Activity activity = is_lockstep ? child_->settle(settle_timeout, settle_timeout)
                                          : child_->settle(settle_timeout);
    if (!child_->has_stopped_at_output()) return activity;
    take_output();
  }
}

// Fails the run unless the program becomes idle. Background activity would behave differently on
// another machine or under load.
void ExecProgram::wait_until_idle(std::chrono::nanoseconds settle_timeout) {
  constexpr int kShortSleepsMax = 10;
  activity_ = settle_child(settle_timeout);
  for (int i = 0; i < kShortSleepsMax && activity_ == Activity::sleeping; ++i) {
    std::this_thread::sleep_for(milliseconds(1));
    activity_ = settle_child(settle_timeout);
  }
  take_output();
  require_alive();
  if (activity_ == Activity::idle) return;
  const std::string seen =
      activity_ == Activity::busy ? "it is still busy" : "it sleeps, or has a timer";
  fail(NodeError::never_waits, node_.name() + " did not read its next message: " + seen,
       {"Time is simulated, and stands still until a program waits for input.",
        "To do something later, send {\"type\": \"sleep\", \"ms\": 100} to \"clock\", as "
        "node.after does."});
}

// Advances virtual time in step with real time while the program is active on its own. If the host
// falls behind, virtual time catches up by at most 100 ms, which the program would see as a mere
// hiccup.
void ExecProgram::follow_real_time() {
  constexpr auto kMadeUpFor = milliseconds(100);
  using Clock = std::chrono::steady_clock;
  const auto lead = [this] {  // real time minus virtual time
    return Clock::now().time_since_epoch() - node_.kernel().now().time_since_epoch();
  };
  auto allowed = lead();
  while (activity_ != Activity::idle || options_.time_mode == ExecOptions::TimeMode::real) {
    node_.sleep(kTick);
    if (lead() < allowed) std::this_thread::sleep_for(allowed - lead());
    allowed = std::max(allowed, lead() - kMadeUpFor);
    activity_ = child_->sample({});
    take_output();
    require_alive();
  }
  follows_real_time_ = false;
}

void ExecProgram::take_output() {
  std::string line;
  while (child_->take_line(line)) {
    ++lines_read_;
    take_line(line);
  }
  if (!child_->has_stopped_at_output()) return;
  node_.sleep(sim::Duration(0));  // let a fault triggered by this message fire
  child_->resume();
}

void ExecProgram::take_line(const std::string& line) {
  const Json message = Json::parse(line, nullptr, false);
  const bool is_message = message.is_object() && message.contains("dest") &&
                          message["dest"].is_string() && message.contains("body") &&
                          message["body"].is_object();
  const bool has_type =
      is_message && message["body"].contains("type") && message["body"]["type"].is_string();
  if (has_type) return send(line, message);
  const std::string wanted = R"({"src": ")" + node_.name() +
                             R"(", "dest": "c1", "body": {"type": "...", "in_reply_to": 1}})";
  const std::string what = message.is_discarded() ? "that is not JSON"
                           : is_message           ? "whose body has no \"type\""
                                                  : "that is not a message";
  fail(NodeError::not_json,
       node_.name() + " wrote a line to its standard output " + what + " (line " +
           std::to_string(lines_read_) + ")",
       {shortened(line), "expected: " + wanted,
        "Standard output is the network. Logs go to standard error."});
}

void ExecProgram::send(const std::string& line, const Json& message) {
  const Json& body = message["body"];
  const std::string& destination = message["dest"].get_ref<const std::string&>();
  if (destination == kHarness) return on_init_response(body);
  if (destination == kAlarms) return set_timer(body);
  sent_before_init_ = true;
  sim::Node* receiver = node_.world().find(destination);
  if (receiver == nullptr) {
    std::string names;
    for (const std::string& node : names_) names += (names.empty() ? "" : ", ") + node;
    fail(NodeError::no_destination,
         node_.name() + " sent a message to \"" + destination + "\", which does not exist",
         {shortened(line), "valid destinations: " + names +
                               "; the clients c1, c2, ...; lin-kv, seq-kv, lww-kv, lin-tso"});
  }
  const auto source = message.find("src");
  const bool is_named = source != message.end() && source->is_string();
  node_.send(receiver->id(),
             to_payload(is_named ? source->get<std::string>() : node_.name(), body));
}

void ExecProgram::on_init_response(const Json& body) {
  if (is_initialised_ || integer_field(body, "in_reply_to") != 1) return;
  is_initialised_ = true;
  // Use a separate fiber, so that responses to the queued messages come after the output now being
  // processed.
  node_.spawn("early messages", [this] {
    if (!options_.topology.empty()) send_topology();
    for (const WireMessage& message : std::exchange(early_, {})) deliver(message);
  });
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
  node_.after(milliseconds(span), [this, response] { deliver(response); });
}

void ExecProgram::require_alive() {
  if (!child_->has_ended()) return;
  fail(NodeError::ended,
       "the program of " + node_.name() + " ended before the run did, with " +
           child_->exit_description(),
       log_tail());
}

void ExecProgram::require_init_response() {
  // The program can appear idle while a wrapper script locates the real interpreter, so retry for
  // up to 100 ms.
  for (int i = 0; i < 20 && !is_initialised_ && activity_ == Activity::idle; ++i) {
    std::this_thread::sleep_for(milliseconds(5));
    activity_ = child_->sample({});
    take_output();
  }
  if (is_initialised_ || sent_before_init_ || activity_ != Activity::idle) return;
  const std::string name = node_.name();
  const std::string wanted = "expected: " + (R"({"src": ")" + name) +
                             R"(", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 1}})";
  if (!child_->pending_output().empty()) {
    fail(NodeError::no_newline, name + " answered init, but did not end the line",
         {shortened(std::string(child_->pending_output())) + "   <- no newline"});
  }
  child_->close_input();
  child_->settle(milliseconds(500));
  std::string line;
  if (child_->take_line(line)) {
    fail(NodeError::not_flushed,
         name + " answered init only when its input was closed: its output is buffered",
         {shortened(line), "Flush after every message."});
  }
  fail(NodeError::no_init_response, name + " did not answer init and waits for more input",
       {wanted});
}

void ExecProgram::fail(NodeError error_kind, const std::string& title,
                       const std::vector<std::string>& details) {
  node_.kernel().fail(sim::FailureKind::program,
                      node_error_text(error_kind, title, details, options_.command));
  throw std::logic_error("a fiber continued after its run was aborted");
}

void ExecProgram::follow_pause(bool is_paused) const {
  if (!child_) return;
  if (!is_paused) {
    child_->resume();
  } else if (follows_real_time_) {
    child_->stop();
  }
}

std::string ExecProgram::log() const {
  constexpr off_t kLogBytesMax = off_t{1} << 20;
  struct stat status {};
  ::fstat(log_.number(), &status);
  const off_t begin = std::max<off_t>(status.st_size - kLogBytesMax, 0);
  std::string text(static_cast<std::size_t>(status.st_size - begin), '\0');
  const ssize_t size = ::pread(log_.number(), text.data(), text.size(), begin);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  return text;
}

std::vector<std::string> ExecProgram::log_tail() const {
  constexpr std::ptrdiff_t kLines = 12;
  std::istringstream log(this->log());
  std::vector<std::string> lines;
  for (std::string line; std::getline(log, line);) lines.push_back(shortened(line));
  if (std::ssize(lines) > kLines) lines.erase(lines.begin(), lines.end() - kLines);
  return lines;
}

}  // namespace ordeal::tools
