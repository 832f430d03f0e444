#pragma once
// Runs an external program under the tracer (sim/process/host.hpp). Its threads, timers, clocks,
// random numbers and files are simulated, so a run is repeatable and all faults of the node apply.

#include <cstdint>
#include <optional>
#include <string>

#include "sim/process/host.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"
#include "tools/backends/supervisor/supervisor.hpp"

namespace ordeal::tools {

class TracedProgram final : public ExecProgram {
 public:
  TracedProgram(sim::Node& node, const ExecOptions& options);

 private:
  void launch() override;
  void write_line(std::string line) override;
  void fail_busy();
  void watch_init() override;
  void on_initialised() override { supervisor_.set_ready(); }
  std::string_view partial_line() const override { return output_; }
  std::optional<std::string> close_input() override;

  void on_output(std::string_view bytes);
  void on_log(std::string_view bytes);
  void on_failure(const ProcessFailure& failure);
  void watch_input();

  Supervisor supervisor_;
  sim::process::Host* host_ = nullptr;
  sim::process::JobId job_ = 0;
  std::string output_;    // not yet handled
  std::string log_line_;  // not yet emitted
  std::uint64_t bytes_written_ = 0;
  bool is_input_closed_ = false;
};

}  // namespace ordeal::tools
