#pragma once
// Defines a fault that adds latency to links. The decision `<message>/<fault>/delay` gives each
// message's extra delay.

#include <string>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Slow final : public LinkFault {
 public:
  Slow(Distribution extra_delay, Links links)
      : LinkFault(std::move(links)), extra_delay_(extra_delay) {}
  std::string kind() const override { return "slow"; }

 private:
  FaultFields own_fields() const override { return {{"slow", distribution_text(extra_delay_)}}; }
  std::string description() const override { return "slow by " + distribution_text(extra_delay_); }
  void apply_to(LinkRule& rule) const override { rule.extra_delay = extra_delay_; }

  Distribution extra_delay_;
};

/// Returns the declaration of the fault kind `slow`.
inline FaultSpec slow_spec() {
  return {
      .kind = "slow",
      .about = "delays messages",
      .example = "slow: 20ms..200ms, touching: n1, for: 5s",
      .value_type = ParameterType::distribution,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Slow>(arguments.value<Distribution>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const Duration most =
            draw.duration("by", std::chrono::milliseconds(1), std::chrono::milliseconds(500));
        return std::make_shared<Slow>(Distribution::uniform({}, most), links);
      },
      .gray_failure = GrayFailure::degradation,
      .substitute = Substitute::hold,
  };
}

}  // namespace ordeal::sim
