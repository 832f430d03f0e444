#pragma once
// Detects scripted operations whose client ignores `through`. Protocols do not declare whether they
// support it, so the check goes by the messages that the client sends.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"
#include "tools/core/scenario/step.hpp"

namespace ordeal::tools {

/// The code of the warning about a `through` that the client did not obey.
inline constexpr std::string_view kIgnoredThroughCode = "EVD018";

/// Observes the scripted operations of one run, without changing its trace.
class ThroughCheck {
 public:
  /// Called when `client` invokes the operation of `step`. REQUIRES: `step` outlives this object.
  void begin(sim::NodeId client, const Step& step);
  /// Called for every message that is sent.
  void on_send(std::string_view type, sim::NodeId from, sim::NodeId to);
  /// Called when the client's operation has ended, or the client has crashed.
  void end(sim::NodeId client, const protocols::Outcome& outcome);

  /// Appends a warning for each operation that did not go through its node.
  void add_warnings(sim::World& world, std::vector<protocols::Warning>& warnings) const;

 private:
  struct Observation {
    const Step* step;
    std::map<std::string, std::set<sim::NodeId>> receivers = {};  // by message type
    std::optional<protocols::Outcome> outcome = {};
  };

  static std::optional<std::set<sim::NodeId>> wrong_receivers(sim::World& world,
                                                              const Observation& observed);

  std::vector<Observation> observations_;
  std::map<sim::NodeId, std::size_t> pending_;  // the index of each client's observation
};

}  // namespace ordeal::tools
