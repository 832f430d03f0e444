#pragma once
// Declares the trace event for a change that a power cut has undone, and the decisions that select
// such changes. See docs/design/durability.md.

#include <boost/describe.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/core/time.hpp"

namespace ordeal::sim::process {

/// `flush` is the writeback of a file that ext4 schedules when a rewritten file is closed.
enum class ChangeKind : std::uint8_t { write, truncation, creation, removal, rename, flush };
BOOST_DESCRIBE_ENUM(ChangeKind, write, truncation, creation, removal, rename, flush)

/// Trace event: a power cut has undone an unsynced change, or a contiguous part of a write.
struct LostChange {
  ChangeKind kind = ChangeKind::write;
  std::uint64_t age = 0;  ///< The number of later changes to the disk before the power cut.
  Duration made_at{};
  std::string path = {};  ///< Absolute; empty for a flush.
  std::string renamed_from = {};
  std::uint64_t begin = 0;  ///< The offset of the lost bytes, or the new size.
  std::uint64_t end = 0;
  std::uint64_t first_sector = 0;  ///< Counts from the start of the write.
  std::uint64_t sectors = 0;       ///< 0 unless the power cut tears writes.
  std::uint64_t cut = 0;           ///< Counts the power cuts of the node.
};
BOOST_DESCRIBE_STRUCT(LostChange, (),
                      (kind, age, made_at, path, renamed_from, begin, end, first_sector, sectors,
                       cut))

/// If this decision is overridden with `true`, a power cut keeps each unsynced change of a traced
/// program unless its kept_decision() is overridden with `false`, or it depends on such a change.
inline constexpr const char* kKeepUnsyncedDecision = "disks/keep_unsynced";

/// Returns the name of the decision whether a change, or one sector of it, survives a power cut.
/// Unlike the number of a change, its age does not depend on the work of earlier recoveries.
inline std::string kept_decision(const std::string& node, std::uint64_t cut, std::uint64_t age,
                                 std::optional<std::uint64_t> sector = {}) {
  return node + "/power_cut/" + std::to_string(cut) + '/' + std::to_string(age) +
         (sector ? "/sector/" + std::to_string(*sector) : "") + "/kept";
}

}  // namespace ordeal::sim::process
