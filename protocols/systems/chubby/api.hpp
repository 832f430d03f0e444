#pragma once
// Exports Chubby to systems that are built on it: the client library, and the parts needed to run a
// cell. Source: Burrows 2006, sections 2.6 to 2.8. For example, a server becomes the primary with:
//
//   const auto chubby = chubby::Session::open(node, cell);
//   const auto lock = chubby->try_acquire("primary", LockMode::exclusive, 1s, 2s);
//   if (lock && lock->code == Code::ok) chubby->set_contents("primary", node.name(), 2s);
//
// It may act as the primary while state() is `safe`, and sends `lock->generation`, the sequencer,
// to the servers that it commands. See master.hpp for the fault model.

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "protocols/systems/chubby/events.hpp"
#include "protocols/systems/chubby/options.hpp"

namespace ordeal::protocols::chubby {

/// Returns the program of a replica of `cell`.
std::shared_ptr<const sim::ProgramFactory> server(const Cell& cell);
/// Adds the properties of `cell` and of its consensus group.
void add_properties(CombinedProperties& properties, sim::World& world, const Cell& cell);
/// Adds Chubby's messages and failpoints to `spec`. Call consensus::add_to_spec() as well.
void add_to_spec(ProtocolSpec& spec);

struct WriteOptions {
  /// If set, the write is a conflict unless the file has this generation; 0 means that it is
  /// absent.
  std::optional<Generation> if_generation = {};
  bool is_ephemeral = false;  ///< If the write creates the file, it is deleted with the session.
};

/// A client's session with a cell. Any number of fibers of its machine may use it.
///
/// Calls block, also while the session is opening or in jeopardy. They return nullopt once
/// `timeout` has passed or the session has expired; a change may then have taken effect, or may
/// still do so before the session's next change. A reply has the code `ok` or `conflict`.
class Session : public std::enable_shared_from_this<Session> {
 public:
  /// Starts to open a session, and keeps it alive until close() or until `machine` crashes. If
  /// `retries` is false, a call that may have taken effect is not sent again. Does not block.
  static std::shared_ptr<Session> open(sim::Node& machine, const Cell& cell, bool retries = true);
  /// Makes the state `expired`, and notifies the master when the pending KeepAlive returns. Locks
  /// that are still held are freed after the lock-delay. Does not block, and is safe in a
  /// destructor.
  void close() { is_expired_ = true; }

  SessionState state() const;
  /// Blocks while the session is opening or in jeopardy. Returns true if it is safe.
  bool await_safe(sim::Duration timeout);
  /// Returns true if a read of `name` would be served from the cache.
  bool is_cached(const std::string& name) const;
  /// Sends calls only to the replica named `name`; see rsm::ServiceClient::pin().
  void pin(const std::string& name) { calls_.pin(name); }

  /// Reads a file, or lists a directory if `name` ends with '/'. The read is linearizable.
  std::optional<FileData> get_contents(const std::string& name, sim::Duration timeout);
  /// Creates or replaces a file, and returns its new generation. It takes up to a lease if a client
  /// that caches the file does not respond. REQUIRES: `name` is not empty and does not end with
  /// '/'.
  std::optional<Done> set_contents(const std::string& name, std::string contents,
                                   sim::Duration timeout, WriteOptions options = {});
  /// Deletes a file, if it exists.
  std::optional<Done> remove(const std::string& name, sim::Duration timeout);
  /// Acquires an advisory lock and returns its generation, which is the sequencer. It is a conflict
  /// if the lock does not become available within `wait`, or if this session already holds it. The
  /// session's other changes are queued meanwhile. After nullopt, release the lock or close the
  /// session.
  std::optional<Done> try_acquire(const std::string& name, LockMode mode, sim::Duration wait,
                                  sim::Duration timeout);
  /// Releases a lock, without lock-delay. It is a conflict if this session does not hold it.
  std::optional<Done> release(const std::string& name, sim::Duration timeout);

 private:
  Session(sim::Node& machine, const Cell& cell, bool retries);

  void start_keep_alives();
  void keep_alive_loop(std::uint64_t loop);
  void on_lease(const Lease& lease, sim::Duration sent_at);
  void invalidate(const std::string& name);
  void report_state();
  template <class M>
  std::optional<typename M::Reply> call(M request, sim::Duration deadline, sim::Duration wait = {});
  template <class M>
  std::optional<Done> change(M request, sim::Duration timeout, sim::Duration wait = {});
  sim::Duration now() const { return node_.clock().monotonic(); }

  sim::Node& node_;
  const Cell cell_;
  const bool retries_;
  const sim::Duration attempt_timeout_;
  rsm::ServiceClient keep_alives_;
  rsm::ServiceClient calls_;
  sim::Condition changed_;

  SessionId id_ = 0;
  rsm::Epoch epoch_ = 0;
  sim::Duration until_{};  // no later than the end of the lease at the master
  bool is_expired_ = false;
  SessionState reported_state_ = SessionState::opening;
  std::uint64_t loop_ = 0;  // only the latest KeepAlive loop continues
  std::uint64_t acknowledged_ = 0;
  std::uint64_t serial_ = 0;
  bool is_changing_ = false;  // changes are sent one at a time

  std::map<std::string, FileData> cache_;  // up to date while the session is safe
  std::uint64_t invalidations_ = 0;
};

}  // namespace ordeal::protocols::chubby
