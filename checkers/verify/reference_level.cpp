#include "checkers/verify/reference_level.hpp"

#include <algorithm>
#include <iterator>

namespace ordeal::checkers {
namespace {
// A namespace of its own keeps the enumerators out of the other files of the unity build.
namespace level_table {

using enum ReferenceLevel::Cycle;
using enum ReferenceLevel::Order;
using enum ReferenceLevel::TimestampRule;
using enum ReferenceLevel::Family;

constexpr unsigned kCommitted = shape | dirty;
constexpr unsigned kAtomic = kCommitted | non_monotonic | fractured | internal;
constexpr unsigned kViews = kCommitted | non_monotonic | fractured | lost_update;
constexpr unsigned kAll = kAtomic | lost_update;

constexpr ReferenceLevel kLevels[] = {
    {"read-uncommitted", writes, free, versions, shape},
    {"read-committed", flow, free, commit, kCommitted},
    {"monotonic-atomic-view", flow, free, commit, kCommitted | non_monotonic},
    {"cursor-stability", flow, free, commit, kCommitted | lost_update},
    {"read-atomic", flow, free, commit, kAtomic},
    {"update-atomic", flow, free, commit, kAll},
    {"transactional-causal", flow, process, commit, kAtomic | causal},
    {"consistent-view", single_anti_dependency, free, commit, kViews},
    {"prefix-consistency", flow, free, overlapping, kAtomic},
    {"parallel-snapshot-isolation", single_anti_dependency, free, commit, kAll},
    {"snapshot-isolation", nonadjacent_anti_dependencies, free, snapshot_and_commit, kAll},
    {"strong-session-snapshot-isolation", nonadjacent_anti_dependencies, process,
     snapshot_and_commit, kAll},
    {"strong-snapshot-isolation", nonadjacent_anti_dependencies, realtime, snapshot_and_commit,
     kAll},
    {"repeatable-read", any, free, single_point, kViews},
    {"serializable", any, free, single_point, kAll},
    {"strong-session-serializable", any, process, single_point, kAll},
    {"strict-serializable", any, realtime, single_point, kAll}};

}  // namespace level_table
}  // namespace

const ReferenceLevel* find_reference_level(std::string_view name) {
  const auto level = std::ranges::find(level_table::kLevels, name, &ReferenceLevel::name);
  return level == std::end(level_table::kLevels) ? nullptr : level;
}

}  // namespace ordeal::checkers
