#include "protocols/algorithms/pbft/properties.hpp"

#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::pbft {

std::string request_text(const Replica& replica, const std::optional<Request>& request,
                         bool is_brief) {
  if (!request) return "null";
  const sim::Payload decoded = replica.decode(*request);
  if (!decoded) return request->command.bytes.empty() ? "no-op" : "malformed";
  const sim::Payload& body =
      decoded.holds<rsm::Request>() ? decoded.get<rsm::Request>().body : decoded;
  if (!body.holds<key_value::Command>())
    return is_brief ? std::string(body.type().name) : decoded.text({});
  const auto& command = body.get<key_value::Command>();
  return operation_text({command.function, command.key, command.value, command.expected});
}

PbftProperties::PbftProperties(sim::World& world, Options options, const std::string& component)
    : WorldProperties(world, component), options_(std::move(options)), component_(component) {
  watch<Executed>([this](const Executed& event, sim::Node& node) {
    if (byzantine_->is_correct(node.id())) on_executed(event.proposal, node);
  });
  watch<CheckpointStable>([this](const CheckpointStable& event, sim::Node& node) {
    if (byzantine_->is_correct(node.id())) on_stable(event, node);
  });
  held_on<Rejected>(message_rejected_);
  world.watch_roles([this](const sim::Node& node) {
    if (node.role().ends_with(options_.roles.backup) && node.component_name() == component_ &&
        node.role_number() > 0)
      held(view_changed_);
  });
}

void PbftProperties::on_executed(const Proposal& proposal, const sim::Node& node) {
  const std::optional<Request>& request = proposal.request;
  expect(validity_, !request || PrivateKey::verify(request->statement(), request->signature), [&] {
    return node.name() + " executed `" + request_text(*node.program<Replica>(), request) +
           "`, which " + world_.node(request->signature.signer).name() + " never requested";
  });
  expect(validity_,
         !request || options_.trusts_primary || !options_.is_replica(request->signature.signer),
         [&] {
           return node.name() + " executed `" + request_text(*node.program<Replica>(), request) +
                  "`, which the replica " + world_.node(request->signature.signer).name() +
                  " invented";
         });
  const auto& first = executed_.try_emplace(proposal.sequence, node.id(), proposal).first->second;
  expect(agreement_, digest_of(first.second.request) == digest_of(request), [&] {
    const auto text = [&](sim::NodeId replica, const Proposal& executed) {
      return world_.node(replica).name() + " executed `" +
             request_text(*node.program<Replica>(), executed.request) + "` of view " +
             std::to_string(executed.view);
    };
    return "at sequence number " + std::to_string(proposal.sequence) + ", " +
           text(first.first, first.second) + " and " + text(node.id(), proposal);
  });
}

void PbftProperties::on_stable(const CheckpointStable& event, const sim::Node& node) {
  held(checkpoint_stable_);
  if (event.is_transferred) held(state_transferred_);
  const auto& first =
      checkpoints_.try_emplace(event.sequence, node.id(), event.digest).first->second;
  expect(checkpoints_agree_, first.second == event.digest, [&] {
    return world_.node(first.first).name() + " and " + node.name() +
           " hold different states in their stable checkpoints at sequence number " +
           std::to_string(event.sequence);
  });
}

void PbftProperties::before_healing() {
  healed_at_ = world_.now();
  executed_before_healing_ = executed_.empty() ? 0 : executed_.rbegin()->first;
}

// The final reads may still be in progress, so the replicas need not be idle.
void PbftProperties::check_liveness() {
  const sim::Duration needed = 8 * std::max(options_.view_timeout, 2 * options_.retransmit);
  const bool is_overdue = world_.now() - healed_at_.value() >= needed;
  for (const sim::NodeId id : options_.replicas) {
    const sim::Node& node = world_.node(id);
    const sim::Node* part = node.find_component(component_);
    const Replica* replica = part != nullptr ? part->program<Replica>() : nullptr;
    if (replica == nullptr || !byzantine_->is_correct(id)) continue;
    expect_eventually(converge_, replica->executed() >= executed_before_healing_, is_overdue, [&] {
      return node.name() + " has executed only " + std::to_string(replica->executed()) + " of " +
             std::to_string(executed_before_healing_) + " requests";
    });
    expect_eventually(converge_, replica->longest_wait() < needed / 2, is_overdue, [&] {
      return "a request has waited at " + node.name() + " for " +
             sim::duration_text(
                 std::chrono::ceil<std::chrono::milliseconds>(replica->longest_wait()));
    });
  }
}

std::vector<Diagnostic> PbftProperties::diagnostics() const {
  std::string names;
  std::size_t count = 0;
  for (const sim::NodeId id : options_.replicas) {
    if (!byzantine_->is_correct(id)) names += (count++ == 0 ? "" : ", ") + world_.node(id).name();
  }
  if (count <= options_.faulty()) return {};
  return {{"More than f replicas were Byzantine",
           {names + (count == 1 ? " was" : " were") + " Byzantine, but " +
            std::to_string(options_.replicas.size()) + " replicas tolerate only " +
            std::to_string(options_.faulty())}}};
}

}  // namespace ordeal::protocols::pbft
