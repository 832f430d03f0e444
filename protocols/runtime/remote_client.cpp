#include "protocols/runtime/remote_client.hpp"

#include <limits>

namespace ordeal::protocols::runtime {

RemoteClient::RemoteClient(const ProtocolSpec& spec, const ClusterConfig& config,
                           const std::string& name, ClientOptions options)
    : spec_(spec), options_(std::move(options)), host_(spec, config, Host::Role::client, name) {
  if (!spec.client) throw SetupError(sim::real::kOnlySimulated, spec.name + " has no clients");
  host_.world().start(host_.node().id());
}

RemoteClient::~RemoteClient() { host_.world().end(); }

// Servers deduplicate requests by the client's process number, so it must exceed those of earlier
// programs that had this client's name. It is the time of day in ticks, which wraps in 2038.
// Waiting for the tick to begin ensures that a successor gets a later one.
int RemoteClient::next_process() {
  constexpr sim::Duration kTick = std::chrono::milliseconds(250);
  const sim::Duration now = host_.node().clock().wall().time_since_epoch();
  host_.node().sleep(kTick - now % kTick + std::chrono::milliseconds(2));
  return static_cast<int>((now / kTick + 1) & std::numeric_limits<int>::max());
}

Outcome RemoteClient::perform(const Operation& operation) {
  std::optional<Outcome> outcome;
  sim::World& world = host_.world();
  world.kernel().at(host_.reactor().now(), [&] {
    host_.node().spawn("client", [&] {
      if (!client_) client_ = spec_.client(host_.cluster(), host_.node(), next_process(), options_);
      client_->await_service();
      outcome = client_->perform(operation);
      if (outcome->type == OutcomeType::info) client_.reset();
    });
  });
  while (!outcome) {
    if (!host_.turn()) throw std::runtime_error(world.failure()->reason());
  }
  return *outcome;
}

}  // namespace ordeal::protocols::runtime
