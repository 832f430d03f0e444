#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_states.hpp"
#include "checkers/linearizability/search.hpp"
#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// The type that a model's reads return. Used to distinguish models with the same functions and to
/// detect ill-typed operations.
enum class ReadShape : std::uint8_t { anything, integer, string, list, registers };

struct ObjectExplanation;  // explain.hpp
struct ObjectWitness;
using ObjectRule = ObjectExplanation (*)(const ObjectWitness& witness);

/// Optional optimizations and explanation rules for a model. Verdicts are correct without them.
struct ModelExtras {
  ReadShape reads = ReadShape::anything;
  /// Specialized algorithms (see shortcuts/shortcuts.hpp). `decide` is tried before the search and
  /// returns nullopt if it does not apply. `search` replaces search_in_real_time().
  std::optional<SearchOutcome> (*decide)(const SearchTask& task) = nullptr;
  SearchOutcome (*search)(const SearchTask& task) = nullptr;
  /// Rules for explaining a witness, tried in order (see explain.hpp).
  std::span<const ObjectRule> rules = {};
  /// An optimization for both searches: returns a state space that merges states that the task's
  /// operations cannot distinguish.
  std::unique_ptr<ModelStates> (*merged_states)(const SearchTask& task) = nullptr;
};

/// A type-erased object model, so that the rest of the checker needs no templates. Create one with
/// make_model_spec<M>(). Each function pointer constructs its own M from the given Semantics;
/// model.hpp describes what they mean.
struct ModelSpec {
  std::string_view name;
  std::string_view about;
  std::span<const Function> functions;  ///< supported functions
  ModelExtras extras;

  std::unique_ptr<ModelStates> (*states)(const Semantics&) = nullptr;
  Participation (*part)(const Operation&, const Semantics&) = nullptr;
  bool (*read_only)(const Operation&, const Semantics&) = nullptr;
  ValueDependencies (*uses)(const Operation&, const Semantics&) = nullptr;
  bool (*is_anonymous)(const Semantics&) = nullptr;
  bool (*can_drop_unobserved)(const Semantics&) = nullptr;
  /// True if the model declares dependencies between operations (ValueDependencies). Otherwise
  /// every update is assumed to be needed, and witnesses can omit only reads.
  bool reports_uses = false;
  bool updates_overwrite = false;

  using Operations = std::span<const Operation>;
  /// Ids are ascending and belong to one object, except in search_sequential().
  using Ids = std::span<const OperationId>;
  /// Builds the search input for `ids`, omitting operations that impose no constraint.
  SearchTask task(Operations operations, Ids ids, const Semantics& semantics,
                  const SearchLimits& limits = {}) const;
  /// Decides linearizability without a search. Returns nullopt if no specialized algorithm applies.
  std::optional<SearchOutcome> decide(Operations operations, Ids ids, const Semantics& semantics,
                                      const SearchLimits& limits = {}) const;
  /// Searches for a linearization.
  SearchOutcome search(Operations operations, Ids ids, const Semantics& semantics,
                       const SearchLimits& limits) const;
  /// Searches for a sequentially consistent order.
  SearchOutcome search_sequential(Operations operations, Ids ids, const Semantics& semantics,
                                  const SearchLimits& limits) const;

  /// Applies operations on one object in the given order. Returns the final state as text ("" if
  /// the model cannot format states), or nullopt if an operation is illegal.
  std::optional<std::string> replay(Operations operations, Ids order, const Semantics& semantics,
                                    const ValuePool& pool) const;
};

/// Creates the ModelSpec for model type `M`.
template <Model M>
constexpr ModelSpec make_model_spec(std::string_view name, std::string_view about,
                                    std::span<const Function> functions, ModelExtras extras = {}) {
  ModelSpec spec{name, about, functions, extras};
  spec.states = [](const Semantics& semantics) {
    return std::unique_ptr<ModelStates>(new StatesOf<M>(semantics));
  };
  spec.part = [](const Operation& operation, const Semantics& semantics) {
    return part_of(model_with<M>(semantics), operation, semantics);
  };
  spec.read_only = [](const Operation& operation, const Semantics& semantics) {
    return is_read_only(model_with<M>(semantics), operation);
  };
  spec.uses = [](const Operation& operation, const Semantics& semantics) {
    return uses_of(model_with<M>(semantics), operation);
  };
  spec.is_anonymous = [](const Semantics& all) { return is_anonymous(model_with<M>(all)); };
  spec.can_drop_unobserved = [](const Semantics& all) {
    return can_drop_unobserved(model_with<M>(all));
  };
  spec.reports_uses = ReportsUses<M> || ReportsValues<M>;
  spec.updates_overwrite = kOverwrites<M>;
  return spec;
}

/// Returns all object models: the table in object_models.cpp, followed by those from add_model().
std::span<const ModelSpec> linearizability_models();

/// Registers a user-defined model. It is used when requested by name, or when no other model fits a
/// history. Returns false if the name is taken.
/// REQUIRES: no model has been looked up yet, because entries move (call this first in main()).
/// REQUIRES: the data that `model` refers to is never destroyed.
bool add_model(const ModelSpec& model);

/// Returns the model called `name`, or null if there is none.
const ModelSpec* find_model(std::string_view name);

/// Returns true if `name` is that of a model that add_model() did not add.
bool is_built_in_model(std::string_view name);

/// Returns the first model that supports every function in the history, or null if there is none.
const ModelSpec* first_matching_model(const History& history);

/// Returns an error message for the first operation that `model` cannot check, because the function
/// is unsupported or no state could produce its result. Returns an empty string if it can check all
/// operations.
std::string refusal_of(const ModelSpec& model, const History& history);

}  // namespace ordeal::checkers
