#include "protocols/paxos/learner.hpp"

#include "protocols/paxos/events.hpp"
#include "sim/core/bytes.hpp"

namespace ordeal::protocols::paxos {

void Learner::learn(const std::vector<Decree>& chosen) {
  for (const Decree& decree : chosen) {
    if (decree.instance > applied()) buffered_.emplace(decree.instance, decree);
  }
  const Instance first = applied() + 1;
  while (!buffered_.empty() && buffered_.begin()->first == applied() + 1) {
    apply(buffered_.begin()->second);
    buffered_.erase(buffered_.begin());
  }
  if (applied() >= first) node_.emit(Applied{first, applied()});
}

std::vector<Decree> Learner::applied_from(Instance first) const {
  if (first >= log_.size()) return {};
  return {log_.begin() + static_cast<std::ptrdiff_t>(first), log_.end()};
}

std::optional<Result> Learner::result_of(const Command& command) const {
  const auto found = sessions_.find(command.session);
  if (found == sessions_.end() || found->second.serial != command.serial) return std::nullopt;
  return found->second.result;
}

std::optional<std::int64_t> Learner::read(const std::string& key) const {
  const auto found = values_.find(key);
  if (found == values_.end()) return std::nullopt;
  return found->second;
}

// Applies the next decree, skipping duplicate commands.
//
// Pitfall: a command may be chosen for two instances, because the client retried it or because a
// new leader finished an earlier proposal of it. Applying it twice would undo the updates in
// between.
void Learner::apply(const Decree& decree) {
  log_.push_back(decree);
  fingerprints_.push_back(sim::fold(fingerprints_.back(), sim::hash_of(decree)));
  if (!decree.command) return;
  const Command& command = *decree.command;
  Session& session = sessions_[command.session];
  if (command.serial <= session.serial && rules_.retry_applies_once) {
    return node_.emit(Deduplicated{command.session, command.serial});
  }
  session = {command.serial, change(command)};
}

Result Learner::change(const Command& command) {
  const std::optional<std::int64_t> now = read(command.key);
  switch (command.function) {
    case Function::read:
      return {Status::ok, now};
    case Function::remove:
      values_.erase(command.key);
      return {};
    case Function::cas:
      if (now != command.expected) return {Status::mismatch, now};
      [[fallthrough]];
    default:
      values_[command.key] = command.value;
      return {};
  }
}

}  // namespace ordeal::protocols::paxos
