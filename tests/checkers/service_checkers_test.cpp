// Compares the checkers of semaphores, rate limits, monotonic ids and replicated sets with searches
// through all executions of small random histories.

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::service_checkers_test {
namespace services {
namespace {

std::int64_t draw(Splitmix& rng, std::uint64_t bound) {
  return static_cast<std::int64_t>(rng.below(bound));
}

CompletionEvent random_outcome(Splitmix& rng) {
  return {.completion = rng.chance(80)   ? Completion::ok
                        : rng.chance(60) ? Completion::info
                                         : Completion::fail};
}

// Returns true if some order of the operations respects real time and is accepted by `step`.
// `step(state, operation, time_ns, next)` calls `next` with each possible successor of `state`, and
// returns true if a call does. An indeterminate operation may be left out.
template <class State, class Step>
bool has_execution(const History& history, const State& state, const Step& step,
                   unsigned applied = 0) {
  const auto all = history.operations();
  const Operation* due = nullptr;  // the first to complete of the required operations
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (applied >> i & 1 || !all[i].is_ok()) continue;
    if (due == nullptr || all[i].complete_event < due->complete_event) due = &all[i];
  }
  if (due == nullptr) return true;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (applied >> i & 1 || all[i].is_fail() || all[i].invoke_event > due->complete_event) continue;
    const auto next = [&](const State& after) {
      return has_execution(history, after, step, applied | 1U << i);
    };
    if (step(state, all[i], due->completed_ns, next)) return true;
  }
  return false;
}

// Counts how a checker's verdicts compare with the search.
struct Comparison {
  // Requires that the checker raises no false alarm, and that its certificate verifies.
  void add(const char* checker, const History& history, const CheckOptions& options,
           bool is_possible) {
    const Report report = find_checker(checker)->check(history, options);
    const bool is_invalid = report.verdict == Verdict::invalid;
    const std::string problem = is_invalid && is_possible ? "false alarm"
                                : !report.refusal.empty()
                                    ? report.refusal
                                    : problem_with_workload(history, options, report);
    if (!problem.empty()) FAIL(problem, ", model ", options.model, "\n", text_of(history));
    ++(is_possible ? possible : is_invalid ? found : missed);
    ++codes[report.code];
  }
  // Requires that both verdicts are common, and that at most this share of violations is missed.
  void check(int missed_percent_max) const {
    CHECK(possible * 10 > found);
    CHECK(found * 20 > possible);
    CHECK(missed * 100 <= (found + missed) * missed_percent_max);
  }

  std::int64_t possible = 0, found = 0, missed = 0;
  std::map<std::string, int> codes;
};

std::int64_t weight_of(const Operation& operation) {
  return operation.input.is_nil() ? 1 : operation.input.as_integer();
}

History random_permit_history(Splitmix& rng, std::size_t size, std::uint64_t release_percent) {
  return interleave(
      rng, 1 + rng.below(3), size,
      [&](HistoryBuilder&) {
        return Invocation{
            .function = rng.chance(release_percent) ? Function::release : Function::acquire,
            .input = rng.chance(15) ? Value::integer(2) : Value::nil()};
      },
      [&](HistoryBuilder&, const Invocation&) { return random_outcome(rng); });
}

// The state of a semaphore: the acquire behind each unreleased permit, oldest first.
struct Semaphore {
  std::vector<const Operation*> permits;
  std::int64_t capacity = 0;
};

bool is_possible_semaphore(const History& history, const CheckOptions& options) {
  const bool is_owned = options.model == "owned";
  const auto step = [&](Semaphore state, const Operation& operation, std::int64_t now_ns,
                        auto next) {
    const auto is_own = [&](const Operation* held) { return held->process == operation.process; };
    if (is_owned && operation.is_info()) {
      std::erase_if(state.permits, is_own);  // Its successor may release them.
      return next(state);
    }
    for (std::int64_t i = 0; i < weight_of(operation); ++i) {
      const auto own = std::find_if(state.permits.rbegin(), state.permits.rend(), is_own);
      if (operation.function == Function::acquire) {
        state.permits.push_back(&operation);
      } else if (own != state.permits.rend()) {
        state.permits.erase(std::next(own).base());
      } else if (!is_owned) {
        ++state.capacity;
      }
    }
    const auto held = std::ranges::count_if(state.permits, [&](const Operation* acquire) {
      return options.quota.lease_ns == 0 || now_ns < acquire->invoked_ns + options.quota.lease_ns;
    });
    return held <= state.capacity && next(state);
  };
  return has_execution(history, Semaphore{{}, options.quota.permits}, step);
}

// Returns true if the limiter grants permits at these instants, which are sorted.
bool grants_all(const std::vector<std::int64_t>& times, const CheckOptions& options) {
  const Quota& quota = options.quota;
  const auto permits = static_cast<std::size_t>(quota.permits);
  if (options.model == "token-bucket") {
    const std::int64_t full = quota.burst * quota.window_ns;  // A token is window_ns units.
    std::int64_t level = full, before = 0;
    return std::ranges::all_of(times, [&](std::int64_t now) {
      level = std::min(full, level + (now - std::exchange(before, now)) * quota.permits);
      return (level -= quota.window_ns) >= 0;
    });
  }
  for (std::int64_t phase = 0; phase < quota.window_ns; ++phase) {
    bool is_within = true;
    for (std::size_t i = permits; i < times.size(); ++i) {
      const std::int64_t first = times[i - permits] + phase, last = times[i] + phase;
      is_within &= options.model == "sliding-window"
                       ? last - first >= quota.window_ns
                       : last / quota.window_ns != first / quota.window_ns;
    }
    if (is_within) return true;
  }
  return false;
}

// Tries every instant for each successful request.
bool is_possible_rate(std::span<const Operation> rest, const CheckOptions& options,
                      const std::vector<std::int64_t>& times = {}) {
  if (!grants_all(times, options)) return false;
  if (rest.empty()) return true;
  if (!rest[0].is_ok()) return is_possible_rate(rest.subspan(1), options, times);
  for (std::int64_t now = rest[0].invoked_ns; now <= rest[0].completed_ns; ++now) {
    std::vector<std::int64_t> more = times;
    more.insert(std::ranges::lower_bound(more, now), static_cast<std::size_t>(weight_of(rest[0])),
                now);
    if (is_possible_rate(rest.subspan(1), options, more)) return true;
  }
  return false;
}

// An execution of a replicated set with one element. Sets of updates are bit masks.
struct Replicas {
  std::map<ProcessId, unsigned> seen;
  std::vector<std::pair<const Operation*, unsigned>> updates;  // each with the updates it saw

  // `joint` selects the remove-wins set in which each remove may be overridden by a different add.
  bool contains(unsigned visible, const std::string& model, bool joint) const {
    const auto any = [&](Function function, const auto& holds) {
      for (std::size_t i = 0; i < updates.size(); ++i) {
        if (visible >> i & 1 && updates[i].first->function == function && holds(i)) return true;
      }
      return false;
    };
    const auto saw = [&](std::size_t a, std::size_t b) {
      return (updates[a].second >> b & 1) != 0;
    };
    return any(Function::add, [&](std::size_t add) {
      return !any(Function::remove, [&](std::size_t remove) {
        if (model == "add-wins") return saw(remove, add);
        return joint ? !any(Function::add, [&](std::size_t other) { return saw(other, remove); })
                     : !saw(add, remove);
      });
    });
  }
};

bool is_possible_set(const History& history, const std::string& model, bool joint) {
  const auto step = [&](const Replicas& state, const Operation& operation, std::int64_t,
                        auto next) {
    unsigned required =
        state.seen.contains(operation.process) ? state.seen.at(operation.process) : 0;
    for (std::size_t i = 0; operation.is_final && i < state.updates.size(); ++i) {
      if (state.updates[i].first->effect_before() < operation.invoke_event) required |= 1U << i;
    }
    const unsigned own = 1U << state.updates.size();
    for (unsigned visible = required; visible < own; visible = (visible + 1) | required) {
      const bool reads = operation.function == Function::read;
      if (reads && (!operation.is_ok() ||
                    state.contains(visible, model, joint) == operation.output.is_nil()))
        continue;
      Replicas after = state;
      after.seen[operation.process] = reads ? visible : visible | own;
      if (!reads) after.updates.emplace_back(&operation, visible);
      if (next(after)) return true;
    }
    return false;
  };
  return has_execution(history, Replicas{}, step);
}

History random_set_history(Splitmix& rng) {
  const Value element = Value::integer(7);
  std::uint64_t count = 0;
  const auto invoke = [&](HistoryBuilder&) {
    const bool is_final = ++count > 5;
    if (is_final || (count > 1 && rng.chance(35))) return Invocation{.is_final = is_final};
    const bool adds = rng.chance(count == 1 ? 80 : 40);
    return Invocation{.function = adds ? Function::add : Function::remove, .input = element};
  };
  return interleave(rng, 1 + rng.below(3), 5 + rng.below(3), invoke,
                    [&](HistoryBuilder& builder, const Invocation& invocation) {
                      CompletionEvent event = random_outcome(rng);
                      if (invocation.function == Function::read &&
                          event.completion == Completion::ok && rng.chance(50))
                        event.output = builder.values().list(std::span(&element, 1));
                      return event;
                    });
}

}  // namespace

