#include "checkers/stream/stream_checker.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "checkers/history/evidence.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/stream/explain_window.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kEagerCostFactor = 64;
constexpr std::uint64_t kEventsPerSweep = 1 << 15;  // so that keys that went idle are checked too
constexpr std::size_t kRegisterFunctions = 3;       // read, write and cas

// Returns true if a write or cas reported `false`, which means that it failed; see
// normalize_operations().
bool returned_false(const Operation& operation, const ValuePool& pool) {
  return operation.output.is_string() && operation.function != Function::read &&
         operation.is_ok() && operation.output != operation.input &&
         pool.text_of(operation.output) == "false";
}

}  // namespace

struct StreamChecker::Key {
  RegisterWindow window{Value::nil()};
  KeyId id{};
  EventNumber latest_event = 0;
  std::uint32_t pending = 0;
  std::uint64_t operations = 0;
  std::uint64_t determinate = 0;     // ok or failed operations
  std::uint64_t unchecked = 0;       // completions since the last check
  std::uint64_t check_cost = 0;      // see RegisterWindow::Checked
  std::uint64_t since_discard = 0;   // completions since the last attempt to discard
  std::uint64_t discard_cost = 0;    // check_cost after that attempt
  std::optional<EventNumber> first;  // its first invocation
  bool is_listed = false;            // in State::changed
  bool is_unknown = false;

  bool is_costly() const { return unchecked * kEagerCostFactor < check_cost; }
};

struct StreamChecker::State {
  History names;
  CheckOptions options;
  StreamOptions stream;
  WindowContext context;
  std::vector<Key> keys = {};       // by KeyId
  std::vector<KeyId> changed = {};  // includes all keys with unchecked completions
  // By function and completion. Pending operations count as info.
  std::array<std::array<std::uint64_t, 3>, kRegisterFunctions> counts = {};
  std::optional<EventNumber> first_cas = {};
  std::uint64_t events = 0;
  Observations observations = Observations(names.values(), options.semantics);

  Key& key(KeyId id) { return keys[static_cast<std::size_t>(id)]; }
  std::uint64_t& count(Function function, Completion completion) {
    return counts[static_cast<std::size_t>(function)][static_cast<std::size_t>(completion)];
  }
  std::string model_at(EventNumber event) const {
    if (!options.model.empty()) return options.model;
    return first_cas.value_or(kNever) < event ? "cas-register" : "register";
  }
  KeyReport report_of(const Key& key) const {
    KeyReport report;
    report.key = names.key_text(key.id);
    report.verdict = key.is_unknown ? Verdict::unknown : Verdict::valid;
    report.method = "stream";
    report.operations = key.operations;
    report.in_doubt = key.operations - key.determinate;
    return report;
  }
};

StreamChecker::StreamChecker(History names, CheckOptions options, StreamOptions stream) {
  options.semantics.values = &names.values();
  WindowContext context{*find_model("cas-register"),
                        Register{options.semantics},
                        {options.steps_max, options.memory_max},
                        DiscardedOperations(stream.context)};
  context.model.semantics.initial_of_keys = nullptr;
  state_.reset(new State{std::move(names), std::move(options), stream, std::move(context)});
}

StreamChecker::~StreamChecker() = default;

void StreamChecker::add(const Operation& operation) {
  if (violation_ || !refusal_.empty()) return;
  State& state = *state_;
  if (++state.events % kEventsPerSweep == 0) check_changed(true);
  if (violation_) return;
  if (operation.is_pending()) {
    if (!accepts(operation)) return;
    const auto index = static_cast<std::size_t>(operation.key);
    if (index >= state.keys.size()) state.keys.resize(index + 1);
    return invoke(state.keys[index], operation);
  }
  if (!returned_false(operation, state.names.values())) {
    return complete(state.key(operation.key), operation);
  }
  Operation failed = operation;
  failed.completion = Completion::fail;
  failed.output = Value::nil();
  complete(state.key(operation.key), failed);
}

bool StreamChecker::accepts(const Operation& operation) {
  State& state = *state_;
  const Function function = operation.function;
  const bool is_cas = function == Function::cas;
  std::string problem;
  if (operation.invoke_event >= kNever - 1) {
    problem = "a history can have at most " + std::to_string(kNever - 1) + " events";
  } else if (function > Function::cas || (is_cas && state.options.model == "register")) {
    problem = "the model " + state.model_at(kNever) + " has no \"" +
              std::string(state.names.function_name(function)) + "\" (event " +
              std::to_string(operation.invoke_event) + ')';
  } else {
    if (is_cas && !state.first_cas) state.first_cas = operation.invoke_event;
    return true;
  }
  check_now();  // an earlier violation takes precedence
  if (!violation_) refusal_ = std::move(problem);
  return false;
}

void StreamChecker::invoke(Key& key, const Operation& operation) {
  if (!key.first) {
    key.first = operation.invoke_event;
    key.id = operation.key;
    key.window = RegisterWindow(state_->options.semantics.initial_of(operation.key));
  }
  ++state_->count(operation.function, Completion::info);
  state_->observations.add_invocation(operation);
  ++key.operations;
  ++key.pending;
  key.latest_event = operation.invoke_event;
  if (!key.is_unknown) key.window.invoke(operation);
}

