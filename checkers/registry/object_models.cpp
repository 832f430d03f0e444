#include <algorithm>
#include <array>
#include <vector>

#include "checkers/linearizability/explain.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/models/append_list.hpp"
#include "checkers/models/container.hpp"
#include "checkers/models/counter.hpp"
#include "checkers/models/key_value.hpp"
#include "checkers/models/multi_register.hpp"
#include "checkers/models/mutex.hpp"
#include "checkers/models/register.hpp"
#include "checkers/models/set.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers {
namespace {

// The built-in object models, with their functions, specialized algorithms and explanation rules.
namespace objects {

using namespace object_rules;
using namespace shortcuts;

constexpr std::array kOfRegister = {Function::read, Function::write};
constexpr std::array kOfCasRegister = {Function::read, Function::write, Function::cas};
constexpr std::array kOfQueue = {Function::enqueue, Function::dequeue};
constexpr std::array kOfStack = {Function::push, Function::pop};
constexpr std::array kOfMutex = {Function::acquire, Function::release};
constexpr std::array kOfSet = {Function::read, Function::add, Function::remove};
constexpr std::array kOfCounter = {Function::read, Function::add, Function::increment,
                                   Function::decrement, Function::fetch_add};
constexpr std::array kOfList = {Function::read, Function::append};
constexpr std::array kOfText = {Function::read, Function::write, Function::append};
constexpr std::array kOfRegisters = {Function::txn};

template <ObjectRule... kRule>
constexpr std::array<ObjectRule, sizeof...(kRule)> kRules = {kRule...};

constexpr ModelExtras kRegisterExtras = {ReadShape::anything, decide_register, search_register,
                                         kRules<register_pattern, alternating_reads>};

// In order of preference: a history is checked against the first model that supports all its
// functions.
constexpr std::array kTable = {
    make_model_spec<Register>("register", "one value per key: read, write", kOfRegister,
                              kRegisterExtras),
    make_model_spec<Register>("cas-register", "one value per key: read, write, compare and set",
                              kOfCasRegister, kRegisterExtras),
    make_model_spec<Queue>(
        "queue", "first in, first out: enqueue, dequeue", kOfQueue,
        {.decide = decide_queue,
         .search = search_queue,
         .rules = kRules<element_never_added, element_duplicated, falsely_empty, overtaken>}),
    make_model_spec<Stack>(
        "stack", "last in, first out: push, pop", kOfStack,
        {.decide = decide_stack,
         .rules = kRules<element_never_added, element_duplicated, falsely_empty, buried>}),
    make_model_spec<PriorityQueue>("priority-queue", "smallest first: enqueue, dequeue", kOfQueue,
                                   {.reads = ReadShape::integer,  // no other values have an order
                                    .decide = decide_priority_queue,
                                    .rules = kRules<element_never_added, element_duplicated,
                                                    falsely_empty, smaller_element_skipped>}),
    make_model_spec<Mutex>("mutex", "a lock, with or without fencing tokens: acquire, release",
                           kOfMutex, {.rules = kRules<held_twice>}),
    make_model_spec<Set>(
        "set", "a set: add, remove, read (all elements, or membership)", kOfSet,
        {.reads = ReadShape::list,
         .decide = decide_set,
         .rules = kRules<element_never_added, element_duplicated, missed, sets_disagree>}),
    make_model_spec<Counter>(
        "counter", "a number: add, increment, decrement, fetch-and-add, read", kOfCounter,
        {.reads = ReadShape::integer, .decide = decide_counter, .rules = kRules<impossible_sum>}),
    make_model_spec<AppendList>("append-list", "an append-only list: append, read", kOfList,
                                {.reads = ReadShape::list,
                                 .decide = decide_append_list,
                                 .rules = kRules<element_never_added, element_duplicated, missed,
                                                 listed_out_of_order, lists_disagree>,
                                 .merged_states = read_prefixes_of_lists}),
    make_model_spec<KeyValue>("kv", "a string per key: read (get), write (put), append", kOfText,
                              {.reads = ReadShape::string,
                               .decide = decide_text,
                               .rules = kRules<impossible_text>,
                               .merged_states = read_prefixes_of_texts}),
    make_model_spec<MultiRegister>(
        "multi-register", "several registers: txn (reads and writes)", kOfRegisters,
        {.reads = ReadShape::registers, .rules = kRules<impossible_read_in_transaction>}),
};

// Returns the built-in models followed by those from add_model().
std::vector<ModelSpec>& all() {
  static std::vector<ModelSpec> models(kTable.begin(), kTable.end());
  return models;
}

}  // namespace objects
}  // namespace

std::span<const ModelSpec> linearizability_models() { return objects::all(); }

bool add_model(const ModelSpec& model) {
  if (find_model(model.name) != nullptr) return false;
  objects::all().push_back(model);
  return true;
}

bool is_built_in_model(std::string_view name) {
  return std::ranges::count(objects::kTable, name, &ModelSpec::name) != 0;
}

const ModelSpec* find_model(std::string_view name) {
  if (name == "fenced-lock") name = "mutex";  // one model; tokens in the history imply fencing
  const auto found = std::ranges::find(objects::all(), name, &ModelSpec::name);
  return found == objects::all().end() ? nullptr : &*found;
}

}  // namespace ordeal::checkers
