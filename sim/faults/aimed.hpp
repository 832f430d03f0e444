#pragma once
// Defines faults that target messages of a given type, holding or dropping them at the receiving
// end of their link.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/faults/fault.hpp"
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
/// Network::let_through()).
class Hold final : public Fault {
 public:
  explicit Hold(MessageTarget aim) : aim_(std::move(aim)) {}
  std::string kind() const override { return "hold"; }
  FaultFields words() const override;
  std::unique_ptr<ActiveFault> aim(FaultContext& stage, const std::string& name,
                                   std::string& text) const override;

 private:
  MessageTarget aim_;
};

/// Drops matching messages. Messages that are already being held count first towards `nth`.
class Drop final : public Fault {
 public:
  explicit Drop(MessageTarget aim) : aim_(std::move(aim)) {}
  std::string kind() const override { return "drop"; }
  FaultFields words() const override;
  std::unique_ptr<ActiveFault> aim(FaultContext& stage, const std::string& name,
                                   std::string& text) const override;

 private:
  MessageTarget aim_;
};

}  // namespace ordeal::sim
