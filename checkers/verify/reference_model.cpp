#include "checkers/verify/reference_model.hpp"

#include <algorithm>
#include <vector>

namespace ordeal::checkers {
namespace {

using Shape = ReferenceModel::Shape;

struct ModelEntry {
  std::string_view model;
  Shape shape;
  std::string_view functions;
};
constexpr std::string_view kOfCounter = "read add increment decrement fetch-and-add";
constexpr ModelEntry kModelEntries[] = {
    {"register", Shape::register_, "read write"},         {"kv", Shape::text, "read write append"},
    {"cas-register", Shape::register_, "read write cas"}, {"set", Shape::set, "read add remove"},
    {"queue", Shape::queue, "enqueue dequeue"},           {"stack", Shape::stack, "push pop"},
    {"priority-queue", Shape::heap, "enqueue dequeue"},   {"mutex", Shape::lock, "acquire release"},
    {"append-list", Shape::list, "read append"},          {"counter", Shape::counter, kOfCounter},
    {"multi-register", Shape::registers, "txn"},
};

}  // namespace

ReferenceModel::ReferenceModel(const History& history, std::string_view model, Semantics switches)
    : history_(history), switches_(switches) {
  for (const ModelEntry& entry : kModelEntries) {
    if (entry.model != model) continue;
    shape_ = entry.shape;
    functions_ = entry.functions;
  }
}

bool ReferenceModel::has(Function function) const {
  return function < Function::other &&
         functions_.find(known_function_name(function)) != functions_.npos;
}

EffectStatus ReferenceModel::effect_status(const Operation& operation) const {
  const bool is_read = operation.function == Function::read;
  if (operation.is_ok()) {
    const bool learned = shape_ != Shape::register_ || !is_read || !operation.output.is_nil() ||
                         switches_.nil_read == NilRead::value_was_nil;
    return learned ? EffectStatus::happened : EffectStatus::ignored;
  }
  if (shows_difference(operation)) return EffectStatus::happened;
  const bool never = operation.is_fail() && switches_.fail == FailMeaning::never_happened;
  return never || is_read ? EffectStatus::ignored : EffectStatus::may_have_happened;
}

bool ReferenceModel::shows_difference(const Operation& operation) const {
  return operation.function == Function::cas && operation.is_fail() &&
         switches_.fail == FailMeaning::never_happened &&
         switches_.failed_cas == FailedCas::value_differed;
}

bool ReferenceModel::has_separate_values() const {
  return shape_ == Shape::queue || shape_ == Shape::stack || shape_ == Shape::heap ||
         shape_ == Shape::set || shape_ == Shape::list;
}

bool ReferenceModel::changes(const Operation& operation) const {
  const bool takes = operation.function == Function::dequeue || operation.function == Function::pop;
  if (takes && operation.is_ok()) return !operation.output.is_nil();
  const bool stays = operation.function == Function::cas && operation.expected == operation.input;
  const auto reads = [&](Value part) { return is_read(part); };
  if (shape_ == Shape::registers) return !std::ranges::all_of(elements(operation.input), reads);
  return operation.function != Function::read && !stays && !shows_difference(operation);
}

bool ReferenceModel::replaces(const Operation& operation) const {
  return changes(operation) && operation.function != Function::append;
}

bool ReferenceModel::is_read(Value part) const {
  return !elements(part).empty() && text(elements(part)[0]).starts_with('r');
}

bool ReferenceModel::shows(Value read, Value written) const {
  if (shape_ != Shape::text) return read == written;
  return text(read).find(text(written)) != std::string::npos;
}

std::span<const Value> ReferenceModel::elements(Value value) const {
  return value.is_list() ? history_.values().elements_of(value) : std::span<const Value>();
}

std::string ReferenceModel::text(Value value) const {
  return value.is_nil() ? std::string() : history_.values().plain(value);
}

bool ReferenceObject::perform(const ReferenceModel& rules, const Operation& operation) {
  const bool reads = operation.function == Function::read;
  switch (rules.shape()) {
    case Shape::register_:
      if (reads) return operation.output == line_.front();
      if (rules.shows_difference(operation)) return operation.expected != line_.front();
      if (operation.function == Function::cas && operation.expected != line_.front()) return false;
      line_.front() = operation.input;
      return true;
    case Shape::queue:
    case Shape::stack:
    case Shape::heap:
      return take(rules, operation);
    case Shape::set:
      return perform_on_set(rules, operation);
    case Shape::list:
      if (reads) return std::ranges::equal(rules.elements(operation.output), line_);
      line_.push_back(operation.input);
      return true;
    case Shape::counter:
      return perform_on_counter(rules, operation);
    case Shape::text:
      if (reads) return rules.text(operation.output) == text_;
      if (operation.function == Function::write) text_.clear();
      text_ += rules.text(operation.input);
      return true;
    case Shape::lock:
      return perform_on_lock(operation);
    case Shape::registers:
      return perform_on_registers(rules, operation);
    default:
      return false;
  }
}

// Applies a put or a take. The container types differ only in which value is removed next.
bool ReferenceObject::take(const ReferenceModel& rules, const Operation& operation) {
  const bool is_heap = rules.shape() == Shape::heap;
  if (operation.function == Function::enqueue || operation.function == Function::push) {
    is_heap ? void(heap_.insert(operation.input)) : line_.push_back(operation.input);
    return true;
  }
  if (is_heap ? heap_.empty() : line_.empty()) {
    return !operation.is_ok() || operation.output.is_nil();
  }
  const bool is_stack = rules.shape() == Shape::stack;
  const Value next = is_heap ? *heap_.begin() : is_stack ? line_.back() : line_.front();
  if (is_heap) {
    heap_.erase(heap_.begin());
  } else {
    is_stack ? line_.pop_back() : line_.pop_front();
  }
  return !operation.is_ok() || operation.output == next;
}

bool ReferenceObject::perform_on_set(const ReferenceModel& rules, const Operation& operation) {
  if (operation.function == Function::read && operation.input.is_nil()) {
    const auto all = rules.elements(operation.output);
    std::vector<Value> read(all.begin(), all.end());
    std::ranges::sort(read);
    return std::ranges::equal(read, heap_);
  }
  const bool was_inside = heap_.contains(operation.input);
  const bool adds = operation.function == Function::add;
  if (adds && !was_inside) heap_.insert(operation.input);
  if (operation.function == Function::remove) heap_.erase(operation.input);
  const bool reported = operation.is_ok() && !operation.output.is_nil();
  const bool is_echo = operation.function == Function::read && operation.output == operation.input;
  if (reported && is_echo && operation.input != Value::integer(0)) return was_inside;
  return !reported || operation.output == Value::integer(was_inside != adds ? 1 : 0);
}

bool ReferenceObject::perform_on_counter(const ReferenceModel& rules, const Operation& operation) {
  const ExactSum before = number_;
  number_ += amount_added(operation);
  const ExactSum expected = operation.function == Function::fetch_add ? before : number_;
  return !rules.returns_number(operation) ||
         (operation.output.is_integer() && operation.output.as_integer() == expected);
}

bool ReferenceObject::perform_on_registers(const ReferenceModel& rules,
                                           const Operation& operation) {
  const bool is_specified = operation.is_ok() && operation.output.is_list();
  const Value done = is_specified ? operation.output : operation.input;
  return std::ranges::all_of(rules.elements(done), [&](Value part) {
    const auto items = rules.elements(part);
    if (items.size() != 3) return false;
    if (!rules.is_read(part)) return registers_.insert_or_assign(items[1], items[2]), true;
    const auto at = registers_.find(items[1]);
    return !is_specified || (items[2].is_nil() && rules.may_be_unread()) ||
           items[2] == (at == registers_.end() ? rules.initial_of(items[1]) : at->second);
  });
}

bool ReferenceObject::perform_on_lock(const Operation& operation) {
  const auto process = static_cast<std::int64_t>(operation.process) + 1;
  const bool acquires = operation.function == Function::acquire;
  if (number_ != (acquires ? 0 : process)) return false;
  number_ = acquires ? process : 0;
  if (!acquires || !operation.is_ok() || !operation.output.is_integer()) return true;
  const std::int64_t before = token_;
  token_ = operation.output.as_integer();
  return token_ > before;
}

}  // namespace ordeal::checkers
