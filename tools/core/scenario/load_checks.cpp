#include "tools/core/scenario/load_checks.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// A time of the run. Parsing it warns if no generated request arrives after it.
KeySpec window_start_key(const char* name, std::optional<sim::Duration>& time, const char* about) {
  return key(name, as::duration(time), about).then([&time](const Input& in) {
    if (time < in.context.scenario.run_time) return;
    in.document.warning(codes::kAfterTheEnd, in.value.location,
                        "the check has no requests to measure: they stop after time.run (" +
                            sim::duration_text(in.context.scenario.run_time) + ')');
  });
}

KeySet load_window_keys(LoadCheck& load) {
  const auto check_end = [&load](const Input& in) {
    if (load.to > load.from.value_or(sim::Duration())) return;
    in.error(codes::kOutOfBounds, "the window is empty: \"to\" must be later than \"from\"");
  };
  return {window_start_key("from", load.from, "ignores the requests that arrive before this time"),
          key("to", as::duration(load.to), "ignores the requests that arrive from this time on")
              .then(check_end)};
}

// The mix of a transactional workload names micro-operations, which have no latency of their own.
std::optional<std::string> read_load_function(ParseContext& context, const Value& value) {
  const Workload& workload = context.scenario.workload;
  Strings names;
  for (const auto& [name, percent] : workload.mix) names.push_back(name);
  if (find_workload(workload.kind)->records == "txn") names = {"txn"};
  return read_choice(context.document, value, "the function", names);
}

KeySpec load_function_key(LoadCheck& load) {
  return key("function", as::quoted(as::reference(load.function, read_load_function)),
             "measures only this operation of the mix");
}

KeySpec deadline_key(const char* name, LoadCheck& load) {
  return key(name, as::duration(load.deadline), "the latency up to which a response is good")
      .by_default("clients.timeout");
}

KeySpec degraded_key(LoadCheck& load) {
  return key("degraded", as::flag(load.accepts_degraded, "good", "bad"),
             "how a fallback or a stale response counts")
      .by_default("good")
      .printed_if(!load.accepts_degraded);
}

Codec goodput_target_codec(GoodputTarget& target) {
  const auto read = [&target](const Input& in) {
    const bool is_rate = in.value.text.contains('/');
    target = {is_rate ? 0 : read_fraction(in.document, in.value).value_or(0),
              is_rate ? read_rate(in.document, in.value).value_or(0) : 0};
  };
  return as::any_of({Form::fraction, Form::rate}).with(read, [&target] {
    return goodput_target_text(target);
  });
}

KeySet goodput_keys(GoodputCheck& check) {
  return {
      key("at_least", goodput_target_codec(check.at_least), "the share or rate of good requests")
          .required("at_least: 90%"),
      deadline_key("within", check), degraded_key(check), load_function_key(check)};
}

