#include "tools/backends/record/recorder.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <thread>
#include <utility>

#include "tools/backends/record/missing_elements.hpp"
#include "tools/backends/record/nemesis.hpp"
#include "tools/backends/record/real_time_loop.hpp"
#include "tools/backends/record/stderr_capture.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/stop_signal.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

// The nemesis injects the faults.
Scenario without_faults(Scenario scenario) {
  scenario.faults.clear();
  scenario.random_faults.clear();
  return scenario;
}

protocols::ProtocolSpec with_clients(protocols::ProtocolSpec spec, RealClients& clients) {
  spec.client = [&clients](const protocols::Cluster&, sim::Node& machine,
                           protocols::ProcessNumber process, const protocols::ClientOptions& own) {
    return clients.make(machine, process, own.timeout);
  };
  return spec;
}

RunOptions untimed_run_options(const Scenario& scenario) {
  RunOptions options;
  options.seed = scenario.seeds.first;
  options.part = RunPart::trace;
  options.has_timed_phases = false;
  return options;
}

// By the time of each step of the plan: how far the plan was behind the real time after that step.
using PlanDelays = std::map<sim::Duration, sim::Duration>;

// Converts the times of `check` from those of the plan to real ones. A window begins after the
// steps at its first instant, and ends before those at its last.
void delay_window(Check& check, const PlanDelays& delays) {
  LoadCheck* load = check.load();
  if (load == nullptr) return;
  const auto delay = [&](std::optional<sim::Duration>& time, bool is_end) {
    if (!time) return;
    const auto next = is_end ? delays.lower_bound(*time) : delays.upper_bound(*time);
    if (next != delays.begin()) *time += std::prev(next)->second;
  };
  delay(load->from, false);
  delay(load->to, true);
  if (auto* recovery = check.get_if<RecoveryTimeCheck>()) delay(recovery->after, false);
}

class Recorder {
 public:
  Recorder(const Scenario& scenario, const RecordingOptions& options)
      : scenario_(scenario), options_(options) {
    clients_.failed_cas_is_evidence = options.failed_cas_is_evidence;
    clients_.on_success = std::bind_front(&Recorder::on_success, this);
  }

  Recording run() {
    await_clients();
    if (workload_.ok_count() > 0) {
      work();
      nemesis_.check_effects();
      read_everything();
      nemesis_.check_recovery();
      workload_.add_faults(nemesis_.records());
      test_service();
    }
    history_.flush();
    recording_.status = status();
    collect(loop_.finish());
    add_warnings();
    return std::move(recording_);
  }

 private:
  sim::Time now() const { return world_.now(); }

  // The observer of the history comes first, because the writer replaces its listener.
  checkers::HistoryBuilder& observed_history() const {
    if (options_.on_start) options_.on_start(workload_.history());
    return workload_.history();
  }

  // Faults may have to be healed after the run has ended.
  void turn() {
    is_running_ = is_running_ && loop_.turn();
    if (!is_running_) std::this_thread::sleep_for(Poller::kWaitMax);
    history_.catch_up();
    if (now() < next_housekeeping_) return;
    next_housekeeping_ = now() + 100ms;
    history_.flush();
    reap_killed_clients();
    nemesis_.watch_servers();
    if (options_.on_progress) options_.on_progress(now(), workload_.history().operation_count());
  }

  bool has_workload_ended() const {
    const std::optional<std::int64_t>& most = scenario_.workload.operations_max;
    return most && std::cmp_greater_equal(workload_.operation_count(), *most) &&
           workload_.recovery().open_operations == 0;
  }

  bool is_worth_waiting() const {
    return is_running_ && !StopSignal::is_urgent() && history_.is_written() &&
           !nemesis_.is_server_lost;
  }
  void wait_while(const std::function<bool()>& condition) {
    while (is_worth_waiting() && condition()) turn();
  }

  bool is_worth_working() const {
    return is_worth_waiting() && StopSignal::first() == 0 && nemesis_.failures.empty();
  }
  // Returns false if the workload should end early. The span starts at the real time, because the
  // World stands still while a signal takes effect.
  bool work_for(sim::Duration span, const std::function<bool()>& is_needed = nullptr) {
    const sim::Time end = clients_.poller.now() + span;
    wait_while([&] { return is_worth_working() && now() < end && (!is_needed || is_needed()); });
    return is_worth_working();
  }

  // The scenario's time begins when every client has had a response, or a few clients take much
  // longer than the rest. Open-loop load may not need them all.
  void await_clients() {
    work_for(60s, [this] { return workload_.ok_count() == 0 && !clients_.keep_failing(); });
    if (workload_.ok_count() > 0 && !scenario_.workload.arrivals) {
      work_for(10s, [this] {
        return !std::ranges::all_of(clients_.slots, &RealClients::Slot::has_responded);
      });
    }
    clients_.start_allowance = clients_.slowest_start;
    ready_at_ = now();
  }

