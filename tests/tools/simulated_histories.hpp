#pragma once
// Provides histories from simulations of correct protocols, and small mutations that make them
// invalid.

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::tools::simulated {

using checkers::History;
using checkers::testing::Splitmix;

/// A source of valid histories: either a protocol with a workload and faults that it tolerates, or
/// a single server that stores an object.
struct Source {
  std::string name;
  std::string workload;
  std::string scenario;  ///< YAML; empty for an object, whose kind is `workload`
};
const std::vector<Source>& sources();

/// Runs `source` with `seed` and returns the history.
History history_of(const Source& source, std::uint64_t seed);

/// Returns the checker options for the workload of `source`.
checkers::CheckOptions options_of(const Source& source);

/// A mutation that corrupts a valid history, with the checker that must detect it and the expected
/// codes.
struct Mutation {
  std::string name;
  std::string workload;
  std::string checker;
  std::vector<std::string> codes;  ///< at least one must be reported
  std::string model;               ///< empty for the checker's default
  /// Returns the mutated history, or nullopt if the mutation does not apply to `good`.
  std::optional<History> (*apply)(const History& good, Splitmix& rng);
};
const std::vector<Mutation>& mutations();

}  // namespace ordeal::tools::simulated
