#pragma once
// Defines a fault that limits bandwidth. Each sender has a single queue for all throttled links, so
// a heartbeat can wait behind a snapshot sent to another node. A message's size is its encoded size
// plus 40 bytes of headers. A message is dropped if more than one second of data is queued ahead of
// it.

#include <cstdint>
#include <string>
#include <utility>

#include "sim/faults/links.hpp"

namespace ordeal::sim {

class Throttle final : public LinkFault {
 public:
  /// REQUIRES: bytes_per_second > 0.
  Throttle(std::uint64_t bytes_per_second, Links links)
      : LinkFault(std::move(links)), bytes_per_second_(bytes_per_second) {}
  std::string kind() const override { return "throttle"; }

 private:
  std::string rate() const {
    if (bytes_per_second_ % 1000 == 0) return std::to_string(bytes_per_second_ / 1000) + "kB/s";
    if (bytes_per_second_ % 1024 == 0) return std::to_string(bytes_per_second_ / 1024) + "KiB/s";
    return std::to_string(bytes_per_second_) + "B/s";
  }
  FaultFields own_fields() const override { return {{"throttle", rate()}}; }
  std::string description() const override { return "throttle to " + rate(); }
  void apply_to(LinkRule& rule) const override { rule.bytes_per_second = bytes_per_second_; }

  std::uint64_t bytes_per_second_;
};

/// Returns the declaration of the fault kind `throttle`.
inline FaultSpec throttle_spec() {
  return {
      .kind = "throttle",
      .about = "limits each node's outgoing bandwidth and queues the excess",
      .example = "throttle: 20kB/s, touching: n1, for: 5s",
      .value_type = ParameterType::bandwidth,
      .selects_links = true,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Throttle>(arguments.value<std::uint64_t>(), arguments.links);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        constexpr std::uint64_t kRates[] = {2'000, 20'000, 200'000};
        const Links links = draw_links(draw);
        const std::size_t rate = draw.choose_index("rate", {"2kB/s", "20kB/s", "200kB/s"});
        return std::make_shared<Throttle>(kRates[rate], links);
      },
      .is_drawn_by_default = false,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
