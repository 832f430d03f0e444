#include <algorithm>
#include <map>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

Strings step_keywords() {
  Strings tokens;
  for (const StepSpec& row : step_table()) tokens.emplace_back(row.keyword);
  for (const sim::FaultSpec& row : sim::fault_table()) tokens.emplace_back(row.kind);
  return tokens;
}

class StepReader {
 public:
  explicit StepReader(ParseContext& context) : context_(context), document_(context.document) {}

  void read(const Value& item, std::size_t position) {
    const std::string token = keyword_of(item);
    if (token.empty()) return;
    Step step;
    step.location = document_.source_location(item.location);
    if (read_as(token, item, position, step)) context_.scenario.steps.push_back(std::move(step));
  }

 private:
  // Returns the keyword that gives the step's kind, or an empty string after reporting that there
  // is none or several.
  std::string keyword_of(const Value& item) {
    const Strings tokens = step_keywords();
    // Check for `operator` first: a command's protocol-specific arguments may have the same names
    // as step keywords.
    if (item.find("operator") != nullptr) return "operator";
    const std::vector<const Key*> found = item.keys_among(tokens);
    if (found.size() == 1) return found[0]->text;
    if (found.size() > 1) {
      document_.error(codes::kExclusiveKeys, found[1]->location,
                      "a step cannot be both " + found[0]->text + " and " + found[1]->text,
                      "write two steps");
      return "";
    }
    const std::string help = "a step has one of: " + comma_list(tokens);
    if (item.keys.empty()) {
      document_.error(codes::kMissingKey, item.location, "this step has no action", help);
      return "";
    }
    const auto misspelt = std::find_if(item.keys.begin(), item.keys.end(), [&](const Key& key) {
      return !synonym_or_nearest(key.text, tokens).empty();
    });
    const Key& key = misspelt != item.keys.end() ? *misspelt : item.keys.front();
    report_unknown(document_, codes::kUnknownKey, key.location, "unknown key", key.text, tokens,
                   help);
    return "";
  }

  bool read_as(const std::string& token, const Value& item, std::size_t position, Step& step) {
    if (token == "perform" || token == "begin") return read_operation_step(token, item, step);
    if (token == "await") return read_await(item, step);
    if (token == "deliver") return read_deliver(item, step);
    if (token == "until") return read_until(item, step);
    if (token == "wait") return read_wait(item, step);
    if (token == "end") return read_end(item, step);
    if (token == "operator") return read_operator(item, step);
    step.kind = StepKind::fault;
    auto fault = read_fault_step(context_, item, token, position);
    if (fault) {
      fault_ids_.push_back(fault->id);
      step.fault = std::move(*fault);
    }
    return step.fault.fault != nullptr;
  }

  // Operations
  bool read_operation_step(const std::string& token, const Value& item, Step& step) {
    const Fields fields(document_, item, "the step " + token, ScenarioKeys::step(token));
    step.kind = token == "perform" ? StepKind::perform : StepKind::begin;
    const auto operation = read_operation(document_, *fields.find(token));
    bool is_valid = operation.has_value() && is_served(*fields.find(token), *operation);
    if (operation) step.operation = *operation;
    is_valid = read_client(fields, fields.find("client"), step) && is_valid;
    if (const Value* through = fields.find("through")) {
      const auto node = read_node_name(context_, *through, false);
      step.operation.through = node.value_or("");
      is_valid = is_valid && node.has_value();
    }
    if (const Value* at = fields.find("at")) is_valid = read_time_of(*at, step) && is_valid;
    const bool is_transaction = step.operation.function == protocols::Function::transaction;
    if (step.kind == StepKind::begin) {
      begun_[step.client] = is_transaction;
      return is_valid;
    }
    begun_.erase(step.client);
    return read_expected_result(fields, is_transaction, step) && is_valid;
  }

  bool read_time_of(const Value& value, Step& step) {
    const auto at = read_duration(document_, value);
    if (!at) return false;
    step.at = sim::Time{} + *at;
    return is_in_time(value, "this step begins after " + sim::duration_text(*at), *at);
  }

  bool is_in_time(const Value& value, const std::string& subject, sim::Duration after) {
    const sim::Duration run = context_.scenario.run_time;
    if (after < run) return true;
    document_.error(codes::kAfterTheEnd, value.location,
                    subject + ", and the run ends after " + sim::duration_text(run),
                    "time: {run: " + sim::duration_text(2 * after) + "}");
    return false;
  }

