// Exhaustively tests all histories of up to three operations (four at large scale) for each
// single-object model. Varies the operations, their results, their outcomes, their processes and
// their overlap. The oracle tries all orders on the verifier's reference objects.

#include <doctest/doctest.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "checkers/sessions/sequential_objects.hpp"
#include "checkers/verify/reference_model.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::all_small_histories_test {
namespace {

enum class Outcome : char { ok, failed, pending };

// One candidate operation. Values are written as nil, 7, "a" or [1 2].
struct Small {
  const char* function;
  const char* input;
  const char* output;
  Outcome outcome = Outcome::ok;
  const char* expected = "nil";
};

struct Alphabet {
  const char* model;
  std::vector<Small> operations;
};

std::vector<Small> of_container(const char* put, const char* take) {
  return {{put, "1", "1"},
          {put, "2", "2"},
          {take, "nil", "1"},
          {take, "nil", "2"},
          {take, "nil", "nil"},
          {put, "1", "nil", Outcome::pending},
          {take, "nil", "nil", Outcome::pending}};
}

constexpr Outcome kFailed = Outcome::failed;
constexpr Outcome kPending = Outcome::pending;

const Alphabet kAlphabets[] = {
    {"register",
     {{"write", "1", "1"},
      {"write", "2", "2"},
      {"read", "nil", "nil"},
      {"read", "nil", "1"},
      {"read", "nil", "2"},
      {"write", "1", "nil", kPending},
      {"write", "2", "2", kFailed}}},
    {"cas-register",
     {{"write", "1", "1"},
      {"read", "nil", "1"},
      {"read", "nil", "2"},
      {"read", "nil", "nil"},
      {"cas", "2", "2", Outcome::ok, "1"},
      {"cas", "2", "2", kFailed, "1"},
      {"cas", "2", "nil", kPending, "1"}}},
    {"queue", of_container("enqueue", "dequeue")},
    {"stack", of_container("push", "pop")},
    {"priority-queue", of_container("enqueue", "dequeue")},
    {"mutex",
     {{"acquire", "nil", "nil"},
      {"release", "nil", "nil"},
      {"acquire", "nil", "nil", kPending},
      {"release", "nil", "nil", kPending},
      {"acquire", "nil", "nil", kFailed}}},
    {"set",
     {{"add", "1", "nil"},
      {"add", "2", "nil"},
      {"remove", "1", "nil"},
      {"read", "nil", "[]"},
      {"read", "nil", "[1]"},
      {"read", "nil", "[1 2]"},
      {"add", "1", "nil", kPending}}},
    {"counter",
     {{"add", "1", "nil"},
      {"add", "2", "nil"},
      {"read", "nil", "0"},
      {"read", "nil", "1"},
      {"read", "nil", "2"},
      {"read", "nil", "3"},
      {"add", "1", "nil", kPending}}},
    {"append-list",
     {{"append", "1", "nil"},
      {"append", "2", "nil"},
      {"read", "nil", "nil"},
      {"read", "nil", "[1]"},
      {"read", "nil", "[1 2]"},
      {"read", "nil", "[2 1]"},
      {"append", "1", "nil", kPending}}},
    {"kv",
     {{"write", "\"a\"", "nil"},
      {"append", "\"b\"", "nil"},
      {"read", "nil", "\"\""},
      {"read", "nil", "\"a\""},
      {"read", "nil", "\"b\""},
      {"read", "nil", "\"ab\""},
      {"append", "\"b\"", "nil", kPending}}},
};

Value value_of(ValuePool& pool, std::string_view text) {
  if (text == "nil") return Value::nil();
  if (text.front() == '"') return pool.string(text.substr(1, text.size() - 2));
  if (text.front() != '[') return Value::integer(std::atoll(std::string(text).c_str()));
  std::vector<Value> elements;
  for (const char c : text) {
    if (c >= '0' && c <= '9') elements.push_back(Value::integer(c - '0'));
  }
  return pool.list(elements);
}

// An oracle that tries all orders.
// REQUIRES: at most 32 operations, all on one object.
class AllOrders {
 public:
  enum class Keep { real_time, processes };
  AllOrders(const History& history, const ReferenceModel& rules, Keep keep)
      : operations_(history.operations()), rules_(rules), keep_(keep) {}

  bool has_legal_order() const { return has_next(0, ReferenceObject(rules_, KeyId{})); }

 private:
  bool has_next(std::uint32_t gone, const ReferenceObject& object) const {
    bool is_done = true;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      is_done = is_done &&
                (has(gone, i) || rules_.effect_status(operations_[i]) != EffectStatus::happened);
    }
    if (is_done) return true;
    for (std::size_t i = 0; i < operations_.size(); ++i) {
      if (has(gone, i) || rules_.effect_status(operations_[i]) == EffectStatus::ignored) continue;
      std::uint32_t after = gone | (1U << i);
      ReferenceObject next = object;
      if (may_come(gone, i, after) && next.perform(rules_, operations_[i]) &&
          has_next(after, next)) {
        return true;
      }
    }
    return false;
  }

