#pragma once
// Provides a base class for properties that observe a World. It records each violation with the
// current simulation time and trace index.

#include <cstddef>
#include <string>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

class WorldProperties : public Properties {
 protected:
  /// REQUIRES: `world` outlives this object.
  explicit WorldProperties(sim::World& world) : world_(world) {}

  /// Records one check of `property`. If `holds` is false, records a violation described by
  /// describe(), which is called only in that case.
  void expect(std::size_t property, bool holds, const auto& describe) {
    if (holds) [[likely]]
      return held(property);
    violated(property, describe(), world_.now(), world_.trace().count());
  }
  /// Records one check of `property`, given an error message that is empty if the property holds.
  void expect(std::size_t property, const std::string& error_message) {
    expect(property, error_message.empty(), [&] { return error_message; });
  }
  /// Like expect(), for check_liveness(). `is_overdue` is true once the property has had the time
  /// that it may take. Until then, a false property is pending instead of violated.
  void expect_eventually(std::size_t property, bool holds, bool is_overdue, const auto& describe) {
    if (holds || is_overdue) return expect(property, holds, describe);
    pending(property, describe());
  }
  /// As above, given an error message that is empty if the property holds.
  void expect_eventually(std::size_t property, const std::string& error_message, bool is_overdue) {
    expect_eventually(property, error_message.empty(), is_overdue, [&] { return error_message; });
  }

  sim::World& world_;
};

}  // namespace ordeal::protocols
