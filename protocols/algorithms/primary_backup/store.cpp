#include "protocols/algorithms/primary_backup/store.hpp"

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::primary_backup {

Store::Store(sim::Node& node, const Rules& rules) : rules_(rules), file_(node, "store") {
  file_.recover([this](const LogRecord& record) {
    if (record.snapshot) state_ = *record.snapshot;
    state_.standing.view = record.view;
    for (const Command& command : record.commands) apply_command(command);
  });
  position_before_ = position();
}

std::optional<std::int64_t> Store::read(const std::string& key) const {
  const auto found = state_.values.find(key);
  return found == state_.values.end() ? std::nullopt : std::optional(found->second);
}

const Session* Store::latest(std::uint64_t session) const {
  const auto found = state_.sessions.find(session);
  return found == state_.sessions.end() ? nullptr : &found->second;
}

void Store::begin_view(std::uint64_t view) {
  state_.standing.view = view;
  position_before_ = position();
  recent_.clear();
}

void Store::apply(const std::vector<Command>& commands) {
  for (const Command& command : commands) {
    apply_command(command);
    recent_.push_back(command);
  }
  file_.append({standing().view, {}, commands});
}

void Store::replace(const Snapshot& snapshot) {
  state_ = snapshot;
  begin_view(snapshot.standing.view);
  file_.append({snapshot.standing.view, snapshot, {}});
}

void Store::sync() {
  if (rules_.update_is_synced) file_.sync();
}

std::vector<Command> Store::after(std::uint64_t position) const {
  return {recent_.begin() + static_cast<std::ptrdiff_t>(position - position_before_),
          recent_.end()};
}

void Store::apply_command(const Command& command) {
  const key_value::Command& operation = command.operation;
  const std::optional<std::int64_t> current = read(operation.key);
  state_.fingerprint = sim::fold(state_.fingerprint, sim::hash_of(command));
  Session& session = state_.sessions[command.id.session];
  session = {command.id.serial, ++state_.standing.position, state_.fingerprint, {}};
  if (operation.function == Function::read) {
    session.reply.value = current;
  } else if (operation.function == Function::remove) {
    state_.values.erase(operation.key);
  } else if (operation.function == Function::cas && current != operation.expected) {
    session.reply.mismatch = true;
  } else {
    state_.values[operation.key] = operation.value;
  }
}

}  // namespace ordeal::protocols::primary_backup
