#pragma once
// Defines faults that target messages of a given type, holding or dropping them at the receiving
// end of their link.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/faults/fault_spec.hpp"
#include "sim/net/gates.hpp"

namespace ordeal::sim {

/// Selects the messages that a Hold or Drop fault affects.
struct MessageTarget {
  std::string type;            ///< A message type such as "Prepare", or "all".
  std::optional<Target> from;  ///< The sender, which may be a client; empty matches any.
  std::optional<Target> to;
  /// Affects only the nth match, counted in arrival order from the start of the fault; 0 affects
  /// all.
  std::uint64_t nth = 0;
};

/// Holds matching messages until the fault ends or they are released individually (see
/// Network::release_held()).
class Hold final : public Fault {
 public:
  explicit Hold(MessageTarget selector) : selector_(std::move(selector)) {}
  std::string kind() const override { return "hold"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  MessageTarget selector_;
};

/// Drops matching messages. Messages that are already being held count first towards `nth`.
class Drop final : public Fault {
 public:
  explicit Drop(MessageTarget selector) : selector_(std::move(selector)) {}
  std::string kind() const override { return "drop"; }
  FaultFields fields() const override;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const override;

 private:
  MessageTarget selector_;
};

/// Returns the declaration of the fault kind `hold`.
FaultSpec hold_spec();

/// Returns the declaration of the fault kind `drop`.
FaultSpec drop_spec();

}  // namespace ordeal::sim
