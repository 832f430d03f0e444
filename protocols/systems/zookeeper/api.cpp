#include "protocols/systems/zookeeper/api.hpp"

#include <algorithm>

#include "protocols/systems/zookeeper/properties.hpp"

namespace ordeal::protocols::zookeeper {

std::shared_ptr<const sim::ProgramFactory> server(const Options& options) {
  return sim::runs<Server>(options);
}

void add_properties(CombinedProperties& properties, sim::World& world) {
  properties.add(std::make_unique<ZabProperties>(world), "zookeeper");
}

void add_to_spec(ProtocolSpec& spec) {
  spec.vocabulary.add_messages(messages_of<Server>());
  if (!spec.vocabulary.roles) spec.vocabulary.roles.emplace();
  spec.vocabulary.roles->insert(spec.vocabulary.roles->end(),
                                {"looking", "follower", "prospective", "leader"});
  spec.vocabulary.failpoints.insert(spec.vocabulary.failpoints.end(),
                                    {"promise_unsynced", "history_unsynced", "proposal_unsynced"});
}

Session::Session(sim::Node& machine, Options options, std::uint64_t number)
    : machine_(machine),
      options_(std::move(options)),
      id_((std::uint64_t{machine.id().value} + 1) << 44 |
          std::uint64_t{machine.kernel().machine(machine.id()).incarnation} << 24 | number),
      target_(machine.id().value % options_.servers.size()) {}

// Reads have xid 0, so that a sync does not displace the response to a pending update.
Response Session::get(const std::string& path, sim::Duration timeout, bool sync) {
  return call({.path = path, .sync_first = sync}, timeout);
}

Response Session::watch(const std::string& path, std::uint64_t changes, sim::Duration timeout) {
  return call({.path = path, .watch_after = changes}, timeout);
}

Response Session::set_if_unchanged(const std::string& path, const Response& read,
                                   std::int64_t value, sim::Duration timeout) {
  Request request{.xid = ++xid_, .action = Action::create, .path = path, .value = value};
  if (read.value) {
    request.action = Action::set;
    request.version = read.version;
  }
  return call(request, timeout);
}

Response Session::create_ephemeral(const std::string& path, sim::Duration timeout) {
  if (!ping_) {
    ping_ = std::make_shared<Ping>(Ping{id_});
    machine_.spawn("ping", [&machine = machine_, servers = options_.servers,
                            ping = std::weak_ptr(ping_), pause = options_.session_timeout / 4] {
      for (; !ping.expired(); machine.sleep(pause)) {
        for (const sim::NodeId to : servers) machine.send(to, *ping.lock());
      }
    });
  }
  return call({.xid = ++xid_, .action = Action::create_sequential, .path = path}, timeout);
}

void Session::close(sim::Duration timeout) {
  ping_.reset();
  call({.xid = Tree::kCloseXid, .action = Action::end_session}, timeout);
}

Response Session::call(Request request, sim::Duration timeout) {
  const sim::Duration deadline = machine_.clock().monotonic() + timeout;
  request.session = id_;
  request.last_seen_zxid = last_seen_zxid_;
  for (sim::Duration left = timeout; left > sim::Duration::zero();
       left = deadline - machine_.clock().monotonic()) {
    const std::size_t target = target_;
    const std::optional<Response> response =
        machine_.call(options_.servers[target], request, std::min(left, 3 * options_.rpc_timeout));
    if (response && response->status != Status::not_served) {
      last_seen_zxid_ = std::max(last_seen_zxid_, response->last_seen_zxid);
      return *response;
    }
    target_ = (target + 1) % options_.servers.size();
    machine_.sleep(options_.heartbeat / 2);
  }
  return {};
}

}  // namespace ordeal::protocols::zookeeper
