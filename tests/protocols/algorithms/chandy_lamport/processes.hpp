#pragma once
// Provides a test fixture for Chandy-Lamport snapshots: the simulated processes, their properties
// and the result of each snapshot.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "protocols/algorithms/chandy_lamport/events.hpp"
#include "protocols/algorithms/chandy_lamport/spec.hpp"
#include "sim/faults/plan.hpp"
#include "sim/faults/random_plan.hpp"
#include "sim/world.hpp"

namespace ordeal::tests::chandy_lamport {

using namespace std::chrono_literals;
namespace spec = protocols::chandy_lamport;

struct Setup {
  std::uint64_t seed = 1;
  std::size_t nodes = 3;
  std::string variant = {};
  protocols::Settings settings = {};
  sim::NetworkOptions network = {};
  sim::Overrides overrides = {};
};

/// A simulated cluster that runs the snapshot protocol. Processes are numbered from 1.
class Processes {
 public:
  explicit Processes(const Setup& setup);
  ~Processes() { world.end(); }

  sim::World world;

  sim::NodeId id(std::size_t number) const {
    return sim::NodeId{static_cast<std::uint32_t>(number - 1)};
  }
  /// Sends the command `request` to process `number` so that it arrives at time `arrival_time`,
  /// given a link latency of `latency`.
  template <class AdminRequest>
  void send_command_at(std::size_t number, sim::Duration arrival_time, sim::Duration latency,
                       AdminRequest request) {
    world.kernel().at(sim::Time{arrival_time - latency},
                      [this, number, request] { admin_->send(id(number), request); });
  }
  /// Runs with `faults` for `span`, heals all faults and then runs for `recovery`.
  void run_with_faults(const sim::RandomFaults& faults, sim::Duration span, sim::Duration recovery);

  /// Returns a description of the simulation failure or of the first violated property, or an empty
  /// string if there is neither.
  std::string error_message();
  const protocols::Property& property(const std::string& name);
  bool breaks(const std::string& name) { return property(name).is_violated(); }

  std::vector<spec::Assembled> assembled;
  std::map<sim::NodeId, std::string> states;  // last recorded state of each node
  std::map<sim::NodeId, std::string> inputs;  // last recorded incoming channels of each node

 private:
  protocols::ProtocolSpec spec_ = spec::spec();
  protocols::Cluster cluster_;
  std::vector<std::string> names_;
  std::unique_ptr<protocols::Properties> properties_;
  sim::Node* admin_ = nullptr;
  bool finished_ = false;
};

/// Returns network options with a latency between `least` and `greatest`. Links are FIFO, as the
/// algorithm requires, unless `fifo` is false.
sim::NetworkOptions links(sim::Duration least, sim::Duration greatest, bool fifo = true);

}  // namespace ordeal::tests::chandy_lamport
