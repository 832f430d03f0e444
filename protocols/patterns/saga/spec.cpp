#include "protocols/patterns/saga/spec.hpp"

#include <algorithm>
#include <array>
#include <boost/describe/enum_to_string.hpp>
#include <map>
#include <memory>
#include <utility>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/patterns/saga/client.hpp"
#include "protocols/patterns/saga/orchestrator.hpp"
#include "protocols/patterns/saga/properties.hpp"
#include "protocols/patterns/saga/service.hpp"

namespace ordeal::protocols::saga {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"step_not_idempotent", "a service does not deduplicate steps: a retry charges twice"},
       &Rules::step_is_idempotent},
      {{"compensation_not_idempotent",
        "a service does not deduplicate compensations: a retry refunds twice"},
       &Rules::compensation_is_idempotent},
      {{"compensate_missing_step",
        "a compensation does not check that its step ran: it refunds a charge that was never made"},
       &Rules::compensation_checks_step},
      {{"no_tombstone",
        "a compensation that finds nothing to undo leaves no record: the delayed step runs later"},
       &Rules::compensation_leaves_tombstone},
      {{"publish_without_outbox",
        "a service keeps its unsent events only in memory: a crash stops the saga halfway"},
       &Rules::outbox_is_durable},
      {{"step_without_sync",
        "the orchestrator calls a step before its log is durable: after a crash, nothing finishes "
        "or compensates the step"},
       &Rules::step_is_logged_first},
      {{"decision_without_sync",
        "the orchestrator acts on a decision before it is durable: after a crash, it decides again "
        "and completes a compensated saga"},
       &Rules::decision_is_logged_first},
      {{"result_without_successor",
        "a step's result and the next step are saved separately: after a crash between them, the "
        "saga skips its other steps and reports completion"},
       &Rules::result_names_successor},
      {{"timeout_means_failure",
        "a step that timed out is not compensated, although it may have run"},
       &Rules::timed_out_step_is_compensated},
      {{"compensation_not_retried",
        "a compensation is sent only once: if it is lost, its step stays"},
       &Rules::compensation_is_retried},
      {{"rollback_skips_later_steps",
        "the steps after a caught failure of the optional step are not compensated"},
       &Rules::rollback_passes_caught_failure},
      {{"give_up_on_pivot",
        "the saga is compensated when the pivot times out, although the pivot may have run"},
       &Rules::pivot_is_retried},
      {{"give_up_after_pivot",
        "the saga is compensated when a step after the pivot keeps failing: the pivot stays"},
       &Rules::steps_after_pivot_are_retried},
  };
  return rows;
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
                      "the saga completes or the step is compensated"),
      Setting::choice("compensation", options.compensation_restores,
                      {{"subtract", false}, {"restore", true}},
                      "a compensation is a commutative update, or writes back the previous total"),
      Setting::on_off("check_isolation", options.checks_isolation,
                      "adds the properties no-dirty-read and no-false-rejection"),
      Setting::count("stock", options.stock,
                     "the first service rejects an order that would take a total above this"),
      Setting::percent("rejections", options.rejection_percent,
                       "the share of its steps that each service rejects at random; at most 50%"),
      Setting::count("attempts", options.attempts,
                     "the orchestrator compensates after this many timeouts of a step before the "
                     "pivot"),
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
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  options.services = cluster.nodes;
  options.orchestrator = cluster.group("orchestrator").front();
  return options;
}

std::vector<Prerequisite> prerequisites() {
  return {{{"attempts", "compensate_missing_step", "no_tombstone", "step_without_sync",
            "decision_without_sync", "result_without_successor", "timeout_means_failure",
            "compensation_not_retried", "rollback_skips_later_steps", "give_up_on_pivot",
            "give_up_after_pivot"},
           "coordination",
           "orchestration"},
          {{"publish_without_outbox"}, "coordination", "choreography"},
          {{"give_up_on_pivot", "give_up_after_pivot"}, "pivot", "!none"},
          {{"rollback_skips_later_steps"}, "optional_step", "!none"},
          {{"semantic_lock", "compensation"}, "pivot", "!1"}};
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
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.prerequisites = prerequisites();
  spec.workloads = {"counter"};
  spec.checkers = {{"counter", ""}};
  spec.commands = {{"reject",
                    "makes a service reject its next step; after the pivot, the step is retried",
                    "{operator: reject, at: n2}",
                    {{"at", "node"}}}};
  spec.messages = {"StartSaga", "SagaResult", "Execute", "Compensate", "Complete",
                   "Response",  "Read",       "Total",   "RejectNext"};
  spec.failpoints = {"committed", "step_logged", "decision_logged", "compensation_returned"};
  spec.conditional_names = {{{"RejectNext"}, "", ""},
                            {{"step_logged", "decision_logged", "compensation_returned"},
                             "coordination",
                             "orchestration"}};
  spec.roles = std::vector<std::string>{};
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    return cluster.is_in("orchestrator", node) ? sim::runs<Orchestrator>(options_of(cluster))
                                               : sim::runs<Service>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) {
    return make_client(machine, process, options_of(cluster), client);
  };
  spec.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return run_reject_command(admin, options_of(cluster), command);
  };
  spec.properties = [](const Cluster& cluster) {
    return std::make_unique<SagaProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::saga