  // Returns true if operation `i` may come next. Earlier operations of its process that need not
  // have taken effect are skipped permanently.
  bool may_come(std::uint32_t gone, std::size_t i, std::uint32_t& after) const {
    const Operation& operation = operations_[i];
    for (std::size_t j = 0; j < operations_.size(); ++j) {
      const Operation& other = operations_[j];
      if (j == i || has(gone, j)) continue;
      const bool must = rules_.effect_status(other) == EffectStatus::happened;
      if (keep_ == Keep::real_time) {
        if (must && other.complete_event < operation.invoke_event) return false;
      } else if (j < i && other.process == operation.process) {
        if (must) return false;
        after |= 1U << j;
      }
    }
    return true;
  }

  static bool has(std::uint32_t set, std::size_t i) { return (set >> i & 1) != 0; }

  std::span<const Operation> operations_;
  const ReferenceModel& rules_;
  Keep keep_;
};

// Generates and checks every history of `count` operations.
class AllHistories {
 public:
  AllHistories(const Alphabet& alphabet, std::size_t count) : alphabet_(alphabet), count_(count) {}

  void run() { add_event(); }

  std::uint64_t evaluated = 0;
  std::uint64_t valid = 0;

 private:
  struct Chosen {
    const Small* small;
    std::int64_t process;
    bool is_over = false;
  };
  struct Event {
    std::size_t operation;
    bool is_invocation;
  };

  // Tries every possible next event: a new invocation or the completion of an open operation.
  void add_event() {
    if (chosen_.size() == count_ && open() == 0) evaluate();
    for (std::size_t i = 0; i < chosen_.size(); ++i) {
      if (chosen_[i].is_over || chosen_[i].small->outcome == Outcome::pending) continue;
      chosen_[i].is_over = true;
      events_.push_back({i, false});
      add_event();
      events_.pop_back();
      chosen_[i].is_over = false;
    }
    if (chosen_.size() == count_) return;
    for (const Small& small : alphabet_.operations) {
      for (std::int64_t process = 0; process <= process_count(); ++process) {
        if (!is_free(process)) continue;
        events_.push_back({chosen_.size(), true});
        chosen_.push_back({&small, process});
        add_event();
        chosen_.pop_back();
        events_.pop_back();
      }
    }
  }

  std::size_t open() const {
    std::size_t count = 0;
    for (const Chosen& choice : chosen_) {
      count += !choice.is_over && choice.small->outcome != Outcome::pending;
    }
    return count;
  }
  std::int64_t process_count() const {
    std::int64_t count = 0;
    for (const Chosen& choice : chosen_) count = std::max(count, choice.process + 1);
    return count;
  }
  bool is_free(std::int64_t process) const {
    for (const Chosen& choice : chosen_) {
      if (choice.process == process && !choice.is_over) return false;
    }
    return true;
  }

  History history() const {
    HistoryBuilder builder;
    ValuePool& pool = builder.values();
    for (const Event& event : events_) {
      const Chosen& choice = chosen_[event.operation];
      const Value process = Value::integer(choice.process);
      if (event.is_invocation) {
        builder.invoke({.process = process,
                        .function = builder.function(choice.small->function),
                        .input = value_of(pool, choice.small->input),
                        .expected = value_of(pool, choice.small->expected)});
      } else {
        const bool is_ok = choice.small->outcome == Outcome::ok;
        builder.complete({.process = process,
                          .completion = is_ok ? Completion::ok : Completion::fail,
                          .output = value_of(pool, choice.small->output)});
      }
    }
    return builder.finish();
  }

  void evaluate() {
    const History made = history();
    Semantics semantics;
    semantics.values = &made.values();
    const ReferenceModel rules(made, alphabet_.model, semantics);
    CheckOptions options;
    options.model = alphabet_.model;
    options.shrink = false;
    const bool is_linear = AllOrders(made, rules, AllOrders::Keep::real_time).has_legal_order();
    const bool is_sequential = AllOrders(made, rules, AllOrders::Keep::processes).has_legal_order();
    compare(made, find_checker("linearizable")->check(made, options), is_linear);
    compare(made, check_sequential_objects(made, options), is_sequential);
    compare(made, find_checker("sequential-consistency")->check(made, options), is_sequential);
    ++evaluated;
    valid += is_linear;
  }

  static void compare(const History& made, const Report& report, bool accepts) {
    if (!report.refusal.empty()) return;
    if (report.verdict == (accepts ? Verdict::valid : Verdict::invalid)) return;
    const std::string text = text_of(made);
    CAPTURE(report.checker);
    CAPTURE(text);
    REQUIRE(accepts == (report.verdict == Verdict::valid));
  }

  const Alphabet& alphabet_;
  std::size_t count_;
  std::vector<Chosen> chosen_;
  std::vector<Event> events_;
};

std::size_t operations_max() {
  if (is_quick()) return 2;
  return is_large_scale() ? 4 : 3;
}

}  // namespace

TEST_CASE("verdicts on all small single-object histories match brute force") {
  for (const Alphabet& alphabet : kAlphabets) {
    CAPTURE(alphabet.model);
    for (std::size_t count = 1; count <= operations_max(); ++count) {
      AllHistories all(alphabet, count);
      all.run();
      CHECK(all.valid > 0);
      CHECK(all.valid < all.evaluated);
    }
  }
}

}  // namespace ordeal::checkers::testing::all_small_histories_test
