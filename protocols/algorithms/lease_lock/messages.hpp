#pragma once
// Defines the messages between clients and lock servers, the commands in the log, and the trace
// events that the lock servers emit.

#include <cstdint>
#include <string>

#include "protocols/lib/fenced_files.hpp"
#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::lease_lock {

/// A fencing token. The lock service numbers its grants from 1.
using fenced_files::Token;

/// The reply to Acquire: the fencing token, or 0 if the lock is unavailable.
struct Grant {
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(Grant, (), (token))

/// Requests a lock. `serial` numbers the holder's requests; a retry carries the same serial and
/// gets the same lease while that lease lasts.
struct Acquire {
  using Reply = Grant;
  std::string lock;
  std::uint64_t holder = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(Acquire, (), (lock, holder, serial))

struct Released {
  bool was_held = false;  ///< false if the lock is free or has been granted again
};
BOOST_DESCRIBE_STRUCT(Released, (), (was_held))

struct Release {
  using Reply = Released;
  std::string lock;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(Release, (), (lock, token))

/// A lease as the log records it. It has no deadline, because the servers' clocks differ.
struct RecordLease {
  using Reply = Grant;
  Acquire request;  ///< The request that obtained the lease; used to recognize retries.
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(RecordLease, (), (request, token))

/// The leader started the timer of a new lease, which is not committed yet.
struct LeaseStarted {
  std::string lock;
  sim::Duration duration{};
};
BOOST_DESCRIBE_STRUCT(LeaseStarted, (), (lock, duration))

/// The leader of `epoch` is about to grant `holder` the lease on `lock` that it started last.
struct Granted {
  std::string lock;
  std::uint64_t holder = 0;
  Token token = 0;
  rsm::Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Granted, (), (lock, holder, token, epoch))

/// The holder of `token` asked to release the lock.
struct LockReleased {
  std::string lock;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(LockReleased, (), (lock, token))

}  // namespace ordeal::protocols::lease_lock
