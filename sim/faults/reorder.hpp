#pragma once
// Defines a fault that reorders messages by delaying a fraction of them. The decision
// `<message>/<fault>/reordered` selects the messages, and `<message>/<fault>/held` gives the delay.

#include <string>
#include <utility>

#include "sim/faults/links.hpp"
#include "sim/faults/words.hpp"

namespace ordeal::sim {

class Reorder final : public LinkDisturbance {
 public:
  Reorder(Probability share, Distribution by, Links links)
      : LinkDisturbance(std::move(links)), share_(share), by_(by) {}
  std::string kind() const override { return "reorder"; }

 private:
  FaultFields own_words() const override {
    return {{"reorder", percent_text(share_)}, {"by", distribution_text(by_)}};
  }
  std::string phrase() const override {
    return "reorder " + percent_text(share_) + " by " + distribution_text(by_);
  }
  void disturb(LinkRule& rule) const override {
    rule.reorder = share_;
    rule.reorder_by = by_;
  }

  Probability share_;
  Distribution by_;
};

}  // namespace ordeal::sim
