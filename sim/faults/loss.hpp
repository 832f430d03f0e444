#pragma once
// Defines a fault that drops some messages, selected by the decision `<message>/<fault>/lost`. A
// lost message appears in the trace as a `drop` event; the sender is not notified.

#include <string>
#include <utility>

#include "sim/faults/links.hpp"
#include "sim/faults/words.hpp"

namespace ordeal::sim {

class Loss final : public LinkDisturbance {
 public:
  Loss(Probability share, Links links) : LinkDisturbance(std::move(links)), share_(share) {}
  std::string kind() const override { return "loss"; }

 private:
  FaultFields own_words() const override { return {{"loss", percent_text(share_)}}; }
  std::string phrase() const override { return "loss " + percent_text(share_); }
  void disturb(LinkRule& rule) const override { rule.loss = share_; }

  Probability share_;
};

}  // namespace ordeal::sim
