#include "sim/faults/swarm.hpp"

#include <algorithm>
#include <array>

namespace ordeal::sim {

RandomFaults specialize_for_run(Decisions& decisions, RandomFaults generator) {
  if (!generator.uses_triggers) return generator;
  const std::string name = "faults/" + generator.id + "/";
  const auto choose = [&](const std::string& purpose, const std::vector<std::string>& choices) {
    return decisions.choice(Name::parse(name + purpose), choices, name + purpose);
  };
  const std::size_t few = choose("kinds", {"all", "1", "2", "3"});
  std::vector<std::string> kinds;
  while (kinds.size() < few && !generator.kinds.empty()) {
    const std::size_t kind = choose("kinds/" + std::to_string(kinds.size() + 1), generator.kinds);
    kinds.push_back(generator.kinds[kind]);
    generator.kinds.erase(generator.kinds.begin() + static_cast<std::ptrdiff_t>(kind));
  }
  if (few != 0) generator.kinds = kinds;
  constexpr std::array<std::int64_t, 3> kPaces = {1, 4, 16};
  const std::int64_t pace = kPaces[choose("pace", {"1", "4", "16"})];
  for (Duration RandomFaults::*span : {&RandomFaults::every_min, &RandomFaults::every_max,
                                       &RandomFaults::lasts_min, &RandomFaults::lasts_max}) {
    generator.*span = std::max(generator.*span / pace, Duration{1});
  }
  return generator;
}

}  // namespace ordeal::sim
