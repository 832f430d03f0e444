#include "protocols/runtime/server.hpp"

#include <sys/resource.h>

#include <csignal>

#include "protocols/runtime/host.hpp"
#include "protocols/runtime/supervision.hpp"
#include "sim/real/directory.hpp"
#include "sim/real/fatal_signals.hpp"
#include "sim/real/log.hpp"

namespace ordeal::protocols::runtime {
namespace {

using sim::real::Severity;
using sim::real::write_log;

constexpr int kFailureExitCode = 3;
constexpr sim::Duration kShutdownTimeout = std::chrono::seconds(5);
constexpr sim::Duration kFlushTimeout = std::chrono::seconds(1);

// Every connection and every file stays open.
void raise_descriptor_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

// Files may contain node ids, and a server with other peers would have another quorum.
std::string owner_of(const ProtocolSpec& spec, const ClusterConfig& config,
                     const std::string& node) {
  std::string owner = spec.name + " node " + node + " of the servers";
  for (const Peer& peer : config.peers) owner += ' ' + peer.name;
  return owner;
}

class Server {
 public:
  Server(const ProtocolSpec& spec, const ClusterConfig& config, const ServerOptions& options)
      : host_(spec, config, Host::Role::server, options.node, options.listen),
        directory_(host_.reactor(), options.data_directory, owner_of(spec, config, options.node)) {
    host_.reactor().catch_stop_signals();
    node_.disk().mount(directory_);
    node_.set_factory(spec.boot(host_.cluster(), node_.id()));
    const std::string unit = spec.role_number.empty() ? "" : ", " + spec.role_number + ' ';
    world_.watch_roles([unit](sim::Node& node) {
      write_log(Severity::info,
                "became " + node.role() +
                    (unit.empty() ? "" : unit + std::to_string(node.role_number())));
    });
    write_log(Severity::info, options.node + " of " + spec.name + " is listening on " +
                                  host_.address()->text() + ", with its files in " +
                                  options.data_directory);
    if (!config.variant.empty())
      write_log(Severity::warning, "this is the deliberately broken variant " + config.variant);
    if (options.is_supervised) supervisor_.emplace(host_);
  }
  // The program's destructor may use the directory and the gateway.
  ~Server() { world_.kill(node_.id()); }

  int run() {
    world_.start(node_.id());
    while (!should_stop() && host_.turn() && world_.is_up(node_.id())) log_unhandled();
    if (!world_.failure()) shut_down();
    if (const auto& failure = world_.failure()) {
      write_log(Severity::error, failure->kind == sim::FailureKind::program
                                     ? failure->message
                                     : failure->reason() + " (fiber " + failure->fiber + ')');
      return kFailureExitCode;
    }
    directory_.sync_all();
    write_log(Severity::info, "stopped");
    return 0;
  }

 private:
  bool should_stop() {
    return host_.reactor().stop_signal() != 0 || (supervisor_ && supervisor_->has_ended());
  }

  void shut_down() {
    write_log(Severity::info, "shutting down");
    sim::real::Reactor& reactor = host_.reactor();
    world_.shut_down(node_.id());
    const sim::Time deadline = reactor.now() + kShutdownTimeout;
    while (world_.is_up(node_.id()) && reactor.now() < deadline && host_.turn()) {
    }
    if (world_.is_up(node_.id()) && !world_.failure())
      write_log(Severity::warning, "the program did not finish its shutdown within 5 s");
    world_.kill(node_.id());
    const sim::Time end = reactor.now() + kFlushTimeout;
    while (host_.gateway().has_backlog() && reactor.now() < end && host_.turn()) {
    }
  }

  void log_unhandled() {
    for (; unhandled_ < world_.unhandled().size(); ++unhandled_) {
      write_log(Severity::warning, "the program has no handler for " +
                                       std::string(world_.unhandled()[unhandled_].message));
    }
  }

  Host host_;
  sim::World& world_ = host_.world();
  sim::Node& node_ = host_.node();
  sim::real::Directory directory_;
  std::optional<Supervisor> supervisor_;
  std::size_t unhandled_ = 0;  // The number that have been logged.
};

}  // namespace

int serve(const ProtocolSpec& spec, const ClusterConfig& config, const ServerOptions& options) {
  std::signal(SIGPIPE, SIG_IGN);  // The reader of the log may go away.
  sim::real::log_fatal_signals();
  raise_descriptor_limit();
  try {
    return Server(spec, config, options).run();
  } catch (const std::system_error& error) {
    write_log(Severity::error, error.what());
    return kFailureExitCode;
  }
}

}  // namespace ordeal::protocols::runtime
