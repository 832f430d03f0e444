#pragma once
// Provides a test cluster for quorum protocols, with property checking, random client workloads and
// seeded fault injection. It works for any protocol whose nodes are symmetric peers.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/faults/plan.hpp"
#include "sim/faults/random_plan.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::quorums {

using namespace std::chrono_literals;

struct Setup {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  std::string variant = {};
  protocols::Settings settings = {};
  sim::NetworkOptions network = {};
  sim::DiskOptions disk = {};
  protocols::ClientOptions client = {1s, true};
};

/// A simulated cluster that runs the given protocol. Nodes are numbered from 1.
class Cluster {
 public:
  Cluster(const protocols::ProtocolSpec& spec, const Setup& setup);
  ~Cluster() { world.end(); }

  sim::World world;

  /// Starts all nodes.
  void start();
  sim::NodeId id(std::size_t number) const {
    return sim::NodeId{static_cast<std::uint32_t>(number - 1)};
  }
  sim::Node& node(std::size_t number) { return world.node(id(number)); }
  sim::Node& client_machine(int process);
  /// Runs the simulation until `holds` returns true. Returns false if that does not happen within
  /// `span`.
  bool run_until(const std::function<bool()>& holds, sim::Duration span = 10s);

  /// isolate() cuts every link of a node, and cut() cuts the given directed links. Both return a
  /// rule id to pass to heal().
  std::uint32_t isolate(std::size_t number) { return cut(sim::LinkSet::touching({id(number)})); }
  std::uint32_t cut(const sim::LinkSet& links);
  void heal(std::uint32_t rule) { world.network().remove_rule(rule); }

  /// Performs `operation` as client `process` and runs the simulation until it completes.
  protocols::Outcome perform(int process, const protocols::Operation& operation);
  /// Starts `operation` without waiting. Its outcome is stored in the returned object on
  /// completion.
  std::shared_ptr<protocols::Outcome> begin(int process, const protocols::Operation& operation);
  /// Runs an operator command from a separate machine and waits for it. Returns an error message,
  /// or an empty string on success.
  std::string operate(const protocols::Command& command);
  /// Returns the cluster description that is passed to the protocol.
  const protocols::Cluster& inside() const { return cluster_; }

  /// Generates a client's next operation. `fresh` is a unique number.
  using Next = std::function<protocols::Operation(sim::Node& machine, std::int64_t fresh)>;
  /// Runs clients with operations from `next` under seeded random faults for `span`, heals all
  /// faults and then runs for `recovery`.
  void run_with_faults(const sim::RandomFaults& faults, const Next& next, sim::Duration span,
                       sim::Duration recovery);
  std::size_t ok = 0;  ///< number of successful operations in run_with_faults()

  /// Returns a description of the simulation failure or of the first violated property, or an empty
  /// string if there is neither.
  std::string error_message();
  /// Returns how often `property` was evaluated, or 0 if there is no such property.
  std::uint64_t checks(const std::string& property) const;
  /// Returns how often `property` was violated, or 0 if there is no such property.
  std::uint64_t broken(const std::string& property);

 private:
  void work(int process, const Next& next);

  protocols::ProtocolSpec spec_;
  protocols::Cluster cluster_;
  protocols::ClientOptions client_options_;
  std::vector<std::string> names_;
  std::unique_ptr<protocols::Properties> properties_;
  std::map<int, std::unique_ptr<protocols::Client>> clients_;
  bool working_ = true;
  bool finished_ = false;
};

/// Returns a configuration that frequently injects every kind of fault that applies to symmetric
/// peers.
sim::RandomFaults many_faults();
/// Returns options for a network that drops, duplicates and reorders a few percent of messages.
sim::NetworkOptions bad_network();

/// A broken variant and the property that it must violate for some seed from 1 to `within`.
struct BrokenVariant {
  std::string variant;
  std::string property;
  std::uint64_t within;
};
/// Fails the test unless the variant violates the property for one of its seeds. Each run has 5 s
/// of many_faults(), followed by `recovery`.
void expect_caught(const protocols::ProtocolSpec& spec, const BrokenVariant& broken_variant,
                   Setup (*setup_for)(std::uint64_t seed), const Cluster::Next& next,
                   sim::Duration recovery = 3s);

inline protocols::Operation write(const std::string& key, std::int64_t value,
                                  const std::string& through = "") {
  return {protocols::Function::write, key, value, 0, {}, through};
}
inline protocols::Operation read(const std::string& key, const std::string& through = "") {
  return {protocols::Function::read, key, 0, 0, {}, through};
}
inline protocols::Operation cas(std::int64_t expected, std::int64_t value) {
  return {protocols::Function::cas, "x", value, expected};
}
/// Returns a random read, write or CAS of register x. `fresh` must be unique.
inline protocols::Operation read_write_or_cas(sim::Node& machine, std::int64_t fresh) {
  const std::uint64_t function = machine.draw_below("function", 3);
  return function == 0 ? read("x") : function == 1 ? write("x", fresh) : cas(fresh - 1, fresh);
}
inline protocols::Operation add(const std::string& key, std::int64_t element,
                                const std::string& through = "") {
  return {protocols::Function::add, key, element, 0, {}, through};
}

}  // namespace ordeal::tests::quorums
