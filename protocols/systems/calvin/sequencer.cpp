#include "protocols/systems/calvin/sequencer.hpp"

#include <algorithm>
#include <utility>

#include "protocols/systems/calvin/events.hpp"

namespace ordeal::protocols::calvin {

Ordered InputLog::apply(const AppendEpoch& epoch) {
  sim::require(epoch.after == state.size(), "an epoch must begin where the previous one ended");
  state.insert(state.end(), epoch.entries.begin(), epoch.entries.end());
  return {state.size()};
}

Sequencer::Sequencer(sim::Node& node, const Options& options, const consensus::Group& group)
    : node_(node), options_(options), replica_(node, group.replica_options()) {
  replica_.on_leadership([this](rsm::Epoch term) { lead(term); });
  replica_.serve<Submit>([this](const Submit& request, const rsm::Caller& caller) {
    return submit({caller.id, request.transaction});
  });
  replica_.serve<Fetch>(
      [this](const Fetch& request, const rsm::Caller&) { return fetch(request.from); });
}

// Commits one epoch after another until `term` ends. The leader may assign positions before they
// are committed, because the replica ignores any epoch of an earlier term that is committed late.
// An epoch begins with its first transaction, so an idle system commits nothing.
void Sequencer::lead(rsm::Epoch term) {
  leader_ = {};
  for (const Entry& entry : log()) {
    leader_.inherited = ++leader_.assigned;
    if (options_.rules.recover_submissions)
      leader_.latest[entry.id.session] = {entry.id.serial, leader_.assigned};
  }
  while (true) {
    replica_.changed().wait([&] { return !replica_.leads(term) || !leader_.open.empty(); });
    node_.sleep(options_.epoch);
    if (!replica_.leads(term)) return;
    const AppendEpoch epoch{log().size(), std::exchange(leader_.open, {})};
    if (!options_.rules.publish_after_commit) {
      leader_.published_early = epoch;
      replica_.changed().notify_all();
    }
    node_.reached("epoch_closed");
    if (!replica_.propose(term, epoch)) return;
    node_.emit(EpochCommitted{epoch.after + 1, epoch.entries.size()});
    node_.reached("epoch_committed");
  }
}

// Adds `entry` to the current epoch unless it is a retry, and returns its position once that is
// committed.
rsm::Result<Ordered> Sequencer::submit(const Entry& entry) {
  const rsm::Epoch term = replica_.epoch();
  if (term == 0) return rsm::Status::not_leader;
  Submission& latest = leader_.latest[entry.id.session];
  if (entry.id.serial < latest.serial) return rsm::Status::unknown;  // the client has moved on
  if (entry.id.serial > latest.serial || !options_.rules.deduplicate_submissions) {
    latest = {entry.id.serial, ++leader_.assigned};
    if (leader_.open.empty()) replica_.changed().notify_all();
    leader_.open.push_back(entry);
  }
  const Index index = latest.index;
  replica_.changed().wait([&] { return !replica_.leads(term) || log().size() >= index; });
  if (!replica_.leads(term)) return rsm::Status::unknown;
  node_.emit(Sequenced{index, entry.id, index <= leader_.inherited});
  return Ordered{index};
}

// Long poll: responds as soon as there are new entries, or with an empty batch before the scheduler
// would retry. A follower's entries are correct too, but a follower that is cut off from the leader
// would keep its schedulers waiting.
rsm::Result<Batch> Sequencer::fetch(Index from) {
  constexpr Index kBatchMax = 256;
  const rsm::Epoch term = replica_.epoch();
  const AppendEpoch& early = leader_.published_early;
  const auto end = [&] {
    return std::max<Index>(log().size(), early.after + early.entries.size());
  };
  replica_.changed().wait(options_.poll_timeout(),
                          [&] { return !replica_.leads(term) || end() >= from; });
  if (!replica_.leads(term)) return rsm::Status::not_leader;
  Batch batch;
  for (Index i = from; i <= end() && batch.entries.size() < kBatchMax; ++i)
    batch.entries.push_back(i <= log().size() ? log()[i - 1] : early.entries[i - early.after - 1]);
  return batch;
}

}  // namespace ordeal::protocols::calvin
