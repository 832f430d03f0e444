#include "checkers/verify/plain_level.hpp"

#include <algorithm>
#include <iterator>

namespace ordeal::checkers {
namespace {

using enum PlainLevel::Cycle;
using enum PlainLevel::Order;
using enum PlainLevel::Moments;
using enum PlainLevel::Family;

constexpr unsigned kCommitted = kShape | kDirty;
constexpr unsigned kAtomic = kCommitted | kNonMonotonic | kFractured | kInternal;
constexpr unsigned kViews = kCommitted | kNonMonotonic | kFractured | kLostUpdate;
constexpr unsigned kAll = kAtomic | kLostUpdate;

constexpr PlainLevel kLevels[] = {
    {"read-uncommitted", kWrites, kFree, kVersions, kShape},
    {"read-committed", kFlow, kFree, kCommit, kCommitted},
    {"monotonic-atomic-view", kFlow, kFree, kCommit, kCommitted | kNonMonotonic},
    {"cursor-stability", kFlow, kFree, kCommit, kCommitted | kLostUpdate},
    {"read-atomic", kFlow, kFree, kCommit, kAtomic},
    {"update-atomic", kFlow, kFree, kCommit, kAll},
    {"transactional-causal", kFlow, kProcess, kCommit, kAtomic | kCausal},
    {"consistent-view", kOneMiss, kFree, kCommit, kViews},
    {"prefix-consistency", kFlow, kFree, kOverlapping, kAtomic},
    {"parallel-snapshot-isolation", kOneMiss, kFree, kCommit, kAll},
    {"snapshot-isolation", kMissesApart, kFree, kTwo, kAll},
    {"strong-session-snapshot-isolation", kMissesApart, kProcess, kTwo, kAll},
    {"strong-snapshot-isolation", kMissesApart, kRealtime, kTwo, kAll},
    {"repeatable-read", kAny, kFree, kOne, kViews},
    {"serializable", kAny, kFree, kOne, kAll},
    {"strong-session-serializable", kAny, kProcess, kOne, kAll},
    {"strict-serializable", kAny, kRealtime, kOne, kAll}};

}  // namespace

const PlainLevel* plain_level(std::string_view name) {
  const auto level = std::ranges::find(kLevels, name, &PlainLevel::name);
  return level == std::end(kLevels) ? nullptr : level;
}

}  // namespace ordeal::checkers
