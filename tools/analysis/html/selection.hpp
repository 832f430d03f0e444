#pragma once
// Selects the operations of a checked history to draw. The selection stays small however long the
// history is: it consists of the operations behind the verdict and of operations concurrent with
// them.

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/formats/read_history.hpp"
#include "checkers/registry/certify.hpp"

namespace ordeal::tools {

/// A history and its checker report, both borrowed. `report` must have been computed from
/// `history`.
struct CheckedHistory {
  const checkers::History& history;
  const checkers::Report& report;
  const checkers::Certification* certification = nullptr;  ///< Null if not certified.
  std::span<const checkers::RecordedFault> faults = {};    ///< Faults injected into the system.
};

/// Limits on the operations drawn: members of the witness, operations concurrent with them, and the
/// window shown for a history without a witness.
inline constexpr std::size_t kWitnessDrawnMax = 200;
inline constexpr std::size_t kNeighboursDrawnMax = 24;
inline constexpr std::size_t kWindowMax = 100;

/// Returns true if the operation succeeded and its result is a value, and not just "ok".
inline bool returns_value(const checkers::Operation& operation) {
  return operation.is_ok() && operation.function != checkers::Function::txn &&
         (operation.function == checkers::Function::read || !operation.output.is_nil());
}

struct DrawnOperation {
  enum class Part : std::uint8_t {
    witness,    ///< Belongs to the witness of a violation.
    neighbour,  ///< Concurrent with an operation of the witness.
    plain,      ///< Belongs to a valid history.
    undecided,  ///< Belongs to a history whose verdict is unknown.
  };
  checkers::OperationId id = 0;
  Part part = Part::plain;
  /// Number of omitted operations invoked since the previous drawn operation. If `Selection::key`
  /// is set, only operations on that key are counted.
  std::uint64_t omitted_before = 0;
};

struct Selection {
  std::vector<DrawnOperation> operations;  ///< Sorted by ID.
  std::optional<checkers::KeyId> key;      ///< If set, only operations on this key are drawn.
  /// Numbers of omitted operations: those on other keys, and those invoked before, after and
  /// between the drawn operations. `of_witness` counts omitted members of the witness, which are
  /// also included in the other counts.
  std::uint64_t other_keys = 0, before = 0, after = 0, between = 0, of_witness = 0;
};

/// Returns the operations to draw. Takes a few passes over the history and 4 bytes of memory per
/// operation.
Selection select_operations(const CheckedHistory& evaluated);

}  // namespace ordeal::tools
