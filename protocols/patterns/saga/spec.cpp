#include "protocols/patterns/saga/spec.hpp"

#include <algorithm>
#include <array>
#include <boost/describe/enum_to_string.hpp>
#include <map>
#include <utility>

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/patterns/saga/client.hpp"
#include "protocols/patterns/saga/orchestrator.hpp"
#include "protocols/patterns/saga/properties.hpp"
#include "protocols/patterns/saga/service.hpp"

namespace ordeal::protocols::saga {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("step_not_idempotent", options.rules.step_is_idempotent,
              "a service does not deduplicate steps: a retry charges twice"),
      Variant("compensation_not_idempotent", options.rules.compensation_is_idempotent,
              "a service does not deduplicate compensations: a retry refunds twice"),
      Variant("compensate_missing_step", options.rules.compensation_checks_step,
              "a compensation does not check that its step ran: it refunds a charge that was never "
              "made")
          .needs(options.is_orchestrated),
      Variant("no_tombstone", options.rules.compensation_leaves_tombstone,
              "a compensation that finds nothing to undo leaves no record: the delayed step runs "
              "later")
          .needs(options.is_orchestrated),
      Variant("publish_without_outbox", options.rules.outbox_is_durable,
              "a service keeps its unsent events only in memory: a crash stops the saga halfway")
          .needs(options.is_orchestrated, false),
      Variant("step_without_sync", options.rules.step_is_logged_first,
              "the orchestrator calls a step before its log is durable: after a crash, nothing "
              "finishes or compensates the step")
          .needs(options.is_orchestrated),
      Variant("decision_without_sync", options.rules.decision_is_logged_first,
              "the orchestrator acts on a decision before it is durable: after a crash, it decides "
              "again and completes a compensated saga")
          .needs(options.is_orchestrated),
      Variant("result_without_successor", options.rules.result_names_successor,
              "a step's result and the next step are saved separately: after a crash between them, "
              "the saga skips its other steps and reports completion")
          .needs(options.is_orchestrated),
      Variant("timeout_means_failure", options.rules.timed_out_step_is_compensated,
              "a step that timed out is not compensated, although it may have run")
          .needs(options.is_orchestrated),
      Variant("compensation_not_retried", options.rules.compensation_is_retried,
              "a compensation is sent only once: if it is lost, its step stays")
          .needs(options.is_orchestrated),
      Variant("rollback_skips_later_steps", options.rules.rollback_passes_caught_failure,
              "the steps after a caught failure of the optional step are not compensated")
          .needs(options.is_orchestrated)
          .needs_other_than(options.optional_step, kNoStep),
      Variant("give_up_on_pivot", options.rules.pivot_is_retried,
              "the saga is compensated when the pivot times out, although the pivot may have run")
          .needs(options.is_orchestrated)
          .needs_other_than(options.pivot, kNoStep),
      Variant("give_up_after_pivot", options.rules.steps_after_pivot_are_retried,
              "the saga is compensated when a step after the pivot keeps failing: the pivot stays")
          .needs(options.is_orchestrated)
          .needs_other_than(options.pivot, kNoStep),
  };
}

constexpr std::array<std::string_view, 10> kStepNames = {"none", "1", "2", "3", "4",
                                                         "5",    "6", "7", "8", "9"};

Setting step_setting(std::string_view name, Step& variable, std::string_view about) {
  std::vector<Alternative<Step>> steps;
  for (const std::string_view step : kStepNames) steps.push_back({step, steps.size()});
  return Setting::choice(name, variable, std::move(steps), about);
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("coordination", options.is_orchestrated,
                      {{"orchestration", true}, {"choreography", false}},
                      "an orchestrator calls each service, or each service notifies its neighbor"),
      step_setting("pivot", options.pivot,
                   "the first step that cannot be compensated; later steps are retried until they "
                   "succeed"),
      step_setting("optional_step", options.optional_step,
                   "the saga continues if this step is rejected"),
      Setting::on_off("semantic_lock", options.has_semantic_lock,
                      "a step before the pivot locks its key against other sagas and reads until "
                      "the saga completes or the step is compensated")
          .needs_other_than(options.pivot, 1),
      Setting::choice("compensation", options.compensation_restores,
                      {{"subtract", false}, {"restore", true}},
                      "a compensation is a commutative update, or writes back the previous total")
          .needs_other_than(options.pivot, 1),
      Setting::on_off("check_isolation", options.checks_isolation,
                      "adds the properties no-dirty-read and no-false-rejection"),
      Setting::count("stock", options.stock,
                     "the first service rejects an order that would take a total above this"),
      Setting::percent("rejections", options.rejection_percent,
                       "the share of its steps that each service rejects at random; at most 50%"),
      Setting::count("attempts", options.attempts,
                     "the orchestrator compensates after this many timeouts of a step before the "
                     "pivot")
          .needs(options.is_orchestrated),
      Setting::timeout("request_timeout", options.request_timeout,
                       "time to wait for a response, or for a semantic lock"),
      Setting::timeout("retry_delay", options.retry_delay, "the pause before a request is retried"),
  };
}

