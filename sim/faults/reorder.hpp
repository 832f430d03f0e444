#pragma once
// Defines a fault that reorders messages by delaying a fraction of them. The decision
// `<message>/<fault>/reordered` selects the messages, and `<message>/<fault>/held` gives the delay.

#include <string>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Reorder final : public LinkFault {
 public:
  Reorder(Probability share, Distribution by, Links links)
      : LinkFault(std::move(links)), share_(share), by_(by) {}
  std::string kind() const override { return "reorder"; }

 private:
  FaultFields own_fields() const override {
    return {{"reorder", percent_text(share_)}, {"by", distribution_text(by_)}};
  }
  std::string description() const override {
    return "reorder " + percent_text(share_) + " by " + distribution_text(by_);
  }
  void apply_to(LinkRule& rule) const override {
    rule.reorder = share_;
    rule.reorder_by = by_;
  }

  Probability share_;
  Distribution by_;
};

/// Returns the declaration of the fault kind `reorder`.
inline FaultSpec reorder_spec() {
  return {
      .kind = "reorder",
      .about = "delivers messages out of order",
      .example = "reorder: 20%, by: 0s..50ms, link: n1>n3, for: 5s",
      .value_type = ParameterType::probability,
      .options = {{.key = "by", .type = ParameterType::distribution}},
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        const Distribution by =
            arguments.option<Distribution>("by").value_or(NetworkOptions{}.reorder_by);
        return std::make_shared<Reorder>(arguments.value<Probability>(), by, arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const Probability share = draw_share(draw);
        const Duration most =
            draw.duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(100));
        return std::make_shared<Reorder>(share, Distribution::uniform({}, most), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::hold,
  };
}

}  // namespace ordeal::sim
