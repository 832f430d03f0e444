#pragma once
// Defines a fault that delivers some messages twice, selected by the decision
// `<message>/<fault>/duplicated`. The copy has its own delay.

#include <string>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Duplicate final : public LinkFault {
 public:
  Duplicate(Probability share, Links links) : LinkFault(std::move(links)), share_(share) {}
  std::string kind() const override { return "duplicate"; }

 private:
  FaultFields own_fields() const override { return {{"duplicate", percent_text(share_)}}; }
  std::string description() const override { return "duplicate " + percent_text(share_); }
  void apply_to(LinkRule& rule) const override { rule.duplicate = share_; }

  Probability share_;
};

/// Returns the declaration of the fault kind `duplicate`.
inline FaultSpec duplicate_spec() {
  return {
      .kind = "duplicate",
      .about = "delivers messages twice",
      .example = "duplicate: 20%, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Duplicate>(arguments.value<Probability>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        return std::make_shared<Duplicate>(draw_share(draw), links);
      },
      .substitute = Substitute::duplicate,
  };
}

}  // namespace ordeal::sim
