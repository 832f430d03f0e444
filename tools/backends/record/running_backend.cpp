// Implements the backend of scenarios whose `nodes` are a system that already runs. Loading such a
// scenario does not touch the system.

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/record/real_time_loop.hpp"
#include "tools/backends/record/running_keys.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/text_values.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

protocols::ProtocolSpec running_protocol() {
  protocols::ProtocolSpec spec;
  spec.name = "running";
  spec.about = find_backend(spec.name)->about;
  spec.clients.workloads = {"set",        "register", "counter", "queue",       "log",
                            "unique-ids", "lock",     "bank",    "list-append", "rw-register"};
  spec.clients.needs_node_per_client = true;
  spec.clients.accepts_text_values = true;
  spec.vocabulary.roles = Strings{"leader"};
  spec.boot = [](const protocols::Cluster&, sim::NodeId) { return nullptr; };
  spec.client = [](auto&&...) -> std::unique_ptr<protocols::Client> {
    throw std::logic_error("only record() has clients for a running system");
  };
  return spec;
}

// Reports `value`, unless it is null.
void refuse(ParseContext& context, const Value* value, const std::string& subject) {
  if (value == nullptr) return;
  context.document.error(codes::kRunningSystem, value->location,
                         subject + " needs the simulator, and this system is real", "remove it");
}

// The client runs in the working directory, but its command names files beside the scenario. As in
// a shell, a program without a slash is the one in PATH.
void locate_client_files(const Document& document, Strings& command) {
  const auto folder = std::filesystem::path(document.source().name()).parent_path();
  for (std::string& argument : command) {
    if (&argument == &command.front() && !argument.contains('/')) continue;
    if (std::error_code ignored; std::filesystem::is_regular_file(folder / argument, ignored))
      argument = folder / argument;
  }
}

// Reports the options of an item of `faults` that a signal or a command cannot provide.
void refuse_simulated_options(ParseContext& context, const Value& fault) {
  const Value* at = fault.find("at");
  refuse(context, at != nullptr && at->is_map() ? at : fault.find("at_failpoint"), "a trigger");
  for (const auto& [name, possible] :
       {std::pair{"timing", "random"}, {"clocks", "run"}, {"wakes", "in-order"}}) {
    const Value* option = fault.find(name);
    if (option != nullptr && option->text != possible)
      refuse(context, option, '`' + std::string(name) + ": " + option->text + '`');
  }
}

class RunningBackend final : public NodeBackend {
 public:
  RunningBackend() {
    static const protocols::ProtocolSpec shared_spec = running_protocol();
    spec_ = &shared_spec;
    traits_.rewinding = Rewinding::none;
  }

  KeySet node_keys() const override { return running_node_keys(defaults<RunningNode>()); }
  KeySet version_program_keys(NodeVersion&) override { return {}; }

  KeySet client_keys(Scenario& scenario) override {
    return running_client_keys(scenario.clients, system);
  }

  void read_nodes(ParseContext& context, const Fields& fields) override {
    Scenario& scenario = context.scenario;
    for (const Value& item : fields.find("nodes")->items) read_node(context, item);
    context.nodes_are_known = context.document.error_count() == 0;
    context.spec = spec_;
    scenario.protocol = spec_->name;
    scenario.clients = {.count = 10, .timeout = 5s};
    scenario.run_time = 10s;
    scenario.recovery_time = 1ms;
    scenario.recovery_time_max = 30s;
    scenario.stack_size = 512 * 1024;  // for name resolution and certificate checks in drivers
    fields.require("clients", "clients: {connect: \"redis://localhost\"}");
  }

  void read_clients(ParseContext& context, const Fields& fields) override {
    if (fields.reject_both("command", "connect") || fields.reject_both("command", "isolation") ||
        fields.reject_both("timeout", "timeouts") || !fields.read(context)) {
      return;
    }
    if (context.scenario.clients.count == 0) {
      context.document.error(codes::kNothingToCheck, fields.location_of("count"),
                             "only clients can observe a running system", "use at least one");
    } else if (std::ssize(system.timeouts) > context.scenario.clients.count) {
      context.document.error(codes::kOutOfBounds, fields.location_of("timeouts"),
                             "there are more timeouts than clients", "add clients");
    }
    if (!system.timeouts.empty())  // the default deadline of the checks of load
      context.scenario.clients.timeout = std::ranges::max(system.timeouts);
    refuse(context, fields.find("zones"), "`zones`");
    refuse(context, fields.find("racks"), "`racks`");
    if (system.urls.empty()) {
      fields.require("command", "command: [./client], or connect: \"redis://localhost\"");
    } else if (const Value* isolation = fields.find("isolation")) {
      read_isolation(context.document, *isolation);
    }
  }

