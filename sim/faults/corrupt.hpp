#pragma once
// Defines a fault that flips one bit in some messages. The decision `<message>/<fault>/corrupted`
// selects whether a message is corrupted, and `<message>/<fault>/bit` selects the bit. With a
// checksum the message is dropped; without one it is delivered corrupted. See J. Stone and C.
// Partridge, "When the CRC and TCP Checksum Disagree", 2000.

#include <string>
#include <utility>

#include "sim/faults/links.hpp"
#include "sim/faults/words.hpp"

namespace ordeal::sim {

class Corrupt final : public LinkDisturbance {
 public:
  Corrupt(Corruption how, Links links) : LinkDisturbance(std::move(links)), how_(std::move(how)) {}
  std::string kind() const override { return "corrupt"; }

 private:
  FaultFields own_words() const override {
    FaultFields words = {{"corrupt", percent_text(how_.share)},
                         {"checksum", how_.has_checksum ? "true" : "false"}};
    if (!how_.field.empty()) words.push_back({"field", how_.field});
    return words;
  }
  std::string phrase() const override {
    return "corrupt " + (how_.field.empty() ? "" : how_.field + " in ") + percent_text(how_.share) +
           (how_.has_checksum ? "" : " without a checksum");
  }
  void disturb(LinkRule& rule) const override { rule.corruption = how_; }

  Corruption how_;
};

}  // namespace ordeal::sim
