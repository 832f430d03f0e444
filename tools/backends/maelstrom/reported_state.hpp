#pragma once
// Holds the state that an external program reports about itself. A report is a message to
// "observer" that contains the keys whose values have changed:
//   {"dest": "observer", "body": {"type": "state", "role": "leader", "term": 3}}
// See docs/how_to/external_programs.md.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

struct ReportedEntry {
  std::uint64_t term = 0;
  std::string command;  ///< JSON with sorted keys.

  bool operator==(const ReportedEntry&) const = default;
};

/// The sum of the reports of one process. Log indexes start at 1.
struct ReportedState {
  std::uint64_t reports = 0;
  std::set<std::string> keys;  ///< All keys that have been reported.
  std::string role;            ///< In lower case.
  std::string vote;            ///< Empty if there is none.
  std::string group;
  std::uint64_t term = 0;
  std::uint64_t commit = 0;
  std::uint64_t snapshot_index = 0;  ///< The index before the first entry of `log`.
  std::vector<ReportedEntry> log;
  std::map<std::string, std::string> others;  ///< The text of the values of all other keys.
  /// The first index that the latest report added, replaced or removed; otherwise last_index() + 1.
  std::uint64_t first_changed = 1;
  bool was_truncated = false;  ///< Whether the latest report replaced or removed an entry.

  std::uint64_t last_index() const { return snapshot_index + log.size(); }
  /// Returns null if the log does not reach `index` or a snapshot has replaced it.
  const ReportedEntry* entry(std::uint64_t index) const;

  /// Applies the body of a report and returns a description of the changes.
  /// Throws std::invalid_argument, with a message for the user, if a key has an invalid value.
  std::string apply(const Json& body);
  /// Returns the state for diagrams, without the role and the term.
  std::vector<protocols::StateRow> rows() const;
};

/// The state of each node that has reported one. It remains while the node is down.
using ReportedStates = std::map<sim::NodeId, ReportedState>;

}  // namespace ordeal::tools