  void finish_environment(ParseContext& context, const Fields& fields) override {
    locate_client_files(context.document, system.command);
    if (context.document.error_count() != 0) return;
    const Workload& workload = context.scenario.workload;
    const Value& clients = *fields.find("clients");
    if (!system.urls.empty()) check_driver(context, fields.location_of("workload"));
    if (workload.is_script_only()) refuse(context, fields.find("workload"), "`operations: 0`");
    if (system.settle && (workload.final_reads == FinalReads::none ||
                          find_workload(workload.kind)->make(workload, 1)->final_reads().empty())) {
      context.document.error(codes::kNoChange, clients.find("settle")->location,
                             "there are no final reads to wait for");
    }
    if (system.min_operations > 0 && (workload.arrivals || workload.operations_max)) {
      context.document.error(codes::kExclusiveKeys, clients.find("min_operations")->location,
                             "the workload's `arrivals` or `operations` fix this number already");
    }
  }

  bool accept_fault(ParseContext& context, sim::Facility, const Strings& targets,
                    const std::string& subject, const YamlLocation* location) const override {
    const auto [reason, advice] = obstacle(context, subject, targets);
    if (!reason.empty() && location != nullptr) {
      context.document.error(codes::kNoChange, *location,
                             '`' + subject + "` cannot act on " + reason, advice);
    }
    for (const RunningNode& node : system.nodes) {
      if (reason.empty() && may_target(context, targets, node)) node.faults.insert(subject);
    }
    return reason.empty();
  }

  void finish_script(ParseContext& context, const Fields& fields) override {
    const Scenario& scenario = context.scenario;
    const Value* expect = fields.find("expect");
    const std::pair<const char*, bool> sections[] = {
        {"network", scenario.network != sim::NetworkOptions{}},
        {"disk", scenario.disk != sim::DiskOptions{}},
        {"clocks", true},
        {"steps", true},
        {"guards", true},
        {"expect", expect != nullptr && expect->text != "pass"}};
    for (const auto& [name, is_used] : sections) {
      if (is_used) refuse(context, fields.find(name), '`' + std::string(name) + '`');
    }
    if (scenario.recovery_time == 0s) refuse(context, fields.find("time"), "`recover: 0s`");
    const Value* faults = fields.find("faults");
    if (faults == nullptr || context.document.error_count() != 0) return;
    for (const Value& fault : faults->items) refuse_simulated_options(context, fault);
    if (std::ranges::any_of(scenario.random_faults, &Strings::empty, &sim::RandomFaults::kinds))
      refuse(context, faults, "for these nodes, every kind of random fault");
    require_heal_commands(context, faults->location);
  }

  // The final reads of sets, queues and logs end as soon as they have found all elements. For other
  // workloads, it is unknown when the replicas have converged, so the final reads wait beforehand.
  void finish_checks(ParseContext& context, const Fields& fields) override {
    Scenario& scenario = context.scenario;
    const bool has_elements = contains({"set", "queue", "log"}, scenario.workload.kind);
    bool waits = system.settle && !has_elements;
    for (const Check& check : scenario.checks) {
      waits |= check.name == "convergence" || (!has_elements && relies_on_final_reads(check));
      if (!needs_only_clients(check)) refuse(context, fields.find("check"), '`' + check.name + '`');
    }
    const sim::Duration pause = waits ? system.settle.value_or(kDefaultSettle) : 0s;
    scenario.recovery_time = std::max(scenario.recovery_time, pause);
    if (scenario.checks.empty() && context.document.error_count() == 0) {
      context.document.error(codes::kNothingToCheck, fields.location_of("workload"),
                             "the default checker does not fit this workload", "add a `check`");
    }
    fields.read(context, "evidence");
    if (!scenario.evidence.needs_operations)
      refuse(context, fields.find("evidence"), "`operations: optional`");
    fields.read(context, "seeds");
    if (seed_count(scenario.seeds) > 1) {
      context.document.error(codes::kRunningSystem, fields.location_of("seeds"),
                             "a recording has only one seed", "for example seeds: 7..7");
    }
  }

  std::string nodes_text(const Scenario&) const override {
    Strings lines;
    for (const RunningNode& node : system.nodes)
      lines.push_back(running_node_keys(for_printing(node)).flow());
    return "nodes:" + block_list(lines) + '\n';
  }

  RunningSystem system;

 private:
  // The names of roles that this backend lacks, such as `primary`, are free for nodes.
  void read_node(ParseContext& context, const Value& item) {
    RunningNode& node = system.nodes.emplace_back();
    const Fields fields(context.document, item, "a node", running_node_keys(node));
    if (!fields.read(context)) return;
    const bool is_free_role = node.name != "leader" && contains(common_role_names(), node.name);
    if (contains(context.scenario.nodes, node.name) ||
        (is_reserved_node_name(node.name) && !is_free_role)) {
      context.document.error(
          codes::kBadName, fields.location_of("name"), "the name \"" + node.name + "\" is taken",
          "c1, c2, ... are the clients; leader, any, minority and all are targets");
    }
    const auto is_same = [&](const RunningNode& other) {  // Two proxies may lead to one server.
      return other.port == node.port && other.proxy == node.proxy;
    };
    if (node.port != 0 && std::ranges::count_if(system.nodes, is_same) > 1) {
      context.document.error(codes::kBadName, fields.location_of("port"),
                             "another node has this port", "list each server once");
    }
    if (node.proxy != 0 && node.port == 0) {
      context.document.error(codes::kNoChange, fields.location_of("proxy"),
                             "a proxy needs a local `port` to forward to");
    }
    if (node.stop_signal != 0 && (node.port == 0 || !node.commands["shutdown"].inject.empty())) {
      context.document.error(codes::kNoChange, fields.location_of("stop_signal"),
                             "only the built-in shutdown of a local node sends this signal");
    }
    context.scenario.nodes.push_back(node.name);
  }

