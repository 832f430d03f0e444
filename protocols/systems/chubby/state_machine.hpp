#pragma once
// Implements the replicated state of a Chubby cell: files, locks and sessions (Burrows 2006,
// sections 2.3 and 2.4). It has no notion of time or of caches; those belong to the master.

#include <map>
#include <string>
#include <vector>

#include "protocols/systems/chubby/events.hpp"
#include "protocols/systems/chubby/options.hpp"

namespace ordeal::protocols::chubby {

struct File {
  std::string contents;
  Generation generation = 0;  ///< The number of the change that wrote it.
  SessionId owner = 0;        ///< For an ephemeral file, the session that created it.
};
BOOST_DESCRIBE_STRUCT(File, (), (contents, generation, owner))

struct Lock {
  Generation generation = 0;  ///< Increases whenever the lock goes from free to held.
  LockMode mode = LockMode::exclusive;
  std::vector<SessionId> holders;  ///< At most one if the mode is exclusive.
};
BOOST_DESCRIBE_STRUCT(Lock, (), (generation, mode, holders))

struct SessionRecord {
  std::uint64_t serial = 0;  ///< Of the session's latest change.
  Done reply;                ///< To that change.
  bool has_ended = false;    ///< The record remains only for the lock-delay.
};
BOOST_DESCRIBE_STRUCT(SessionRecord, (), (serial, reply, has_ended))

struct DatabaseState {
  std::map<std::string, File> files;
  std::map<std::string, Lock> locks;
  std::map<SessionId, SessionRecord> sessions;  ///< Includes all owners and holders.
  SessionId last_session = 0;
  Generation last_change = 0;
};
BOOST_DESCRIBE_STRUCT(DatabaseState, (), (files, locks, sessions, last_session, last_change))

class Database {
 public:
  using Commands =
      sim::Handles<OpenSession, SetContents, Delete, Acquire, Release, EndSession, FreeLocks>;

  /// `node` is used only to emit events.
  Database(sim::Node& node, const Rules& rules) : node_(node), rules_(rules) {}

  Lease apply(const OpenSession& open);
  Done apply(const SetContents& set);
  Done apply(const Delete& remove);
  Done apply(const Acquire& acquire);
  Done apply(const Release& release);
  Done apply(const EndSession& end);
  Done apply(const FreeLocks& free);

  FileData read(const std::string& name) const;
  /// Returns true if `acquire` would succeed now.
  bool is_available(const Acquire& acquire) const;
  std::vector<std::string> ephemeral_files_of(SessionId session) const;

  DatabaseState state;

 private:
  template <class Change>
  Done apply_once(const Call& call, const Change& change);
  void delete_file(const std::string& name);
  bool remove_holder(const std::string& name, SessionId session);

  sim::Node& node_;
  const Rules rules_;
};

}  // namespace ordeal::protocols::chubby
