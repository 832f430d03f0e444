#pragma once
// Defines a fault that drops some messages, selected by the decision `<message>/<fault>/lost`. A
// lost message appears in the trace as a `drop` event; the sender is not notified.

#include <string>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Loss final : public LinkFault {
 public:
  Loss(Probability share, Links links) : LinkFault(std::move(links)), share_(share) {}
  std::string kind() const override { return "loss"; }

 private:
  FaultFields own_fields() const override { return {{"loss", percent_text(share_)}}; }
  std::string description() const override { return "loss " + percent_text(share_); }
  void apply_to(LinkRule& rule) const override { rule.loss = share_; }

  Probability share_;
};

/// Returns the declaration of the fault kind `loss`.
inline FaultSpec loss_spec() {
  return {
      .kind = "loss",
      .about = "drops messages at random",
      .example = "loss: 20%, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Loss>(arguments.value<Probability>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        return std::make_shared<Loss>(draw_share(draw), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::drop,
  };
}

}  // namespace ordeal::sim
