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

// What reads return. Tells models with the same functions apart, and operations that do not fit.
enum class ReadShape : std::uint8_t { kAnything, kInteger, kString, kList, kRegisters };

struct ObjectExplanation;  // explain.hpp
struct ObjectWitness;
using ObjectRule = ObjectExplanation (*)(const ObjectWitness& witness);

// What a row may add to its model. A model is judged rightly without any of it.
struct ModelExtras {
  ReadShape reads = ReadShape::kAnything;
  // Shortcuts (see shortcuts/shortcuts.hpp). `decide` is tried before the search, and returns
  // nullopt where it does not apply; `search` takes the place of search_in_real_time().
  std::optional<SearchOutcome> (*decide)(const SearchTask& task) = nullptr;
  SearchOutcome (*search)(const SearchTask& task) = nullptr;
  // The rules that may explain a witness, in the order in which they are tried (see explain.hpp).
  std::span<const ObjectRule> rules = {};
  // A shortcut for both searches: states that merge those which the task cannot tell apart.
  std::unique_ptr<ModelStates> (*fewer_states)(const SearchTask& task) = nullptr;
};

// A model as a value, so that nothing else needs to be a template. Made by model_row<M>(). Every
// function constructs its own M from the switches; model.hpp says what each one means.
struct ModelRow {
  std::string_view name;
  std::string_view about;
  std::span<const Function> functions;  // that it has
  ModelExtras extras;

  std::unique_ptr<ModelStates> (*states)(const Semantics&) = nullptr;
  Part (*part)(const Operation&, const Semantics&) = nullptr;
  bool (*read_only)(const Operation&, const Semantics&) = nullptr;
  Uses (*uses)(const Operation&, const Semantics&) = nullptr;
  bool (*is_anonymous)(const Semantics&) = nullptr;
  bool (*skips_unseen)(const Semantics&) = nullptr;
  // If the model does not tell, all changes are needed, and witnesses leave out only reads.
  bool tells_uses = false;
  bool is_written_over = false;

  using Operations = std::span<const Operation>;
  // Ids are ascending. They are all of one object, except in search_sequential().
  using Ids = std::span<const OperationId>;
  SearchTask task(Operations operations, Ids ids, const Semantics& semantics,
                  const SearchLimits& limits = {}) const;
  // Decides linearizability without a search. Returns nullopt if no shortcut applies.
  std::optional<SearchOutcome> decide(Operations operations, Ids ids, const Semantics& semantics,
                                      const SearchLimits& limits = {}) const;
  SearchOutcome search(Operations operations, Ids ids, const Semantics& semantics,
                       const SearchLimits& limits) const;
  SearchOutcome search_sequential(Operations operations, Ids ids, const Semantics& semantics,
                                  const SearchLimits& limits) const;

  // Applies operations of one object in this order. Returns the last state in words ("" if the
  // model has none), or nullopt if the model refuses an operation.
  std::optional<std::string> replay(Operations operations, Ids order, const Semantics& semantics,
                                    const ValuePool& pool) const;
};

template <Model M>
constexpr ModelRow model_row(std::string_view name, std::string_view about,
                             std::span<const Function> functions, ModelExtras extras = {}) {
  ModelRow row{name, about, functions, extras};
  row.states = [](const Semantics& semantics) {
    return std::unique_ptr<ModelStates>(new StatesOf<M>(semantics));
  };
  row.part = [](const Operation& operation, const Semantics& semantics) {
    return part_of(model_with<M>(semantics), operation, semantics);
  };
  row.read_only = [](const Operation& operation, const Semantics& semantics) {
    return is_read_only(model_with<M>(semantics), operation);
  };
  row.uses = [](const Operation& operation, const Semantics& semantics) {
    return uses_of(model_with<M>(semantics), operation);
  };
  row.is_anonymous = [](const Semantics& all) { return is_anonymous(model_with<M>(all)); };
  row.skips_unseen = [](const Semantics& all) { return skips_unseen(model_with<M>(all)); };
  row.tells_uses = TellsUses<M> || TellsValues<M>;
  row.is_written_over = kIsWrittenOver<M>;
  return row;
}

// All models of objects: the table in object_models.cpp, then those that were added.
std::span<const ModelRow> linearizability_models();

// Adds a model of the caller's own, for users who name it and for histories that no other model
// fits. Returns false if the name is taken. Requires: no model was asked for before, since rows
// move (so call it first in main()); what the row refers to is never destroyed.
bool add_model(const ModelRow& model);

// The row of that name, or null.
const ModelRow* find_model(std::string_view name);

// The first row that has every function of the history, or null.
const ModelRow* model_that_fits(const History& history);

// The reason for the first operation that the model cannot judge: it lacks the function, or no
// state has that result. Empty if it can judge all.
std::string refusal_of(const ModelRow& model, const History& history);

}  // namespace ordeal::checkers
