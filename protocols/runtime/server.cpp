#include "protocols/runtime/server.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <csignal>
#include <iomanip>
#include <sstream>

#include "protocols/runtime/host.hpp"
#include "protocols/runtime/supervision.hpp"
#include "sim/log/log.hpp"
#include "sim/real/directory.hpp"
#include "sim/real/fatal_signals.hpp"
#include "sim/real/generations.hpp"

namespace ordeal::protocols::runtime {
namespace {

using sim::real::Severity;
using sim::real::write_log;

constexpr int kFailureExitCode = 3;
// Increase this whenever protocols/lib or a built-in protocol changes the meaning of stored bytes.
constexpr int kDataFormat = 4;
constexpr sim::Duration kShutdownTimeout = std::chrono::seconds(5);
constexpr sim::Duration kFlushTimeout = std::chrono::seconds(1);
constexpr sim::Duration kAnnouncementInterval = std::chrono::milliseconds(100);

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

// Throws unless only authenticated peers or local processes can connect, or the user has opted out.
void check_exposure(const ClusterConfig& config, const ServerOptions& options) {
  if (config.tls && options.is_insecure)
    throw SetupError(sim::real::kBadFlag, "--insecure has no effect with TLS; remove it");
  const auto peer = std::ranges::find(config.peers, options.node, &Peer::name);
  if (config.tls || peer == config.peers.end()) return;  // Host reports an unknown name.
  const Address address = options.listen.value_or(peer->address);
  if (address.is_loopback()) {
    if (options.is_insecure) write_log(Severity::warning, "--insecure has no effect on loopback");
  } else if (options.is_insecure) {
    write_log(Severity::warning, "without TLS, any process with network access to " +
                                     address.text() + " can read and change all data");
  } else {
    throw SetupError(sim::real::kCannotListen,
                     address.text() + " is not on loopback, and peers are not authenticated; add " +
                         "--cert, --key and --cacert or, on a trusted network, --insecure");
  }
}

void warn_about_variant(const ProtocolSpec& spec, const std::string& name) {
  const auto variant = std::ranges::find(spec.variants, name, &VariantSpec::name);
  if (variant == spec.variants.end()) return;
  const std::string rule(72, '*');
  for (const std::string& line :
       {rule,
        "DO NOT USE THIS SERVER FOR REAL DATA: it runs the deliberately broken variant " + name,
        variant->about, rule}) {
    write_log(Severity::warning, line);
  }
}

// Compares the fixed settings with those that `directory` has recorded, and records them. Another
// value could change a quorum, or make the program ignore its files.
void check_settings(sim::real::Directory& directory, const Settings& fixed, bool is_reconfiguring) {
  constexpr const char* kFile = ".settings";
  std::ostringstream text;
  for (const auto& [name, value] : fixed) text << name << ' ' << std::quoted(value) << '\n';
  std::optional<std::string> recorded;
  if (is_reconfiguring) {
    write_log(Severity::warning,
              "--reconfigure: settings are not compared with those of the peers and of earlier "
              "runs, and a change can lose acknowledged writes; remove the flag afterwards");
  } else {
    recorded = directory.read_metadata(
        kFile, "If the settings are unchanged, start once with --reconfigure");
  }
  std::istringstream in(recorded.value_or(""));
  for (std::string name, value; in >> name >> std::quoted(value);) {
    if (!fixed.contains(name) || fixed.at(name) == value) continue;
    throw SetupError(sim::real::kBadDataDirectory,
                     "data directory " + directory.path().string() +
                         ": it was written with the setting " + name + " = " + value + ", not " +
                         fixed.at(name) +
                         ". Restore the value. --reconfigure accepts the change, but acknowledged "
                         "writes may be lost");
  }
  if (recorded != text.str()) directory.write_metadata(kFile, text.str());
}

class Server {
 public:
  Server(const ProtocolSpec& spec, const ClusterConfig& config, const ServerOptions& options)
      : host_(spec, config, Host::Role::server, options.node, options.listen),
        directory_(host_.reactor(), options.data_directory, owner_of(spec, config, options.node),
                   kDataFormat),
        generations_(directory_, node_.id(), config.peers.size(), options.is_rejoining) {
    check_settings(directory_, fixed_settings(spec, config), config.is_reconfiguring);
    host_.reactor().catch_stop_signals();
    node_.disk().mount(directory_);
    node_.set_factory(spec.boot(host_.cluster(), node_.id()));
    const std::string unit =
        spec.vocabulary.role_number.empty() ? "" : ", " + spec.vocabulary.role_number + ' ';
    world_.watch_roles([unit](sim::Node& node) {
      write_log(Severity::info,
                "became " + node.role() +
                    (unit.empty() ? "" : unit + std::to_string(node.role_number())));
    });
    write_log(Severity::info, options.node + " of " + spec.name + " is listening on " +
                                  host_.address()->text() + (config.tls ? " with TLS" : "") +
                                  ", with its files in " + options.data_directory);
    warn_about_variant(spec, config.variant);
    if (options.is_supervised) supervisor_.emplace(host_);
  }
  // The program's destructor may use the directory and the gateway.
  ~Server() { world_.kill(node_.id()); }

