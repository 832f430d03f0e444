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

  sim::World& world_;
};

}  // namespace ordeal::protocols
