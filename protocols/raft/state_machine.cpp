#include "protocols/raft/state_machine.hpp"

#include <algorithm>

namespace ordeal::protocols::raft {

StateMachine::ApplyResult StateMachine::apply(const Command& command) {
  if (command.session == kConfigurationSession) return {};  // a configuration change
  Session& session = find_or_add_session(command.session);
  // A smaller serial number is a delayed copy of a command that the client has abandoned. It must
  // not take effect after later commands, and its result is never read.
  if (applies_once_ && command.serial <= session.serial) return {session.status, true};
  session = {command.serial, change(command)};
  return {session.status, false};
}

Session& StateMachine::find_or_add_session(std::uint64_t id) {
  const auto found = std::ranges::lower_bound(sessions_, id, {}, &SessionTable::value_type::first);
  if (found != sessions_.end() && found->first == id) return found->second;
  return sessions_.emplace(found, id, Session{})->second;
}

Status StateMachine::change(const Command& command) {
  const auto found = values_.find(command.key);
  if (command.function == Function::cas) {
    if (found == values_.end() || found->second != command.expected) return Status::mismatch;
  }
  if (command.function == Function::remove) {
    values_.erase(command.key);
  } else if (found != values_.end()) {
    found->second = command.value;
  } else {
    values_.emplace(command.key, command.value);
  }
  const auto value = static_cast<std::uint64_t>(command.value);
  fingerprint_ = sim::fold(sim::fold(fingerprint_, sim::hash_bytes(command.key)), value);
  return Status::ok;
}

std::optional<std::int64_t> StateMachine::read(const std::string& key) const {
  const auto found = values_.find(key);
  if (found == values_.end()) return std::nullopt;
  return found->second;
}

MachineState StateMachine::state() const {
  return {fingerprint_,
          {values_.begin(), values_.end()},  // tidy-ok: the map puts them in order
          sessions_};
}

void StateMachine::restore(const MachineState& state) {
  fingerprint_ = state.fingerprint;
  values_ = {state.values.begin(), state.values.end()};
  sessions_ = state.sessions;
}

}  // namespace ordeal::protocols::raft
