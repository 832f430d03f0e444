#include "protocols/systems/sharded_store/server.hpp"

#include <algorithm>

namespace ordeal::protocols::sharded_store {

Server::Server(sim::Node& node, const Layout& layout, const Options& options) {
  for (ShardIndex shard = 0; shard < layout.shards.size(); ++shard) {
    if (layout.shards[shard].has(node.id()))
      shards_.emplace_back(node.component(shard_name(shard)), shard, layout, options);
  }
}

void Server::start() {
  for (ShardServer& shard : shards_) shard.start();
}

ShardServer::ShardServer(sim::Node& component, ShardIndex self, const Layout& layout,
                         const Options& options)
    : node_(component),
      self_(self),
      options_(options),
      replica_(component, layout.shards[self].replica_options(), component, self,
               layout.initial_ranges, options.rules),
      committer_(replica_, layout.shards, options.commit) {
  replica_.serve<Commit>(
      [this](const Commit& request, const rsm::Caller&) { return coordinate(request); });
  replica_.serve<HandOff>(
      [this](const HandOff& request, const rsm::Caller&) { return accept_hand_off(request); });
  replica_.on_leadership([this](rsm::Epoch epoch) {
    node_.spawn("resolve_in_doubt", [this, epoch] { committer_.resolve_in_doubt(epoch); });
    while (true) {
      replica_.changed().wait([&] { return !replica_.leads(epoch) || shard().state.outgoing; });
      if (!replica_.leads(epoch)) return;
      hand_off(epoch, Move(*shard().state.outgoing));
    }
  });
  serve_as_broken_variant();
}

// The decision stays with this group even if the transaction's keys move away, so the client's
// retries and the participants' inquiries never depend on the map.
rsm::Result<Executed> ShardServer::coordinate(const Commit& request) {
  std::map<ShardIndex, Lock> locks;
  for (const auto& [shard, steps] : request.parts)
    locks[shard] = {request.transaction, self_, steps};
  auto outcome = committer_.commit(replica_.epoch(), request.transaction, locks);
  if (!outcome) return outcome.status;
  std::map<ShardIndex, Locked>& votes = outcome.reply.votes;
  if (!outcome->decision.committed) {
    Verdict verdict = Verdict::aborted;
    for (const auto& [shard, vote] : votes) verdict = std::max(verdict, vote.result.verdict);
    return Executed{verdict};
  }
  // An earlier copy of the request has committed. The participants still have its reads.
  if (votes.size() < locks.size()) votes = committer_.call_all(locks);
  Executed result;
  for (const auto& [shard, lock] : locks) {
    const Locked& vote = votes[shard];
    if (!vote.yes) return rsm::Status::unknown;
    result.reads.insert(result.reads.end(), vote.result.reads.begin(), vote.result.reads.end());
  }
  return result;
}

// Records the hand-off, which the leader's task then performs, and waits briefly for its end.
rsm::Result<HandOffStatus> ShardServer::accept_hand_off(const HandOff& request) {
  const rsm::Epoch epoch = replica_.epoch();
  if (!replica_.leads(epoch)) return rsm::Status::not_leader;
  if (request.move.number > shard().state.last_move) {
    if (const auto begun = replica_.propose(epoch, request); !begun) return begun;
  }
  return HandOffStatus{replica_.changed().wait(options_.consensus.rpc_timeout, [&] {
    return !shard().state.outgoing || shard().state.outgoing->number != request.move.number;
  })};
}

// Makes one attempt at the remaining steps of `move`. The range is unavailable only from Freeze
// until the client learns the new owner. After Freeze the source cannot give up, because an
// Install without a reply may have taken effect, or may still do so.
void ShardServer::hand_off(rsm::Epoch epoch, const Move& move) {
  rsm::ServiceClient& target = committer_.client(move.to);
  const sim::Duration timeout = options_.commit.request_timeout;
  if (shard().owns(move.range.first)) {
    if (!target.call(Copy{move, shard().rows_in(move.range)}, timeout)) return;
    node_.reached("range_copied");
    if (!replica_.propose(epoch, Freeze{})) return;
    node_.reached("range_frozen");
  }
  if (options_.rules.move_awaits_prepared)
    replica_.changed().wait(
        [&] { return !replica_.leads(epoch) || !shard().has_locks(move.range); });
  if (!replica_.leads(epoch)) return;
  if (target.call(Install{move, shard().state.changes}, timeout)) {
    node_.reached("range_installed");
    replica_.propose(epoch, Drop{});
  } else if (!options_.rules.freeze_is_final) {
    replica_.propose(epoch, Freeze{.is_frozen = false});
  }
}

// Two variants answer a request without waiting for the log.
void ShardServer::serve_as_broken_variant() {
  if (!options_.rules.install_is_replicated) {
    replica_.serve<Install>(
        [this](const Install& install, const rsm::Caller&) -> rsm::Result<Done> {
          const rsm::Epoch epoch = replica_.epoch();
          if (!replica_.leads(epoch)) return rsm::Status::not_leader;
          node_.spawn("install", [this, epoch, install] { replica_.propose(epoch, install); });
          return Done{};
        });
  }
  if (!options_.rules.retry_precedes_redirect) {
    replica_.serve<Execute>([this](const Execute& request, const rsm::Caller& caller) {
      const bool has_moved = shard().query(Read{request.steps}).verdict == Verdict::moved;
      if (has_moved && replica_.epoch() != 0) return rsm::Result(Executed{Verdict::moved});
      return replica_.propose(replica_.epoch(), request, caller.id);
    });
  }
}

}  // namespace ordeal::protocols::sharded_store
