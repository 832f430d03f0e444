// Compares the decision procedures, the search, linearizations and witnesses for counters, sets,
// append-only lists and strings with brute force, on small random histories, both valid and
// invalid.

#include <doctest/doctest.h>

#include <algorithm>
#include <sstream>
#include <vector>

#include "checkers/linearizability/linearizable.hpp"
#include "checkers/text/write_jsonl.hpp"
#include "tests/checkers/certified.hpp"
#include "tests/checkers/splitmix.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::growing_oracle_test {
namespace {

enum class Kind { counter, whole_set, element_set, list, text };

const char* model_of(Kind kind) {
  if (kind == Kind::counter) return "counter";
  if (kind == Kind::text) return "kv";
  return kind == Kind::list ? "append-list" : "set";
}

std::uint64_t round_count() {
  if (is_quick()) return 2'000;
  return 15'000 * test_scale();
}

Value joined(const std::vector<Value>& pieces, ValuePool& pool) {
  std::string text;
  for (const Value piece : pieces) text += pool.text_of(piece);
  return pool.string(text);
}

// Applies `operation` to a correct object with state `inside` and returns the result.
Value result_of(Kind kind, const Operation& operation, std::vector<Value>& inside,
                ValuePool& pool) {
  const auto at = std::find(inside.begin(), inside.end(), operation.input);
  const bool is_inside = at != inside.end();
  if (kind == Kind::counter) {
    if (operation.function != Function::read) inside.push_back(operation.input);
    std::int64_t sum = 0;
    for (const Value value : inside) sum += value.as_integer();
    return Value::integer(sum);
  }
  if (operation.function == Function::write) return inside = {operation.input}, Value();
  if (operation.function == Function::read && kind == Kind::text) return joined(inside, pool);
  if (operation.function == Function::read && kind != Kind::element_set) {
    std::vector<Value> shown = inside;
    if (kind == Kind::whole_set) std::sort(shown.begin(), shown.end());
    return pool.list(shown);
  }
  if (operation.function == Function::append) return inside.push_back(operation.input), Value();
  if (operation.function == Function::read) return Value::integer(is_inside);
  if (operation.function == Function::add && !is_inside) inside.push_back(operation.input);
  if (operation.function == Function::remove && is_inside) inside.erase(at);
  return Value::integer(operation.function == Function::add ? !is_inside : is_inside);
}

// Tries every order that respects real time. Shares no code with the search or the models.
bool try_orders(std::span<const Operation> operations, Kind kind, ValuePool& pool,
                std::vector<bool>& placed, std::vector<Value>& inside) {
  bool all = true;
  EventNumber first_end = kNever;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (placed[i] || !operations[i].is_ok()) continue;
    all = false;
    first_end = std::min(first_end, operations[i].complete_event);
  }
  if (all) return true;
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const Operation& operation = operations[i];
    if (placed[i] || operation.is_fail() || operation.invoke_event > first_end) continue;
    const std::vector<Value> before = inside;
    const Value result = result_of(kind, operation, inside, pool);
    const bool reported =
        operation.is_ok() && !operation.output.is_nil() && operation.function != Function::append;
    if (!reported || result == operation.output) {
      placed[i] = true;
      if (try_orders(operations, kind, pool, placed, inside)) return true;
      placed[i] = false;
    }
    inside = before;
  }
  return false;
}

bool is_valid(const History& history, Kind kind, ValuePool& pool) {
  std::vector<bool> placed(history.operations().size());
  std::vector<Value> inside;
  return try_orders(history.operations(), kind, pool, placed, inside);
}

struct Draw {
  Kind kind = Kind::counter;
  std::uint64_t operations = 7;
  std::uint64_t processes = 3;
  std::uint64_t wrong_percent = 0;  // results that are wrong
  std::uint64_t doubt_percent = 0;
  std::uint64_t fail_percent = 0;
  std::uint64_t reported_percent = 0;  // updates that return a result
  std::uint64_t other_percent = 0;     // updates with a different step or a reused value
  std::uint64_t elements = 3;
  std::int64_t step = 1;
};

class HistoryDraw {
 public:
  HistoryDraw(const Draw& draw, Splitmix& random) : draw_(draw), random_(random) {}

  ValuePool& pool() { return builder_.values(); }

