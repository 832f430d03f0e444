#include "protocols/runtime/remote_client.hpp"

namespace ordeal::protocols::runtime {
namespace {

// Clients share no state, so only chance can keep their numbers distinct. Among a million
// processes, two are equal with a probability of about 1 in 10 million.
ProcessNumber random_process_number() {
  constexpr std::uint64_t kFirst = 1ULL << 40;
  constexpr std::uint64_t kEnd = 1ULL << 62;
  return static_cast<ProcessNumber>(kFirst + sim::real::random_bits() % (kEnd - kFirst));
}

std::string default_name(const ClusterConfig& config) {
  if (!config.tls) return "";
  const sim::real::TlsCredentials credentials(*config.tls, /*is_server=*/false);
  return credentials.names().empty() ? "" : credentials.names().front();
}

}  // namespace

RemoteClient::RemoteClient(const ProtocolSpec& spec, const ClusterConfig& config,
                           const std::string& name, ClientOptions options)
    : spec_(spec),
      options_(std::move(options)),
      identity_(name.empty() ? default_name(config) : name),
      host_(spec, config, Host::Role::client, identity_.name()) {
  if (options_.timeout <= sim::Duration::zero())
    throw SetupError(sim::real::kBadFlag, "a client needs a positive ClientOptions::timeout");
  if (!spec.client) throw SetupError(sim::real::kOnlySimulated, spec.name + " has no clients");
  host_.world().start(host_.node().id());
}

RemoteClient::~RemoteClient() { host_.world().end(); }

Outcome RemoteClient::perform(const Operation& operation) {
  std::optional<Outcome> outcome;
  run_on_fiber([&] {
    if (!client_)
      client_ = spec_.client(host_.cluster(), host_.node(), random_process_number(), options_);
    client_->await_service();
    outcome = client_->perform(operation);
    if (outcome->type == OutcomeType::info) client_.reset();
  });
  return *outcome;
}

CommandStatus RemoteClient::run_command(const Command& command) {
  CommandStatus status;
  run_on_fiber([&] { status = spec_.admin.run_command(host_.cluster(), host_.node(), command); });
  return status;
}

void RemoteClient::run_on_fiber(const std::function<void()>& task) {
  bool is_done = false;
  sim::World& world = host_.world();
  world.kernel().at(host_.reactor().now(), [&] {
    host_.node().spawn("client", [&] {
      task();
      is_done = true;
    });
  });
  while (!is_done) {
    if (!host_.turn()) throw std::runtime_error(world.failure()->reason());
  }
}

}  // namespace ordeal::protocols::runtime
