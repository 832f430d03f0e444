#include "protocols/algorithms/paxos/learner.hpp"

#include "protocols/algorithms/paxos/events.hpp"

namespace ordeal::protocols::paxos {

// Pitfall: a command may be chosen for two instances, because the client retried it or because a
// new leader finished an earlier proposal of it. The state machine's session table applies it only
// once.
void Learner::learn(const std::vector<Decree>& chosen) {
  for (const Decree& decree : chosen) {
    if (decree.instance > applied()) buffered_.emplace(decree.instance, decree);
  }
  const Instance first = applied() + 1;
  while (!buffered_.empty() && buffered_.begin()->first == applied() + 1) {
    const Decree decree = std::move(buffered_.extract(buffered_.begin()).mapped());
    log_.push_back({decree, {}, sim::fold(log_.back().fingerprint, sim::hash_of(decree))});
    if (decree.command) log_.back().result = machine_.apply(decree.instance, decree.command);
  }
  if (applied() >= first) node_.emit(Applied{first, applied()});
}

std::vector<Decree> Learner::applied_from(Instance first) const {
  std::vector<Decree> decrees;
  for (Instance i = first; i <= applied(); ++i) decrees.push_back(log_[i].decree);
  return decrees;
}

rsm::Result<sim::Payload> Learner::result_of(const Decree& decree) const {
  if (decree.instance > applied()) return rsm::Status::unknown;
  const AppliedDecree& chosen = log_[decree.instance];
  if (sim::hash_of(chosen.decree) != sim::hash_of(decree)) return rsm::Status::unknown;
  return chosen.result;
}

}  // namespace ordeal::protocols::paxos
