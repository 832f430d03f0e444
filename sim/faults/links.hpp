#pragma once
// Defines the base class for faults that degrade network links, and the selector for those links.

#include <string>
#include <utility>

#include "sim/faults/fault.hpp"
#include "sim/net/link_rule.hpp"

namespace ordeal::sim {

/// Selects all links, the links to and from a target, or one link in one direction.
struct Links {
  enum class Kind : std::uint8_t { all, touching, one };
  Kind kind = Kind::all;
  Target target;     ///< Used by Kind::touching.
  std::string from;  ///< `from` and `to` name nodes or clients for Kind::one.
  std::string to;

  static Links all() { return {}; }
  static Links touching(Target target) { return {Kind::touching, std::move(target), {}, {}}; }
  static Links one(std::string from, std::string to) {
    return {Kind::one, {}, std::move(from), std::move(to)};
  }
};

/// Base class for faults that affect messages without cutting the link. Subclasses define the
/// effect.
class LinkDisturbance : public Fault {
 public:
  explicit LinkDisturbance(Links links) : links_(std::move(links)) {}
  /// Returns own_words() followed by the link selector: {"links", "all"}, {"touching", "n1"} or
  /// {"link", "n1>n3"}.
  FaultFields words() const final;
  std::unique_ptr<ActiveFault> aim(FaultContext& stage, const std::string& name,
                                   std::string& text) const final;

 private:
  /// Returns the subclass's scenario parameters, e.g. {"loss", "20%"}.
  virtual FaultFields own_words() const = 0;
  /// Returns a short description, e.g. "loss 20%".
  virtual std::string phrase() const = 0;
  /// Sets the fault's effect in `rule`, whose name and links are already filled in.
  virtual void disturb(LinkRule& rule) const = 0;

  Links links_;
};

}  // namespace ordeal::sim
