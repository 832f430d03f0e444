#include "tools/core/sweep/branch_runner.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <stdexcept>

#include "sim/process/function_coverage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/run/record_encoding.hpp"
#include "tools/core/run/streamed_check.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/forked_task.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

// The exit codes of a branch. With kFailed, its output is the reason.
constexpr int kDiffersEarlier = 90, kFailed = 91;

// Returns the scenario without the parts in which the branches of one trunk may differ.
Scenario trunk_of(Scenario scenario, std::uint64_t seed) {
  scenario.branch.from = trunk_seed(scenario, seed);
  scenario.random_faults.clear();
  std::erase_if(scenario.faults, [&](const sim::PlannedFault& fault) {
    return !scenario.branch.at || *fault.at > sim::Time{*scenario.branch.at};
  });
  scenario.seeds = {};
  return scenario;
}

// Arrivals are scheduled at the start of a run, and a long run is checked while it runs.
std::string identity_of(Scenario trunk) {
  if (!trunk.workload.arrivals && trunk.run_time <= kLongRun) trunk.run_time = {};
  return resolved_text(trunk);
}

bool write_all(const Descriptor& pipe, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(pipe.number(), bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) return false;
    bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(written, 0)));
  }
  return true;
}

std::string read_all(const Descriptor& pipe) {
  std::string bytes;
  std::array<char, 16384> chunk;
  for (ssize_t size = 0; (size = ::read(pipe.number(), chunk.data(), chunk.size())) != 0;) {
    if (size < 0 && errno != EINTR) break;
    bytes.append(chunk.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  }
  return bytes;
}

// Runs without a snapshot have no coverage, so that they also show whether it has had an effect.
struct CoverageScope {
  explicit CoverageScope(bool is_enabled) {
    sim::process::function_coverage().is_enabled = is_enabled;
  }
  ~CoverageScope() { sim::process::function_coverage().is_enabled = false; }
};

}  // namespace

// A run that is stopped at its branch point. The methods throw std::runtime_error on failure.
class BranchRunner::SavedTrunk {
 public:
  SavedTrunk(Scenario scenario, const protocols::ProtocolSpec& spec, const RunOptions& options)
      : scenario_(std::move(scenario)), options_(options) {
    run_.emplace(scenario_, spec, options_);
    watch();
    const bool has_branch_point = run_->advance_to_branch_point();
    Watchdog::watch(nullptr);
    if (!has_branch_point) return;
    snapshot_ = scenario_.backend->take_snapshot(run_->world());
    log_info("took a snapshot of seed ", *scenario_.branch.from, " at ",
             instant_text(run_->world().now()));
  }

  std::optional<RunRecord> run(const Scenario& scenario, std::uint64_t seed,
                               const Summarize& summarize) {
    if (!snapshot_) return std::nullopt;
    if (!std::exchange(are_files_restored_, false)) snapshot_->restore_files();
    std::optional<Pipe> pipe = open_pipe();
    if (!pipe) throw std::runtime_error("no pipe can be created");
    ForkedTask branch([&] {
      try {
        return run_branch(scenario, seed, summarize, pipe->write_end);
      } catch (const std::runtime_error& error) {
        write_all(pipe->write_end, error.what());
        return kFailed;
      }
    });
    pipe->write_end.close();
    const std::string output = read_all(pipe->read_end);
    const ProcessEnd end = branch.wait();
    are_files_restored_ = end.exit_code == kDiffersEarlier;
    if (are_files_restored_) return std::nullopt;
    if (end.exit_code == kFailed) throw std::runtime_error(output);
    std::optional<RunRecord> record = decode_record(output);
    if (!record) throw std::runtime_error("the process of a branch has died");
    has_served = true;
    sim::process::function_coverage().reached.clear();  // Those of the trunk.
    return record;
  }

  bool has_served = false;

 private:
  void watch() { Watchdog::watch(&run_->world(), scenario_.server_traits().stall_seconds_min); }

  int run_branch(const Scenario& scenario, std::uint64_t seed, const Summarize& summarize,
                 const Descriptor& pipe) {
    Watchdog::enter_worker({});
    scenario_.faults = scenario.faults;
    scenario_.random_faults = scenario.random_faults;
    scenario_.run_time = scenario.run_time;
    options_.seed = seed;
    if (!run_->branch()) return kDiffersEarlier;
    snapshot_->restore_processes();
    watch();
    RunResult result = run_->finish();
    Watchdog::watch(nullptr);
    run_.reset();
    RunRecord record = summarize(result);
    for (const std::string& name : sim::process::function_coverage().reached)
      record.coverage[kFunctionsCategory][name] = true;
    return write_all(pipe, encode_record(record)) ? 0 : kFailed;
  }

  Scenario scenario_;
  RunOptions options_;
  std::optional<OngoingRun> run_;
  std::unique_ptr<ProcessSnapshot> snapshot_;  // Null if the run has ended before its branch point.
  bool are_files_restored_ = false;
};

BranchRunner::BranchRunner(bool measures_coverage) : measures_coverage_(measures_coverage) {}
BranchRunner::~BranchRunner() = default;

void BranchRunner::disable() {
  is_disabled_ = true;
  trunk_.reset();
}

std::optional<RunRecord> BranchRunner::run(const Scenario& scenario,
                                           const protocols::ProtocolSpec& spec,
                                           const RunOptions& options, const Summarize& summarize) {
  const bool has_early_trigger =
      scenario.each_fault ||
      !std::ranges::all_of(scenario.faults, [](auto& fault) { return fault.at.has_value(); });
  if (is_disabled_ || !has_trunk(scenario) || has_early_trigger) return std::nullopt;
  // A listed pause may have its breakpoint at any instruction.
  const CoverageScope scope(measures_coverage_ && scenario.thread_pauses.empty());
  try {
    Scenario trunk = trunk_of(scenario, options.seed);
    if (std::string text = identity_of(trunk); text != trunk_text_) {
      trunk_text_ = std::move(text);
      trunk_.reset();
      obstacle_.clear();
      trunk_ = std::make_unique<SavedTrunk>(std::move(trunk), spec, options);
    }
    return trunk_ ? trunk_->run(scenario, options.seed, summarize) : std::nullopt;
  } catch (const std::runtime_error& error) {
    log_info("seed ", options.seed, " runs without a snapshot: ", error.what());
    obstacle_ = error.what();
    if (trunk_ && trunk_->has_served) trunk_text_.clear();  // A new snapshot may serve more seeds.
    trunk_.reset();
    return std::nullopt;
  }
}

}  // namespace ordeal::tools
