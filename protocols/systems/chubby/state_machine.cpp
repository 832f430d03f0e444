#include "protocols/systems/chubby/state_machine.hpp"

#include <algorithm>

namespace ordeal::protocols::chubby {

// Calls `change` unless the session has ended or has already made this change or a later one. The
// client no longer waits for the reply to an earlier change.
template <class Change>
Done Database::apply_once(const Call& call, const Change& change) {
  const auto found = state.sessions.find(call.session);
  if (found == state.sessions.end() || found->second.has_ended) return {Code::session_expired};
  SessionRecord& session = found->second;
  if (call.serial > session.serial || !rules_.change_applies_once)
    session = {call.serial, change()};
  return session.reply;
}

Lease Database::apply(const OpenSession&) {
  state.sessions[++state.last_session] = {};
  return {Code::ok, state.last_session};
}

Done Database::apply(const SetContents& set) {
  return apply_once(set.call, [&]() -> Done {
    if (set.if_generation && *set.if_generation != read(set.name).generation)
      return {Code::conflict};
    File& file = state.files[set.name];
    if (file.generation == 0 && set.is_ephemeral) file.owner = set.call.session;
    file.contents = set.contents;
    file.generation = ++state.last_change;
    node_.emit(FileChanged{set.name, file.generation});
    return {Code::ok, file.generation};
  });
}

Done Database::apply(const Delete& remove) {
  return apply_once(remove.call, [&] {
    delete_file(remove.name);
    return Done{};
  });
}

Done Database::apply(const Acquire& acquire) {
  return apply_once(acquire.call, [&]() -> Done {
    if (!is_available(acquire)) return {Code::conflict};
    Lock& lock = state.locks[acquire.name];
    if (lock.holders.empty()) ++lock.generation;
    lock.mode = acquire.mode;
    lock.holders.push_back(acquire.call.session);
    node_.emit(LockChanged{acquire.name, lock.holders});
    return {Code::ok, lock.generation};
  });
}

Done Database::apply(const Release& release) {
  return apply_once(release.call, [&] {
    return Done{remove_holder(release.name, release.call.session) ? Code::ok : Code::conflict};
  });
}

Done Database::apply(const EndSession& end) {
  for (const std::string& name : ephemeral_files_of(end.session)) delete_file(name);
  const bool holds_locks = std::ranges::any_of(state.locks, [&](const auto& entry) {
    return std::ranges::count(entry.second.holders, end.session) != 0;
  });
  state.sessions[end.session].has_ended = true;
  if (!holds_locks) state.sessions.erase(end.session);
  node_.emit(SessionEnded{end.session});
  return {};
}

Done Database::apply(const FreeLocks& free) {
  for (const auto& entry : state.locks) remove_holder(entry.first, free.session);
  state.sessions.erase(free.session);
  return {};
}

void Database::delete_file(const std::string& name) {
  if (state.files.erase(name) != 0) node_.emit(FileChanged{name, ++state.last_change});
}

bool Database::remove_holder(const std::string& name, SessionId session) {
  const auto lock = state.locks.find(name);
  if (lock == state.locks.end() || std::erase(lock->second.holders, session) == 0) return false;
  node_.emit(LockChanged{name, lock->second.holders});
  return true;
}

FileData Database::read(const std::string& name) const {
  FileData found{.as_of = state.last_change};
  for (auto file = state.files.lower_bound(name);
       file != state.files.end() && file->first.starts_with(name); ++file) {
    if (file->first == name) {
      found.generation = file->second.generation;
      found.contents = file->second.contents;
    } else if (directory_of(file->first) == name) {
      found.children.push_back(file->first.substr(name.size()));
    }
  }
  return found;
}

bool Database::is_available(const Acquire& acquire) const {
  const auto found = state.locks.find(acquire.name);
  if (found == state.locks.end() || found->second.holders.empty()) return true;
  const Lock& lock = found->second;
  return lock.mode == LockMode::shared && acquire.mode == LockMode::shared &&
         std::ranges::count(lock.holders, acquire.call.session) == 0;
}

std::vector<std::string> Database::ephemeral_files_of(SessionId session) const {
  std::vector<std::string> names;
  for (const auto& [name, file] : state.files) {
    if (file.owner == session) names.push_back(name);
  }
  return names;
}

}  // namespace ordeal::protocols::chubby
