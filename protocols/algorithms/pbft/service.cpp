// Implements rsm::ReplicatedLog, through which the service on the primary appends commands.
#include "protocols/algorithms/pbft/replica.hpp"

namespace ordeal::protocols::pbft {

// A replica that has left a view alone waits for the next one indefinitely. It still executes the
// requests that the others commit, and so knows their primary.
rsm::Leadership Replica::leadership() const {
  if (is_active_) return {view_, options_.primary(view_), is_leader_};
  return {view_, last_proposer_ != node_.id() ? last_proposer_ : std::nullopt};
}

rsm::Result<sim::Payload> Replica::propose(sim::Payload command) {
  if (!is_leader_ || !options_.trusts_primary) return rsm::Status::not_leader;
  const std::shared_ptr<OwnRequest> own = submit(std::move(command));
  flush();
  own_finished_.wait([&] { return own->result.has_value(); });
  return *own->result;
}

// A read waits for any request that is ordered after the read began. Pitfall: if each read queued
// its own request behind a full window, the retries of expired reads would keep that queue growing.
rsm::Status Replica::read_barrier() {
  const auto unordered = own_requests_.upper_bound(own_ordered_);
  if (unordered == own_requests_.end()) return propose({}).status;
  const std::shared_ptr<OwnRequest> own = unordered->second;
  own_finished_.wait([&] { return own->result.has_value(); });
  return own->result->status;
}

// The timestamp is durable before the request is sent. If a restarted primary reused it, it would
// take the result of the old request for that of the new one.
std::shared_ptr<Replica::OwnRequest> Replica::submit(sim::Payload command) {
  persist({.own_timestamp = own_timestamp_ + 1});
  Request request{own_timestamp_, {{}, command}, {}};
  if (command) machine_.encode(request.command.bytes, command);
  const auto own =
      std::make_shared<OwnRequest>(OwnRequest{signed_by(key_, std::move(request)), now()});
  own_requests_[own_timestamp_] = own;
  order_requests();
  return own;
}

// Completes the request with `timestamp`. The outcome of earlier ones that still wait is unknown.
void Replica::finish_own_requests(std::uint64_t timestamp,
                                  const rsm::Result<sim::Payload>& result) {
  while (!own_requests_.empty() && own_requests_.begin()->first <= timestamp) {
    const auto own = own_requests_.extract(own_requests_.begin());
    own.mapped()->result = own.key() == timestamp ? result : rsm::Status::unknown;
  }
  own_finished_.notify_all();
}

// Called whenever this replica leaves or enters a view.
void Replica::take_role(const char* role) {
  finish_own_requests(own_timestamp_, rsm::Status::unknown);
  last_proposer_.reset();
  const bool was_leader = std::exchange(is_leader_, is_active_ && is_primary());
  node_.take_role(role, view_);
  if (was_leader || is_leader_) machine_.on_leadership_change();
}

sim::Payload Replica::decode(const Request& request) const {
  std::string_view bytes = request.command.bytes;
  const sim::Payload command = machine_.decode(bytes);
  return bytes.empty() ? command : sim::Payload();
}

}  // namespace ordeal::protocols::pbft
