// Implements Chubby's client library (Burrows 2006, sections 2.7 to 2.9).
#include <algorithm>
#include <utility>

#include "protocols/systems/chubby/api.hpp"

namespace ordeal::protocols::chubby {
namespace {

// The master may hold a request, so Session passes the timeout of each attempt itself.
rsm::ServiceClient connect(sim::Node& node, const consensus::Group& group, bool retries) {
  rsm::RetryPolicy policy = group.retry_policy();
  policy.attempt_timeout = sim::Duration::max();
  policy.retries = retries;
  return {node, group.servers, policy};
}

}  // namespace

Session::Session(sim::Node& machine, const Cell& cell, bool retries)
    : node_(machine.machine().component(cell.group.component)),
      cell_(cell),
      retries_(retries),
      // A write also needs the round trips of a KeepAlive.
      attempt_timeout_(2 * cell.group.retry_policy().attempt_timeout),
      keep_alives_(connect(node_, cell.group, true)),
      calls_(connect(node_, cell.group, retries)),
      changed_(node_) {}

std::shared_ptr<Session> Session::open(sim::Node& machine, const Cell& cell, bool retries) {
  std::shared_ptr<Session> session(new Session(machine, cell, retries));
  session->start_keep_alives();
  return session;
}

// Leases

SessionState Session::state() const {
  if (is_expired_) return SessionState::expired;
  if (id_ == 0) return SessionState::opening;
  return now() < until_ ? SessionState::safe : SessionState::jeopardy;
}

bool Session::await_safe(sim::Duration timeout) {
  changed_.wait(timeout, [&] { return is_expired_ || state() == SessionState::safe; });
  return state() == SessionState::safe;
}

void Session::start_keep_alives() {
  node_.spawn("keep_alive",
              [self = shared_from_this(), loop = ++loop_] { self->keep_alive_loop(loop); });
}

void Session::keep_alive_loop(std::uint64_t loop) {
  while (!is_expired_) {
    const sim::Duration sent_at = now();
    const sim::Duration hold = std::max(until_ - cell_.renewal_margin() - sent_at, sim::Duration{});
    const auto lease = id_ == 0 ? keep_alives_.call(OpenSession{}, attempt_timeout_)
                                : keep_alives_.call(KeepAlive{{id_, epoch_}, acknowledged_, hold},
                                                    hold + attempt_timeout_);
    if (loop != loop_) return;
    if (lease) on_lease(*lease, sent_at);
    if (id_ != 0 && now() >= until_ + cell_.grace_period) is_expired_ = true;
    if (lease || state() != reported_state_) report_state();
  }
  if (reported_state_ != SessionState::expired) report_state();
  // If this fails, the session expires at the master.
  if (id_ != 0) keep_alives_.call(EndSession{id_}, attempt_timeout_);
}

void Session::on_lease(const Lease& lease, sim::Duration sent_at) {
  if (lease.code == Code::session_expired) {
    is_expired_ = true;
    return;
  }
  if (state() == SessionState::jeopardy) invalidate("");
  for (const std::string& name : lease.invalidations) invalidate(name);
  if (lease.epoch != epoch_) calls_.prefer(keep_alives_.server());
  id_ = lease.session;
  epoch_ = lease.epoch;
  acknowledged_ = lease.through;
  // The master's clock may be fast and ours slow.
  const sim::Duration drift = lease.duration / (1'000'000 / (2 * kDriftMaxPpm));
  const sim::Duration began = cell_.rules.lease_counts_from_request ? sent_at : now();
  until_ = std::max(until_, began + lease.duration - drift);
}

void Session::report_state() {
  reported_state_ = state();
  node_.emit(SessionChanged{id_, reported_state_, epoch_, until_});
  changed_.notify_all();
}

// Calls

// Sends `request` until a master serves it. The master may hold it for `wait`.
template <class M>
std::optional<typename M::Reply> Session::call(M request, sim::Duration deadline,
                                               sim::Duration wait) {
  while (await_safe(deadline - now()) && now() < deadline) {
    request.call.session = id_;
    request.call.epoch = epoch_;
    const sim::Duration left = deadline - now();
    auto reply = calls_.call(request, retries_ ? std::min(left, wait + attempt_timeout_) : left);
    if (!reply && !retries_) break;
    if (!reply) continue;
    if (reply->code == Code::ok || reply->code == Code::conflict) return reply;
    // The master knows more than we do. Our pending KeepAlive may be waiting for a dead master.
    const auto has_learned = [&] { return is_expired_ || epoch_ != request.call.epoch; };
    if (has_learned()) continue;
    keep_alives_.prefer(calls_.server());
    start_keep_alives();
    changed_.wait(std::min(attempt_timeout_, deadline - now()), has_learned);
  }
  return std::nullopt;
}

template <class M>
std::optional<Done> Session::change(M request, sim::Duration timeout, sim::Duration wait) {
  const sim::Duration deadline = now() + timeout;
  if (!changed_.wait(timeout, [&] { return !is_changing_; })) return std::nullopt;
  is_changing_ = true;
  request.call.serial = ++serial_;
  const std::optional<Done> done = call(std::move(request), deadline, wait);
  is_changing_ = false;
  changed_.notify_all();
  return done;
}

std::optional<Done> Session::set_contents(const std::string& name, std::string contents,
                                          sim::Duration timeout, WriteOptions options) {
  sim::require(name != directory_of(name), "the name of a Chubby file must not be a directory");
  return change(
      SetContents{{}, name, std::move(contents), options.if_generation, options.is_ephemeral},
      timeout);
}

std::optional<Done> Session::remove(const std::string& name, sim::Duration timeout) {
  return change(Delete{{}, name}, timeout);
}

std::optional<Done> Session::try_acquire(const std::string& name, LockMode mode, sim::Duration wait,
                                         sim::Duration timeout) {
  const std::optional<Done> done = change(Acquire{{}, name, mode, wait}, timeout, wait);
  if (done && done->code == Code::ok) node_.emit(LockAcquired{name, id_, mode});
  return done;
}

std::optional<Done> Session::release(const std::string& name, sim::Duration timeout) {
  node_.emit(LockReleased{name, id_});
  return change(Release{{}, name}, timeout);
}

// The cache

bool Session::is_cached(const std::string& name) const {
  const bool is_enabled =
      cell_.rules.jeopardy_disables_cache ? state() == SessionState::safe : !is_expired_;
  return is_enabled && cache_.contains(name);
}

std::optional<FileData> Session::get_contents(const std::string& name, sim::Duration timeout) {
  if (is_cached(name)) {
    const FileData& file = cache_.at(name);
    node_.emit(CacheHit{name, file.as_of});
    return file;
  }
  const std::uint64_t invalidations = invalidations_;
  std::optional<FileData> file = call(GetContents{{}, name}, now() + timeout);
  // Pitfall: the invalidation of this file may have overtaken the reply, and no other will follow.
  const bool is_fresh =
      invalidations == invalidations_ || !cell_.rules.overtaken_reply_is_not_cached;
  if (file && file->is_cacheable && is_fresh) cache_[name] = *file;
  return file;
}

// Removes `name` from the cache, or everything if it is empty.
void Session::invalidate(const std::string& name) {
  ++invalidations_;
  if (name.empty()) cache_.clear();
  cache_.erase(name);
}

}  // namespace ordeal::protocols::chubby
