#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace ordeal::checkers {

/// The kind of operations that a consistency model applies to.
enum class Subject : std::uint8_t {
  transactions,    ///< reads and writes of multiple keys
  single_objects,  ///< operations on a single key
};

/// A consistency model in the lattice. This is distinct from an object model (register, queue,
/// ...), which is the sequential specification of a data type.
struct LatticeSpec {
  std::string_view name;  ///< also the name of its checker
  std::string_view about;
  Subject subject = Subject::single_objects;
  /// The immediately weaker models, each of which allows every history that this one allows.
  /// Between isolation levels, this assumes that process order constrains only the levels that
  /// explicitly require it (as for list-append).
  std::vector<std::string_view> implies;
};

/// Returns all consistency models, strongest first. This is the only table of implications.
/// Implications between isolation levels are derived from the anomalies that each forbids
/// (transactions/levels.cpp), and lattice.cpp lists the rest.
///
/// A test checks that a history accepted by a model is accepted by every model that it implies.
/// There is one exception: if failed operations are indeterminate (FailMeaning::in_doubt),
/// linearizability lets one take effect after later operations of its process, whereas the
/// session-based models do not.
std::span<const LatticeSpec> lattice();

/// Returns the model called `name`, or null if there is none.
const LatticeSpec* find_in_lattice(std::string_view name);

/// Returns true if every history that satisfies `stronger` also satisfies `weaker`, including when
/// they are the same model. Returns false for unknown names. Set `sessions` if process order
/// constrains every level (as for rw-register), which adds implications.
bool model_implies(std::string_view stronger, std::string_view weaker, bool sessions);

/// Return the minimal elements of `models` (models that imply no other in it) and the maximal
/// elements (models that no other in it implies), respectively.
std::vector<std::string_view> weakest_models(std::span<const std::string_view> models,
                                             bool sessions);
std::vector<std::string_view> strongest_models(std::span<const std::string_view> models,
                                               bool sessions);

}  // namespace ordeal::checkers