  // Returns true if a workload of the protocol supports `operation`. Otherwise reports an error.
  bool is_served(const Value& value, const protocols::Operation& operation) {
    if (context_.spec == nullptr || !context_.nodes_are_known) return true;
    const bool is_transaction = operation.function == protocols::Function::transaction;
    const std::string token =
        is_transaction ? "transaction" : std::string(protocols::function_spec(operation).name);
    const bool is_supported =
        std::ranges::any_of(context_.spec->clients.workloads, [&](const std::string& workload) {
          const WorkloadSpec* row = find_workload(workload);
          return row != nullptr &&
                 (is_transaction ? !row->parts.empty() : issues_operation(*row, operation));
        });
    if (is_supported && !contains(context_.spec->clients.unsupported_functions, token)) return true;
    const Workload& chosen = context_.scenario.workload;
    if (chosen.kind == kRequestWorkload && chosen.mix.contains(token)) return true;
    document_.error(
        codes::kUnsupportedOperation, value.location,
        context_.spec->name + " serves no " + token + ": none of its workloads uses that operation",
        context_.spec->clients.workloads.empty()
            ? "it has no clients"
            : "it serves the workloads " + comma_list(context_.spec->clients.workloads));
    return false;
  }

  bool read_client(const Fields& fields, const Value* value, Step& step) {
    step.client = kFirstClient;
    if (value == nullptr) {
      if (context_.scenario.clients.count > 0) return true;
      document_.error(codes::kNoSuchNode, fields.location(), "this scenario has no clients",
                      "clients: {count: 1}");
      return false;
    }
    if (!require_scalar(document_, *value, "a client")) return false;
    step.client = value->text;
    const Strings clients = context_.client_names();
    if (contains(clients, step.client)) return true;
    document_.error(codes::kNoSuchNode, value->location,
                    "there is no client \"" + step.client + '"',
                    clients.empty() ? "clients: {count: 1}" : "clients: " + comma_list(clients));
    return false;
  }

  bool read_expected_result(const Fields& fields, bool is_transaction, Step& step) {
    const Value* value = fields.find("result");
    if (value == nullptr) return true;
    const auto result = read_result(document_, *value, is_transaction);
    step.result = result.value_or(ExpectedResult{});
    return result.has_value();
  }

  bool read_await(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step await", ScenarioKeys::step("await"));
    step.kind = StepKind::await;
    const Value& awaited = *fields.find("await");
    if (awaited.is_scalar() && awaited.text == kOperator) {
      step.client = kOperator;
    } else if (!read_client(fields, &awaited, step)) {
      return false;
    }
    const auto begun = begun_.find(step.client);
    if (begun == begun_.end()) {
      document_.error(codes::kAwaitMismatch, awaited.location,
                      step.client + " has no pending operation to await",
                      step.client == kOperator
                          ? "for example {operator: snapshot, await: false}"
                          : "for example {begin: read x, client: " + step.client + "}");
      return false;
    }
    const bool is_transaction = begun->second;
    begun_.erase(begun);
    if (step.client == kOperator) return read_command_result(context_, fields.find("result"), step);
    return read_expected_result(fields, is_transaction, step);
  }

  // Messages and failpoints
  std::optional<std::string> read_end_of_link(const Fields& fields, const char* side) {
    const Value* value = fields.find(side);
    if (value == nullptr) return "";
    return read_node_name(context_, *value, true);
  }

  bool read_nth(const Fields& fields, bool allow_all, Step& step) {
    const Value* value = fields.find("nth");
    if (value == nullptr) return true;
    const auto nth = read_position(document_, *value, allow_all);
    step.nth = nth.value_or(1);
    return nth.has_value();
  }

  bool read_messages(const Fields& fields, const std::string& token, Step& step) {
    const auto type = read_message_type(context_, *fields.find(token));
    const auto from = read_end_of_link(fields, "from");
    const auto to = read_end_of_link(fields, "to");
    if (!type || !from || !to) return false;
    step.message = {*type, *from, *to};
    return true;
  }

  bool read_deliver(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step deliver", ScenarioKeys::step("deliver"));
    step.kind = StepKind::deliver;
    const bool is_valid = read_messages(fields, "deliver", step);
    return read_nth(fields, true, step) && is_valid;
  }

  bool read_until(const Value& item, Step& step) {
    static const std::vector<std::pair<std::string, UntilKind>> kinds = {
        {"sent", UntilKind::sent},
        {"held", UntilKind::held},
        {"delivered", UntilKind::delivered},
        {"failpoint", UntilKind::failpoint},
        {"role", UntilKind::role}};
    const Fields outer(document_, item, "the step until", ScenarioKeys::step("until"));
    const Value& subject = *outer.find("until");
    step.kind = StepKind::until;
    for (const auto& [token, kind] : kinds) {
      if (!subject.is_map() || subject.find(token) == nullptr) continue;
      step.until = kind;
      return read_until_event(subject, token, step);
    }
    const Fields fields(document_, subject, "the step until", ScenarioKeys::until());
    static_cast<void>(fields.require("held", "{until: {held: Prepare, from: n1, to: n2}}"));
    return false;
  }

