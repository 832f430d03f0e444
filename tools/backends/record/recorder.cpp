#include "tools/backends/record/recorder.hpp"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <thread>
#include <utility>

#include "tools/backends/record/client_pool.hpp"
#include "tools/backends/record/growing_file.hpp"
#include "tools/backends/record/operation_source.hpp"
#include "tools/backends/record/program_client.hpp"
#include "tools/backends/record/stderr_capture.hpp"
#include "tools/core/support/stop_signal.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kServeInterval =
    std::chrono::milliseconds(100);                            // between housekeeping passes
constexpr sim::Duration kBeginMax = std::chrono::seconds(60);  // timeout for the first success
// further wait for the other clients
constexpr sim::Duration kOthersMax = std::chrono::seconds(10);
constexpr sim::Duration kFinalReadTimeout = std::chrono::seconds(30);  // without any progress
// A shorter latency during a fault may be the noise of a busy machine.
constexpr sim::Duration kNoticeableDelay = std::chrono::milliseconds(100);

// The suffix of all keys of a recording: the time in milliseconds and our process id, in base 36.
// Neither an earlier recording nor a concurrent one has the same keys.
std::string new_key_suffix() {
  constexpr std::uint64_t kProcessIds = 1 << 22;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto now_ms = static_cast<std::uint64_t>(now / std::chrono::milliseconds(1));
  std::string key_suffix;
  for (auto rest = now_ms * kProcessIds + static_cast<std::uint64_t>(::getpid()); rest > 0;
       rest /= 36) {
    key_suffix += "0123456789abcdefghijklmnopqrstuvwxyz"[rest % 36];
  }
  std::ranges::reverse(key_suffix);
  return '_' + key_suffix;
}