  History run() {
    std::vector<std::int64_t> names(draw_.processes);
    std::int64_t next_name = 0;
    for (auto& name : names) name = next_name++;
    results_.resize(draw_.processes);
    done_.assign(draw_.processes, false);
    for (std::uint64_t invoked = 0;;) {
      const std::uint64_t client = random_.below(draw_.processes);
      const Value process = Value::integer(names[client]);
      const Operation* open = builder_.open_operation(process);
      if (open == nullptr) {
        if (invoked++ == draw_.operations) return builder_.finish();
        done_[client] = false;
        REQUIRE_FALSE(builder_.invoke(invocation(process)));
        continue;
      }
      if (!done_[client] && random_.chance(60)) {
        take_effect(client, *open);
        continue;
      }
      CompletionEvent conclusion{.process = process};
      if (random_.chance(draw_.doubt_percent)) {
        conclusion.completion = Completion::info;
        names[client] = next_name++;
      } else if (!done_[client] && random_.chance(draw_.fail_percent)) {
        conclusion.completion = Completion::fail;
      } else {
        if (!done_[client]) take_effect(client, *open);
        conclusion.output = reported(client, *open);
      }
      REQUIRE_FALSE(builder_.complete(conclusion));
    }
  }

 private:
  void take_effect(std::uint64_t client, const Operation& operation) {
    results_[client] = result_of(draw_.kind, operation, inside_, pool());
    if (operation.function == Function::read) seen_.push_back(results_[client]);
    done_[client] = true;
  }

  Value reported(std::uint64_t client, const Operation& operation) {
    const bool reads = operation.function == Function::read;
    if (!reads && !random_.chance(draw_.reported_percent)) return Value::nil();
    if (!random_.chance(draw_.wrong_percent)) return results_[client];
    if (draw_.kind == Kind::element_set) return Value::integer(results_[client].as_integer() ^ 1);
    if (draw_.kind == Kind::counter) {
      return Value::integer(results_[client].as_integer() +
                            draw_.step * (static_cast<std::int64_t>(random_.below(5)) - 2));
    }
    if (random_.chance(40) && !seen_.empty()) return seen_[random_.below(seen_.size())];
    std::vector<Value> bent = inside_;
    if (random_.chance(30)) std::reverse(bent.begin(), bent.end());
    if (!bent.empty() && random_.chance(60)) {
      bent.erase(bent.begin() + static_cast<std::ptrdiff_t>(random_.below(bent.size())));
    }
    if (random_.chance(20)) bent.push_back(element());
    if (draw_.kind == Kind::text) return joined(bent, pool());
    if (draw_.kind == Kind::whole_set) std::sort(bent.begin(), bent.end());
    return pool().list(bent);
  }

  Invocation invocation(Value process) {
    Invocation invocation{.process = process};
    const bool updates = random_.chance(50);
    if (draw_.kind == Kind::counter) {
      invocation.function = updates ? Function::add : Function::read;
      if (updates) invocation.input = Value::integer(draw_.step);
      if (updates && random_.chance(draw_.other_percent)) invocation.input = Value::integer(7);
      return invocation;
    }
    if (draw_.kind == Kind::element_set) {
      const Function functions[] = {Function::add, Function::remove, Function::read,
                                    Function::read};
      invocation.function = functions[random_.below(4)];
      // Avoid the elements 0 and 1, because an echoed argument would look like a result.
      invocation.input =
          Value::integer(5 + static_cast<std::int64_t>(random_.below(draw_.elements)));
      return invocation;
    }
    invocation.function = Function::read;
    if (!updates) return invocation;
    invocation.function = draw_.kind == Kind::whole_set ? Function::add : Function::append;
    if (draw_.kind == Kind::text && random_.chance(35)) invocation.function = Function::write;
    if (!random_.chance(draw_.other_percent)) ++fresh_;
    invocation.input = element();
    return invocation;
  }

  // Returns a new element. Some strings are prefixes of others.
  Value element() {
    if (draw_.kind != Kind::text) return Value::integer(fresh_);
    const std::string text(static_cast<std::size_t>(fresh_), 'a');
    return pool().string(text + (random_.chance(draw_.other_percent) ? "" : "b"));
  }

  Draw draw_;
  Splitmix& random_;
  HistoryBuilder builder_;
  std::vector<Value> inside_;
  std::vector<Value> seen_;
  std::vector<Value> results_;
  std::vector<bool> done_;
  std::int64_t fresh_ = 0;
};

