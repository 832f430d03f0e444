#include "checkers/linearizability/model_spec.hpp"

#include <algorithm>
#include <vector>

#include "checkers/models/wide_integer.hpp"

namespace ordeal::checkers {
namespace {

// Removes optional operations whose effects no other operation depends on. For example, if write 1
// is indeterminate and no read returns 1, then a legal order exists only if one exists without that
// write.
SearchTask without_unseen(SearchTask task) {
  if (!task.model.can_drop_unobserved(task.semantics)) return task;
  if (std::ranges::all_of(task.participants, &Participant::is_required)) return task;
  ValueIndex values;
  std::vector<std::int64_t> needed;  // per value: number of operations that need it
  const auto count_of = [&](const ValueDependencies::Name& name) -> std::int64_t& {
    const std::uint32_t value = values.id_of(name.second);
    needed.resize(values.size());
    return needed[value];
  };
  const auto count = [&](std::uint32_t position, std::int64_t times) {
    const ValueDependencies uses = task.model.uses(task.operation(position), task.semantics);
    for (const ValueDependencies::Name& name : uses.needs) {
      // Optional updates of the same value can all be removed together.
      const bool is_own = std::ranges::count(uses.changes, name) > 0;
      if (!is_own || task.participants[position].is_required()) count_of(name) += times;
    }
  };
  for (std::uint32_t position = 0; position < task.size(); ++position) count(position, 1);
  // Removing a cas removes its dependency on the expected value, so that value's writer may be
  // removed in the next pass. Stopping early is sound, so the number of passes is capped even for
  // long chains.
  constexpr int kPassesMax = 8;
  for (std::uint32_t pass = 0, kept = 0; pass < kPassesMax; ++pass, kept = 0) {
    for (std::uint32_t position = 0; position < task.size(); ++position) {
      const bool stays =
          task.participants[position].is_required() ||
          std::ranges::any_of(task.model.uses(task.operation(position), task.semantics).changes,
                              count_of);
      stays ? void(task.participants[kept++] = task.participants[position]) : count(position, -1);
    }
    if (kept == task.size()) break;
    task.participants.resize(kept);
  }
  return task;
}

bool has_function(const ModelSpec& model, Function function) {
  return std::ranges::find(model.functions, function) != model.functions.end();
}

// Returns false if the operation is an ok read of the entire object whose non-nil result has the
// wrong type.
bool has_shape(const Operation& operation, ReadShape shape) {
  const Value output = operation.output;
  if (operation.function != Function::read || !operation.is_ok()) return true;
  if (output.is_nil() || !operation.input.is_nil()) return true;
  return (shape != ReadShape::integer || output.is_integer()) &&
         (shape != ReadShape::string || output.is_string()) &&
         (shape != ReadShape::list || output.is_list());
}

// Returns true if an add returned a total, as a counter does. A set's add returns 0 or 1.
bool returned_sum(const Operation& operation) {
  const Value reported = operation.output;
  return operation.function == Function::add && operation.is_ok() && reported.is_integer() &&
         reported != Value::integer(0) && reported != Value::integer(1);
}

// Returns true if `list` is nil or a list of ["r" key value] and ["w" key value].
bool is_register_transaction(const ValuePool& pool, Value list) {
  if (!list.is_list()) return list.is_nil();
  return std::ranges::all_of(pool.elements_of(list), [&](Value part) {
    if (!part.is_list() || pool.elements_of(part).size() != 3) return false;
    const Value head = pool.elements_of(part)[0];
    const std::string_view text = head.is_string() ? pool.text_of(head) : "";
    return text == "r" || text == "read" || text == "w" || text == "write";
  });
}

// A type mismatch: what the model expects, and the offending value.
struct Misfit {
  std::string_view model_does;  // empty if the operation is well typed
  Value value;
};

Misfit misfit_of(ReadShape shape, const Operation& operation, const ValuePool& pool) {
  const Value input = operation.input;
  const Value output = operation.is_ok() ? operation.output : Value::nil();
  const bool is_read_right = has_shape(operation, shape);
  switch (shape) {
    case ReadShape::integer:
      for (const Value number : {input, output}) {
        if (exceeds_64_bits(pool, number)) return {"supports integers of up to 64 bits", number};
      }
      if (!is_read_right) return {"reads numbers", output};
      if (!output.is_nil() && !output.is_integer()) return {"returns numbers", output};
      if (input.is_nil() && operation.function != Function::add) return {};
      return {input.is_integer() ? "" : "adds numbers", input};
    case ReadShape::string:  // integers are accepted as strings
      if (!is_read_right && !output.is_integer()) return {"reads texts", output};
      return {input.is_list() ? "writes texts" : "", input};
    case ReadShape::registers:
      for (const Value list : {input, output}) {
        if (is_register_transaction(pool, list)) continue;
        return {"has lists of [\"r\" key value] and [\"w\" key value]", list};
      }
      return {};
    default:
      return {is_read_right ? "" : "reads lists", output};
  }
}

}  // namespace

SearchTask ModelSpec::task(Operations operations, Ids ids, const Semantics& semantics,
                           const SearchLimits& limits) const {
  SearchTask task{*this, operations, semantics, limits, {}};
  task.participants.reserve(ids.size());
  for (const OperationId id : ids) {
    const Operation& operation = operations[id];
    const Participation its_part = part(operation, semantics);
    if (its_part == Participation::required) {
      task.participants.push_back({id, operation.invoke_event, operation.complete_event});
    } else if (its_part == Participation::optional && !read_only(operation, semantics)) {
      task.participants.push_back({id, operation.invoke_event, kNever});
    }
  }
  return task;
}

std::optional<SearchOutcome> ModelSpec::decide(Operations operations, Ids ids,
                                               const Semantics& semantics,
                                               const SearchLimits& limits) const {
  if (extras.decide == nullptr) return std::nullopt;
  return extras.decide(task(operations, ids, semantics, limits));
}

SearchOutcome ModelSpec::search(Operations operations, Ids ids, const Semantics& semantics,
                                const SearchLimits& limits) const {
  const auto chosen = extras.search != nullptr ? extras.search : &search_in_real_time;
  return chosen(without_unseen(task(operations, ids, semantics, limits)));
}

SearchOutcome ModelSpec::search_sequential(Operations operations, Ids ids,
                                           const Semantics& semantics,
                                           const SearchLimits& limits) const {
  return search_in_process_order(without_unseen(task(operations, ids, semantics, limits)));
}

std::optional<std::string> ModelSpec::replay(Operations operations, Ids order,
                                             const Semantics& semantics,
                                             const ValuePool& pool) const {
  const std::unique_ptr<ModelStates> object = states(semantics);
  if (!order.empty()) object->start(operations[order.front()].key);
  for (const OperationId id : order) {
    if (!object->step(operations[id])) return std::nullopt;
  }
  return object->text(pool);
}

const ModelSpec* first_matching_model(const History& history) {
  const std::span<const Operation> all = history.operations();
  // A history of only list reads does not identify the object, which could be a set, a bank or a
  // register of lists.
  if (std::ranges::all_of(all, [](const Operation& op) { return op.function == Function::read; }) &&
      std::ranges::any_of(all, &Value::is_list, &Operation::output)) {
    return nullptr;
  }
  for (const ModelSpec& model : linearizability_models()) {
    const auto fits = [&](const Operation& operation) {
      return has_function(model, operation.function) && has_shape(operation, model.extras.reads) &&
             (model.extras.reads != ReadShape::list || !returned_sum(operation));
    };
    if (std::ranges::all_of(all, fits)) return &model;
  }
  return nullptr;
}

std::string refusal_of(const ModelSpec& model, const History& history) {
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    const bool has_it = has_function(model, operation.function);
    const Misfit misfit = misfit_of(model.extras.reads, operation, history.values());
    if (has_it && misfit.model_does.empty()) continue;
    const std::string why =
        has_it ? std::string(misfit.model_does) + ", not " + history.values().text(misfit.value)
               : "has no \"" + std::string(history.function_name(operation.function)) + '"';
    return "the model " + std::string(model.name) + ' ' + why + " (operation " +
           std::to_string(id) + ", event " + std::to_string(operation.invoke_event) + ')';
  }
  return {};
}

}  // namespace ordeal::checkers
