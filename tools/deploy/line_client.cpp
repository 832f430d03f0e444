#include "tools/deploy/line_client.hpp"

#include "sim/sync.hpp"
#include "tools/deploy/deployment_state.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/workload/line_protocol.hpp"
#include "tools/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using protocols::Outcome;

class LineClient final : public protocols::Client {
 public:
  LineClient(const protocols::Cluster& cluster, sim::Node& machine, sim::Duration timeout)
      : machine_(machine),
        state_(DeploymentState::of(cluster)),
        timeout_(timeout),
        changed_(machine) {
    const std::string& kind = cluster.settings.at(kWorkloadSetting);
    workload_ = Workload::default_value(kind);
    encoder_ = find_workload(kind)->make(workload_, 1);
  }
  ~LineClient() override {
    if (job_ != 0) state_->host(machine_).kill(job_);
  }

  void await_service() override {
    while (!state_->has_started()) machine_.sleep(std::chrono::milliseconds(10));
  }

  Outcome perform(const protocols::Operation& operation) override {
    await_service();
    if (job_ == 0 || status_) launch();
    if (!responses_.empty()) return Outcome::in_doubt("a line without a request: " + responses_[0]);
    checkers::HistoryBuilder history;
    const checkers::Invocation invocation = encoder_->invocation(history, operation);
    state_->host(machine_).write_input(job_,
                                       request_line(history, invocation, operation, "") + '\n');
    changed_.wait(timeout_, [this] { return !responses_.empty() || status_; });
    if (!responses_.empty()) {
      state_->has_client_responded = true;
      if (responses_.size() > 1) return Outcome::in_doubt("more than a line: " + responses_[0]);
      return parse_response(operation, invocation.function, std::exchange(responses_, {}).front());
    }
    if (!status_) return Outcome::in_doubt("timeout");
    machine_.sleep(std::chrono::milliseconds(100));  // Starting a program is expensive; back off.
    return Outcome::in_doubt("the client ended with " + status_->text());
  }

 private:
  void launch() {
    status_.reset();
    sim::process::Command command = state_->command(machine_, state_->deployment().client_command);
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
  std::shared_ptr<DeploymentState> state_;
  sim::Duration timeout_;
  Workload workload_;
  std::unique_ptr<Generator> encoder_;  // Only encodes operations.
  sim::Condition changed_;
  sim::process::JobId job_ = 0;
  std::optional<sim::process::ExitStatus> status_;  // Set once the program has ended.
  std::vector<std::string> responses_;
};

}  // namespace

std::unique_ptr<protocols::Client> make_line_client(const protocols::Cluster& cluster,
                                                    sim::Node& machine, int /*process*/,
                                                    const protocols::ClientOptions& options) {
  return std::make_unique<LineClient>(cluster, machine, options.timeout);
}

}  // namespace ordeal::tools
