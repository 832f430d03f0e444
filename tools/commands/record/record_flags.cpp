#include "tools/commands/record/record_flags.hpp"

#include <algorithm>
#include <chrono>
#include <ctime>

#include "tools/commands/record/record_fault.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kDefaultSettle = std::chrono::seconds(15);

// Returns the workloads whose responses fit on a single line of values.
Args workloads_to_record() {
  return {"set",   "register", "cas-register", "counter",    "list-append", "rw-register",
          "queue", "lock",     "log",          "unique-ids", "bank"};
}

// The simulator's workload of that name. Its register is called cas-register here, so that a client
// program need not implement cas. Whole sets are read only at the end, because they grow.
Workload workload_to_record(const std::string& kind) {
  Workload workload = Workload::default_value(kind == "cas-register" ? "register" : kind);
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

// Sets `row` to the driver shared by all `stores`. Returns an error if they need different drivers
// or the driver is unknown or unavailable.
std::optional<UsageError> find_one_driver(const Args& stores, const DriverSpec*& row) {
  for (const std::string& store : stores) {
    const DriverSpec* store_driver = find_driver(store);
    if (store_driver == nullptr) {
      std::string known;
      for (const DriverSpec& each : driver_table()) {
        known += std::string(each.schemes.front()) + "://, ";
      }
      return UsageError{"CLI006", "no driver for " + store + "; there are " + known +
                                      "and for any other system -- COMMAND"};
    }
    if (row != nullptr && row != store_driver) {
      return UsageError{"CLI006",
                        "all stores must be of the same kind: " + stores.front() + " and " + store};
    }
    row = store_driver;
  }
  const std::string unavailable_reason = row->unavailable_reason();
  if (unavailable_reason.empty()) return std::nullopt;
  return UsageError{"CLI006", unavailable_reason};
}

std::optional<UsageError> read_stores(const RecordArgs& args, const std::string& workload,
                                      DriverPlan& plan) {
  const DriverSpec* row = nullptr;
  if (auto error = find_one_driver(args.stores, row)) return error;
  const auto known = driver_workloads();
  if (std::ranges::find(known, workload) == known.end()) {
    return UsageError{"CLI006", "the built-in drivers do not have the workload " + workload +
                                    ": it needs a client program, -- COMMAND"};
  }
  if (args.isolation) {
    const Args levels(row->isolations.begin(), row->isolations.end());
    if (levels.empty()) {
      return UsageError{"CLI006", std::string(row->name) + " has no isolation levels"};
    }
    if (auto error = check_choice("--isolation", *args.isolation, levels)) return error;
    plan.isolation = *args.isolation;
    std::ranges::replace(plan.isolation, '-', ' ');
  }
  plan.addresses = args.stores;
  plan.workload = workload;
  return std::nullopt;
}

// Selects the system under test: either the named stores or the user's own client command.
std::optional<UsageError> read_system(const RecordArgs& args, const std::string& workload,
                                      RecordingPlan& plan) {
  plan.command = args.command;
  if (args.stores.empty() && args.command.empty()) {
    return UsageError{
        "CLI008",
        "nothing to record: give a store such as postgres://localhost/test, or -- COMMAND, "
        "which starts a client"};
  }
  if (args.command.empty()) return read_stores(args, workload, plan.stores);
  if (!args.stores.empty()) {
    return UsageError{"CLI008", "give either stores or -- COMMAND, not both"};
  }
  if (!args.isolation) return std::nullopt;
  return UsageError{"CLI008", "--isolation is for stores; a COMMAND sets its own isolation level"};
}

// Reads a rate as scenarios have it. A bare number means operations per second.
std::optional<UsageError> read_client_rate(const std::string& text, Workload& workload) {
  Document document(SourceText("--rate", "{}"), {});
  Value value;
  value.kind = Value::Kind::scalar;
  value.text = text + (text.find_first_not_of("0123456789.") == std::string::npos ? "/s" : "");
  workload.operations_per_minute = read_rate(document, value).value_or(0);
  return first_error_in("--rate", document);
}

std::optional<UsageError> read_up_to_1000(const char* flag, const std::string& text,
                                          std::uint64_t least, std::uint64_t& number) {
  if (parse_unsigned(text, number) && number >= least && number <= 1000) return std::nullopt;
  return UsageError{"CLI006", std::string(flag) + " takes a number from " + std::to_string(least) +
                                  " to 1000, not \"" + text + '"'};
}

std::optional<UsageError> read_client_flags(const RecordArgs& args, RecordRequest& request) {
  RecordingPlan& plan = request.plan;
  std::uint64_t clients = 0;
  std::uint64_t retries = 0;
  if (auto error = read_up_to_1000("--clients", args.clients.value_or("10"), 1, clients))
    return error;
  if (auto error = read_up_to_1000("--retries", args.retries.value_or("0"), 0, retries))
    return error;
  plan.clients = clients;
  plan.retries = static_cast<int>(retries);
  plan.stores.deduplicates = retries > 0;
  if (auto error = read_client_rate(args.rate.value_or("unlimited"), plan.workload)) return error;
  if (auto error = read_duration_flag("--for", args.length.value_or("10s"), plan.length))
    return error;
  if (args.min_operations && !parse_unsigned(*args.min_operations, plan.min_operations)) {
    return UsageError{"CLI006",
                      "--min-operations takes a number, not \"" + *args.min_operations + '"'};
  }
  const std::string client_timeout =
      args.client_timeout.value_or(args.fault && clients > 1 ? "1s,10s"
                                   : args.fault              ? "1s"
                                                             : "5s");
  if (auto error = read_duration_list("--timeout", client_timeout, request.timeout_texts,
                                      plan.client_timeout))
    return error;
  if (plan.client_timeout.size() <= clients) return std::nullopt;
  return UsageError{"CLI007",
                    "--timeout has more timeouts than there are clients: raise --clients"};
}

bool uses_checker(const Args& names, std::string_view checker) {
  return std::ranges::any_of(names, [&](const std::string& name) {
    return checkers::find_checker(name) == checkers::find_checker(checker);
  });
}

// The defaults are stricter than those for a foreign history, because we know the workload.
std::optional<UsageError> read_checks(CheckArgs args, RecordRequest& request) {
  const Workload& workload = request.plan.workload;
  if (args.checkers.empty())
    args.checkers = {std::string(find_workload(workload.kind)->checkers.front())};
  if (workload.kind == "bank" && uses_checker(args.checkers, "bank")) {
    const std::int64_t total = workload.number("accounts") * workload.number("balance");
    args.total = args.total.value_or(std::to_string(total));
    args.negative_balance = args.negative_balance.value_or("forbidden");
  }
  if (uses_checker(args.checkers, "kafka")) {
    args.unseen_messages = args.unseen_messages.value_or("forbidden");
  }
  if (args.failed_cas && !(workload.mix.contains("cas") && workload.percent("cas") > 0)) {
    return UsageError{"CLI007", "--failed-cas has no effect without --workload cas-register"};
  }
  request.plan.stores.failed_cas_is_evidence = args.failed_cas == "value-differed";
  request.plan.marks_final_reads =
      uses_checker(args.checkers, "convergence") ||
      (uses_checker(args.checkers, "counter") && args.model == "eventual");
  return read_check_args(args, request.check);
}

// The final reads of sets, queues and logs end as soon as they have found all elements. For other
// workloads it is unknown when replicas have converged, and wait before the final reads.
std::optional<UsageError> read_settle(const RecordArgs& args, RecordingPlan& plan) {
  const std::string& kind = plan.workload.kind;
  plan.settle = kDefaultSettle;
  if (args.settle) {
    if (find_workload(kind)->make(plan.workload, 1)->final_reads().empty()) {
      return UsageError{"CLI007", "--settle has no effect: " + kind + " has no final reads"};
    }
    if (auto error = read_duration_flag("--settle", *args.settle, plan.settle)) return error;
  }
  const bool has_elements = kind == "set" || kind == "queue" || kind == "log";
  if (plan.marks_final_reads || (args.settle && !has_elements)) plan.quiet_period = plan.settle;
  return std::nullopt;
}

void add_client_flags(CommandLine& line, RecordArgs& args) {
  line.add({"--clients", "N", "number of concurrent clients; default: 10"}, args.clients);
  line.add({"--rate", "RATE", "the mean rate of each client: 20/s, 90/min; default: unlimited"},
           args.rate);
  line.add(
      {"--for", "TIME", "duration, counted from the healing of the fault, if any; default: 10s"},
      args.length);
  line.add({"--min-operations", "N",
            "continue beyond --for until N operations have been invoked, so that a slow machine "
            "does not weaken the test"},
           args.min_operations);
  line.add({"--timeout", "TIME,...",
            "client timeouts, assigned to the clients in turn; "
            "default: 5s, and with a fault 1s,10s"},
           args.client_timeout);
  line.add({"--retries", "N",
            "resend an indeterminate operation up to N more times with the same id, and "
            "expect it to take effect once; default: 0"},
           args.retries);
  line.add({"--settle", "TIME",
            "how long the final reads wait for missing elements of a set, queue or log; default: "
            "15s. For other workloads, a pause before the final reads"},
           args.settle);
}

void add_report_flags(CommandLine& line, RecordArgs& args) {
  line.add({"--checker", "NAME",
            "see " + sim_command("list checkers") + "; default: the workload's; repeatable"},
           args.check.checkers);
  line.add(
      {"--model", "NAME", "see " + sim_command("list models") + "; default: the first that fits"},
      args.check.model);
  add_semantic_flags(args.check, line);
  line.add({"--output", "FOLDER", "folder for the histories; default: recordings/ and the time"},
           args.output);
  line.add(
      {"--diagram", "OUT.html", "write a diagram of the history, or of the first invalid history"},
      args.diagram);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
}

}  // namespace

