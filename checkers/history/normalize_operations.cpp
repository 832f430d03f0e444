#include "checkers/history/normalize_operations.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {
namespace {

// A space-delimited list such as " a b c ", normalized as by normalized_name().
using NameList = std::string_view;

// Aliases of the built-in functions. Maelstrom's broadcast adds to a set that is replicated to all
// nodes.
constexpr std::pair<std::string_view, NameList> kSpellings[] = {
    {"cas", " compareandset compareandswap cas "},
    {"read", " get r smembers "},
    {"write", " put set w "},
    {"enqueue", " enq "},
    {"dequeue", " deq "},
    {"acquire", " lock trylock "},
    {"release", " unlock "},
    {"increment", " inc incr incrby "},
    {"decrement", " dec decr decrby "},
    {"fetch-and-add", " fetchadd fetchandadd getandadd fetchandincrement getandincrement "},
    {"add", " sadd broadcast "},
    {"remove", " srem "}};

// Functions that by their name return the new total, even if it equals their input.
constexpr std::pair<std::string_view, Function> kSums[] = {
    {"addandget", Function::increment},  // not `add`: a set's add returns no total
    {"incrementandget", Function::increment},
    {"decrementandget", Function::decrement}};

// Names that identify a queue, and names that mean enqueue or dequeue only alongside those.
constexpr NameList kQueueTakes = " dequeue poll take receive recv consume pollfirst popleft ";
constexpr NameList kQueuePuts = " enqueue offer send produce publish ";
constexpr NameList kMayPut = " add insert push append write submit ";
constexpr NameList kMayTake = " pop remove ";
constexpr NameList kDrain = " drain ";
// Names of set operations.
constexpr NameList kQueries = " contains member ismember includes sismember ";
constexpr NameList kSetAdds = " add insert ";
constexpr NameList kSetRemoves = " remove delete erase discard ";
// Names of register operations.
constexpr NameList kRegister = " read write cas ";
constexpr NameList kDeletes = " delete del remove erase ";
constexpr NameList kPutsIfAbsent = " putifabsent setifabsent writeifabsent createifabsent setnx ";

// Returns the Boolean that `value` represents, or nullopt if it is not true or false.
std::optional<bool> truth_of(const ValuePool& pool, Value value) {
  const std::string_view text = value.is_string() ? pool.text_of(value) : std::string_view();
  return text == "true" || text == "false" ? std::optional(text == "true") : std::nullopt;
}

class OperationNormalizer {
 public:
  OperationNormalizer(std::span<Operation> operations, const ValuePool& pool,
                      const ValueIndex& keys, const std::vector<std::string>& others)
      : operations_(operations), pool_(pool), keys_(keys) {
    names_.resize(static_cast<std::size_t>(Function::other) + others.size());
    is_used_.resize(names_.size());
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const std::size_t known = static_cast<std::size_t>(Function::other);
      names_[i] = normalized_name(i < known ? known_function_name(static_cast<Function>(i))
                                            : std::string_view(others[i - known]));
    }
    for (const Operation& operation : operations) is_used_[number(operation.function)] = true;
  }