  int run() {
    world_.start(node_.id());
    world_.run_until(world_.now());
    report_damage();  // Before a generation begins, so that a damaged directory stays as it is.
    generations_.begin();
    host_.gateway().check_directories(generations_);
    while (!should_stop() && host_.turn() && world_.is_up(node_.id())) {
      announce_position();
      log_unhandled();
      report_damage();
    }
    report_damage();
    if (!world_.failure()) shut_down();
    if (const auto& failure = world_.failure()) {
      write_log(Severity::error, failure->kind == sim::FailureKind::program
                                     ? failure->message
                                     : failure->reason() + " (fiber " + failure->fiber + ')');
      if (supervisor_) Supervisor::report(*failure);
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

  // Servers that exchange no messages, such as two followers, learn of writes only from this.
  void announce_position() {
    if (world_.now() >= next_announcement_ && host_.gateway().announce_position())
      next_announcement_ = world_.now() + kAnnouncementInterval;
  }

  void shut_down() {
    write_log(Severity::info, "shutting down");
    sim::real::Reactor& reactor = host_.reactor();
    world_.shut_down(node_.id());
    const sim::Time deadline = reactor.now() + kShutdownTimeout;
    while (world_.is_up(node_.id()) && reactor.now() < deadline && host_.turn())
      announce_position();
    if (world_.is_up(node_.id()) && !world_.failure())
      write_log(Severity::warning, "the program did not finish its shutdown within 5 s");
    world_.kill(node_.id());
    host_.gateway().announce_position();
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

  // Logs the files that the program repairs. Throws SetupError if a file has stopped it.
  void report_damage() {
    for (; damaged_ < world_.damaged_files().size(); ++damaged_) {
      const sim::DamagedFile& file = world_.damaged_files()[damaged_].second;
      const std::string text = "data directory " + directory_.path().string() + ": " + file.text();
      if (file.response == sim::DamageResponse::stop) {
        throw SetupError(sim::real::kBadDataDirectory,
                         text +
                             ". The file is unchanged. Restore it from a copy that has all "
                             "writes of this node, or keep the node down and move the data to a "
                             "new cluster; an older or empty directory can lose acknowledged "
                             "writes");
      }
      write_log(Severity::warning,
                text + "; repairing it from another copy. Do not move any file meanwhile");
    }
  }

  Host host_;
  sim::World& world_ = host_.world();
  sim::Node& node_ = host_.node();
  sim::real::Directory directory_;
  sim::real::Generations generations_;
  std::optional<Supervisor> supervisor_;
  sim::Time next_announcement_{};
  std::size_t unhandled_ = 0;  // The number that have been logged.
  std::size_t damaged_ = 0;    // Likewise.
};

}  // namespace

int serve(const ProtocolSpec& spec, const ClusterConfig& config, const ServerOptions& options) {
  std::signal(SIGPIPE, SIG_IGN);  // The reader of the log may go away.
  sim::real::log_fatal_signals();
  raise_descriptor_limit();
  check_exposure(config, options);
  try {
    return Server(spec, config, options).run();
  } catch (const std::system_error& error) {
    write_log(Severity::error, error.what());
    return kFailureExitCode;
  }
}

}  // namespace ordeal::protocols::runtime