Draw draw_settings(Kind kind, Splitmix& random) {
  Draw draw{.kind = kind};
  draw.operations = 2 + random.below(8);
  draw.processes = 1 + random.below(4);
  draw.wrong_percent = random.chance(75) ? 50 : 0;
  draw.doubt_percent = random.chance(40) ? 20 : 0;
  draw.fail_percent = kind == Kind::text && random.chance(30) ? 30 : 0;
  const bool reveals_count = kind != Kind::list && kind != Kind::text;
  draw.reported_percent = reveals_count && random.chance(30) ? 50 : 0;
  draw.other_percent = random.chance(10) ? 30 : 0;
  draw.elements = 1 + random.below(4);
  draw.step = random.chance(80) ? 1 : -3;
  return draw;
}

std::string shown(const History& history) {
  std::ostringstream out;
  write_jsonl(history, out);
  return out.str();
}

bool is_update(const Operation& operation) { return operation.function != Function::read; }

// Checks that the witness is invalid on its own and that no read can be removed from it.
void check_witness(const History& history, const Report& report, Kind kind, ValuePool& pool) {
  REQUIRE_FALSE(report.witness.empty());
  CHECK_FALSE(report.reasons.empty());
  CHECK(report.witness_is_minimal);
  CHECK_FALSE(is_valid(history.select(report.witness), kind, pool));
  for (const OperationId left_out : report.witness) {
    if (is_update(history.operation(left_out))) continue;
    std::vector<OperationId> rest = report.witness;
    std::erase(rest, left_out);
    CHECK(is_valid(history.select(rest), kind, pool));
  }
}

struct Agreed {
  bool is_valid = false;
  bool is_decided = false;
};

Agreed compare_seed(Kind kind, std::uint64_t seed) {
  const ModelSpec& model = *find_model(model_of(kind));
  Splitmix random(seed);
  HistoryDraw draw(draw_settings(kind, random), random);
  const History history = draw.run();
  ValuePool& pool = const_cast<ValuePool&>(history.values());  // the oracle also creates lists
  CAPTURE(seed);
  CAPTURE(shown(history));
  const bool valid = is_valid(history, kind, pool);
  Semantics semantics;
  semantics.values = &history.values();
  std::vector<OperationId> ids(history.operations().size());
  for (OperationId id = 0; id < ids.size(); ++id) ids[id] = id;
  const auto decision = model.decide(history.operations(), ids, semantics);
  if (decision) REQUIRE((decision->verdict == Verdict::valid) == valid);
  CheckOptions options;
  options.model = model.name;
  options.keep_order = true;
  const Report report = check_linearizable(history, options);
  REQUIRE((report.verdict == Verdict::valid) == valid);
  REQUIRE(problem_with(history, options, report) == "");
  if (!valid && decision) check_witness(history, report, kind, pool);
  return {valid, decision.has_value()};
}

void compare(Kind kind, std::uint64_t decided_percent) {
  const std::uint64_t rounds = round_count();
  std::uint64_t invalid = 0;
  std::uint64_t decided = 0;
  for (std::uint64_t seed = 1; seed <= rounds; ++seed) {
    const Agreed agreed = compare_seed(kind, seed);
    invalid += !agreed.is_valid;
    decided += agreed.is_decided;
  }
  CHECK(invalid * 8 > rounds);
  CHECK((rounds - invalid) * 5 > rounds);
  CHECK(decided * 100 > rounds * decided_percent);
  MESSAGE(model_of(kind) << ": " << rounds << " histories, invalid " << invalid << ", decided "
                         << decided);
}

}  // namespace

TEST_CASE("counters: decider, search, orders and witnesses agree with brute force") {
  compare(Kind::counter, 90);
}

TEST_CASE("reads of the entire set: decider, search, orders and witnesses agree with brute force") {
  compare(Kind::whole_set, 90);
}

TEST_CASE("sets read by element: decider, search, orders and witnesses agree with brute force") {
  compare(Kind::element_set, 25);
}

TEST_CASE("append lists: decider, search, orders and witnesses agree with brute force") {
  compare(Kind::list, 90);
}

TEST_CASE("strings of a key: decider, search, orders and witnesses agree with brute force") {
  compare(Kind::text, 80);
}

// In these seeds, removing an impossible read leaves another read that shows a string written
// twice. Only a search can determine whether the read is removable.
TEST_CASE("strings of a key: witness reads are minimal even when values are ambiguous") {
  for (const std::uint64_t seed : {178119U, 546797U}) compare_seed(Kind::text, seed);
}

}  // namespace ordeal::checkers::testing::growing_oracle_test
