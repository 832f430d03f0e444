#pragma once
// Provides a Raft test cluster with property checking and clients that record their history.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/raft/properties.hpp"
#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/algorithms/raft/spec.hpp"
#include "protocols/api/client.hpp"
#include "protocols/lib/key_value.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::raft {

using namespace std::chrono_literals;

struct Setup {
  std::uint64_t seed = 1;
  std::size_t servers = 3;
  std::string variant = {};
  protocols::Settings settings = {};
  sim::NetworkOptions network = {};
  sim::DiskOptions disk = {};
  sim::Overrides overrides = {};
  protocols::ClientOptions client = {5s, true};  ///< used by perform()
};

/// One operation as its client observed it.
struct ObservedOperation {
  int process = 0;
  protocols::Operation operation;
  protocols::Outcome outcome;
  sim::Time invoked{};
  sim::Time returned = sim::kEndOfTime;  ///< `kEndOfTime` if pending or `info`
};

/// A simulated Raft cluster. Servers are numbered from 1.
class Cluster {
 public:
  explicit Cluster(const Setup& setup);

  sim::World world;

  /// Starts all servers. A test may populate their disks before this call.
  void start();
  sim::NodeId id(std::size_t number) const {
    return sim::NodeId{static_cast<std::uint32_t>(number - 1)};
  }
  sim::Node& node(std::size_t number) { return world.node(id(number)); }
  /// Returns the Raft instance of server n<number>, or null while the server is down.
  const protocols::raft::Raft* raft(std::size_t number) {
    return node(number).program<protocols::raft::Raft>();
  }
  /// Returns the value of `key` in the state machine of server n<number>, which must be up.
  std::optional<std::int64_t> value(std::size_t number, const std::string& key) {
    const auto* replica = protocols::rsm::replica_on<protocols::key_value::Store>(node(number));
    return replica->machine().query({key}).value;
  }
  std::size_t size() const { return cluster_.nodes.size(); }
  /// Returns the number of the running leader with the highest term, or 0 if there is none.
  std::size_t leader();
  /// Runs the simulation until `holds` returns true. Returns false if that does not happen within
  /// `span`.
  bool run_until(const std::function<bool()>& holds, sim::Duration span = 10s);
  bool run_until_leader(sim::Duration span = 10s) {
    return run_until([this] { return leader() != 0; }, span);
  }

  /// Cuts all links between the server and other machines, including clients. Returns a rule id to
  /// pass to heal().
  std::uint32_t isolate(std::size_t number);
  std::uint32_t cut(const sim::LinkSet& links);
  void heal(std::uint32_t cut) { world.network().remove_rule(cut); }

  /// Performs `operation` as client `process` and runs the simulation until it completes.
  protocols::Outcome perform(int process, const protocols::Operation& operation);
  /// Issues an operator command, such as {"add", {{"server", "n4"}}}, without waiting for its
  /// result.
  void operate(const protocols::Command& command);
  /// Starts a client on its own machine that issues random reads, writes and CAS operations until
  /// `until`.
  void start_process(int process, sim::Time until, int keys = 2);
  std::vector<ObservedOperation> history;

  /// Returns a description of the first violated property, a simulation failure or a
  /// non-linearizable read. Empty if there is none.
  std::string error_message() const;
  /// Returns the names of all violated properties, plus "history" if a read is not linearizable.
  std::vector<std::string> violated() const;
  /// Returns how often `property` was evaluated.
  std::uint64_t checks(const std::string& property) const;
  protocols::Properties& properties() { return *properties_; }

 private:
  sim::Node& machine(const std::string& name);
  sim::Node& client_machine(int process) { return machine("c" + std::to_string(process + 1)); }
  void run_process(int process, sim::Node& machine, sim::Time until, int keys);

  protocols::Cluster cluster_;
  protocols::ProtocolSpec spec_;
  protocols::ClientOptions client_options_;
  std::unique_ptr<protocols::Properties> properties_;
  std::map<int, std::unique_ptr<protocols::Client>> clients_;  // keyed by process
};

/// Returns the reason why a key-value history with unique writes is not linearizable, or an empty
/// string if none was found. The check is sound but incomplete: it compares only operations that
/// are ordered in real time.
std::string find_stale_read(const std::vector<ObservedOperation>& history);

/// Returns the command of a log entry that writes `value` to x.
sim::Payload write_command(std::int64_t value, protocols::rsm::RequestId id);
/// Returns the codec of the key-value store's commands.
const protocols::rsm::CommandCodec& store_codec();

/// Populates a server's disk before it starts, with one log entry for each of `terms` and the
/// current term `current`. Calls with different values of `salt` produce different entries.
void preload(Cluster& cluster, std::size_t number, const std::vector<protocols::raft::Term>& terms,
             protocols::raft::Term current, std::int64_t salt = 0);
/// Returns the term of each entry in `log`.
std::vector<protocols::raft::Term> terms(const protocols::raft::Log& log);

/// Returns `operation` addressed to `server`.
inline protocols::Operation through(const std::string& server, protocols::Operation operation) {
  operation.through = server;
  return operation;
}
inline protocols::Operation write(const std::string& key, std::int64_t value) {
  return {protocols::Function::write, key, value, 0};
}
inline protocols::Operation read(const std::string& key) {
  return {protocols::Function::read, key, 0, 0};
}
inline protocols::Operation cas(const std::string& key, std::int64_t from, std::int64_t to) {
  return {protocols::Function::cas, key, to, from};
}

}  // namespace ordeal::tests::raft
