#include "tools/backends/servers/line_client.hpp"

#include "sim/process/ip_address.hpp"
#include "sim/sync.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/line_protocol.hpp"
#include "tools/core/workload/poll_offsets.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using protocols::Outcome;

constexpr sim::Duration kClientRestartDelay = std::chrono::milliseconds(100);

// Returns "db1:6379" for "10.0.0.1:6379", and any text that is no address of a node unchanged.
std::string with_node_name(std::string server, sim::World& world) {
  const std::string host = server.substr(0, server.find(':'));
  for (std::uint32_t id = 0; id < world.node_count() && !host.empty(); ++id) {
    if (sim::process::IpAddress::v4(sim::process::ip_address_of({id})).text() == host)
      return server.replace(0, host.size(), world.node({id}).name());
  }
  return server;
}

// Returns the text after `ok`, or nil. A suffix such as " @db1:6379" is not part of it, but free
// text may contain " @" too.
protocols::Value command_result(std::string line, const std::string& served_by,
                                const Deployment& deployment) {
  const auto is_named = [&](const NodeGroup& group) {
    const std::string host = served_by.substr(0, served_by.find(':'));
    return host == group.name || contains(group.nodes, host) || contains(group.aliases, host);
  };
  if (has_only_word_characters(served_by, "-_.:") &&
      (std::ranges::count(served_by, '.') == 3 || std::ranges::any_of(deployment.groups, is_named)))
    line.resize(line.rfind(" @"));
  const std::size_t begin = line.find_first_not_of(" \t", std::string_view("ok").size());
  return begin == std::string::npos ? protocols::Value() : line.substr(begin);
}

class LineClient final : public protocols::Client {
 public:
  LineClient(const protocols::Cluster& cluster, sim::Node& machine,
             protocols::ProcessNumber process, const protocols::ClientOptions& options,
             const ClientProgram& program)
      : machine_(machine),
        program_(program),
        state_(DeploymentState::of(cluster)),
        timeout_(options.timeout),
        has_text_values_(options.has_text_values),
        changed_(machine),
        arguments_(program.command) {
    const std::string& kind = state_->workload();
    workload_ = Workload::with_defaults(kind);
    encoder_ = find_workload(kind)->make(workload_, 1);
    const Arguments& urls = program.urls;
    if (urls.empty()) return;
    // As in `sim record`, a client moves on to the next URL after an indeterminate operation.
    const std::size_t clients = cluster.world.node_count() - state_->deployment().server_count();
    const auto index = static_cast<std::size_t>(process - 1);
    arguments_.push_back(std::to_string(process));
    arguments_.push_back(std::to_string(index % clients + index / clients));
    arguments_.insert(arguments_.end(), urls.begin(), urls.end());
  }
  ~LineClient() override {
    if (job_ != 0) state_->host(machine_).kill(job_);
  }

  void await_service() override {
    await_restart();
    while (!state_->admits_clients()) machine_.sleep(std::chrono::milliseconds(10));
  }

  Outcome perform(const protocols::Operation& requested) override {
    protocols::Operation operation = requested;
    poll_offsets_.seek(operation);
    Outcome outcome = exchange(operation);
    const bool is_ok = outcome.type == protocols::OutcomeType::ok;
    poll_offsets_.advance(operation, outcome);
    // A reason after `fail`, such as "connection refused", must not count as service.
    if (outcome.type == protocols::OutcomeType::fail) {
      outcome.is_refusal &=
          outcome.value || outcome.error.empty() || is_failed_precondition(outcome);
      if (outcome.error.empty()) outcome.error = "refused";
      // A program that fails at once must not get a request every few microseconds.
      if (!outcome.is_refusal) machine_.sleep(std::chrono::milliseconds(1));
    }
    state_->clients.has_succeeded |= is_ok;
    if (!is_ok) state_->clients.last_error = outcome.error;
    return outcome;
  }

 private:
  void await_restart() {
    const sim::Duration left = state_->clients.restart_at[machine_.id()] - machine_.world().now();
    if (left > sim::Duration::zero()) machine_.sleep(left);
  }

  Outcome exchange(const protocols::Operation& operation) {
    while (!state_->is_set_up()) await_service();
    if (job_ == 0 || status_) launch();
    if (!responses_.empty()) return Outcome::in_doubt("a line without a request: " + responses_[0]);
    checkers::HistoryBuilder history;
    const checkers::Invocation invocation = encoder_->invocation(history, operation);
    state_->host(machine_).write_input(job_, request_line(history, invocation, operation) + '\n');
    changed_.wait(timeout_, [this] { return !responses_.empty() || status_; });
    if (!responses_.empty()) {
      state_->clients.has_responded = true;
      if (responses_.size() > 1) return Outcome::in_doubt("more than a line: " + responses_[0]);
      const std::string line = std::exchange(responses_, {}).front();
      Outcome outcome = parse_response(operation, invocation.function, line, has_text_values_);
      if (state_->deployment().twin && outcome.type == protocols::OutcomeType::ok)
        outcome.result = command_result(line, outcome.served_by, state_->deployment());
      outcome.served_by = with_node_name(outcome.served_by, machine_.world());
      return outcome;
    }
    if (!status_) return Outcome::in_doubt("timeout");
    if (!program_.urls.empty() && status_->code == static_cast<int>(ExitCode::usage)) {
      state_->fail_to_start(machine_, "the built-in driver cannot run");
    }
    // Starting a program is expensive, so back off before the next operation. In an open loop that
    // would count as latency, and the arrivals limit the starts anyway.
    if (!state_->is_open_loop())
      state_->clients.restart_at[machine_.id()] = machine_.world().now() + kClientRestartDelay;
    return Outcome::in_doubt("the client ended with " + status_->text());
  }

  void launch() {
    await_restart();  // A set-up operation does not call await_service().
    status_.reset();
    sim::process::Command command = state_->command(machine_, arguments_, nullptr, &program_);
    command.has_input = true;
    command.on_output = [this, log = command.on_output, output = LineBuffer()](
                            int stream, std::string_view bytes) mutable {
      if (stream != 1) return log(stream, bytes);
      for (std::string& line : output.add(bytes)) responses_.push_back(std::move(line));
      changed_.notify_all();
    };
    command.on_exit = [this](sim::process::ExitStatus status) {
      status_ = status;
      changed_.notify_all();
    };
    if (job_ != 0) state_->host(machine_).kill(job_);
    job_ = state_->start(machine_, std::move(command));
  }

  sim::Node& machine_;
  const ClientProgram& program_;
  std::shared_ptr<DeploymentState> state_;
  sim::Duration timeout_;
  bool has_text_values_;
  Workload workload_;
  std::unique_ptr<Generator> encoder_;  // Only encodes operations.
  sim::Condition changed_;
  Arguments arguments_;
  PollOffsets poll_offsets_;
  sim::process::JobId job_ = 0;
  std::optional<sim::process::ExitStatus> status_;  // Set once the program has ended.
  std::vector<std::string> responses_;
};

}  // namespace

std::unique_ptr<protocols::Client> make_line_client(const protocols::Cluster& cluster,
                                                    sim::Node& machine,
                                                    protocols::ProcessNumber process,
                                                    const protocols::ClientOptions& options,
                                                    const ClientProgram& program) {
  return std::make_unique<LineClient>(cluster, machine, process, options, program);
}

}  // namespace ordeal::tools
