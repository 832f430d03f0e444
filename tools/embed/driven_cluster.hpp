#pragma once
// Embeds a simulated, checked cluster in another program, which runs it repeatedly and supplies the
// random choices as bytes. This class implements ordeal.h, which documents the meaning of the
// bytes. C++ programs with their own protocols can use it directly:
//
//   static ordeal::tools::DrivenCluster cluster("scenarios/crashes.yaml", {mailbox_spec()});
//   if (cluster.run(bytes) == ordeal::tools::RunVerdict::violation) {
//     if (!cluster.save("found.yaml").ok()) std::cerr << "the failure was not saved\n";
//   }

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/core/stack_pool.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

class DrivenCluster {
 public:
  /// Loads the scenario. If that fails, every run returns `broken` and `text()` gives the reason.
  DrivenCluster(const std::string& scenario, std::vector<protocols::ProtocolSpec> specs);
  DrivenCluster(const DrivenCluster&) = delete;
  DrivenCluster& operator=(const DrivenCluster&) = delete;

  /// Executes one run and returns its verdict. The first eight bytes are the seed, and each further
  /// byte determines one random decision.
  RunVerdict run(std::span<const std::uint8_t> bytes);
  /// Returns the result of the last run, or nullopt before the first run.
  const std::optional<RunResult>& result() const { return result_; }
  /// Returns the report of the last run, or the scenario's load errors.
  std::string text() const;
  /// Writes a scenario file that reproduces the last run.
  Status save(const std::string& file);
  /// Enables coverage counters; see `ordeal_count()`. `counters` must outlive this object.
  void set_coverage_counters(std::span<std::uint8_t> counters) { counters_ = counters; }

 private:
  RunOptions options();

  const std::vector<protocols::ProtocolSpec> specs_;
  std::string problem_;  // errors from loading the scenario
  std::optional<Scenario> scenario_;
  const protocols::ProtocolSpec* spec_ = nullptr;
  std::optional<sim::StackPool> stacks_;
  std::vector<std::uint8_t> bytes_;  // input of the last run
  std::optional<RunResult> result_;
  std::int64_t wall_ns_ = 0;
  std::span<std::uint8_t> counters_;
};

}  // namespace ordeal::tools