TEST_CASE("semaphore: a history is invalid exactly if no execution respects the permits") {
  Splitmix rng(1);
  Comparison comparison;
  for (std::uint64_t i = 0; i < histories_wanted(2000); ++i) {
    const History history = random_permit_history(rng, 7, 35);
    CheckOptions options;
    options.model = rng.chance(50) ? "counting" : "owned";
    options.quota = {1 + draw(rng, 3), rng.chance(50) ? 0 : 3 + draw(rng, 8)};
    comparison.add("semaphore", history, options, is_possible_semaphore(history, options));
  }
  comparison.check(0);
}

TEST_CASE("rate-limit: a history is invalid only if no choice of instants respects the limit") {
  Splitmix rng(2);
  for (const std::string model : {"sliding-window", "fixed-window", "token-bucket"}) {
    CAPTURE(model);
    Comparison comparison;
    for (std::uint64_t i = 0; i < 600 * test_scale(); ++i) {
      const History history = random_permit_history(rng, 6, 0);
      CheckOptions options;
      options.model = model;
      options.quota = {2 + draw(rng, 2), 0, 3 + draw(rng, 12), 2 + draw(rng, 2)};
      comparison.add("rate-limit", history, options,
                     is_possible_rate(history.operations(), options));
    }
    comparison.check(model == "fixed-window" ? 50 : 10);
  }
}

