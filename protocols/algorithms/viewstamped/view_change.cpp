// Implements view changes (Liskov and Cowling 2012, section 4.2).
//
// In the paper, one StartViewChange makes its sender and its receivers leave their view, so a
// replica that receives no messages can depose every primary. Here it is a vote, like Raft's
// pre-vote, and only a quorum of votes or the primary itself ends a view.
#include <algorithm>

#include "protocols/algorithms/viewstamped/replica.hpp"

namespace ordeal::protocols::viewstamped {

// Runs once per heartbeat interval. Checks the timeout, and repeats the messages of a view change.
void Replica::tick() {
  node_.after(options_.heartbeat, [this] { tick(); });
  if (node_.clock().monotonic() < deadline_) {
    if (is_log_promised_) send_log();
  } else if (!leads(view())) {
    broadcast(StartViewChange{view() + 1});
    on(StartViewChange{view() + 1}, node_.id());
  } else if (reached_by_quorum(&Progress::round) < timeout_round_) {
    start_view_change(view() + 1);
  } else {
    timeout_round_ = begin_round();
    reset_timeout();
  }
}

void Replica::reset_timeout() {
  deadline_ = node_.clock().monotonic() + timeout_;
  votes_.clear();
}

void Replica::on(const StartViewChange& message, sim::NodeId from) {
  if (is_recovering() || message.view <= view()) return;
  if (message.view > view() + 1) start_view_change(message.view - 1);  // The sender has reached it.
  votes_.insert(from);
  if (votes_.size() >= options_.quorum()) start_view_change(message.view);
}

// Leaves the current view. The replica then waits for the log of the view `next`.
void Replica::enter_view(View next) {
  const bool was_primary = leads(view());
  storage_.set_view(next);
  status_ = Status::view_change;
  is_log_promised_ = false;
  offers_.clear();
  proposals_.clear();
  timeout_ = node_.draw("view_timeout", options_.view_timeout);
  reset_timeout();
  node_.take_role(options_.roles.view_change, next);
  has_work_.notify_all();
  acknowledged_.notify_all();
  if (was_primary) machine_.on_leadership_change();
}

void Replica::start_view_change(View next) {
  enter_view(next);
  broadcast(StartViewChange{next});
  node_.spawn("view_change", [this, next] {
    storage_.sync();  // The replica must not return to an earlier view after a crash.
    if (view() != next || status_ != Status::view_change) return;
    is_log_promised_ = true;
    node_.emit(ViewPromised{next});
    send_log();
    node_.reached("view_promised");
  });
}

void Replica::send_log() {
  const DoViewChange message{view(), storage_.normal_view(), log()};
  primary() == node_.id() ? on(message, node_.id()) : node_.send(primary(), message);
}

// The quorum includes the primary, whose view number is thus durable before the view starts.
void Replica::on(const DoViewChange& message, sim::NodeId from) {
  if (is_recovering() || message.view < view()) return;
  if (message.view > view()) start_view_change(message.view);
  if (status_ == Status::normal) return;
  offers_[from] = message;
  if (offers_.size() < options_.quorum() || !offers_.contains(node_.id())) return;
  const auto best = std::ranges::max_element(offers_, {}, [&](const auto& offer) {
    return std::pair(options_.rules.latest_log_wins ? offer.second.normal_view : 0,
                     offer.second.log.op());
  });
  install(std::move(best->second.log), LogSource::view_change);
  broadcast(StartView{view(), log()});
  node_.reached("view_started");
}

// The backup acknowledges the new log, and learns the commit number, with the next Prepare.
void Replica::on(const StartView& message, sim::NodeId) {
  accept_log(message.view, message.log, LogSource::view_change);
}

void Replica::become_normal() {
  status_ = Status::normal;
  is_log_promised_ = false;
  offers_.clear();
  reset_timeout();
  node_.take_role(leads(view()) ? options_.roles.primary : options_.roles.backup, view());
  if (leads(view())) become_primary();
}

}  // namespace ordeal::protocols::viewstamped
