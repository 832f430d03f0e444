#pragma once
// Defines the messages between clients, the lock server and the file servers, and the trace events
// that the servers emit.

#include <cstdint>
#include <string>

#include "sim/core/described.hpp"

namespace ordeal::protocols::lease_lock {

/// A fencing token. The lock server numbers its grants from 1.
using Token = std::int64_t;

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
  bool was_held = false;  ///< false if the lock's latest grant has another token
};
BOOST_DESCRIBE_STRUCT(Released, (), (was_held))

struct Release {
  using Reply = Released;
  std::string lock;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(Release, (), (lock, token))

struct Content {
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(Content, (), (value))

struct ReadFile {
  using Reply = Content;
  std::string file;
};
BOOST_DESCRIBE_STRUCT(ReadFile, (), (file))

struct Written {
  bool is_accepted = false;  ///< false if fenced off by a greater token
};
BOOST_DESCRIBE_STRUCT(Written, (), (is_accepted))

struct WriteFile {
  using Reply = Written;
  std::string file;
  Token token = 0;
  std::int64_t value = 0;
};
BOOST_DESCRIBE_STRUCT(WriteFile, (), (file, token, value))

/// The lock server is about to grant `lock` to `holder`. The lease runs from `from_ns` to
/// `until_ns` on the server's monotonic clock.
struct Granted {
  std::string lock;
  std::uint64_t holder = 0;
  Token token = 0;
  std::int64_t from_ns = 0;
  std::int64_t until_ns = 0;
};
BOOST_DESCRIBE_STRUCT(Granted, (), (lock, holder, token, from_ns, until_ns))

/// The holder of `token` released the lock.
struct LockReleased {
  std::string lock;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(LockReleased, (), (lock, token))

/// A file server accepted a write. The write is not durable yet.
struct WriteAccepted {
  std::string file;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(WriteAccepted, (), (file, token))

/// A file server made a write durable and is about to acknowledge it.
struct WriteSynced {
  std::string file;
  Token token = 0;
};
BOOST_DESCRIBE_STRUCT(WriteSynced, (), (file, token))

/// A file server rejected a write because it had already seen the token `greatest`.
struct FencedOff {
  std::string file;
  Token token = 0;
  Token greatest = 0;
};
BOOST_DESCRIBE_STRUCT(FencedOff, (), (file, token, greatest))

}  // namespace ordeal::protocols::lease_lock
