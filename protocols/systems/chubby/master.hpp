#pragma once
// Implements Chubby, a lock service and a store of small files whose clients cache what they read.
// Source: M. Burrows, "The Chubby lock service for loosely-coupled distributed systems", 2006,
// section 2. The replicas of a cell run Paxos, or Raft. Their leader is the master, which serves
// all requests and invalidates the clients' caches before it changes a file.
//
// Fault model: replicas and clients may crash, pause and be partitioned, and messages may be lost,
// delayed, duplicated or reordered. The cell serves requests while a majority of its replicas is
// connected. Cached reads are linearizable as long as no clock's rate is off by more than
// kDriftMaxPpm and no client's clock stops. Sequencers need no assumption about clocks.
//
// Differences from the paper:
// - There is no master lease. The master confirms its role with a quorum before each read and each
//   lease extension.
// - After a fail-over, only changes of files wait for the caches to be flushed. Reads and lock
//   operations proceed as soon as their own client knows the new master.
// - There are no handles. An ephemeral file is deleted when its creator's session ends, a lock is
//   independent of the file of the same name, and a directory is a prefix of names.
// - The lock-delay is the same for all locks.
// Not implemented: events for applications, CheckSequencer, cached locks, access control, proxies.
//
//   state_machine.cpp  the replicated files, locks and sessions
//   master.cpp         leases, invalidation and fail-over, which only the master knows about
//   session.cpp        the client library (api.hpp): KeepAlives, jeopardy and the cache
//   client.cpp         the client for the workloads

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "protocols/systems/chubby/state_machine.hpp"

namespace ordeal::protocols::chubby {

/// The state and the request handlers of a replica during one epoch in which it is the master.
/// Handlers block, and may outlive the epoch.
class Master : public std::enable_shared_from_this<Master> {
 public:
  /// Rebuilds the sessions from the database (section 2.9).
  Master(rsm::Replica<Database>& replica, const Cell& cell, rsm::Epoch epoch);
  /// Ends the sessions whose leases expire. Returns when the epoch is over.
  void run();
  bool leads() const { return replica_.leads(epoch_); }

  rsm::Result<Lease> on(const OpenSession& request);
  rsm::Result<Lease> on(const KeepAlive& request);
  rsm::Result<FileData> on(const GetContents& request);
  rsm::Result<Done> on(const SetContents& request) { return change_file(request); }
  rsm::Result<Done> on(const Delete& request) { return change_file(request); }
  rsm::Result<Done> on(const Acquire& request);
  rsm::Result<Done> on(const Release& request);
  rsm::Result<Done> on(const EndSession& request);

 private:
  struct Invalidation {
    std::uint64_t number = 0;
    std::string name;  // empty for all files
    // The end of the lease when this was queued. A client that gets a later lease also gets this.
    sim::Duration deadline{};
  };
  struct Client {
    sim::Condition has_news;  // wakes its KeepAlives
    sim::Duration until{};    // no earlier than the end of the client's own lease
    bool is_ending = false;   // the lease is never extended again
    int pending_changes = 0;  // calls of change_file() in progress
    // Each name in the client's cache is in `cached` or is covered by one of `invalidations`.
    std::set<std::string> cached = {};
    std::vector<Invalidation> invalidations = {};  // not yet acknowledged
    std::uint64_t last_invalidation = 0;
  };
  using Names = std::vector<std::string>;

  std::shared_ptr<Client> add_client(SessionId session, sim::Duration lease);
  std::shared_ptr<Client> find_client(SessionId session) const;
  bool is_current(const Call& call) const;
  template <class Reply>
  rsm::Result<Reply> reject(const Call& call);
  bool confirm_mastership();
  template <class M>
  rsm::Result<Done> change_file(const M& request);
  template <class M>
  rsm::Result<Done> invalidate_and_propose(const Names& files, const M& command);
  void invalidate(Client& client, const std::string& name);
  sim::Duration cached_until(const Names& names) const;
  void end_session(SessionId session);
  void free_locks_later(SessionId session);
  sim::Duration now() const { return node_.clock().monotonic(); }
  const Database& database() const { return replica_.machine(); }

  rsm::Replica<Database>& replica_;
  sim::Node& node_;
  const Cell& cell_;
  const rsm::Epoch epoch_;
  std::map<SessionId, std::shared_ptr<Client>> clients_;
  std::multiset<std::string> being_written_;
};

/// The program of one replica. It runs on the cell's component of `machine`.
class Server {
 public:
  Server(sim::Node& machine, const Cell& cell);
  void start() { replica_.start(); }

 private:
  template <class... M>
  void forward_to_master();

  const Cell cell_;
  rsm::Replica<Database> replica_;
  std::shared_ptr<Master> master_;  // of this replica's latest epoch
};

}  // namespace ordeal::protocols::chubby
