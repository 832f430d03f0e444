#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::key_value {

ClientReply Store::apply(const Command& command) {
  if (command.function == Function::cas && query({command.key}).value != command.expected)
    return {std::nullopt, true};
  if (command.function == Function::remove) {
    state.erase(command.key);
  } else {
    state[command.key] = command.value;
  }
  return {};
}

ClientReply Store::query(const Read& read) const {
  const auto found = state.find(read.key);
  return {found == state.end() ? std::nullopt : std::optional(found->second)};
}

std::shared_ptr<const sim::ProgramFactory> server(const rsm::ReplicaOptions& options) {
  return sim::runs<rsm::Replica<Store>>(options);
}

StoreClient::StoreClient(rsm::ServiceClient service, std::string term_name, bool reads_from_home)
    : service_(std::move(service)), term_name_(std::move(term_name)) {
  if (reads_from_home) home_ = service_.server();
}

Outcome StoreClient::perform(const Operation& operation) {
  service_.pin(operation.through);
  std::optional<ClientReply> reply;
  if (operation.function == Function::read) {
    const sim::NodeId leader = service_.server();
    if (home_) service_.prefer(*home_);
    reply = service_.call(Read{operation.key});
    if (home_) service_.prefer(leader);
    if (!reply) return Outcome::failed("timeout");
  } else {
    reply = service_.execute(
        Command{operation.function, operation.key, operation.value, operation.expected});
    if (!reply) return Outcome::in_doubt(service_.failure_reason());
  }
  Outcome outcome =
      reply->mismatch ? Outcome::refused("not the expected value") : Outcome::ok(reply->value);
  outcome.served_by = service_.served_by(term_name_);
  return outcome;
}

}  // namespace ordeal::protocols::key_value