// `example` is a type of message.
KeySet amplification_keys(AmplificationCheck& check, const std::string& example) {
  const auto read_receivers = [&check](const Input& in) {
    Value list = in.value;
    if (in.value.is_scalar()) {
      list.kind = Value::Kind::list;
      list.items = {in.value};
    }
    as::nodes(check.nodes, false).read(in.of_part(list));
  };
  return {key("message", as::quoted(as::reference(check.message, read_message_type)),
              "the type of the messages to count, or all")
              .required("message: " + example),
          key("at",
              as::any_of({Form::text, Form::node_list})
                  .with(read_receivers, as::nodes(check.nodes, false).print),
              "the nodes or groups that receive them"),
          key("at_most", as::hundredths(check.at_most_hundredths, 0, 1'000'000'000),
              "the limit on messages per request")
              .required("at_most: 3")};
}

KeySet recovery_time_keys(RecoveryTimeCheck& check) {
  KeySet keys = {key("within", as::duration(check.within), "the limit on the time to recover")
                     .required("within: 10s"),
                 key("goodput", goodput_target_codec(check.goodput),
                     "the share or rate that counts as recovered")
                     .by_default("90%"),
                 window_start_key("after", check.after, "when the time starts")
                     .by_default("the end of the last fault or change of load"),
                 deadline_key("latency", check),
                 key("interval", as::duration(check.interval, std::chrono::milliseconds(1)),
                     "the period over which goodput is measured")
                     .by_default("1s"),
                 degraded_key(check),
                 load_function_key(check)};
  keys.set_print_order({"latency", "interval", "after"});
  return keys;
}

KeySet load_keys(Check& check, const std::string& example_message) {
  KeySet keys;
  if (auto* goodput = check.get_if<GoodputCheck>()) keys = goodput_keys(*goodput);
  if (auto* recovery = check.get_if<RecoveryTimeCheck>()) keys = recovery_time_keys(*recovery);
  if (auto* amplification = check.get_if<AmplificationCheck>()) {
    keys = amplification_keys(*amplification, example_message);
  }
  if (auto* latency = check.get_if<LatencyCheck>()) {
    keys = percentile_keys(CostMeasure::latency, check, latency->at_most);
    keys.add(load_function_key(*latency));
  }
  keys.add_all(load_window_keys(*check.load()));
  return keys;
}

// Each percentile adds a copy of `check`, so the keys that select the requests come first.
void read_latency_check(ParseContext& context, const Fields& fields, Check& check) {
  for (const char* name : {"function", "from", "to"}) fields.read(context, name);
  fields.read(context);
  sim::Duration unused{};
  const Strings percentiles = percentile_keys(CostMeasure::latency, check, unused).names();
  if (!fields.value().keys_among(percentiles).empty()) return;
  context.document.error(codes::kNoValue, fields.location(), "\"latency\" has no limit",
                         "add at least one of: " + comma_list(percentiles));
}

}  // namespace

bool is_load_code(std::string_view code) {
  return !code.empty() && std::ranges::contains(check_table(), code, &CheckSpec::load_code);
}

bool has_load_check(const Scenario& scenario) {
  return std::ranges::any_of(scenario.checks, [](const Check& check) { return check.load(); });
}

bool measures_load(const Scenario& scenario) {
  return scenario.workload.arrivals || has_load_check(scenario);
}

KeySet load_check_keys(Check& check) { return load_keys(check, "all"); }

void read_load_check(const Input& in, Check& check) {
  const protocols::ProtocolSpec* spec = in.context.spec;
  const bool has_messages = spec != nullptr && !spec->vocabulary.messages.empty();
  const Fields fields(in.document, in.value, in.subject,
                      load_keys(check, has_messages ? spec->vocabulary.messages.front() : "all"));
  if (!fields.is_map()) return;
  if (check.is<LatencyCheck>()) return read_latency_check(in.context, fields, check);
  if (check.is<RecoveryTimeCheck>()) fields.reject_both("after", "from");
  fields.read(in.context);
  in.context.scenario.checks.push_back(check);
}

std::string goodput_target_text(const GoodputTarget& target) {
  if (target.per_minute != 0) return per_minute_text(target.per_minute);
  return sim::percent_text(sim::Probability::per_million(target.share_ppm));
}

std::string load_scope_text(const LoadCheck& limit) {
  return (limit.function.empty() ? "" : " of " + limit.function) +
         (limit.accepts_degraded ? "" : " without degraded responses") +
         (limit.from ? " from " + sim::duration_text(*limit.from) : "") +
         (limit.to ? " to " + sim::duration_text(*limit.to) : "");
}

std::string amplified_messages_text(const AmplificationCheck& limit) {
  constexpr std::size_t kNamedMax = 3;
  if (limit.nodes.empty()) return limit.message;
  return limit.message + " to " +
         (limit.nodes.size() > kNamedMax ? limit.nodes.front() + ".." + limit.nodes.back()
                                         : enumerated(limit.nodes));
}

}  // namespace ordeal::tools