  void settle() {
    call_sums();
    if (is_queue()) {
      call(kQueuePuts, Function::enqueue);
      call(kMayPut, Function::enqueue);
      call(kQueueTakes, Function::dequeue);
      call(kMayTake, Function::dequeue);
    } else if (is_set()) {
      call(kSetAdds, Function::add);
      call(kSetRemoves, Function::remove);
      call(kQueries, Function::read);
    } else if (is_all_of(kDeletes, {kRegister, kPutsIfAbsent})) {
      call(kDeletes, Function::write);
    }
    call(kPutsIfAbsent, Function::cas);
    if (is_all_of(kSetAdds, {kSetRemoves, kQueries, " read "})) settle_membership_reads();
    const bool counts = is_counter();
    const std::vector<bool> echoes = functions_that_echo();
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      Operation& operation = operations_[i];
      settle_result(operation, counts, echoes[number(operation.function)] && !is_sum(i));
    }
  }

 private:
  static std::size_t number(Function function) { return static_cast<std::size_t>(function); }

  bool is_sum(std::size_t operation) const { return !sums_.empty() && sums_[operation]; }

  void call_sums() {
    for (const auto& [name, function] : kSums) {
      const auto at = static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
      if (at == names_.size()) continue;
      sums_.resize(operations_.size());
      is_used_[number(function)] = true;
      is_used_[at] = false;
      for (std::size_t i = 0; i < operations_.size(); ++i) {
        if (number(operations_[i].function) != at) continue;
        operations_[i].function = function;
        sums_[i] = true;
      }
    }
  }

  // Replaces every function whose name is in `aliases` with `function`.
  void call(NameList aliases, Function function) {
    for (std::size_t i = 0; i < names_.size(); ++i) {
      if (!is_used_[i] || i == number(function) || !is_one_of(aliases, names_[i])) continue;
      for (Operation& operation : operations_) {
        if (number(operation.function) != i) continue;
        operation.function = function;
        if (function == Function::write) operation.output = Value::nil();  // was a delete
        if (function == Function::cas && names_[i] == "setnx") {
          status_of_setnx(operation);
        } else if (function == Function::cas) {
          put_if_absent(operation);
        }
      }
    }
  }

  // Returns true if every function in the history is in `required` or one of `others`, and at least
  // one is in `required`.
  bool is_all_of(NameList required, std::initializer_list<NameList> others) const {
    bool has_required = false;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      if (!is_used_[i]) continue;
      const bool is_required = is_one_of(required, names_[i]);
      has_required = has_required || is_required;
      const auto is_there = [&](NameList aliases) { return is_one_of(aliases, names_[i]); };
      if (!is_required && !std::ranges::any_of(others, is_there)) return false;
    }
    return has_required;
  }

  // An enqueue takes a single element, unlike a log's list of messages, and a dequeue takes no
  // input.
  bool is_queue() const {
    const bool has_names = is_all_of(kQueueTakes, {kQueuePuts, kMayPut, kMayTake, kDrain}) ||
                           is_all_of(kQueuePuts, {kQueueTakes, kMayTake, kDrain}) ||
                           is_all_of(" remove ", {kSetAdds});
    std::vector<bool> takes;  // by function
    for (const std::string& name : names_) {
      takes.push_back(is_one_of(kQueueTakes, name) || is_one_of(kMayTake, name) || name == "drain");
    }
    return has_names && std::ranges::all_of(operations_, [&](const Operation& operation) {
             const bool puts = !takes[number(operation.function)];
             return puts ? !operation.input.is_nil() && !operation.input.is_list()
                         : operation.input.is_nil();
           });
  }

  bool is_set() const {
    const bool has_names = is_all_of(kQueries, {kSetAdds, kSetRemoves, " read "}) ||
                           is_all_of(kSetRemoves, {kSetAdds, " read "});
    return has_names && std::ranges::all_of(operations_, [](const Operation& operation) {
             return operation.function == Function::read || !operation.input.is_nil();
           });
  }

  // Makes the arguments of reads their inputs, provided that all results are answers to a
  // membership test: true or false, 1 or 0, or the element or nil.
  void settle_membership_reads() {
    std::optional<KeyId> only_key;  // the nil key, if no add or remove has another one
    for (const Operation& operation : operations_) {
      if (operation.function == Function::read) continue;
      only_key = key_of(operation).is_nil() ? std::optional(operation.key) : std::nullopt;
      if (!only_key) break;
    }
    std::vector<std::pair<Operation*, Value>> tests;  // each read with its element
    bool has_status_value = false;
    bool returns_elements = false;
    bool zero_is_element = false;  // and not the answer "absent"
    for (Operation& read : operations_) {
      if (read.function != Function::read || !read.input.is_nil()) continue;
      const Value element = read.expected.is_nil() && only_key ? key_of(read) : read.expected;
      if (element.is_nil() || element.is_list()) continue;
      tests.emplace_back(&read, element);
      if (read.output.is_nil()) continue;
      const bool is_boolean = truth_of(pool_, read.output) || read.output == Value::integer(0) ||
                              read.output == Value::integer(1);
      if (!is_boolean && read.output != element) return;
      has_status_value = true;
      returns_elements = returns_elements || read.output == element;
      zero_is_element = zero_is_element || !is_boolean;
    }
    if (!has_status_value || repeats_sums(tests)) return;
    for (const auto& [read, element] : tests) {
      read->input = element;
      read->key = only_key.value_or(read->key);
      if (zero_is_element && read->output == element && element == Value::integer(0)) {
        read->output = Value::integer(1);
      } else if (returns_elements && read->is_ok() && read->output.is_nil()) {
        read->output = Value::integer(0);
      }
    }
  }

  // Returns whether these are reads of a counter whose invocations repeat the result, as in
  // Knossos' files: each returned its argument, and one of those is a sum that no single add
  // explains.
  bool repeats_sums(const std::vector<std::pair<Operation*, Value>>& reads) const {
    std::set<Value> added = {Value::integer(0)};
    for (const Operation& operation : operations_) {
      if (operation.function == Function::remove) return false;
      if (operation.function == Function::add) added.insert(operation.input);
    }
    bool has_sum = false;
    for (const auto& [read, argument] : reads) {
      if (!read->is_ok()) continue;
      if (read->output != argument || !argument.is_integer()) return false;
      has_sum = has_sum || !added.contains(argument);
    }
    return has_sum;
  }

  Value key_of(const Operation& operation) const {
    return keys_.value_of(static_cast<std::uint32_t>(operation.key));
  }

  // Returns true if a function name implies a counter, or a read without input returned an integer.
  bool is_counter() const {
    constexpr Function kCounts[] = {Function::increment, Function::decrement, Function::fetch_add};
    if (!sums_.empty()) return true;
    if (std::ranges::any_of(kCounts, [&](Function each) { return is_used_[number(each)]; })) {
      return true;
    }
    return std::ranges::any_of(operations_, [](const Operation& operation) {
      return operation.function == Function::read && operation.input.is_nil() &&
             operation.output.is_integer();
    });
  }

  // Returns, for each function, whether it only ever echoed its input, as Jepsen's clients do.
  // Always false for fetch-and-add, which returns the old value.
  std::vector<bool> functions_that_echo() const {
    std::vector<bool> echoes(names_.size(), true);
    echoes[number(Function::fetch_add)] = false;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      const Operation& operation = operations_[i];
      if (!operation.is_ok() || operation.output.is_nil() || is_sum(i)) continue;
      if (operation.output != operation.input) echoes[number(operation.function)] = false;
    }
    return echoes;
  }

  // Redis SETNX returns 1 on success and 0 on failure.
  static void status_of_setnx(Operation& operation) {
    if (operation.is_ok() && operation.output == Value::integer(0)) {
      operation.completion = Completion::fail;
    }
    operation.output = Value::nil();
  }

  // Interprets the result of a put-if-absent. True and false are left to settle_result().
  void put_if_absent(Operation& operation) const {
    const Value reported = operation.output;
    if (!operation.is_ok() || is_status_value(pool_, reported)) return;
    operation.output = Value::nil();
    if (reported.is_nil()) {  // clients disagree on whether nil means success
      operation.completion = Completion::info;
    } else if (reported != operation.input) {
      operation.function = Function::read;
      operation.input = Value::nil();
      operation.output = reported;
    }
  }

  void settle_result(Operation& operation, bool counts, bool echoes) const {
    const Function function = operation.function;
    const bool is_membership_test = function == Function::read && !operation.input.is_nil();
    const bool changes_set = !counts && (function == Function::add || function == Function::remove);
    const bool takes = function == Function::dequeue || function == Function::pop;
    const bool reads = function == Function::read || function == Function::txn;
    if (!operation.is_ok() || operation.output.is_nil()) return;
    if (!is_membership_test && (takes || reads || function >= Function::other)) return;
    // An echoed input is not a status, even if it is `false`.
    const bool is_echo = !is_membership_test && operation.output == operation.input;
    const auto truth = is_echo ? std::nullopt : truth_of(pool_, operation.output);
    if (truth && (is_membership_test || changes_set)) {
      operation.output = Value::integer(*truth ? 1 : 0);
    } else if (!is_membership_test &&
               (echoes || (!is_echo && is_status_value(pool_, operation.output)))) {
      operation.output = Value::nil();
      if (truth == false) operation.completion = Completion::fail;
    }
  }

  std::span<Operation> operations_;
  const ValuePool& pool_;
  const ValueIndex& keys_;
  std::vector<std::string> names_;  // by function
  std::vector<bool> is_used_;       // by function
  std::vector<bool> sums_;          // per operation: returned the new total; may be empty
};

}  // namespace

std::string_view canonical_function_name(std::string_view name) {
  const std::string plain = normalized_name(name);
  for (const auto& [ours, theirs] : kSpellings) {
    if (is_one_of(theirs, plain)) return ours;
  }
  return name;
}

bool is_status_value(const ValuePool& pool, Value value) {
  const std::string_view text = value.is_string() ? pool.text_of(value) : std::string_view();
  return text == "ok" || text == "OK" || text == ":ok" || truth_of(pool, value);
}

void normalize_operations(std::span<Operation> operations, const ValuePool& pool,
                          const ValueIndex& keys, const std::vector<std::string>& others) {
  const bool is_transactional = !operations.empty() && operations.front().function == Function::txn;
  if (!is_transactional) OperationNormalizer(operations, pool, keys, others).settle();
  for (Operation& operation : operations) {
    if (operation.function == Function::read) operation.expected = Value::nil();
  }
}

}  // namespace ordeal::checkers