class Recorder {
 public:
  explicit Recorder(const RecordingPlan& plan)
      : plan_(plan),
        generator_(find_workload(plan.workload.kind)->make(plan.workload, plan.clients)),
        key_suffix_(new_key_suffix()),
        history_(plan.file, *generator_, key_suffix_),
        reading_(plan.file, plan.watch),
        work_(*generator_, plan.workload, plan.clients, plan.seed),
        clients_(plan.command.empty()
                     ? driver_client_factory(plan.stores, key_suffix_, stderr_capture_.file())
                     : program_client_factory(plan.command, plan.retries > 0,
                                              stderr_capture_.file(), malformed_responses_),
                 plan.clients, plan.client_timeout, plan.retries, history_) {
    if (!plan.fault) return;
    fault_.emplace(*plan.fault, history_, std::filesystem::path(plan.file).parent_path());
  }
  Recorder(const Recorder&) = delete;
  Recorder& operator=(const Recorder&) = delete;
  ~Recorder() {
    if (!fault_) return;
    for (fault_->cancel(); !fault_->is_over();) {  // after an exception
      fault_->advance(clients_.now_ns(), "");
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }

  Recording run() {
    recording_.status = begin();
    if (recording_.status.ok()) {
      do_work();
      recording_.outage = clients_.longest_outage();
      drain_pending();
      read_everything();
      if (fault_) report_fault();
    }
    history_.flush();
    if (!history_.is_written())
      recording_.status = Error{ExitCode::inconclusive, "cannot write " + plan_.file};
    recording_.history = reading_.finish();
    recording_.operations = history_.operation_count();
    recording_.retried = clients_.retried_count();
    recording_.signal = StopSignal::first();
    recording_.malformed_responses = malformed_responses_.lines();
    recording_.stderr_lines = stderr_capture_.latest();
    return std::move(recording_);
  }

 private:
  void turn(OperationSource* operation_source, sim::Duration most = kServeInterval) {
    clients_.serve(operation_source,
                   fault_ ? fault_->time_to_next_step(clients_.now_ns(), most) : most);
    if (fault_) fault_->advance(clients_.now_ns(), clients_.latest_writer());
    history_.flush();
    if (plan_.on_progress) plan_.on_progress(clients_.now_ns(), history_.operation_count());
  }

  bool is_worth_waiting() const {
    return !StopSignal::is_urgent() && history_.is_written() &&
           !(fault_ && fault_->is_server_lost());
  }

  bool should_continue() const {
    return StopSignal::first() == 0 && clients_.status().ok() && is_worth_waiting();
  }

  Status set_up() {
    Setup setup(*generator_, plan_.clients);
    while (should_continue() && (!setup.is_over() || clients_.is_any_client_busy())) turn(&setup);
    ORDEAL_TRY(clients_.status());
    if (setup.has_succeeded() && should_continue()) return {};
    return Error{ExitCode::inconclusive,
                 "cannot set up the workload: is the system up, and does the client work?"};
  }

  // Sets up the workload. Then works until every client has had a response, or a few clients take
  // much longer than the rest.
  Status begin() {
    ORDEAL_TRY(set_up());
    std::int64_t end = clients_.now_ns() + kBeginMax.count();
    while (should_continue() &&
           (clients_.responded_count() < plan_.clients || clients_.ok_count() == 0) &&
           clients_.now_ns() < end && !clients_.has_only_failed()) {
      const bool is_first = clients_.ok_count() == 0;
      turn(&work_);
      if (is_first && clients_.ok_count() > 0) end = clients_.now_ns() + kOthersMax.count();
    }
    clients_.calibrate_startup_time();
    if (!should_continue() || clients_.ok_count() > 0) return clients_.status();
    return Error{ExitCode::inconclusive,
                 "no operation succeeded: is the system up, and does the client work?"};
  }

  void do_work() {
    if (fault_) {
      fault_->schedule(clients_.now_ns());
      while (should_continue() && !fault_->has_begun()) turn(&work_);
      before_fault_ = clients_.take_disturbance();
      while (should_continue() && !fault_->is_over()) turn(&work_);
      ok_before_recovery_ = clients_.ok_count();
    }
    const std::int64_t end = clients_.now_ns() + plan_.length.count();
    while (should_continue() && clients_.now_ns() < end) {
      turn(&work_, std::min(kServeInterval, sim::Duration(end - clients_.now_ns())));
    }
    while (should_continue() && history_.operation_count() < plan_.min_operations) turn(&work_);
  }

  // Heals the fault if the work ended early, and waits for the operations in progress.
  void drain_pending() {
    work_.stop();
    if (fault_) fault_->cancel();
    while (fault_ && !fault_->is_over()) turn(&work_);
    while (clients_.is_any_client_busy() && is_worth_waiting()) turn(&work_);
    since_fault_ = clients_.take_disturbance();
    clients_.restart_all();
  }

  void read_everything() {
    if (generator_->final_reads().empty()) return;
    const std::int64_t quiet_until = clients_.now_ns() + plan_.quiet_period.count();
    while (clients_.now_ns() < quiet_until && is_worth_waiting()) turn(nullptr);
    FinalReadSource reads(*generator_, work_.take_expected(), plan_.clients, plan_.settle,
                          plan_.marks_final_reads, clients_.now_ns());
    while (!reads.unfinished().empty() && is_worth_waiting() &&
           clients_.now_ns() - reads.last_progress_ns() < kFinalReadTimeout.count()) {
      turn(&reads);
    }
    clients_.restart_all();
    recording_.missing = reads.missing();
    for (const protocols::Operation& read : reads.unfinished()) {
      ++recording_.unread;
      if (read.function != protocols::Function::dequeue) continue;
      // As in Jepsen, an indeterminate drain tells the checker that elements may remain.
      clients_.record_in_doubt(
          {.function = protocols::Function::other, .key = read.key, .name = "drain"},
          "the queue was not drained");
    }
  }

  void report_fault() {
    recording_.fault_failures = fault_->failures();
    recording_.is_server_lost = fault_->is_server_lost();
    if (fault_->is_history_tainted()) {
      recording_.status = Error{ExitCode::inconclusive, recording_.fault_failures.back()};
      recording_.fault_failures.clear();
    }
    if (!fault_->failures().empty() || StopSignal::first() != 0) return;
    // A built-in fault is known to have acted. For a command, the clients are the only witnesses.
    const bool is_command = plan_.fault->server == nullptr;
    const std::int64_t slow_ns =
        std::min(std::max(2 * before_fault_.slowest_ns, is_command ? kNoticeableDelay.count() : 0),
                 plan_.fault->hold.value_or(plan_.length).count() / 2);
    if (since_fault_.unserved == 0 && since_fault_.slowest_ns <= slow_ns) {
      (is_command ? recording_.fault_failures : recording_.warnings)
          .emplace_back(
              "no operation failed or was delayed by the fault: check that it affects this system");
    }
    if (plan_.fault->hold && clients_.ok_count() == ok_before_recovery_)
      recording_.fault_failures.emplace_back("no operation succeeded after the fault was healed");
  }

  const RecordingPlan& plan_;
  std::unique_ptr<Generator> generator_;
  std::string key_suffix_;
  LiveHistory history_;
  GrowingFile reading_;
  StderrCapture stderr_capture_;
  MalformedResponses malformed_responses_;
  WorkloadSource work_;
  ClientPool clients_;
  std::optional<FaultInjector> fault_;
  Disturbance before_fault_, since_fault_;
  std::uint64_t ok_before_recovery_ = 0;
  Recording recording_;
};

}  // namespace

Recording record(const RecordingPlan& plan) {
  const StopSignal listening;
  return Recorder(plan).run();
}

}  // namespace ordeal::tools
