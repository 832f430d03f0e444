#pragma once
// Provides a base class for properties that observe a World. It records each violation with the
// current simulation time and trace index.

#include <cstddef>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

class WorldProperties : public Properties {
 protected:
  /// If `component` is given, watch() ignores the events of all other components; the empty name
  /// selects the machines. REQUIRES: `world` outlives this object.
  explicit WorldProperties(sim::World& world, std::optional<std::string> component = std::nullopt)
      : world_(world), watched_component_(std::move(component)) {}

  /// Calls callback(event, node), or callback(event), whenever a node emits an `Event`.
  template <class Event, class Callback>
  void watch(Callback callback) {
    const auto call = [callback](const Event& event, [[maybe_unused]] sim::Node& node) {
      if constexpr (std::is_invocable_v<Callback, const Event&>) {
        callback(event);
      } else {
        callback(event, node);
      }
    };
    watched_component_ ? world_.watch<Event>(*watched_component_, call) : world_.watch<Event>(call);
  }
  /// As above, for a member function of the derived class: watch(&RaftProperties::on_voted).
  template <class Self, class Event, class... Node>
  void watch(void (Self::*handler)(const Event&, Node&...)) {
    watch<Event>([self = static_cast<Self*>(this), handler](const Event& event, Node&... node) {
      (self->*handler)(event, node...);
    });
  }
  /// Records that `property` held whenever a node emits an `Event`.
  template <class Event>
  void held_on(std::size_t property) {
    watch<Event>([this, property](const Event&) { held(property); });
  }

  /// Records one check of `property`. If `holds` is false, records a violation described by
  /// describe(), which is called only in that case. Violations at different call sites are
  /// different failures.
  void expect(std::size_t property, bool holds, const auto& describe, CallSite site = CallSite()) {
    if (holds) [[likely]]
      return held(property, site);
    violated(property, {.site = site.text()}, describe(), world_.now(), world_.trace().count());
  }
  /// Records one check of `property`, given an error message that is empty if the property holds.
  void expect(std::size_t property, const std::string& error_message, CallSite site = CallSite()) {
    expect(
        property, error_message.empty(), [&] { return error_message; }, site);
  }
  /// Like expect(), for check_liveness(). `is_overdue` is true once the property has had the time
  /// that it may take. Until then, a false property is pending instead of violated.
  void expect_eventually(std::size_t property, bool holds, bool is_overdue, const auto& describe,
                         CallSite site = CallSite()) {
    if (holds || is_overdue) return expect(property, holds, describe, site);
    pending(property, describe());
  }
  /// As above, given an error message that is empty if the property holds.
  void expect_eventually(std::size_t property, const std::string& error_message, bool is_overdue,
                         CallSite site = CallSite()) {
    expect_eventually(
        property, error_message.empty(), is_overdue, [&] { return error_message; }, site);
  }

  sim::World& world_;

 private:
  std::optional<std::string> watched_component_;
};

}  // namespace ordeal::protocols