  // A backlog of open-loop requests could take arbitrarily long. Other operations time out.
  void work() {
    sim::Duration planned{};
    nemesis_.run([&](sim::Duration span) {
      delays_[planned] = std::chrono::floor<std::chrono::milliseconds>(
          clients_.poller.now().time_since_epoch() - planned);
      planned += span;
      return work_for(span);
    });
    work_for(kDurationMax, [this] { return workload_.operation_count() < system_.min_operations; });
    if (!has_workload_ended()) extend_outage();
    is_working_ = false;
    workload_.stop_new_operations();
    nemesis_.heal_all();
    const bool missed_load =
        scenario_.workload.arrivals && ready_at_ >= sim::Time{scenario_.run_time};
    has_run_as_planned_ = is_worth_working() && !missed_load;
    const sim::Time limit =
        scenario_.workload.arrivals ? now() + longest_recovery(scenario_) : sim::kEndOfTime;
    wait_while([&] { return workload_.recovery().open_operations > 0 && now() < limit; });
  }

  void read_everything() {
    if (scenario_.workload.final_reads == FinalReads::none) return;
    const sim::Time settled = now() + scenario_.recovery_time;
    wait_while([&] { return now() < settled; });
    clients_.rotates = scenario_.workload.final_reads == FinalReads::one;
    if (clients_.rotates) clients_.rotation = clients_.slots.size() - 1;  // c1 comes first
    missing_.start_final_reads(now());
    workload_.start_final_reads([this](const protocols::Operation& read) {
      const std::optional<sim::Duration> pause = missing_.after_final_read(read.key, now());
      if (pause) sim::Node::current()->sleep(*pause);
      return pause.has_value();
    });
    wait_while([this] {
      return workload_.recovery().final_readers > 0 &&
             now() - missing_.last_progress() < longest_recovery(scenario_);
    });
    recording_.lacks_final_reads = workload_.recovery().final_readers > 0;
    if (!recording_.lacks_final_reads) return;
    world_.kernel().stop();
    record_failed_drains();
  }

  // The probes of a failing service go on for half a minute, which is too long after a signal.
  void test_service() {
    run_.end_recovery();
    const sim::Time limit = now() + 2s;
    wait_while([&] { return StopSignal::first() == 0 || now() < limit; });
    has_run_as_planned_ &= !is_running_ || StopSignal::first() == 0;
  }

  // Records an indeterminate drain, as Jepsen does, so that the checker allows remaining elements.
  void record_failed_drains() {
    checkers::HistoryBuilder& history = workload_.history();
    for (const protocols::Operation& read : clients_.programs.encoder->final_reads()) {
      if (read.function != protocols::Function::dequeue) continue;
      const std::int64_t time_ns = now().time_since_epoch().count();
      const checkers::Value process = history.values().string("drain-" + read.key);
      history.invoke(
          {time_ns, process, history.function("drain"), history.values().string(read.key)});
      history.complete(
          {time_ns, process, checkers::Completion::info, {}, "the queue was not drained"});
    }
  }

  void on_success(const protocols::Operation& operation, const protocols::Outcome& outcome) {
    missing_.add(operation, outcome, now());
    nemesis_.on_success(operation, outcome);
    if (is_working_) extend_outage();
    latest_success_ = now();
  }

  void extend_outage() {
    const Outage latest{latest_success_.value_or(now()), now()};
    if (latest.length() > recording_.outage.length()) recording_.outage = latest;
  }

  Status status() const {
    const auto error = [](const std::string& text) { return Error{ExitCode::inconclusive, text}; };
    if (!history_.is_written())
      return Error{ExitCode::output_lost, "cannot write " + options_.file};
    if (world_.failure()) return Error{ExitCode::broken, world_.failure()->full_message()};
    if (nemesis_.is_history_tainted) return error(nemesis_.failures.back());
    if (workload_.ok_count() > 0) return {};
    return error((clients_.is_set_up ? "no operation succeeded" : "cannot set up the workload") +
                 std::string(": is the system up, and does the client work?"));
  }

  void collect(RunResult result) {
    result.faults = nemesis_.records();
    recording_.missing_update = missing_update_reason(scenario_, result.clients);
    const auto missing_service = missing_service_reason(result.clients);
    if (recording_.status.ok()) check_service(result);
    recording_.operations = result.history.operations().size();
    recording_.history.history = std::move(result.history);
    recording_.history.format = "jsonl";
    recording_.history.faults = history_.faults();
    recording_.retried = clients_.retried;
    recording_.signal = StopSignal::first();
    recording_.is_server_lost = nemesis_.is_server_lost;
    if (!nemesis_.is_history_tainted) recording_.fault_failures = nemesis_.failures;
    if (missing_service) recording_.fault_failures.push_back(*missing_service);
    if (has_run_as_planned_) check_overrides(result.choices);
  }

