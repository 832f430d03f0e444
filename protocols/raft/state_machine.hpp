#pragma once
// Defines the replicated state machine: a key-value store, and a session table that deduplicates
// retried commands (Ongaro and Ousterhout 2014, section 8). It is deterministic: the same commands
// in the same order produce the same state on every server.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "protocols/raft/messages.hpp"

namespace ordeal::protocols::raft {

/// The serial number and result of a session's latest command. A retry receives this result.
struct Session {
  std::uint64_t serial = 0;
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Session, (), (serial, status))

/// The sessions, sorted by id. Every snapshot copies them, which is fastest for a vector.
using SessionTable = std::vector<std::pair<std::uint64_t, Session>>;

/// The complete state in canonical order, so that equal states serialize to equal bytes.
struct MachineState {
  std::uint64_t fingerprint = 0;
  std::map<std::string, std::int64_t> values;
  SessionTable sessions;
};
BOOST_DESCRIBE_STRUCT(MachineState, (), (fingerprint, values, sessions))

class StateMachine {
 public:
  /// If `applies_once` is false, the session table is ignored and a retried command is applied
  /// again.
  explicit StateMachine(bool applies_once = true) : applies_once_(applies_once) {}

  struct ApplyResult {
    Status status = Status::ok;  ///< `ok` or `mismatch`
    bool is_duplicate = false;   ///< a duplicate; the status is from the session table
  };
  /// Applies `command` unless it is a duplicate. Configuration changes have no effect.
  ApplyResult apply(const Command& command);

  /// Returns the value of `key`. Empty if the key was never written or has been removed.
  std::optional<std::int64_t> read(const std::string& key) const;

  /// Returns a hash of all updates so far, in order. Servers that have applied the same commands
  /// have equal fingerprints.
  std::uint64_t fingerprint() const { return fingerprint_; }

  /// Returns a copy of the state, for a snapshot.
  MachineState state() const;
  /// Replaces the state with `state`.
  void restore(const MachineState& state);

 private:
  Session& find_or_add_session(std::uint64_t id);
  Status change(const Command& command);

  bool applies_once_;
  std::uint64_t fingerprint_ = 0;
  boost::unordered_flat_map<std::string, std::int64_t> values_;  // order must not be relied on
  SessionTable sessions_;
};

}  // namespace ordeal::protocols::raft
