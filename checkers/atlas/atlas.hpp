#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers {

// The atlas is a catalogue of minimal histories that separate the consistency models of the
// lattice. For example, write skew, `[rx0 wy2] | [ry0 wx4]`, separates snapshot isolation from
// serializability.
//
// Histories are written in the `lanes` format. The size of a history is its number of reads and
// writes. Minimality is proved by enumeration (tests/checkers/atlas_test.cpp).

struct AtlasHistory {
  std::string_view lanes;
  std::string_view shows;  ///< describes the anomaly, by its standard name if it has one
};

/// Return the separating histories of single operations and of transactions, respectively, smallest
/// first.
std::span<const AtlasHistory> atlas_of_operations();
std::span<const AtlasHistory> atlas_of_transactions();

/// A history that satisfies all models in `together` but violates `missed`, the model that their
/// conjunction might be expected to imply.
struct AtlasNonImplication {
  std::vector<std::string_view> together;
  std::string_view missed;
  AtlasHistory history;
};
std::span<const AtlasNonImplication> atlas_non_implications();

/// All histories up to these sizes were enumerated to rule out smaller examples.
inline constexpr std::size_t kEnumeratedOperations = 7;
inline constexpr std::size_t kEnumeratedTransactions = 6;
inline constexpr std::size_t kEnumeratedOfBoth = 5;  ///< single-operation transactions

/// Returns the number of reads and writes in `lanes`.
std::size_t size_of(std::string_view lanes);

/// Returns the history in the form that `model` checks. For an isolation level, each single
/// operation is put in brackets and becomes a transaction.
/// REQUIRES: `model` is in the lattice.
std::string lanes_for_model(std::string_view model, std::string_view lanes);

/// Parses `lanes` and returns the history together with the semantics of its format.
/// REQUIRES: `lanes` is well formed.
HistoryFile history_of(std::string_view lanes);

/// Checks the history against `model`. The report is a refusal if the model needs a real-time order
/// and the history has none.
Report checked_by(std::string_view model, std::string_view lanes);

/// Returns the smallest atlas history that satisfies `allowing` and violates `forbidding`, or null
/// if there is none. If either is a single-operation model, only histories of single operations are
/// considered.
/// REQUIRES: both models are in the lattice.
const AtlasHistory* smallest_between(std::string_view allowing, std::string_view forbidding);

}  // namespace ordeal::checkers
