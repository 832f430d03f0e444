#pragma once
// Defines the base class for faults that degrade network links.

#include <string>
#include <utility>

#include "sim/faults/fault_spec.hpp"
#include "sim/net/link_rule.hpp"

namespace ordeal::sim {

/// Base class for faults that affect messages without cutting the link. Subclasses define the
/// effect.
class LinkFault : public Fault {
 public:
  explicit LinkFault(Links links) : links_(std::move(links)) {}
  /// Returns own_fields() followed by the link selector: {"links", "all"}, {"touching", "n1"} or
  /// {"link", "n1>n3"}.
  FaultFields fields() const final;
  std::unique_ptr<ActiveFault> prepare(FaultContext& context, const std::string& name,
                                       std::string& text) const final;

 private:
  /// Returns the subclass's scenario parameters, e.g. {"loss", "20%"}.
  virtual FaultFields own_fields() const = 0;
  /// Returns a short description, e.g. "loss 20%".
  virtual std::string description() const = 0;
  /// Sets the fault's effect in `rule`, whose name and links are already filled in.
  virtual void apply_to(LinkRule& rule) const = 0;

  Links links_;
};

/// Draws the links of a random link fault: all of them, or those of one node.
Links draw_links(FaultDraw& draw);
/// Draws the fraction of messages that a random link fault affects: 5%, 20% or 50%.
Probability draw_share(FaultDraw& draw);

}  // namespace ordeal::sim
