#include "tools/commands/record/record_flags.hpp"

#include <algorithm>
#include <chrono>
#include <ctime>

#include "tools/commands/record/record_fault.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kDefaultSettle = std::chrono::seconds(15);

// The simulator's workload of that name. Its register is called cas-register here, so that a client
// program need not implement cas. Whole sets are read only at the end, because they grow.
Workload workload_to_record(const std::string& kind) {
  Workload workload = Workload::with_defaults(kind == "cas-register" ? "register" : kind);
  if (kind == "register") {
    workload.mix["write"] += workload.mix["cas"];
    workload.mix["cas"] = 0;
  } else if (kind == "set") {
    workload.mix = {{"read", 0}, {"add", 100}};
    workload.numbers["keys"] = 3;
  }
  return workload;
}

std::string default_folder() {
  const std::time_t now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  char text[32] = {};
  const std::size_t size = std::strftime(text, sizeof text, "recordings/%Y%m%d-%H%M%S", &parts);
  return {text, size};
}

// Returns the driver shared by all `stores`. Fails if they need different drivers or the driver is
// unknown or unavailable.
Result<const DriverSpec*> find_one_driver(const Args& stores) {
  const DriverSpec* driver = nullptr;
  for (const std::string& store : stores) {
    const DriverSpec* store_driver = find_driver(store);
    if (store_driver == nullptr) {
      std::string known;
      for (const DriverSpec& each : driver_table()) {
        known += std::string(each.schemes.front()) + "://, ";
      }
      return usage_error("CLI006", "no driver for " + store + "; there are " + known +
                                       "and for any other system -- COMMAND");
    }
    if (driver != nullptr && driver != store_driver) {
      return usage_error(
          "CLI006", "all stores must be of the same kind: " + stores.front() + " and " + store);
    }
    driver = store_driver;
  }
  ORDEAL_TRY(driver->load());
  return driver;
}

Status read_stores(const Invocation& call, const std::string& workload, DriverPlan& plan) {
  const DriverSpec* driver = ORDEAL_TRY(find_one_driver(call.positionals));
  const auto known = driver_workloads();
  if (std::ranges::find(known, workload) == known.end()) {
    return usage_error("CLI006", "the built-in drivers do not have the workload " + workload +
                                     ": it needs a client program, -- COMMAND");
  }
  if (const auto isolation = call.value(flag::kIsolation)) {
    const Args levels(driver->isolations.begin(), driver->isolations.end());
    if (levels.empty()) {
      return usage_error("CLI006", std::string(driver->name) + " has no isolation levels");
    }
    ORDEAL_TRY(check_choice("--isolation", *isolation, levels));
    plan.isolation = *isolation;
    std::ranges::replace(plan.isolation, '-', ' ');
  }
  plan.addresses = call.positionals;
  plan.workload = workload;
  return {};
}

// Selects the system under test: either the named stores or the user's own client command.
Status read_system(const Invocation& call, const std::string& workload, RecordingPlan& plan) {
  plan.command = call.program;
  if (call.positionals.empty() && call.program.empty()) {
    return usage_error(
        "CLI008",
        "nothing to record: give a store such as postgres://localhost/test, or -- COMMAND, "
        "which starts a client");
  }
  if (call.program.empty()) return read_stores(call, workload, plan.stores);
  if (!call.positionals.empty()) {
    return usage_error("CLI008", "give either stores or -- COMMAND, not both");
  }
  if (!call.has(flag::kIsolation)) return {};
  return usage_error("CLI008", "--isolation is for stores; a COMMAND sets its own isolation level");
}

// Reads a rate as scenarios have it. A bare number means operations per second.
Status read_client_rate(const std::string& text, Workload& workload) {
  Document document(SourceText("--client-rate", "{}"), {});
  Value value;
  value.kind = Value::Kind::scalar;
  value.text = text + (text.find_first_not_of("0123456789.") == std::string::npos ? "/s" : "");
  workload.operations_per_minute = read_rate(document, value).value_or(0);
  return first_error_in("--client-rate", document);
}

Status read_up_to_1000(const char* flag, const std::string& text, std::uint64_t least,
                       std::uint64_t& number) {
  if (parse_unsigned(text, number) && number >= least && number <= 1000) return {};
  return bad_value(flag, "a number from " + std::to_string(least) + " to 1000", text);
}