TEST_CASE("monotonic-ids: a history is invalid exactly if no execution has increasing ids") {
  Splitmix rng(3);
  Comparison comparison;
  for (std::uint64_t i = 0; i < histories_wanted(1000); ++i) {
    std::int64_t clock = -10;
    const History history = interleave(
        rng, 1 + rng.below(3), 6,
        [](HistoryBuilder& builder) {
          return Invocation{.function = builder.function("generate")};
        },
        [&](HistoryBuilder&, const Invocation&) {
          CompletionEvent event = random_outcome(rng);
          if (event.completion == Completion::ok)
            event.output = Value::integer((clock += 4) - draw(rng, 10));
          return event;
        });
    CheckOptions options;
    options.model = rng.chance(50) ? "per-process" : "real-time";
    using Earlier = std::vector<const Operation*>;
    const auto step = [&](Earlier all, const Operation& operation, std::int64_t, auto next) {
      const bool is_next =
          operation.is_ok() && std::ranges::all_of(all, [&](const Operation* other) {
            const bool is_ordered =
                options.model == "real-time" || other->process == operation.process;
            return is_ordered ? other->output < operation.output
                              : other->output != operation.output;
          });
      all.push_back(&operation);
      return is_next && next(all);
    };
    comparison.add("monotonic-ids", history, options, has_execution(history, Earlier{}, step));
  }
  comparison.check(0);
}

TEST_CASE("replicated-set: a history is invalid only if no visibility relation explains it") {
  Splitmix rng(4);
  for (const std::string model : {"add-wins", "remove-wins"}) {
    CAPTURE(model);
    Comparison comparison;
    for (std::uint64_t i = 0; i < 1000 * test_scale(); ++i) {
      const History history = random_set_history(rng);
      CheckOptions options;
      options.model = model;
      comparison.add("replicated-set", history, options,
                     is_possible_set(history, model, false) ||
                         (model == "remove-wins" && is_possible_set(history, model, true)));
    }
    comparison.check(8);
    for (const char* code : {"SET002", "SET003", "SET007", "SET008", "CVG001"})
      CHECK(comparison.codes[code] > 0);
  }
}

}  // namespace services
}  // namespace ordeal::checkers::testing::service_checkers_test
