#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// This header holds the result helpers and the structural checks of orders and sub-histories that
// all verifiers share.

using MaybeError = std::optional<std::string>;  ///< an error message, or nullopt on success

/// Stands for no operation, e.g. the writer of an initial value. The checkers use a separate
/// constant.
inline constexpr OperationId kNoWriter = ~OperationId{0};

inline std::string name(OperationId id) { return "operation " + std::to_string(id); }
inline Verification refused(std::string why) {
  return {Verification::Outcome::refused, std::move(why)};
}
inline Verification not_verified(std::string why) {
  return {Verification::Outcome::not_verified, std::move(why)};
}
/// Returns `verified` if `problem` is nullopt, and otherwise `refused` with its message.
inline Verification verified_unless(MaybeError problem) {
  if (problem) return refused(std::move(*problem));
  return {Verification::Outcome::verified, {}};
}

/// How often an operation must appear in an order: exactly `count` times or, unless `must` is true,
/// not at all.
struct OccurrenceCount {
  std::size_t count = 1;  ///< 0 if it did not take effect or is uninformative
  bool must = false;
};
/// The orders that a certificate's order must respect.
struct RequiredOrders {
  bool of_processes = false;
  bool of_real_time = false;  ///< checked per key
};

/// Checks that each operation appears in `order` as often as `occurrences` requires, and that the
/// orders in `kept` are respected: the last occurrence of the earlier operation precedes the first
/// occurrence of the later one.
/// REQUIRES: `occurrences` has an entry for every operation.
MaybeError check_positions(const History& history, const std::vector<OperationId>& order,
                           const std::vector<OccurrenceCount>& occurrences, RequiredOrders kept);

/// Checks that `part` is non-empty, strictly ascending, and contains only operations of `history`.
MaybeError check_members(const History& history, const std::vector<OperationId>& part);

}  // namespace ordeal::checkers
