#pragma once
// Defines the messages between Chubby's clients and its master. The requests that change the cell
// are also the commands in its log.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::chubby {

/// Identifies a session within its cell. 0 means none.
using SessionId = std::uint64_t;
/// The version of a file's contents, or of a lock. It is never reused for the same name.
using Generation = std::uint64_t;

enum class Code : std::uint8_t {
  ok,
  conflict,         ///< No effect: wrong generation, or the lock is unavailable or not held.
  stale_epoch,      ///< No effect: the client has not heard of this master yet.
  session_expired,  ///< The session has ended.
};
BOOST_DESCRIBE_ENUM(Code, ok, conflict, stale_epoch, session_expired)

enum class LockMode : std::uint8_t { exclusive, shared };
BOOST_DESCRIBE_ENUM(LockMode, exclusive, shared)

/// The header of each request in a session.
struct Call {
  SessionId session = 0;
  rsm::Epoch epoch = 0;      ///< The client epoch number: the latest master known to the client.
  std::uint64_t serial = 0;  ///< Numbers the session's changes; a retry has the same number.
};
BOOST_DESCRIBE_STRUCT(Call, (), (session, epoch, serial))

/// The reply to OpenSession and KeepAlive.
struct Lease {
  Code code = Code::ok;
  SessionId session = 0;
  rsm::Epoch epoch = 0;
  sim::Duration duration{};  ///< Counted from when the master received the request.
  /// All unacknowledged invalidations. The empty name is the fail-over event, which covers all
  /// files.
  std::vector<std::string> invalidations = {};
  std::uint64_t through = 0;  ///< The number of the session's last invalidation in this epoch.
};
BOOST_DESCRIBE_STRUCT(Lease, (), (code, session, epoch, duration, invalidations, through))

struct OpenSession {
  using Reply = Lease;
};
BOOST_DESCRIBE_STRUCT(OpenSession, (), ())

/// Extends the session's lease. The master replies after `hold`, or as soon as it has an
/// invalidation for the client.
struct KeepAlive {
  using Reply = Lease;
  Call call;
  std::uint64_t acknowledged = 0;  ///< The greatest Lease::through processed in `call.epoch`.
  sim::Duration hold{};
};
BOOST_DESCRIBE_STRUCT(KeepAlive, (), (call, acknowledged, hold))

/// A file or a directory, as a client reads and caches it.
struct FileData {
  Code code = Code::ok;
  Generation generation = 0;  ///< 0 if there is no such file.
  std::string contents = {};
  std::vector<std::string> children = {};  ///< For a directory: its files, without the prefix.
  Generation as_of = 0;                    ///< The cell's latest change at the time of the read.
  bool is_cacheable = false;
};
BOOST_DESCRIBE_STRUCT(FileData, (), (code, generation, contents, children, as_of, is_cacheable))

/// Reads a file, or lists a directory if `name` ends with '/'.
struct GetContents {
  using Reply = FileData;
  Call call;
  std::string name;
};
BOOST_DESCRIBE_STRUCT(GetContents, (), (call, name))

/// The reply to a change.
struct Done {
  Code code = Code::ok;
  Generation generation = 0;  ///< Of the contents that were written, or the lock that was acquired.
};
BOOST_DESCRIBE_STRUCT(Done, (), (code, generation))

struct SetContents {
  using Reply = Done;
  Call call;
  std::string name;
  std::string contents;
  std::optional<Generation> if_generation;
  bool is_ephemeral = false;
};
BOOST_DESCRIBE_STRUCT(SetContents, (), (call, name, contents, if_generation, is_ephemeral))

struct Delete {
  using Reply = Done;
  Call call;
  std::string name;
};
BOOST_DESCRIBE_STRUCT(Delete, (), (call, name))

struct Acquire {
  using Reply = Done;
  Call call;
  std::string name;
  LockMode mode = LockMode::exclusive;
  sim::Duration wait{};  ///< How long the master waits for the lock to become available.
};
BOOST_DESCRIBE_STRUCT(Acquire, (), (call, name, mode, wait))

struct Release {
  using Reply = Done;
  Call call;
  std::string name;
};
BOOST_DESCRIBE_STRUCT(Release, (), (call, name))

/// Ends a session and deletes its ephemeral files. The client sends it to close the session, and
/// the master proposes it when the lease has expired.
struct EndSession {
  using Reply = Done;
  SessionId session = 0;
};
BOOST_DESCRIBE_STRUCT(EndSession, (), (session))

/// Frees the locks of an ended session. The master proposes it after the lock-delay.
struct FreeLocks {
  using Reply = Done;
  SessionId session = 0;
};
BOOST_DESCRIBE_STRUCT(FreeLocks, (), (session))

/// Returns the directory of a file, such as "a/" for "a/b", or an empty string if it has none.
inline std::string directory_of(const std::string& name) {
  return name.substr(0, name.rfind('/') + 1);
}

}  // namespace ordeal::protocols::chubby