Status read_client_flags(const Invocation& call, RecordRequest& request) {
  RecordingPlan& plan = request.plan;
  std::uint64_t clients = 0;
  std::uint64_t retries = 0;
  ORDEAL_TRY(read_up_to_1000("--clients", call.value(flag::kClients).value_or("10"), 1, clients));
  ORDEAL_TRY(read_up_to_1000("--retries", call.value(flag::kRetries).value_or("0"), 0, retries));
  plan.clients = clients;
  plan.retries = static_cast<int>(retries);
  plan.stores.deduplicates = retries > 0;
  ORDEAL_TRY(read_client_rate(call.value(flag::kClientRate).value_or("unlimited"), plan.workload));
  ORDEAL_TRY(read_duration_flag("--for", call.value(flag::kFor).value_or("10s"), plan.length));
  const auto least = call.value(flag::kMinOperations);
  if (least && !parse_unsigned(*least, plan.min_operations))
    return bad_value("--min-operations", "a number", *least);
  const char* with_fault = clients > 1 ? "1s,10s" : "1s";
  const std::string client_timeout =
      call.value(flag::kTimeout).value_or(call.has(flag::kFault) ? with_fault : "5s");
  ORDEAL_TRY(
      read_duration_list("--timeout", client_timeout, request.timeout_texts, plan.client_timeout));
  if (plan.client_timeout.size() <= clients) return {};
  return usage_error("CLI007",
                     "--timeout has more timeouts than there are clients: raise --clients");
}

bool uses_checker(const Args& names, std::string_view checker) {
  return std::ranges::any_of(names, [&](const std::string& name) {
    return checkers::find_checker(name) == checkers::find_checker(checker);
  });
}

// The defaults are stricter than those for a foreign history, because we know the workload.
Status read_recording_checks(Invocation call, RecordRequest& request) {
  const Workload& workload = request.plan.workload;
  call.set_default(flag::kChecker, std::string(find_workload(workload.kind)->checkers.front()));
  const Args& names = call.values(flag::kChecker);
  if (workload.kind == "bank" && uses_checker(names, "bank")) {
    const std::int64_t total = workload.number("accounts") * workload.number("balance");
    call.set_default(flag::kTotal, std::to_string(total));
    call.set_default(flag::kNegativeBalance, "forbidden");
  }
  if (uses_checker(names, "kafka")) call.set_default(flag::kUnseenMessages, "forbidden");
  if (call.has(flag::kFailedCas) &&
      !(workload.mix.contains("cas") && workload.percent("cas") > 0)) {
    return usage_error("CLI007", "--failed-cas has no effect without --workload cas-register");
  }
  request.plan.stores.failed_cas_is_evidence = call.value(flag::kFailedCas) == "value-differed";
  request.plan.marks_final_reads =
      uses_checker(names, "convergence") ||
      (uses_checker(names, "counter") && call.value(flag::kModel) == "eventual");
  return read_semantic_flags(call, request.check);
}

// The final reads of sets, queues and logs end as soon as they have found all elements. For other
// workloads it is unknown when replicas have converged, and wait before the final reads.
Status read_settle(const Invocation& call, RecordingPlan& plan) {
  const std::string& kind = plan.workload.kind;
  plan.settle = kDefaultSettle;
  if (call.has(flag::kSettle)) {
    if (find_workload(kind)->make(plan.workload, 1)->final_reads().empty()) {
      return usage_error("CLI007", "--settle has no effect: " + kind + " has no final reads");
    }
    ORDEAL_TRY(read_duration_flag("--settle", *call.value(flag::kSettle), plan.settle));
  }
  const bool has_elements = kind == "set" || kind == "queue" || kind == "log";
  if (plan.marks_final_reads || (call.has(flag::kSettle) && !has_elements))
    plan.quiet_period = plan.settle;
  return {};
}

}  // namespace

Status read_record_flags(const Invocation& call, RecordRequest& request) {
  const std::string workload = call.value(flag::kWorkload).value_or("set");
  request.plan.workload = workload_to_record(workload);
  ORDEAL_TRY(read_system(call, request.plan.workload.kind, request.plan));
  ORDEAL_TRY(read_client_flags(call, request));
  ORDEAL_TRY(read_recording_checks(call, request));
  ORDEAL_TRY(read_settle(call, request.plan));
  ORDEAL_TRY(read_record_fault(call, request));
  request.folder = call.value(flag::kOutput).value_or(default_folder());
  return {};
}

RecordingPlan RecordRequest::plan_of(std::size_t index) const {
  RecordingPlan recording_plan = plan;
  const std::string name = hold_texts[index].empty() ? "history" : "held-" + hold_texts[index];
  recording_plan.file = folder + '/' + name + ".jsonl";
  recording_plan.seed = index + 1;
  if (!hold_texts[index].empty()) recording_plan.fault->hold = hold_durations[index];
  return recording_plan;
}

}  // namespace ordeal::tools