std::string validate_settings(const Settings& values, std::size_t services) {
  const Options options = parse_settings(settings, values);
  if (std::max(options.pivot, options.optional_step) > services) {
    return "pivot and optional_step must not exceed the number of services, " +
           std::to_string(services);
  }
  if (options.pivot != kNoStep && options.optional_step >= options.pivot) {
    return "optional_step must be less than pivot, because later steps are never skipped";
  }
  // A step after the pivot is retried until it succeeds, and the properties wait only so long.
  if (options.rejection_percent > 50) return "rejections must be at most 50%";
  return "";
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.services = cluster.nodes;
  options.orchestrator = cluster.group("orchestrator").front();
  return options;
}

// Reports the totals and locks of each service, and the orchestrator's latest log record.
void watch_states(sim::World& world, const StateCallback& report_state) {
  using Rows = std::map<std::string, StateRow>;
  world.watch<Committed>([report_state, all = std::map<sim::NodeId, Rows>()](
                             const Committed& record, sim::Node& node) mutable {
    const Order& order = record.order;
    std::vector<std::string>& cells =
        all[node.id()].try_emplace(order.key, StateRow{order.key, {""}}).first->second.cells;
    const std::string lock = "locked by " + order.id;
    cells.front() = std::to_string(record.total);
    std::erase(cells, lock);
    if (record.is_locked) cells.push_back(lock);
    std::vector<StateRow> rows;
    for (const auto& [key, row] : all[node.id()]) rows.push_back(row);
    report_state(node, rows);
  });
  world.watch<Progress>([report_state](const Progress& saga, sim::Node& node) {
    std::string text = boost::describe::enum_to_string(saga.phase, "");
    if (saga.phase < Phase::completing && saga.step != kNoStep) {
      text += " step " + std::to_string(saga.step);
    }
    report_state(node, {{saga.order.id, {text}}});
  });
}

std::size_t orchestrators_needed(const Settings& values, std::size_t) {
  return parse_settings(settings, values).is_orchestrated ? 1 : 0;
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "saga";
  spec.paper = "H. Garcia-Molina and K. Salem: Sagas, 1987";
  spec.groups = {{"service", "runs one step of each saga, in the order of the nodes"},
                 {"orchestrator", "logs and drives the sagas; idle in a choreography", 1, 1,
                  orchestrators_needed}};
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"counter"};
  spec.clients.checkers = {{"counter", ""}};
  spec.admin.commands = {
      {"reject",
       "makes a service reject its next step; after the pivot, the step is retried",
       "{operator: reject, at: n2}",
       {{"at", "node"}}}};
  spec.vocabulary.messages = messages_of<Orchestrator, Service>();
  spec.vocabulary.failpoints = {"committed", "step_logged", "decision_logged",
                                "compensation_returned"};
  spec.vocabulary.conditional_names = {{type_names<RejectNext>(), kNeedsAnyCommand},
                                       {{"step_logged", "decision_logged", "compensation_returned"},
                                        "coordination",
                                        "orchestration"}};
  spec.vocabulary.roles = std::vector<std::string>{};
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    return cluster.is_in("orchestrator", node) ? sim::runs<Orchestrator>(options_of(cluster))
                                               : sim::runs<Service>(options_of(cluster));
  };
  spec.client = client_factory(options_of, make_client);
  spec.admin.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return run_reject_command(admin, options_of(cluster), command);
  };
  spec.properties = properties_factory<SagaProperties>(options_of);
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::saga
