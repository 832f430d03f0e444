// Implements restarts, recovery and state transfer (Liskov and Cowling 2012, sections 4.3 and 5.2).
#include <algorithm>

#include "protocols/algorithms/viewstamped/replica.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::viewstamped {

void Replica::start() {
  others_ = options_.servers;
  std::erase(others_, node_.id());
  timeout_ = node_.draw("view_timeout", options_.view_timeout);
  restore_checkpoint();
  node_.emit(LogChanged{view(), log().op()});
  if (view() != 0 && options_.is_log_in_memory && options_.rules.restart_recovers_log) {
    node_.take_role("recovering", view());
  } else if (view() == 0 || (primary() == node_.id() && options_.rules.restart_ends_view)) {
    start_view_change(view() + 1);
  } else {
    storage_.normal_view() == view() ? become_normal() : start_view_change(view());
  }
  node_.spawn("recover", [this] {
    while (is_recovering() && !try_to_recover()) node_.sleep(options_.heartbeat);
    tick();
  });
}

// Needs responses from enough replicas to intersect every quorum, and the log of the primary of the
// latest view among them.
//
// Pitfall: the replica may have sent DoViewChange for a view that no other replica knows yet. If it
// returned to the previous view, that message could later start a view without the operations that
// it has acknowledged in between (Michael et al. 2017).
bool Replica::try_to_recover() {
  const auto round = call_all(node_, others_, Recovery{view()}, options_.rpc_timeout);
  round->wait_for_all();
  std::size_t count = 0;
  View latest = view();
  for (const auto& [from, reply] : round->responses()) {
    count += reply.view != 0;
    latest = std::max(latest, reply.view);
  }
  if (count + options_.quorum() <= options_.servers.size()) return false;
  for (const auto& [from, reply] : round->responses()) {
    if (reply.view != latest || !reply.log) continue;
    storage_.set_view(latest);
    install(*reply.log, LogSource::recovery);
    return true;
  }
  return false;
}

RecoveryResponse Replica::on(const Recovery& request, sim::NodeId) {
  if (!is_recovering() && request.view > view()) start_view_change(request.view);
  if (status_ != Status::normal) return {};
  return {view(), leads(view()) ? std::optional(log()) : std::nullopt};
}

// Pitfall: the log may have committed operations beyond the commit number that this replica knows.
// Section 5.2 discards them here, so a view change before NewState arrives can lose them.
void Replica::request_state() {
  is_log_promised_ = false;
  if (!options_.rules.transfer_keeps_log && status_ != Status::normal && commit_ < log().op()) {
    Log committed = log();
    committed.commands.resize(commit_ - committed.checkpoint);
    storage_.replace(storage_.normal_view(), std::move(committed));
    node_.emit(LogChanged{view(), commit_});
  }
  node_.send(primary(), GetState{view()});
  node_.reached("state_requested");
}

void Replica::on(const GetState& request, sim::NodeId from) {
  if (!leads(request.view)) return;
  keep_log_until_ = node_.clock().monotonic() + timeout_;
  node_.send(from, NewState{view(), log()});
}

void Replica::on(const NewState& message, sim::NodeId) {
  accept_log(message.view, message.log, LogSource::state_transfer);
}

// Installs a log from the primary of the view `of`, unless it is out of date.
void Replica::accept_log(View of, const Log& offered, LogSource source) {
  if (is_recovering() || of < view()) return;
  if (of > view()) enter_view(of);
  if (status_ == Status::normal && offered.op() <= log().op() &&
      options_.rules.log_grows_within_view)
    return;
  install(offered, source);
}

void Replica::install(Log next, LogSource source) {
  storage_.replace(view(), std::move(next));
  restore_checkpoint();
  node_.emit(LogInstalled{view(), log().op(), source});
  if (status_ != Status::normal) become_normal();
}

void Replica::restore_checkpoint() {
  if (log().checkpoint <= commit_) return;
  commit_ = log().checkpoint;
  machine_.restore(log().snapshot);
  node_.emit(CheckpointRestored{commit_});
}

}  // namespace ordeal::protocols::viewstamped