  bool read_until_event(const Value& subject, const std::string& token, Step& step) {
    const bool is_message = token != "failpoint" && token != "role";
    Strings known = {token};
    if (is_message) known.insert(known.end(), {"from", "to"});
    if (!is_message) known.emplace_back("node");
    if (token != "role") known.emplace_back("nth");
    const Fields fields(document_, subject, "the step until " + token,
                        ScenarioKeys::until().only(known));
    if (is_message) {
      const bool is_valid = read_messages(fields, token, step);
      return read_nth(fields, false, step) && is_valid;
    }
    const Value& name = *fields.find(token);
    const auto text =
        token == "failpoint" ? read_failpoint(context_, name) : read_role(context_, name);
    step.name = text.value_or("");
    bool is_valid = text.has_value();
    if (const Value* node = fields.find("node")) {
      const auto machine = read_node_name(context_, *node, false);
      step.node = machine.value_or("");
      is_valid = is_valid && machine.has_value();
    }
    return read_nth(fields, false, step) && is_valid;
  }

  // Other steps
  bool read_wait(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step wait", ScenarioKeys::step("wait"));
    step.kind = StepKind::wait;
    const auto span = read_duration(document_, *fields.find("wait"), sim::Duration{1});
    step.duration = span.value_or(sim::Duration{});
    waited_ += step.duration;
    const std::string subject = "so far the steps wait for " + sim::duration_text(waited_);
    return is_in_time(*fields.find("wait"), subject, waited_) && span.has_value();
  }

  bool read_end(const Value& item, Step& step) {
    const Fields fields(document_, item, "the step end", ScenarioKeys::step("end"));
    step.kind = StepKind::end;
    const Value& value = *fields.find("end");
    if (!require_scalar(document_, value, "the id of a fault")) return false;
    step.name = value.text;
    Strings ids = fault_ids_;
    for (const sim::PlannedFault& fault : context_.scenario.faults) ids.push_back(fault.id);
    if (contains(ids, step.name)) return true;
    report_unknown(
        document_, codes::kNoSuchFault, value.location, "there is no fault", step.name, ids,
        ids.empty() ? "no step before this one is a fault" : "faults so far: " + comma_list(ids));
    return false;
  }

  bool read_operator(const Value& item, Step& step) {
    step.kind = StepKind::operate;
    const bool is_valid = read_command(context_, item, step);
    if (!step.is_awaited) begun_[std::string(kOperator)] = false;
    return is_valid;
  }

  ParseContext& context_;
  Document& document_;
  // clients with an operation to await; true if it is a transaction
  std::map<std::string, bool> begun_;
  Strings fault_ids_;       // ids of the fault steps so far
  sim::Duration waited_{};  // sum of the `wait` steps so far
};

// Disables generated operations in a scripted scenario, unless the workload specifies `rate`,
// `arrivals`, `operations`, `mix` or `commands`.
void disable_generated_operations(ParseContext& context) {
  const Value* workload = context.document.root().find("workload");
  const auto is_given = [&](const char* key) {
    return workload != nullptr && workload->is_map() && workload->find(key) != nullptr;
  };
  if (context.scenario.workload.arrivals) return;
  if (is_given("rate") || is_given("operations") || is_given("mix") || is_given("commands")) return;
  context.scenario.workload.operations_max = 0;
  if (!is_given("final_reads")) context.scenario.workload.final_reads = FinalReads::none;
}

}  // namespace

void read_steps(ParseContext& context, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    const bool is_nothing = value.is_list() || value.kind == Value::Kind::null;
    context.document.error(is_nothing ? codes::kNoValue : codes::kWrongShape, value.location,
                           is_nothing ? "\"steps\" is empty" : "\"steps\" is a list",
                           "for example - {perform: write x = 1, client: c1}");
    return;
  }
  StepReader reader(context);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const Value& item = value.items[i];
    if (item.is_map()) {
      reader.read(item, i + 1);
    } else if (!item.is_reported) {
      context.document.error(codes::kWrongShape, item.location, "a step is a map of keys",
                             "for example {perform: write x = 1, client: c1}");
    }
  }
  disable_generated_operations(context);
  const bool are_all = context.scenario.workload.is_script_only();
  if (are_all && context.scenario.clients.count > 0) choose_workload_for_steps(context);
}

}  // namespace ordeal::tools