  void check_driver(ParseContext& context, const YamlLocation& location) const {
    const Workload& workload = context.scenario.workload;
    const auto refuse_if = [&](bool holds, const std::string& reason) {
      if (!holds) return;
      context.document.error(codes::kUnsupportedOperation, location, reason,
                             "it needs a client program");
    };
    const DriverSpec& driver = *find_driver(system.urls.front());
    refuse_if(!std::ranges::contains(driver_workloads(), workload.kind),
              "the built-in drivers do not have the workload " + workload.kind);
    refuse_if(workload.mix.contains("delete") && workload.percent("delete") > 0,
              "the built-in drivers do not have delete");
    refuse_if(has_text_values(context.scenario) && !driver.accepts_text_values,
              "the driver for " + std::string(driver.name) + " supports only integer values");
  }

  void read_isolation(Document& document, const Value& value) const {
    const DriverSpec& driver = *find_driver(system.urls.front());
    const Strings levels(driver.isolations.begin(), driver.isolations.end());
    if (!levels.empty()) return void(read_choice(document, value, "the isolation level", levels));
    document.error(codes::kBadChoice, value.location,
                   std::string(driver.name) + " has no isolation levels");
  }

  // A target that is not the name of a node may turn out to be any of them.
  static bool may_target(const ParseContext& context, const Strings& targets,
                         const RunningNode& node) {
    return targets.empty() || std::ranges::any_of(targets, [&](const std::string& target) {
             return target == node.name || !contains(context.scenario.nodes, target);
           });
  }

  // A fault with a duration must be able to end, or it would leave its node paused or down.
  void require_heal_commands(ParseContext& context, const YamlLocation& location) const {
    std::set<std::pair<std::string, Strings>> timed;  // kinds and targets
    const auto add = [&](const sim::Fault& fault) {
      timed.emplace(fault.kind(), Strings{fault.fields().front().second});
    };
    for (const sim::PlannedFault& planned : context.scenario.faults) {
      if (planned.lasts) add(*planned.fault);
    }
    for (const sim::RandomFaults& random : context.scenario.random_faults) {
      if (random.repeated && random.lasts_max > 0s) add(*random.repeated);
      if (random.repeated) continue;
      for (const std::string& kind : random.kinds) timed.emplace(kind, random.among);
    }
    for (const auto& [kind, targets] : timed) {
      for (const RunningNode& node : system.nodes) {
        const FaultCommands& commands = node.commands_for(kind);
        if (commands.inject.empty() || !commands.heal.empty() ||
            !may_target(context, targets, node))
          continue;
        context.document.error(codes::kNoChange, location,
                               node.name + " has no `heal` command to end `" + kind + '`',
                               "add one, or remove the fault's `for`");
        return;
      }
    }
  }

  // Returns what a fault cannot act on, and advice. Both are empty if it can act.
  std::pair<std::string, std::string> obstacle(const ParseContext& context, const std::string& kind,
                                               const Strings& targets) const {
    const Strings kinds(std::begin(kRealFaultKinds), std::end(kRealFaultKinds));
    if (!contains(kinds, kind)) return {"a running system", "its faults are " + comma_list(kinds)};
    if (std::ranges::find_first_of(targets, context.client_names()) != targets.end())
      return {"the clients of a running system", "name a node"};
    const bool is_cut = kind == "isolate";
    for (const RunningNode& node : system.nodes) {
      if (!context.nodes_are_known || !may_target(context, targets, node)) continue;
      if ((is_cut ? node.proxy : node.port) != 0 || !node.commands_for(kind).inject.empty())
        continue;
      return {node.name + ", which has no " + (is_cut ? "`proxy`" : "local `port`"),
              "give it one, or commands: " + kind + ": {inject: COMMAND, heal: COMMAND}"};
    }
    return {};
  }
};

}  // namespace

std::shared_ptr<NodeBackend> make_running_backend() { return std::make_shared<RunningBackend>(); }

const RunningSystem* running_system_of(const Scenario& scenario) {
  const auto* backend = dynamic_cast<const RunningBackend*>(scenario.backend.get());
  return backend != nullptr ? &backend->system : nullptr;
}

}  // namespace ordeal::tools
