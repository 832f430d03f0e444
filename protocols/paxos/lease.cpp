#include "protocols/paxos/lease.hpp"

#include <algorithm>

namespace ordeal::protocols::paxos {

// Pitfall: a server forgets its grant in a crash and could then promise to a new leader at once.
// Every server therefore starts as if it had just granted a lease to an unknown holder.
Lease::Lease(sim::Node& node, const Rules& rules, sim::Duration length, std::size_t needed)
    : node_(node), rules_(rules), length_(length), needed_(needed) {
  if (rules_.lease_is_feared) until_ = now() + length_;
}

bool Lease::allows(sim::NodeId proposer) const {
  return proposer == holder_ || now() >= until_ || !rules_.lease_is_kept;
}

void Lease::grant(sim::NodeId leader) {
  holder_ = leader;
  until_ = now() + length_;
}

void Lease::on_granted(sim::NodeId server, sim::Duration asked_at) {
  std::erase_if(granted_, [&](const Grant& grant) { return grant.server == server; });
  granted_.push_back({server, asked_at});
}

// The holder uses only 90% of the lease, because its clock may be 5% slow and the grantor's 5%
// fast.
bool Lease::is_held() const {
  const auto lasts = [&](const Grant& grant) { return now() < grant.asked_at + length_ / 10 * 9; };
  const auto others = std::count_if(granted_.begin(), granted_.end(), lasts);
  return length_ > sim::Duration::zero() && static_cast<std::size_t>(others) + 1 >= needed_;
}

}  // namespace ordeal::protocols::paxos
