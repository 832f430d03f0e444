#include "tools/core/report/combinations.hpp"

#include <algorithm>

#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

bool was_injected(const sim::FaultEnumeration& each, const RunRecord& record) {
  const auto affected_nodes = std::ranges::count_if(
      record.faults, [&](const auto& fault) { return fault.id.starts_with(each.id + '/'); });
  return affected_nodes == std::ssize(sim::combination(each, record.seed));
}

std::string combinations_text(const sim::FaultEnumeration& each, std::uint64_t covered) {
  return hanging("  covered  ", grouped(covered) + " combinations occurred, of " +
                                    grouped(each.combinations()) + ": " + comma_list(each.kinds) +
                                    " of " + counted(each.nodes.size(), "node") + ", the first " +
                                    counted(each.times, "time") + " at each of " +
                                    counted(each.failpoints.size(), "failpoint") +
                                    (each.pairs ? ", alone and in pairs" : ""));
}

}  // namespace ordeal::tools
