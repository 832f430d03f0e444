#pragma once
// Reduces a failed run to the few events that explain the failure. The selection is a heuristic
// that knows no protocol. It uses the checker's witness, the faults, role changes, the causes of
// trace events, and the state that nodes publish through `ProtocolSpec::diagrams.watch_states`.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/html/space_time.hpp"
#include "tools/analysis/shrink/disk_losses.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// The number of operations that are shown beside those of the witness.
inline constexpr std::size_t kOtherOperationsMax = 5;

/// A failed run and its events. The referenced objects are borrowed.
struct FailedRun {
  const Scenario& scenario;
  const RunResult& result;
  const RunRecord& record;
  const SpaceTime& space_time;
  const DiskLosses* losses = nullptr;
  bool is_shrunk = false;
};

/// One row of a sequence diagram.
struct SequenceRow {
  enum class Kind : std::uint8_t { message, operation, role, state, event, fault, heal, violation };
  Kind kind = Kind::message;
  sim::Time time = {};
  sim::NodeId from = sim::kNoNode;  ///< `kNoNode` if the row concerns the whole cluster.
  sim::NodeId to = sim::kNoNode;    ///< `kNoNode` unless the row is an arrow.
  std::string label = {};
  bool is_lost = false;
  bool is_culprit = false;  ///< The row is the response that the checker found impossible.
  /// If not 0, identifies an operation or fault, and is shared by the rows that begin and end it.
  std::size_t interval = 0;
  std::vector<sim::NodeId> interval_lanes = {};  ///< The client or victims; only in the first row.
  std::size_t step = 0;                          ///< 1-based number of its step, or 0.
  std::string tooltip = {};                      ///< The label before it was abbreviated, or empty.
};

/// The role and the most recently changed state of a node at the time of the failure.
struct NodeSnapshot {
  std::string name, role;
  std::vector<StateLine> lines;
};

/// A transaction of a dependency cycle, with the edge to the next transaction.
struct CycleMember {
  std::string name, operations;  ///< E.g. "T1" and "r x → 1, w y 2".
  std::string edge;              ///< E.g. "rw x".
};

struct Explanation {
  std::string title;
  std::vector<sim::NodeId> lanes;       ///< Only the lanes that the rows use, clients first.
  std::vector<std::string> lane_names;  ///< Parallel to `lanes`.
  std::vector<SequenceRow> rows;        ///< In time order. The last row is the failure.
  std::vector<std::string> steps;       ///< At most six sentences, in the order of their rows.
  std::vector<NodeSnapshot> snapshots;
  std::vector<CycleMember> cycle;  ///< Empty unless the failure is a dependency cycle.
  /// The stack, output, differing states or waits that show the failure.
  std::vector<protocols::Diagnostic> diagnostics;
  bool lacks_tshark = false;  ///< See PacketLabels.
  std::size_t messages_omitted = 0, faults_omitted = 0;
};

/// Returns true if the run ended in a violation or a crash, and its events were recorded.
bool is_explainable(const FailedRun& run);

/// Returns the explanation, whose size does not depend on the length of the run.
/// REQUIRES: `is_explainable(run)`.
Explanation explanation_of(const FailedRun& run);

/// Returns the last messages before the focus point of any run, for readers without JavaScript. It
/// has no rows if there are no messages. The first `nodes` of `names` are not clients.
Explanation last_messages(const SpaceTime& space_time, const std::vector<std::string>& names,
                          std::size_t nodes);

}  // namespace ordeal::tools
