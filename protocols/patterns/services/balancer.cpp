#include "protocols/patterns/services/balancer.hpp"

#include <algorithm>

namespace ordeal::protocols::services {

Balancer::Balancer(sim::Node& node, const Service& service)
    : node_(node),
      service_(service),
      replicas_(service.replicas.size()),
      next_(node.id().value % replicas_.size()) {
  if (!service.health_check.is_on || replicas_.size() == 1) return;
  for (std::size_t replica = 0; replica < replicas_.size(); ++replica) {
    node.spawn("health check", [this, replica] { probe(replica); });
  }
}

void Balancer::probe(std::size_t replica) {
  const HealthCheckOptions& check = service_.health_check;
  std::int64_t& failed = replicas_[replica].failed_probes;
  while (true) {
    failed = node_.call(service_.replicas[replica], Probe{}, check.timeout) ? 0 : failed + 1;
    node_.sleep(check.interval);
  }
}

void Balancer::refresh_list() {
  const HealthCheckOptions& check = service_.health_check;
  if (!check.is_on || node_.clock().monotonic() < list_expires_) return;
  list_expires_ = node_.clock().monotonic() + check.dns_ttl;
  const auto is_healthy = [&](const Replica& replica) {
    return replica.failed_probes < check.failures;
  };
  const bool has_healthy = std::ranges::any_of(replicas_, is_healthy);
  for (Replica& replica : replicas_) replica.is_listed = !has_healthy || is_healthy(replica);
}

std::size_t Balancer::acquire(const std::string& key, std::optional<std::size_t> failed) {
  refresh_list();
  candidates_.clear();
  for (std::size_t i = 0, replica = next_; i < replicas_.size(); ++i) {
    if (replicas_[replica].is_listed) candidates_.push_back(replica);
    if (++replica == replicas_.size()) replica = 0;
  }
  if (failed && candidates_.size() > 1 && service_.balancing != Service::Balancing::hash) {
    std::erase(candidates_, *failed);
  }
  const std::size_t chosen = candidates_.size() == 1 ? candidates_.front() : choose(key);
  next_ = chosen + 1 == replicas_.size() ? 0 : chosen + 1;
  ++replicas_[chosen].outstanding;
  return chosen;
}

std::size_t Balancer::choose(const std::string& key) {
  const auto load = [this](std::size_t replica) { return replicas_[replica].outstanding; };
  const std::size_t count = candidates_.size();
  switch (service_.balancing) {
    case Service::Balancing::round_robin:
      break;
    case Service::Balancing::random:
      return candidates_[node_.draw_below("replica", count)];
    case Service::Balancing::least_requests:
      return std::ranges::min(candidates_, {}, load);
    case Service::Balancing::two_choices: {
      const std::size_t first = node_.draw_below("replica", count);
      const std::size_t second = (first + 1 + node_.draw_below("replica", count - 1)) % count;
      return std::ranges::min(candidates_[first], candidates_[second], {}, load);
    }
    case Service::Balancing::hash:  // Rendezvous hashing: only the keys of a removed replica move.
      return std::ranges::max(candidates_, {}, [hash = sim::hash_bytes(key)](std::size_t replica) {
        return sim::mix(sim::fold(hash, replica));
      });
  }
  return candidates_.front();
}

}  // namespace ordeal::protocols::services
