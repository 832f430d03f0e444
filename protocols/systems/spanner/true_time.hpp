#pragma once
// Models TrueTime, a clock with bounded uncertainty (J. Corbett et al., "Spanner", 2012, section
// 3). The returned interval contains the true time as long as the wall clock's error is at most
// `uncertainty`.
//
// Spanner polls time masters with GPS receivers and atomic clocks, and its uncertainty grows
// between polls. Here the uncertainty is constant, and the scenario sets the actual clock errors.

#include "protocols/systems/spanner/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::spanner {

/// The paper's TTinterval.
struct Interval {
  Timestamp earliest = 0;
  Timestamp latest = 0;
};

/// Returns TT.now(): the node's wall clock reading, plus and minus `uncertainty`.
inline Interval true_time(const sim::Node& node, sim::Duration uncertainty) {
  const Timestamp wall = node.clock().wall().time_since_epoch().count();
  return {wall - uncertainty.count(), wall + uncertainty.count()};
}

}  // namespace ordeal::protocols::spanner
