// Tests the enumeration of all possible faults at failpoints, singly and in pairs.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "sim/faults/enumeration.hpp"

namespace ordeal::tests {
namespace {

using namespace std::chrono_literals;

sim::FaultEnumeration little() {
  return {"1", {"crash", "pause"}, {"n1", "n2"}, {"voted"}, 3, true, 300ms};
}

std::string text_of(const std::vector<sim::PlannedFault>& faults) {
  std::string text;
  for (const sim::PlannedFault& fault : faults) {
    const auto [kind, node] = fault.fault->fields().front();
    text += kind + ' ' + node + " at " + fault.trigger->name + ' ' +
            std::to_string(fault.trigger->count) + "; ";
  }
  return text;
}

TEST_CASE("every combination of one or two faults has a number of its own") {
  const sim::FaultEnumeration each = little();
  CHECK(each.faults() == 12);
  CHECK(each.combinations() == 12 + 66);
  std::set<std::string> alone;
  std::set<std::string> all;
  for (std::uint64_t number = 1; number <= each.combinations(); ++number) {
    const auto faults = sim::combination(each, number);
    REQUIRE(faults.size() == (number <= 12 ? 1 : 2));
    if (faults.size() == 1) alone.insert(text_of(faults));
    all.insert(text_of(faults));
    if (faults.size() == 2) CHECK(text_of({faults[0]}) != text_of({faults[1]}));
  }
  CHECK(alone.size() == 12);
  CHECK(all.size() == each.combinations());
  CHECK(sim::combination(each, 0).empty());
  CHECK(sim::combination(each, each.combinations() + 1).empty());
}

}  // namespace
}  // namespace ordeal::tests
