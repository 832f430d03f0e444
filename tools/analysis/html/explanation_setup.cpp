// Finds the causes that are neither faults nor messages: wrong clocks, commands and lost writes.

#include <cstdlib>
#include <map>

#include "sim/faults/fault_text.hpp"
#include "tools/analysis/html/explanation_candidates.hpp"
#include "tools/analysis/html/failed_run_events.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

class SetupSearch : FailedRunEvents {
 public:
  SetupSearch(const FailedRun& run, std::size_t rank) : FailedRunEvents(run), rank_(rank) {}

  // Adds one row for the clocks that are wrong from the start.
  void add_clocks(std::vector<RowCandidate>& rows) const {
    std::string clocks;
    for (const Scenario::ClockSetting& clock : run_.scenario.clocks) {
      std::string error;
      if (clock.wall_offset != sim::Duration{}) {
        error = sim::duration_text(sim::rounded_for_reports(std::chrono::abs(clock.wall_offset))) +
                (clock.wall_offset < sim::Duration{} ? " behind" : " ahead");
      }
      if (clock.drift_ppm != 0) {
        error += (error.empty() ? "" : " and ") + std::to_string(std::abs(clock.drift_ppm)) +
                 (clock.drift_ppm < 0 ? " ppm slow" : " ppm fast");
      }
      if (!error.empty()) clocks += (clocks.empty() ? "" : ", ") + clock.node + " is " + error;
    }
    if (clocks.empty()) return;
    clocks = shortened(clocks, 140);
    rows.push_back({{.kind = Kind::fault, .time = {}, .label = "clocks: " + clocks},
                    0,
                    rank_,
                    "Clocks: " + clocks + '.'});
  }

  // Adds the operator's commands, the latest first.
  void add_commands(std::vector<RowCandidate>& rows) const {
    std::map<std::string, std::string> commands;  // By the label of the step's event.
    for (std::size_t i = 0; i < run_.scenario.steps.size(); ++i) {
      const Step& step = run_.scenario.steps[i];
      if (step.kind != StepKind::operate) continue;
      std::string command = step.command.name;
      for (const auto& [key, value] : step.command.args) command += ", " + key + ": " + value;
      commands["step " + std::to_string(i + 1) + ' ' + step_text(step)] = command;
    }
    std::size_t later = 0;
    for (std::size_t i = end_ + 1; i-- > 0;) {
      const auto command = commands.find(event(i).kind == Event::step ? event(i).label : "");
      if (command == commands.end()) continue;
      const sim::Time time = event(i).time;
      rows.push_back({{.kind = Kind::fault, .time = time, .label = "operator: " + command->second},
                      i,
                      rank_ + later++,
                      "The operator's command at " + seconds(time) + ": " + command->second + '.'});
    }
  }

 private:
  const std::size_t rank_;
};

}  // namespace

std::vector<RowCandidate> clock_and_command_rows(const FailedRun& run, std::size_t rank) {
  const SetupSearch search(run, rank);
  std::vector<RowCandidate> rows;
  search.add_clocks(rows);
  search.add_commands(rows);
  return rows;
}

std::vector<RowCandidate> disk_loss_rows(const FailedRun& run, std::size_t rank) {
  if (run.losses == nullptr) return {};
  const bool is_needed = run.losses->is_minimal;
  const std::vector<LossSummary> all = loss_summaries(*run.losses);
  const std::size_t shown = std::min<std::size_t>(all.size(), is_needed ? 3 : 1);
  std::vector<RowCandidate> rows;
  for (const auto& [first, loss, missing_sync] : std::span(all).last(shown)) {
    const bool has_more = rows.empty() && shown < all.size();
    const std::string label =
        loss + (has_more ? " (and " + counted(all.size() - shown, "earlier change") + ')' : "");
    rows.push_back(
        {{.kind = SequenceRow::Kind::fault, .time = first.cut_at, .label = label},
         run.space_time.position_of(first.event).value_or(0),
         rank,
         label + ": " + missing_sync +
             (is_needed ? ". This loss leads to the failure." : ". This may not matter.")});
  }
  return rows;
}

}  // namespace ordeal::tools
