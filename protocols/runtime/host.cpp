#include "protocols/runtime/host.hpp"

#include <limits>

namespace ordeal::protocols::runtime {
namespace {

// A process that is this late was suspended or starved, and is treated as a paused node.
constexpr sim::Duration kLatenessMax = std::chrono::milliseconds(20);

sim::WorldOptions real_world_options(const ClusterConfig& config) {
  sim::WorldOptions options;
  options.seed = sim::real::random_bits();
  options.network.fifo = true;
  options.limits.events_max = std::numeric_limits<std::uint64_t>::max();
  options.stack_size = config.stack_size;
  return options;
}

sim::Node& find_node(sim::World& world, const ClusterConfig& config, Host::Role role,
                     const std::string& name) {
  sim::Node* node = world.find(name);
  const bool is_server = role == Host::Role::server;
  if (node != nullptr && (node->id().value < config.peers.size()) == is_server) return *node;
  std::string servers;
  for (const Peer& peer : config.peers) servers += (servers.empty() ? "" : ", ") + peer.name;
  throw SetupError(sim::real::kBadFlag,
                   is_server ? "there is no server " + name + "; the servers are " + servers
                             : "there is no client " + name + "; the clients are c1 to c" +
                                   std::to_string(kClientsMax));
}

std::optional<sim::real::TlsCredentials> credentials_of(const ClusterConfig& config,
                                                        Host::Role role) {
  if (!config.tls) return std::nullopt;
  return sim::real::TlsCredentials(*config.tls, role == Host::Role::server);
}

std::vector<Address> addresses_of(const ClusterConfig& config) {
  std::vector<Address> addresses;
  for (const Peer& peer : config.peers) addresses.push_back(peer.address);
  return addresses;
}

}  // namespace

Host::Host(const ProtocolSpec& spec, const ClusterConfig& config, Role role,
           const std::string& name, std::optional<Address> listen)
    : world_(real_world_options(config)),
      cluster_(add_cluster(world_, spec, config)),
      node_(find_node(world_, config, role, name)),
      listen_(role == Role::server && !listen ? config.peers[node_.id().value].address : listen),
      // The monotonic clock is the time since boot, so it does not go back at a restart.
      reactor_(world_, sim::Duration::zero()),
      gateway_(reactor_,
               {spec.name, addresses_of(config), node_.id(), 1, listen_, role == Role::server,
                credentials_of(config, role),
                role == Role::server && !config.is_reconfiguring ? fixed_settings(spec, config)
                                                                 : Settings()}) {
  world_.disable_buggify();
  // Protocols build ids from the incarnation number, in up to 20 bits. Earlier processes left no
  // record of theirs, so a random one makes a repetition unlikely.
  world_.kernel().machine(node_.id()).incarnation =
      static_cast<std::uint32_t>(sim::real::random_bits() % ((1 << 20) - 1));
  world_.run_until(reactor_.now());
  reactor_.correct_wall_clock(node_.id());
}

bool Host::turn() {
  reactor_.wait();
  const sim::Time now = reactor_.now();
  reactor_.correct_wall_clock(node_.id());
  // Overdue timers fire once, now. Otherwise a periodic timer would fire for each missed period.
  if (now - world_.kernel().queue().earliest() > kLatenessMax) {
    world_.pause(node_.id());
    world_.run_until(now);
    world_.resume(node_.id());
  }
  return world_.run_until(now);
}

}  // namespace ordeal::protocols::runtime
