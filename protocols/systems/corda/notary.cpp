#include "protocols/systems/corda/notary.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::corda {
namespace {

bool has_expired(const Notarize& request) {
  return request.transaction.expires && request.received_at > *request.transaction.expires;
}

// The leader reads the clock before it proposes, so that apply() is deterministic.
rsm::Result<Verdict> propose_with_time(rsm::Replica<Notary>& replica, Notarize request) {
  if (replica.epoch() == 0) return rsm::Status::not_leader;
  sim::Node& node = replica.node();
  if (request.transaction.expires) request.received_at = node.clock().wall().time_since_epoch();
  const rsm::Result<Verdict> verdict = replica.propose(replica.epoch(), request);
  if (verdict) node.emit(Decided{request.transaction.id, verdict->status});
  return verdict;
}

// A dishonest server signs a double spend, and reports a conflict for a valid transaction.
pbft::Encoded opposite_verdict(const pbft::Encoded& truth) {
  const auto verdict = pbft::decode_result<Verdict>(truth);
  const bool is_accepted = verdict && verdict->status == Status::accepted;
  return pbft::encode_result(Verdict{is_accepted ? Status::conflict : Status::accepted});
}

rsm::ReplicaOptions byzantine_tolerant_log(const consensus::Group& group,
                                           std::shared_ptr<const sim::ByzantineNodes> byzantine) {
  pbft::Options options = group.pbft_options();
  options.byzantine = std::move(byzantine);
  options.lies.result = opposite_verdict;
  return pbft::replica_options(options);
}

}  // namespace

Verdict Notary::apply(const Notarize& request) {
  const Rules& rules = options_.rules;
  if (!rules.retry_ignores_time_window && has_expired(request))
    return {Status::time_window_expired};
  const auto earlier = state.decided.find(request.transaction.id);
  if (rules.notary_is_idempotent && earlier != state.decided.end()) return {earlier->second};
  return {state.decided[request.transaction.id] = decide(request)};
}

Status Notary::decide(const Notarize& request) {
  const Transaction& transaction = request.transaction;
  if (options_.is_validating) {
    if (const Status status = validate(request); status != Status::accepted) return status;
  }
  const auto is_consumed = [&](const StateRef& ref) { return state.consumed.contains(ref); };
  if (options_.rules.notary_rejects_conflicts &&
      std::ranges::any_of(transaction.inputs, is_consumed))
    return Status::conflict;
  if (has_expired(request)) return Status::time_window_expired;
  for (const StateRef& ref : transaction.inputs) state.consumed.try_emplace(ref, transaction.id);
  return Status::accepted;
}

Status Notary::validate(const Notarize& request) {
  for (const Transaction& dependency : request.backchain) {
    if (options_.rules.verifies_backchain) {
      const Status status = verify_final(dependency, state.verified, options_);
      if (status != Status::accepted) return status;
    }
    state.verified.try_emplace(dependency.id, dependency);
  }
  return verify(request.transaction, state.verified, options_.rules);
}

NotaryServer::NotaryServer(sim::Node& node, Options options,
                           const std::shared_ptr<const sim::ByzantineNodes>& byzantine)
    : options_(std::move(options)) {
  for (const consensus::Group& group : options_.notary_groups()) {
    const bool trusts_leader = !options_.is_byzantine_tolerant();
    auto& replica = *replicas_.emplace_back(std::make_unique<rsm::Replica<Notary>>(
        node.component(group.component),
        trusts_leader ? group.replica_options() : byzantine_tolerant_log(group, byzantine),
        options_));
    if (!trusts_leader) continue;
    replica.on_leadership([](rsm::Epoch) {});  // propose() needs epochs
    replica.serve<Notarize>([&replica](const Notarize& request, const rsm::Caller&) {
      return propose_with_time(replica, request);
    });
  }
}

void NotaryServer::start() {
  for (const auto& replica : replicas_) replica->start();
}

NotaryClient::NotaryClient(sim::Node& machine, const consensus::Group& group)
    : node_(machine.component(group.component)), leader_(group.client(machine)) {
  if (group.options.algorithm == consensus::Algorithm::pbft) {
    pbft::Options options = group.pbft_options();
    options.retransmit = group.options.rpc_timeout;

    quorum_.emplace(node_, options);
  }
}

std::optional<pbft::Certified<Verdict>> NotaryClient::call(const Notarize& request,
                                                           sim::Duration timeout) {
  if (quorum_) {
    const auto verdict = quorum_->execute<Notary>(request, {timeout});
    if (verdict) node_.emit(Decided{request.transaction.id, verdict->result.status});
    return verdict;
  }
  const std::optional<Verdict> verdict = leader_.call(request, timeout);
  if (!verdict) return std::nullopt;
  return {{*verdict, {leader_.server()}}};
}

Notarize notarization_request(const Transaction& transaction, const Ledger& ledger,
                              const std::set<TransactionId>& except, const Options& options) {
  if (options.is_validating) return {transaction, ledger.backchain(transaction, except)};
  return {{.id = transaction.id,
           .inputs = transaction.inputs,
           .notary = transaction.notary,
           .expires = transaction.expires}};
}

}  // namespace ordeal::protocols::corda
