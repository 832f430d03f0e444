#pragma once
// Defines the trace events of Chubby's replicas and clients.

#include "protocols/systems/chubby/messages.hpp"

namespace ordeal::protocols::chubby {

// Every replica emits these three when it applies a command, also when it replays its log.

/// The file was written or deleted by the cell's change number `change`.
struct FileChanged {
  std::string name;
  Generation change = 0;
};
BOOST_DESCRIBE_STRUCT(FileChanged, (), (name, change))

struct LockChanged {
  std::string name;
  std::vector<SessionId> holders;
};
BOOST_DESCRIBE_STRUCT(LockChanged, (), (name, holders))

struct SessionEnded {
  SessionId session = 0;
};
BOOST_DESCRIBE_STRUCT(SessionEnded, (), (session))

/// A new master has extended the leases of `sessions` sessions.
struct MasterTookOver {
  rsm::Epoch epoch = 0;
  std::uint64_t sessions = 0;
};
BOOST_DESCRIBE_STRUCT(MasterTookOver, (), (epoch, sessions))

/// The master has started or extended a session's lease.
struct LeaseGranted {
  SessionId session = 0;
};
BOOST_DESCRIBE_STRUCT(LeaseGranted, (), (session))

// Events of clients

/// The state of a session as its client sees it (Burrows 2006, section 2.8).
enum class SessionState : std::uint8_t {
  opening,   ///< No master has replied yet.
  safe,      ///< The client's lease is valid.
  jeopardy,  ///< The lease has run out. Calls block and the cache is disabled.
  expired,   ///< The session is closed, the grace period has passed, or the master has ended it.
};
BOOST_DESCRIBE_ENUM(SessionState, opening, safe, jeopardy, expired)

/// The client's state or lease has changed. `until` is on its monotonic clock.
struct SessionChanged {
  SessionId session = 0;
  SessionState state = SessionState::opening;
  rsm::Epoch epoch = 0;
  sim::Duration until{};
};
BOOST_DESCRIBE_STRUCT(SessionChanged, (), (session, state, epoch, until))

/// A read was served from the cache, with an entry read after the cell's change `as_of`.
struct CacheHit {
  std::string name;
  Generation as_of = 0;
};
BOOST_DESCRIBE_STRUCT(CacheHit, (), (name, as_of))

struct LockAcquired {
  std::string name;
  SessionId session = 0;
  LockMode mode = LockMode::exclusive;
};
BOOST_DESCRIBE_STRUCT(LockAcquired, (), (name, session, mode))

/// The client is about to request the release.
struct LockReleased {
  std::string name;
  SessionId session = 0;
};
BOOST_DESCRIBE_STRUCT(LockReleased, (), (name, session))

}  // namespace ordeal::protocols::chubby
