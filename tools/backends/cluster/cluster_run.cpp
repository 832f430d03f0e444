#include "tools/backends/cluster/cluster_run.hpp"

#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <csignal>

#include "checkers/core/stop.hpp"
#include "sim/real/gateway.hpp"
#include "tools/backends/cluster/served_scenario.hpp"
#include "tools/backends/cluster/server_process.hpp"
#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/stop_signal.hpp"

namespace ordeal::tools {
namespace {

using sim::process::checked;

// Binds a free port without listening on it. A server can bind it too, but no outgoing connection
// gets it while that server is down.
Descriptor reserve_port(sim::real::Address& address) {
  Descriptor socket(checked(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "open a socket"));
  const int on = 1;
  ::setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  sockaddr_in bound{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof bound;
  checked(::bind(socket.number(), reinterpret_cast<sockaddr*>(&bound), size), "find a free port");
  ::getsockname(socket.number(), reinterpret_cast<sockaddr*>(&bound), &size);
  address = {"127.0.0.1", ntohs(bound.sin_port)};
  return socket;
}

class LocalCluster {
 public:
  LocalCluster(const Scenario& scenario, const protocols::ProtocolSpec& spec,
               const ClusterRunOptions& options)
      : scenario_(scenario),
        options_(options),
        config_(cluster_config_of(scenario)),
        proxy_spec_(spec) {
    if (spec.add_auxiliary_nodes) {
      throw sim::real::SetupError(sim::real::kOnlySimulated, spec.name + " has auxiliary nodes");
    }
    for (auto& peer : config_.peers) ports_.push_back(reserve_port(peer.address));
    const Status written =
        write_file_atomically(options.folder / "peers", peers_text(config_.peers));
    if (!written.ok())
      throw sim::real::SetupError(sim::real::kBadDataDirectory, written.error().message);
    proxy_spec_.properties = nullptr;  // They cannot see inside real processes.
    proxy_spec_.boot = [this](const protocols::Cluster& version, sim::NodeId) {
      return sim::runs<ServerProcess>(ServerProcess::Options{command_of(version), options_.folder,
                                                             &reactor_, options_.start_timeout,
                                                             options_.notices, &run_});
    };
  }

  RunResult run() {
    RunOptions options;
    options.seed = options_.seed;
    options.on_world = [this](sim::World* world) { world != nullptr ? attach(*world) : void(); };
    OngoingRun run(scenario_, proxy_spec_, options);
    run_ = &run;
    run.advance_to(sim::Time{});
    await_servers();
    start_clocks();
    RealTimeLoop loop(
        run, [this] { return reactor_->now(); }, [this] { wait(); });
    while (StopSignal::first() == 0 && loop.turn()) {
      for (const ServerProcess* server : servers()) server->update_cuts();
    }
    await_servers();  // A restart must succeed even if the workload ended first.
    // A signal that has ended the workload still leaves its history to be checked.
    const checkers::StopWhen stop([earlier = StopSignal::first()] {
      return StopSignal::first() != earlier || StopSignal::is_urgent();
    });
    RunResult result = loop.finish();
    loop.account_for_stall(result);
    return result;
  }

 private:
  void wait() {
    reactor_->wait();
    const sim::Duration elapsed = std::min(reactor_->now() - reactor_->world().now(), kStall);
    for (const ServerProcess* server : servers()) {
      if (!server->is_paused()) server->count_start_time(elapsed);
    }
  }

  std::vector<std::string> command_of(const protocols::Cluster& version) const {
    std::vector<std::string> command = options_.server_command;
    command.insert(command.end(), {"--peers", options_.folder / "peers", "--stack",
                                   std::to_string(config_.stack_size)});
    if (!scenario_.versions.empty()) command.emplace_back("--reconfigure");
    if (!version.variant.empty()) command.insert(command.end(), {"--variant", version.variant});
    for (const auto& [name, value] : version.settings)
      command.insert(command.end(), {"--setting", name + '=' + value});
    return command;
  }

  void attach(sim::World& world) {
    reactor_.emplace(world, std::nullopt);
    const auto first_client = static_cast<std::uint32_t>(config_.peers.size());
    sim::real::GatewayOptions options{
        proxy_spec_.name, {}, {first_client}, static_cast<std::uint32_t>(scenario_.clients.count)};
    options.logs_connections = false;
    for (const auto& peer : config_.peers) options.servers.push_back(peer.address);
    gateway_.emplace(*reactor_, std::move(options));
    world.watch_lifecycle([&world](sim::NodeId id) {
      if (const auto* server = world.node(id).program<ServerProcess>())
        server->signal(world.is_paused(id) ? SIGSTOP : SIGCONT);
    });
  }

  std::vector<const ServerProcess*> servers() {
    std::vector<const ServerProcess*> running;
    for (std::uint32_t id = 0; id < config_.peers.size(); ++id) {
      if (const auto* server = reactor_->world().node({id}).program<ServerProcess>())
        running.push_back(server);
    }
    return running;
  }

  // Waits until all running servers listen, or the World fails. Pauses are lifted meanwhile.
  void await_servers() {
    const std::vector<const ServerProcess*> running = servers();
    const auto signal_paused = [&](int signal) {
      for (const ServerProcess* server : running) {
        if (server->is_paused()) server->signal(signal);
      }
    };
    signal_paused(SIGCONT);
    while (!reactor_->world().failure() && StopSignal::first() == 0 &&
           std::ranges::any_of(running, &ServerProcess::is_starting)) {
      const sim::Duration before = sim::real::time_since_boot();
      reactor_->wait_for(std::chrono::milliseconds(100));
      const sim::Duration elapsed = std::min(sim::real::time_since_boot() - before, kStall);
      for (const ServerProcess* server : running) server->count_start_time(elapsed);
    }
    signal_paused(SIGSTOP);
  }

  // The scenario's time begins when all servers listen. Their clocks and the clients' then agree.
  void start_clocks() {
    const sim::World& world = reactor_->world();
    reactor_->start_clock();
    for (auto id = config_.peers.size(); id < world.node_count(); ++id)
      reactor_->correct_wall_clock({static_cast<std::uint32_t>(id)});
  }

  const Scenario& scenario_;
  const ClusterRunOptions& options_;
  protocols::runtime::ClusterConfig config_;
  protocols::ProtocolSpec proxy_spec_;
  std::vector<Descriptor> ports_;
  OngoingRun* run_ = nullptr;  // Set during run().
  std::optional<sim::real::Reactor> reactor_;
  std::optional<sim::real::Gateway> gateway_;
};

}  // namespace

ClusterRun run_cluster(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const ClusterRunOptions& options) {
  const StopSignal handlers;      // They also cover the checks and the teardown.
  std::signal(SIGQUIT, SIG_DFL);  // Ends a stuck run. The servers die with this process.
  if (!scenario.known_failures.empty())
    load_symbols();  // A known crash must not stall the clients.
  RunResult result = LocalCluster(scenario, spec, options).run();
  result.determinism = protocols::Determinism::nondeterministic;
  return {std::move(result), StopSignal::first()};
}

}  // namespace ordeal::tools
