#pragma once
// Defines a fault that flips one bit in some messages. The decision `<message>/<fault>/corrupted`
// selects whether a message is corrupted, and `<message>/<fault>/bit` selects the bit. With a
// checksum the message is dropped; without one it is delivered corrupted. See J. Stone and C.
// Partridge, "When the CRC and TCP Checksum Disagree", 2000.

#include <string>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Corrupt final : public LinkFault {
 public:
  Corrupt(Corruption corruption, Links links)
      : LinkFault(std::move(links)), corruption_(std::move(corruption)) {}
  std::string kind() const override { return "corrupt"; }

 private:
  FaultFields own_fields() const override {
    FaultFields fields = {{"corrupt", percent_text(corruption_.share)},
                          {"checksum", corruption_.has_checksum ? "true" : "false"}};
    if (!corruption_.field.empty()) fields.push_back({"field", corruption_.field});
    return fields;
  }
  std::string description() const override {
    return "corrupt " + (corruption_.field.empty() ? "" : corruption_.field + " in ") +
           percent_text(corruption_.share) +
           (corruption_.has_checksum ? "" : " without a checksum");
  }
  void apply_to(LinkRule& rule) const override { rule.corruption = corruption_; }

  Corruption corruption_;
};

/// Returns the declaration of the fault kind `corrupt`.
inline FaultSpec corrupt_spec() {
  return {
      .kind = "corrupt",
      .about = "flips a bit in a message; with a checksum, the message is dropped",
      .example = "corrupt: 1%, checksum: false, field: value, links: all, for: 5s",
      .value_type = ParameterType::probability,
      .options = {{.key = "checksum",
                   .type = ParameterType::boolean,
                   .required_as_in = "{corrupt: 1%, checksum: false}",
                   .skipped_after_error = true},
                  {.key = "field",
                   .type = ParameterType::name,
                   .description = "a field of messages"}},
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        const Corruption corruption{arguments.value<Probability>(),
                                    arguments.option<bool>("checksum").value(),
                                    arguments.option<std::string>("field").value_or("")};
        return std::make_shared<Corrupt>(corruption, arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Links links = draw_links(draw);
        const bool has_checksum = draw.specified_index("checksum", {"true", "false"}) != 1U;
        return std::make_shared<Corrupt>(Corruption{draw_share(draw), has_checksum, ""}, links);
      },
      .is_drawn_by_default = false,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
