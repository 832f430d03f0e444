// Declares the keys of `check`, `expect` and `guards`.
#include "checkers/registry/registry.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

ValueType checker_options_type(const checkers::CheckerSpec& checker) {
  std::vector<std::string> options = ScenarioKeys::checker(checker).names();
  std::erase_if(options, [&](const std::string& option) {
    return option != "per" && !reads_option(checker, "", option);
  });
  return types::any_of({types::map(ScenarioKeys::checker(checker).only(options)), types::null()});
}

// Returns the checks that need no value, and can therefore be written as a plain name.
std::vector<KeySpec> checks_without_value() {
  std::vector<KeySpec> keys;
  for (const checkers::CheckerSpec& checker : checkers::checkers()) {
    const std::string name(checker.name);
    keys.push_back(
        {name,
         types::named("checker." + name, [&checker] { return checker_options_type(checker); }),
         std::string(checker.about)});
  }
  keys.push_back({"invariants", types::null(), "checks all properties of the protocol"});
  keys.push_back({"progress", types::null(),
                  "checks that updates and reads are served after the faults are healed"});
  return keys;
}

KeySpec cost_check_key() {
  const auto limits = [] {
    return types::any_of({types::map(ScenarioKeys::cost()), types::null()});
  };
  return {"cost", types::named("cost", limits),
          "limits messages and latency; without a value, only reports them"};
}

KeySpec cost_figure_key(const CostFigure& figure) {
  const std::string key(figure.key);
  const auto percentiles = [&] { return types::map(ScenarioKeys::cost_percentiles(key)); };
  switch (figure.measure) {
    case CostMeasure::messages:
      return {key, types::count(0), "the limit on messages between servers per operation"};
    case CostMeasure::bytes:
      return {key, types::any_of({types::count(0), types::size()}),
              "the limit on bytes between servers per operation"};
    case CostMeasure::latency:
      return {key, percentiles(), "limits on the latency of operations"};
    case CostMeasure::stable_latency:
      break;
  }
  return {key, percentiles(), "limits on the time until an element is in every read"};
}

std::vector<KeySpec> load_window_keys() {
  return {{"from", types::duration(), "ignores the requests that arrive before this time"},
          {"to", types::duration(), "ignores the requests that arrive from this time on"}};
}

KeySpec degraded_key() {
  return {"degraded", types::choice({"good", "bad"}),
          "how a fallback or a stale response counts; default: good"};
}

KeySpec load_function_key() {
  return {"function", types::text(), "measures only this operation of the mix"};
}

ValueType goodput_target_type() { return types::any_of({types::fraction(), types::rate()}); }

}  // namespace

ValueType ScenarioKeys::check_type() {
  std::vector<KeySpec> plain_names = checks_without_value();
  plain_names.push_back(cost_check_key());
  return types::any_of({types::choice_among(plain_names), types::single_key(checks())});
}

KeySet ScenarioKeys::checks() {
  KeySet keys;
  keys.add_all(checks_without_value());
  keys.add({"invariant", types::text(), "checks one property of the protocol"});
  keys.add({"available", types::map(available()), "checks that the clients are served"});
  keys.add(cost_check_key());
  for (const LoadCheckSpec& spec : load_check_table()) {
    const std::string name(spec.name);
    keys.add({name, types::named("check." + name, [&spec] { return types::map(spec.keys()); }),
              std::string(spec.about)});
  }
  return keys;
}

KeySet ScenarioKeys::checker(const checkers::CheckerSpec& spec) {
  std::vector<std::string> models;
  if (reads_option(spec, "", "model")) {
    for (const std::string_view model : spec.models()) models.emplace_back(model);
  }
  return {
      {"per", types::choice({"key"}), "has no effect; earlier versions wrote it into regressions"},
      {"budget", types::count(1, 1'000'000'000'000), "the limit on the number of search steps"},
      {"model", types::choice(models), "the model against which the history is checked"}};
}

KeySet ScenarioKeys::available() {
  return {{"at_least", types::fraction(), "the fraction of the run in which clients are served"},
          {"outage_at_most", types::duration(), "the longest allowed outage"},
          {"served_within", types::duration(),
           "the longest allowed outage while enough nodes are healthy"}};
}

KeySet ScenarioKeys::cost() {
  KeySet keys;
  for (const CostFigure& figure : cost_figures()) {
    if (keys.find(figure.key) == nullptr) keys.add(cost_figure_key(figure));
  }
  return keys;
}

KeySet ScenarioKeys::cost_percentiles(std::string_view key) {
  KeySet keys;
  for (const CostFigure& figure : cost_figures()) {
    if (figure.key != key) continue;
    keys.add({std::string(figure.percentile), types::duration(),
              figure.per_mille == 0 ? "the limit on the mean" : "the limit on this percentile"});
  }
  return keys;
}

KeySet ScenarioKeys::goodput_check() {
  KeySet keys = {
      {"at_least", goodput_target_type(), "the share or rate of good requests", kRequiredKey},
      {"within", types::duration(),
       "the latency up to which a response is good; default: clients.timeout"},
      degraded_key(),
      load_function_key()};
  keys.add_all(load_window_keys());
  return keys;
}

KeySet ScenarioKeys::latency_check() {
  KeySet keys = cost_percentiles("latency");
  keys.add(load_function_key());
  keys.add_all(load_window_keys());
  return keys;
}

KeySet ScenarioKeys::amplification_check() {
  KeySet keys = {
      {"message", types::text(), "the type of the messages to count, or all", kRequiredKey},
      {"at", types::any_of({types::text(), node_list_type()}),
       "the nodes or groups that receive them"},
      {"at_most", types::decimal(0, 1e9), "the limit on messages per request", kRequiredKey}};
  keys.add_all(load_window_keys());
  return keys;
}

KeySet ScenarioKeys::recovery_check() {
  KeySet keys = {
      {"within", types::duration(), "the limit on the time to recover", kRequiredKey},
      {"goodput", goodput_target_type(),
       "the share or rate that counts as recovered; default: 90%"},
      {"after", types::duration(),
       "when the time starts; default: the end of the last fault or change of load"},
      {"latency", types::duration(),
       "the latency up to which a response is good; default: clients.timeout"},
      {"interval", types::duration(), "the period over which goodput is measured; default: 1s"},
      degraded_key(),
      load_function_key()};
  keys.add_all(load_window_keys());
  return keys;
}

std::vector<std::string> ScenarioKeys::expected_verdicts() {
  return {"pass", "violation", "inconclusive"};
}

KeySet ScenarioKeys::expect() {
  return {
      {"violation", types::text(), "a code such as LIN001, a checker or a property", kRequiredKey}};
}

KeySet ScenarioKeys::guards(bool has_binaries) {
  KeySet keys = {
      {"breaks", types::text(), "the violated check: a code, a checker or a property",
       kRequiredKey},
      {"reached", types::list(types::map(guard_condition())),
       "the conditions which show that a run exercised the path to the failure"},
      {"runs", types::count(1, 1'000'000), "the number of runs that must meet them and pass"}};
  if (has_binaries) {
    keys.add({"binaries", types::dictionary(types::text()),
              "for unmodified servers: the hash of each program"});
  }
  return keys;
}

KeySet ScenarioKeys::guard_condition() {
  return {{"fault", types::text(), "the fault with this id took effect"},
          {"node", types::text(), "the node that had `role` when the fault began"},
          {"role", types::name(), "the role that the node had when the fault began"},
          {"failpoint", types::text(), "the protocol reached this failpoint"},
          {"property", types::text(), "this property became true or was exercised"}};
}

}  // namespace ordeal::tools
