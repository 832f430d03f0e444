// Implements log checkpoints, which free log space and shorten recovery (Gray 1978;
// Bernstein, Hadzilacos and Goodman 1987, section 7.4, on garbage collection of the log).
#include "protocols/algorithms/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {

void Site::checkpoint_loop() {
  while (true) {
    node_.sleep(options_.checkpoint_interval);
    if (!wal_.has_new_records()) continue;
    Checkpoint checkpoint = make_checkpoint();
    const CheckpointTaken event{checkpoint.records.size()};
    wal_.begin_checkpoint(std::move(checkpoint));
    node_.reached("checkpoint_unsynced");
    if (options_.rules.checkpoint_is_synced) wal_.sync();
    wal_.end_checkpoint();
    node_.emit(event);
    node_.reached("old_log_deleted");
  }
}

Checkpoint Site::make_checkpoint() const {
  Checkpoint checkpoint;
  checkpoint.store = store_;
  // Pitfall: a participant that has forgotten a commit would report `aborted` to an in-doubt peer.
  if (options_.rules.checkpoint_keeps_outcomes) checkpoint.outcomes = outcomes_;
  for (const auto& [transaction, branch] : branches_) {
    if (!branch.is_prepared || !options_.rules.checkpoint_keeps_prepared) continue;
    checkpoint.records.push_back(
        {RecordKind::prepared, transaction, branch.number, branch.writers, branch.writes});
  }
  for (const auto& [transaction, writers] : decided_) {
    checkpoint.records.push_back(
        {RecordKind::decided, transaction, 0, {writers.begin(), writers.end()}, {}});
  }
  // Pitfall: a decision that is being synced is in the old log, but not yet in `decided_`.
  if (options_.rules.checkpoint_keeps_deciding) {
    for (const auto& [transaction, writers] : deciding_) {
      checkpoint.records.push_back({RecordKind::decided, transaction, 0, writers, {}});
    }
  }
  return checkpoint;
}

void Site::load(const Checkpoint& checkpoint) {
  store_ = checkpoint.store;
  outcomes_ = checkpoint.outcomes;
  node_.emit(CheckpointLoaded{checkpoint.number});
}

}  // namespace ordeal::protocols::two_phase_commit
