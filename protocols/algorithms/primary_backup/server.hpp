#pragma once
// Implements primary-backup replication and chain replication. Sources: P. Alsberg and J. Day, "A
// Principle for Resilient Sharing of Distributed Resources" (1976); N. Budhiraja, K. Marzullo, F.
// Schneider and S. Toueg, "The Primary-Backup Approach" (1993); R. van Renesse and F. Schneider,
// "Chain Replication for Supporting High Throughput and Availability" (2004).
//
// A view names the primary (`leader` in the code) and its backups, and is decided by a separate
// view service (view_service.hpp). The primary responds to a client once all, one or none of the
// backups have acknowledged the command.
//
// When all backups must acknowledge, the protocol tolerates crashes that lose unsynced writes, as
// long as one member of the last view recovers; lost, delayed, duplicated and reordered messages;
// false failure suspicions; and arbitrary clocks and pauses. With one or none, a failover may lose
// acknowledged writes; those modes exist to demonstrate this. The view service tolerates the same
// faults. Without a majority of it, the current view keeps serving, but cannot be changed.
//
//   views.cpp          view changes and restarts
//   replication.cpp    update propagation and acknowledgments
//   service.cpp        client request processing
//   store.cpp          the persistent key-value store
//   view_service.cpp   failover, on Raft or Paxos
//
// The client is key_value::StoreClient.
//
// Simplifications compared with the papers:
// - In a chain, the head rather than the tail responds to the client, once the tail has the
//   command.
// - A new tail receives a full state transfer rather than only the missing updates.
//
// Not implemented: pipelining of updates to a server.

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"
#include "protocols/algorithms/primary_backup/messages.hpp"
#include "protocols/algorithms/primary_backup/rules.hpp"
#include "protocols/algorithms/primary_backup/store.hpp"
#include "sim/core/distribution.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::primary_backup {

/// How many backups must acknowledge a command before the primary responds: synchronous,
/// semi-synchronous or asynchronous replication.
enum class AcknowledgedBy : std::uint8_t { all, one, none };
BOOST_DESCRIBE_ENUM(AcknowledgedBy, all, one, none)
/// Selects how reads are served. With `in_order`, the primary orders and replicates a read like an
/// update. With `tail` or `any`, the tail of the chain or any server responds from local state.
enum class Reads : std::uint8_t { in_order, tail, any };
BOOST_DESCRIBE_ENUM(Reads, in_order, tail, any)

struct Options {
  std::vector<sim::NodeId> servers;
  bool is_chain = false;
  AcknowledgedBy acknowledged_by = AcknowledgedBy::all;
  Reads reads = Reads::in_order;
  bool fails_over = true;  ///< if false, an operator must promote the next primary
  sim::Duration heartbeat = std::chrono::milliseconds(50);       ///< to the view service
  sim::Duration round_timeout = std::chrono::milliseconds(100);  ///< retry interval
  /// A server that does not respond for longer than this is removed from the view.
  sim::Duration failure_timeout = std::chrono::milliseconds(400);
  consensus::Options consensus;  ///< of the view service
  Rules rules;
};

class Server {
 public:
  using Handles = sim::Handles<Copy, Update, Stop, rsm::Request>;

  Server(sim::Node& node, const Options& options, const consensus::Group& view_service)
      : node_(node),
        options_(options),
        view_service_(view_service.client(node)),
        store_(node, options.rules),
        changed_(node) {}
  void start();

  Held on(const Copy& copy, sim::NodeId from);
  Held on(const Update& update, sim::NodeId from);
  std::optional<Standing> on(const Stop& stop, sim::NodeId from);
  /// Serves a key_value::Command or key_value::Read, or redirects it. On the primary, blocks until
  /// enough backups have acknowledged the request or the view ends.
  sim::Payload on(const rsm::Request& request, sim::NodeId from);

  // Accessors for properties and diagrams
  const Store& store() const { return store_; }
  const View& view() const { return view_; }
  /// Returns true if `view` is the latest view known here, and this server has the state with which
  /// the primary started that view.
  bool serves(std::uint64_t view) const;

 private:
  /// The replication state of a downstream server.
  struct Follower {
    bool is_required = false;  ///< in the view or joining, so its acknowledgment counts
    bool is_joining = false;
    bool is_unresponsive = false;
    std::optional<std::uint64_t> acknowledged;  ///< position acknowledged by it and its successors
  };

  // View changes (views.cpp)
  void heartbeat_loop();
  void adopt_view(const View& view);
  void propose(const View& next);

  // Replication to downstream servers (replication.cpp)
  std::vector<sim::NodeId> downstream() const;
  void start_replication();
  void replicate_to(sim::NodeId to, std::uint64_t view);
  std::optional<Held> replicate_once(sim::NodeId to, const Follower& follower);
  void try_add_to_view(sim::NodeId server);
  std::uint64_t acknowledged_position() const;
  bool accepts_updates_in(std::uint64_t view) const;
  Held sync_and_acknowledge(std::uint64_t view);

  // Client requests (service.cpp)
  bool leads() const;
  rsm::Result<ClientReply> order(const Command& command);
  rsm::Result<ClientReply> read(const std::string& key) const;

  sim::Node& node_;
  const Options options_;
  rsm::ServiceClient view_service_;
  Store store_;  // the only persistent state

  // False until this incarnation has heard from the view service. Until then it accepts no view
  // from other servers.
  bool knows_view_ = false;
  View view_;  // latest known view; no members if this server may not serve
  std::map<sim::NodeId, Follower> followers_;  // in the current view
  sim::Condition changed_;  // signaled when the view, the store or `followers_` changes
};

/// Returns true if `server` is a member of `view`.
bool is_member(const View& view, sim::NodeId server);

}  // namespace ordeal::protocols::primary_backup