  void check_overrides(const ChoiceResult& choices) {
    for (const sim::BadOverride& bad : choices.bad_overrides) {
      recording_.fault_failures.push_back("the override " + bad.name +
                                          " cannot be read: expected " + bad.expected);
    }
    for (const std::string& name : choices.unused_overrides)
      recording_.fault_failures.push_back("the override " + name + " matched no decision");
  }

  // The time that the clients need to start is no fault of the system.
  void exclude_startup(ClientResult& clients) const {
    clients.ready_at = ready_at_;
    std::vector<LoggedRequest>& requests = clients.request_log.requests;
    std::erase_if(requests, [&](const LoggedRequest& each) { return each.ended <= ready_at_; });
    for (LoggedRequest& each : requests) each.arrived = std::max(each.arrived, ready_at_);
  }

  // The reasons why the run as a whole is inconclusive are left to the rules of a recording.
  void check_service(RunResult& result) {
    Scenario measured = clients_scenario_;
    std::erase_if(measured.checks, [](const Check& check) { return check.is<HistoryCheck>(); });
    if (measured.checks.empty()) return;
    if (!measured.workload.arrivals) {  // The workload went on while the plan stood still.
      measured.run_time = result.clients.recovery.workload_end.time_since_epoch();
      for (Check& check : measured.checks) delay_window(check, delays_);
    }
    exclude_startup(result.clients);
    if (!has_run_as_planned_) result.ended_by = "the recorder";  // The checks become inconclusive.
    check_run(measured, result);
    if (!has_run_as_planned_) result.warnings.clear();  // They would speak of a violation.
    loop_.account_for_stall(result);
    std::erase_if(result.checks, [](const CheckResult& check) { return check.is_about_run; });
    recording_.service_checks = std::move(result.checks);
    for (const protocols::Warning& each : result.warnings) recording_.warnings.push_back(each.text);
  }

  void add_warnings() {
    const auto warn_if = [this](bool holds, const std::string& text) {
      if (holds) recording_.warnings.push_back(text);
    };
    for (const std::string& text : nemesis_.warnings) warn_if(true, text);
    warn_if(!has_check<HistoryCheck>(scenario_),
            "no check examines the history, so lost or stale data does not affect the verdict");
    warn_if(system_.max_retries > 0 && clients_.retried == 0 && recording_.status.ok(),
            "retries had no effect: no operation was indeterminate");
    warn_if(missing_.lost() > 0,
            counted(missing_.lost(), "acknowledged element") + " did not appear within " +
                sim::duration_text(settle_) +
                "; if the system may take longer, raise --settle or clients.settle");
    warn_if(recording_.lacks_final_reads,
            "some keys could not be read at the end: data lost there is not detected");
    const auto& malformed = clients_.programs.malformed_responses;
    for (const auto& [line, count] : malformed)
      warn_if(true, "clients answered " + counted(count, "time") + ": " + line);
    if (!recording_.status.ok() || !malformed.empty())
      recording_.stderr_lines = last_lines(clients_.stderr_file.number());
  }

  const Scenario& scenario_;
  const RecordingOptions& options_;
  RealClients clients_{scenario_};
  const RunningSystem& system_ = clients_.system;
  const sim::Duration settle_ = system_.settle.value_or(kDefaultSettle);
  MissingElements missing_{settle_, scenario_.workload.kind == "set"};
  const Scenario clients_scenario_ = without_faults(scenario_);
  const protocols::ProtocolSpec spec_ = with_clients(scenario_.backend->spec(), clients_);
  const RunOptions run_options_ = untimed_run_options(scenario_);
  OngoingRun run_{clients_scenario_, spec_, run_options_};
  sim::World& world_ = run_.world();
  WorkloadDriver& workload_ = run_.workload();
  RealTimeLoop loop_{run_, [this] { return clients_.poller.now(); },
                     [this] { clients_.poller.wait(world_.kernel()); }};
  HistoryWriter history_{options_.file, observed_history(), options_.on_operation};
  Nemesis nemesis_{{scenario_, world_, clients_, history_, options_.proxies,
                    std::filesystem::path(options_.file).parent_path(), [this] { turn(); },
                    [this] { return has_workload_ended(); }}};
  bool is_running_ = true;
  bool is_working_ = true;
  bool has_run_as_planned_ = false;  // All of `time.run` has passed, and all faults were healed.
  sim::Time ready_at_{};             // the start of `time.run`
  PlanDelays delays_;
  sim::Time next_housekeeping_{};
  std::optional<sim::Time> latest_success_;
  Recording recording_;
};

}  // namespace

Recording record(const Scenario& scenario, const RecordingOptions& options) {
  const StopSignal listening;
  return Recorder(scenario, options).run();
}

}  // namespace ordeal::tools