CommandLine record_command_line(RecordArgs& args) {
  CommandLine line(
      "record", "record [flags] STORE... | -- COMMAND",
      "runs a workload against a real system, records the history and checks it. STORE is "
      "postgres://..., mysql://... or redis://... (also a sentinel or a member of a cluster); "
      "clients are spread over several, and write to one that accepts writes. For any other "
      "system, COMMAND starts your client: it reads a line such as \"write x 17\" and prints "
      "\"ok\", \"fail\", or anything else if the outcome is unknown; {client} in COMMAND is the "
      "client's number. Each recording uses new keys.",
      {{"record postgres://localhost/db --workload list-append", "transactions, for 10 s"},
       {"record redis://localhost:26379 --fault pause:6379,6380",
        "lost writes by pause length and client timeout"},
       {"record --workload register -- ./client.sh {client}", "reads and writes by your client"}});
  line.add({"--workload", "NAME", comma_list(workloads_to_record()) + "; default: set"},
           args.workload);
  line.add_positionals("STORE", args.stores, 0, 0);
  line.add(
      {"--isolation", "LEVEL",
       "transaction isolation level: serializable, repeatable-read, ...; default: the store's own"},
      args.isolation);
  add_client_flags(line, args);
  add_record_fault_flags(line, args);
  add_report_flags(line, args);
  return line;
}

std::optional<UsageError> read_record_args(const RecordArgs& args, RecordRequest& request) {
  const std::string workload = args.workload.value_or("set");
  if (auto error = check_choice("--workload", workload, workloads_to_record())) return error;
  request.plan.workload = workload_to_record(workload);
  if (auto error = read_system(args, request.plan.workload.kind, request.plan)) return error;
  if (auto error = read_client_flags(args, request)) return error;
  if (auto error = read_checks(args.check, request)) return error;
  if (auto error = read_settle(args, request.plan)) return error;
  if (auto error = read_record_fault(args, request)) return error;
  request.folder = args.output.value_or(default_folder());
  return check_color(args.color.value_or("auto"));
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
