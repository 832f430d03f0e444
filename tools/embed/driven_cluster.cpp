#include "tools/embed/driven_cluster.hpp"

#include <algorithm>
#include <chrono>
#include <exception>
#include <utility>

#include "tools/core/report/run_report.hpp"
#include "tools/core/scenario/brief.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/embed/event_coverage.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kSeedBytes = 8;

std::uint64_t seed_of(std::span<const std::uint8_t> bytes) {
  std::uint64_t seed = 0;
  for (std::size_t i = 0; i < std::min(bytes.size(), kSeedBytes); ++i) {
    seed |= static_cast<std::uint64_t>(bytes[i]) << (8 * i);
  }
  return seed;
}

}  // namespace

DrivenCluster::DrivenCluster(const std::string& scenario,
                             std::vector<protocols::ProtocolSpec> specs)
    : specs_(std::move(specs)) {
  LoadedScenario loaded = load_scenario(scenario, specs_, {}, process_environment().shared);
  if (!loaded.scenario) {
    for (const Diagnostic& diagnostic : loaded.diagnostics) problem_ += render(diagnostic, false);
    return;
  }
  scenario_ = std::move(loaded.scenario);
  spec_ = protocols::find_protocol(specs_, scenario_->protocol);
  stacks_.emplace(scenario_->stack_size);
}

RunOptions DrivenCluster::options() {
  RunOptions options;
  options.seed = seed_of(bytes_);
  options.input_bytes = std::span(bytes_).subspan(std::min(bytes_.size(), kSeedBytes));
  options.stacks = &*stacks_;
  return options;
}

RunVerdict DrivenCluster::run(std::span<const std::uint8_t> bytes) {
  if (!scenario_) return RunVerdict::broken;
  const auto begin = std::chrono::steady_clock::now();
  bytes_.assign(bytes.begin(), bytes.end());
  RunOptions with_counters = options();
  with_counters.on_world = [this](sim::World* world) {
    if (world != nullptr) count_event_pairs(*world, counters_);
  };
  result_ = run_scenario(*scenario_, *spec_, with_counters);
  wall_ns_ = (std::chrono::steady_clock::now() - begin) / std::chrono::nanoseconds(1);
  return result_->verdict;
}

std::string DrivenCluster::text() const {
  if (!result_) return problem_;
  RunRecord record = record_of(*scenario_, *result_);
  record.wall_ns = wall_ns_;
  return run_report({Style{}, *scenario_, *result_, record, {}, {}, ""});
}

Status DrivenCluster::save(const std::string& file) {
  if (!result_) return Error{ExitCode::usage, problem_.empty() ? "there was no run yet" : problem_};
  RunOptions listing = options();
  listing.list_decisions = true;
  listing.part = RunPart::trace;
  const RunResult listed = run_scenario(*scenario_, *spec_, listing);
  sim::Overrides answered;
  for (const sim::DecisionRecord& decision : listed.choices.decisions) {
    if (decision.overridden) answered.emplace(decision.name, decision.value);
  }
  return write_file_atomically(
      file, brief_text(single_run_scenario(*scenario_, listing.seed, answered), *spec_));
}

}  // namespace ordeal::tools