void StreamChecker::complete(Key& key, const Operation& operation) {
  using Discard = RegisterWindow::Discard;
  State& state = *state_;
  --state.count(operation.function, Completion::info);
  ++state.count(operation.function, operation.completion);
  state.observations.add_completion(operation);
  key.determinate += !operation.is_info();
  const bool overlaps_none = --key.pending == 0 && key.latest_event == operation.invoke_event;
  key.latest_event = operation.complete_event;
  if (key.is_unknown) return;
  key.window.complete(operation, state.context.model);
  ++key.unchecked;
  // Waiting for as many completions as the last attempt cost keeps the total time linear.
  Discard discard = Discard::nothing;
  if (++key.since_discard > key.discard_cost && overlaps_none && operation.is_ok() &&
      state.context.model.part(operation) == Participation::required) {
    discard = Discard::all;
  } else if (key.since_discard >= key.discard_cost + state.stream.batch) {
    discard = Discard::prefix;
  } else if (!state.stream.is_eager || key.is_costly()) {
    if (!std::exchange(key.is_listed, true)) state.changed.push_back(key.id);
    return;
  }
  const RegisterWindow::Checked checked = key.window.check(state.context, discard);
  if (checked.verdict == Verdict::invalid) return report_first_violation();
  key.unchecked = 0;
  key.check_cost = checked.cost;
  if (discard != Discard::nothing) key.since_discard = 0, key.discard_cost = checked.cost;
  if (checked.verdict == Verdict::unknown) {
    give_up(key, exhaustion_of(checked.exhausted, state.options, state.report_of(key), ""));
  } else if (key.window.size() * sizeof(Operation) > state.options.memory_max) {
    give_up(key,
            exhaustion_of(BudgetKind::memory, state.options, state.report_of(key),
                          ", or write unique values, so that old operations can be discarded"));
  }
}

void StreamChecker::give_up(Key& key, BudgetReport report) {
  key.is_unknown = true;
  key.unchecked = 0;
  key.window = RegisterWindow(Value::nil());
  if (!exhausted_) exhausted_ = std::move(report);
}

void StreamChecker::check_changed(bool skips_costly) {
  State& state = *state_;
  std::erase_if(state.changed, [&](KeyId id) {
    Key& key = state.key(id);
    if (key.unchecked > 0 && !violation_) {
      if (skips_costly && key.is_costly()) return false;
      const auto checked = key.window.check(state.context, RegisterWindow::Discard::nothing);
      if (checked.verdict == Verdict::valid) {
        key.unchecked = 0;
      } else if (checked.verdict == Verdict::invalid) {
        report_first_violation();
      } else {
        give_up(key, exhaustion_of(checked.exhausted, state.options, state.report_of(key), ""));
      }
    }
    key.is_listed = false;
    return true;
  });
}

// Another key may have an earlier violation that has not been noticed yet.
void StreamChecker::report_first_violation() {
  State& state = *state_;
  std::optional<std::pair<EventNumber, KeyId>> first;
  for (Key& key : state.keys) {
    if (key.unchecked == 0) continue;
    const auto checked = key.window.check(state.context, RegisterWindow::Discard::nothing);
    if (checked.verdict != Verdict::invalid) continue;
    const std::pair found(key.window.first_invalid_event(state.context), key.id);
    if (!first || found < *first) first = found;
  }
  Key& key = state.key(first ? first->second : KeyId{});
  if (first) {
    CheckOptions options = state.options;
    options.model = state.model_at(first->first);
    violation_ = explain_window(state.names, options, key.id, key.window, state.context.discarded,
                                first->first);
    if (violation_->report.verdict == Verdict::invalid) return;
    violation_.reset();
  }
  // Repeating the search for the report exceeded the budget.
  give_up(key, exhaustion_of(BudgetKind::steps, state.options, state.report_of(key), ""));
}

std::uint64_t StreamChecker::retained_count() const {
  std::uint64_t count = 0;
  for (const Key& key : state_->keys) count += key.window.size();
  return count;
}

Report StreamChecker::finish() {
  check_now();
  if (violation_) return violation_->report;
  const State& state = *state_;
  Report report;
  report.checker = "linearizable";
  report.model = state.model_at(kNever);
  report.switches = switches_of(state.options.semantics, state.names);
  report.refusal = refusal_;
  report.verdict = Verdict::unknown;
  if (!refusal_.empty()) return report;
  std::vector<const Key*> used;
  for (const Key& key : state.keys) {
    if (key.first) used.push_back(&key);
  }
  std::ranges::sort(used, {}, &Key::first);
  for (const Key* key : used) report.keys.push_back(state.report_of(*key));
  OutcomeCounts counts;
  for (std::size_t function = 0; function < kRegisterFunctions; ++function) {
    const auto& count = state.counts[function];
    if (count[0] + count[1] + count[2] > 0) counts[static_cast<Function>(function)] = count;
  }
  add_evidence(counts, state.names, report,
               state.options.semantics.failed_cas == FailedCas::value_differed);
  report.exhausted = exhausted_;
  if (!exhausted_) report.verdict = Verdict::valid;
  state.observations.withdraw_unsupported_verdict(report);
  return report;
}

}  // namespace ordeal::checkers
