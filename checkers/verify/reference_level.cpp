#include "checkers/verify/reference_level.hpp"

#include <algorithm>
#include <iterator>

namespace ordeal::checkers {
namespace {

using enum ReferenceLevel::Cycle;
using enum ReferenceLevel::Order;
using enum ReferenceLevel::TimestampRule;
using enum ReferenceLevel::Family;

constexpr unsigned kCommitted = kShape | kDirty;
constexpr unsigned kAtomic = kCommitted | kNonMonotonic | kFractured | kInternal;
constexpr unsigned kViews = kCommitted | kNonMonotonic | kFractured | kLostUpdate;
constexpr unsigned kAll = kAtomic | kLostUpdate;

constexpr ReferenceLevel kLevels[] = {
    {"read-uncommitted", kWrites, kFree, kVersions, kShape},
    {"read-committed", kFlow, kFree, kCommit, kCommitted},
    {"monotonic-atomic-view", kFlow, kFree, kCommit, kCommitted | kNonMonotonic},
    {"cursor-stability", kFlow, kFree, kCommit, kCommitted | kLostUpdate},
    {"read-atomic", kFlow, kFree, kCommit, kAtomic},
    {"update-atomic", kFlow, kFree, kCommit, kAll},
    {"transactional-causal", kFlow, kProcess, kCommit, kAtomic | kCausal},
    {"consistent-view", kSingleAntiDependency, kFree, kCommit, kViews},
    {"prefix-consistency", kFlow, kFree, kOverlapping, kAtomic},
    {"parallel-snapshot-isolation", kSingleAntiDependency, kFree, kCommit, kAll},
    {"snapshot-isolation", kNonadjacentAntiDependencies, kFree, kSnapshotAndCommit, kAll},
    {"strong-session-snapshot-isolation", kNonadjacentAntiDependencies, kProcess,
     kSnapshotAndCommit, kAll},
    {"strong-snapshot-isolation", kNonadjacentAntiDependencies, kRealtime, kSnapshotAndCommit,
     kAll},
    {"repeatable-read", kAny, kFree, kSinglePoint, kViews},
    {"serializable", kAny, kFree, kSinglePoint, kAll},
    {"strong-session-serializable", kAny, kProcess, kSinglePoint, kAll},
    {"strict-serializable", kAny, kRealtime, kSinglePoint, kAll}};

}  // namespace

const ReferenceLevel* find_reference_level(std::string_view name) {
  const auto level = std::ranges::find(kLevels, name, &ReferenceLevel::name);
  return level == std::end(kLevels) ? nullptr : level;
}

}  // namespace ordeal::checkers
