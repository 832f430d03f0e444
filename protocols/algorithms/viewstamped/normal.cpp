// Implements normal operation (Liskov and Cowling 2012, section 4.1), with batching (section 6.2).
#include <algorithm>

#include "protocols/algorithms/viewstamped/replica.hpp"

namespace ordeal::protocols::viewstamped {

rsm::Leadership Replica::leadership() const {
  return {view(), status_ == Status::normal ? std::optional(primary()) : std::nullopt,
          leads(view())};
}

rsm::Result<sim::Payload> Replica::propose(sim::Payload command) {
  const View of = view();
  if (!leads(of)) return rsm::Status::not_leader;
  rsm::Result<sim::Payload> result = rsm::Status::unknown;
  proposals_[log().op() + 1] = &result;
  has_work_.notify_all();
  append({&command, 1});
  acknowledged_.wait([&] { return result || !leads(of); });
  return result;
}

// A read takes no place in the log. The primary must have executed the operations of earlier views,
// and a quorum must still be in its view after the read has arrived.
rsm::Status Replica::read_barrier() {
  const View of = view();
  if (!leads(of)) return rsm::Status::not_leader;
  const std::uint64_t round = options_.rules.read_needs_quorum ? begin_round() : 0;
  acknowledged_.wait([&] {
    return !leads(of) || (commit_ >= initial_op_ && reached_by_quorum(&Progress::round) >= round);
  });
  return leads(of) ? rsm::Status::ok : rsm::Status::unknown;
}

void Replica::become_primary() {
  for (const sim::NodeId server : options_.servers) progress_[server] = {};
  initial_op_ = log().op();
  timeout_round_ = begin_round();
  node_.spawn("sync", [this, of = view()] { sync_loop(of); });
  for (const sim::NodeId backup : others_)
    node_.spawn("replicate", [this, backup, of = view()] { replicate_loop(backup, of); });
  machine_.on_leadership_change();
}

void Replica::replicate_loop(sim::NodeId backup, View of) {
  constexpr std::size_t kBatchMax = 64;
  OpNumber known = initial_op_;
  while (leads(of)) {
    Prepare request{of, std::max(known, log().checkpoint) + 1, commit_};
    for (OpNumber op = request.first; op <= log().op() && op < request.first + kBatchMax; ++op)
      request.commands.push_back(log().at(op));
    const std::uint64_t round = round_;
    const sim::Duration retry_at = node_.clock().monotonic() + options_.heartbeat;
    const auto reply = node_.call(backup, std::move(request), options_.rpc_timeout);
    if (!leads(of)) return;
    if (reply && reply->view > of) return start_view_change(reply->view);
    if (!reply || !reply->op) {
      node_.sleep(std::max(retry_at - node_.clock().monotonic(), sim::Duration::zero()));
      continue;
    }
    progress_[backup] = {known = *reply->op, round};
    execute_through(reached_by_quorum(&Progress::op));
    has_work_.wait(options_.heartbeat,
                   [&] { return !leads(of) || log().op() > known || round_ > round; });
  }
}

// The primary syncs in parallel with the backups, and counts toward the quorum as one of them.
void Replica::sync_loop(View of) {
  while (leads(of)) {
    const OpNumber op = log().op();
    storage_.sync();
    if (!leads(of)) return;
    progress_[node_.id()].op = op;
    execute_through(reached_by_quorum(&Progress::op));
    has_work_.wait([&] { return !leads(of) || log().op() > op; });
  }
}

std::uint64_t Replica::begin_round() {
  has_work_.notify_all();
  return progress_[node_.id()].round = ++round_;
}

// Returns the largest value of `field` that a quorum has reached.
std::uint64_t Replica::reached_by_quorum(std::uint64_t Progress::*field) const {
  std::uint64_t best = 0;
  for (const auto& candidate : progress_) {
    std::size_t count = 0;
    for (const auto& other : progress_) count += other.second.*field >= candidate.second.*field;
    if (count >= options_.quorum()) best = std::max(best, candidate.second.*field);
  }
  return best;
}

PrepareOk Replica::on(const Prepare& request, sim::NodeId) {
  if (is_recovering()) return {};
  if (request.view < (options_.rules.old_view_is_rejected ? view() : storage_.normal_view()))
    return {view()};
  if (request.view > view()) enter_view(request.view);
  reset_timeout();
  if (request.view > storage_.normal_view() || request.first > log().op() + 1) {
    request_state();
    return {request.view};
  }
  // The logs of one view never conflict, so the operations that the backup has are skipped.
  const std::size_t present = log().op() + 1 - request.first;
  if (present < request.commands.size()) append(std::span(request.commands).subspan(present));
  execute_through(request.commit);
  // The view may change during the sync. The reply stays true: DoViewChange has these operations.
  const PrepareOk reply{request.view, log().op()};
  if (options_.rules.prepare_is_synced) storage_.sync();
  return reply;
}

void Replica::append(std::span<const sim::Payload> commands) {
  storage_.append(commands);
  node_.emit(LogChanged{storage_.normal_view(), log().op()});
}

// Executes the committed operations up to `op`, as far as the log has them.
void Replica::execute_through(OpNumber op) {
  while (commit_ < std::min(op, log().op())) {
    const sim::Payload command = log().at(++commit_);
    node_.emit(OpExecuted{view(), commit_, command});
    sim::Payload result = machine_.apply(commit_, command);
    if (const auto waiting = proposals_.extract(commit_)) *waiting.mapped() = std::move(result);
    if (commit_ % options_.checkpoint_every == 0) take_checkpoint();
  }
  acknowledged_.notify_all();
}

// Discards the log only up to the previous checkpoint, so that a slow backup needs no state
// transfer. A backup that has just received one must also have the time to catch up.
void Replica::take_checkpoint() {
  if (node_.clock().monotonic() < keep_log_until_) return;
  auto [op, snapshot] = std::exchange(latest_checkpoint_, {commit_, machine_.snapshot()});
  if (op > log().checkpoint) storage_.discard_through(op, std::move(snapshot));
}

}  // namespace ordeal::protocols::viewstamped
