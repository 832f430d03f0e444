// Writes a log for ShiViz (bestchai.bitbucket.io/shiviz). Each event takes two lines: a
// description, then the host and its vector clock.
//   0.021 s deliver Query{key: "x"} from c4
//   n3 {"n3":2,"c4":3}
//
// The first line of the file is the regular expression with which ShiViz parses an uploaded log.
// The second line, the delimiter between executions, is empty. ShiViz's default expression, used
// when a log is pasted, parses the same events but leaves the time in their text. No description
// may start with a word followed by a brace, or the default expression would take it for a clock.

#include <nlohmann/json.hpp>
#include <string>

#include "tools/analysis/export/causality.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kExpression =
    R"((?<time>\S* s) (?<event>.*)\n(?<host>\S*) (?<clock>{.*}))";

// Returns true for events that go into the log. Events that only propagate causality are omitted:
// they would obscure the others, and ShiViz draws slowly.
bool is_in_log(const sim::TraceEvent& event) {
  using enum sim::EventKind;
  switch (event.kind) {
    case start:
    case crash:
    case pause:
    case resume:
    case send:
    case deliver:
    case emit:
    case role:
      return event.node != sim::kNoNode;
    default:
      return false;
  }
}

std::string description_of(const sim::TraceEvent& event, sim::NodeNames names) {
  std::string words(sim::kind_text(event.kind));
  if (!event.label.empty()) words += ' ' + event.label;
  if (event.payload) words += ' ' + event.payload.text(names);
  if (event.kind == sim::EventKind::role) words += ' ' + std::to_string(event.detail);
  if (event.kind == sim::EventKind::send) words += " to " + names.of(event.peer);
  if (event.kind == sim::EventKind::deliver) words += " from " + names.of(event.peer);
  for (char& c : words) {
    if (c == '\n' || c == '\r') c = ' ';
  }
  return words;
}

std::string clock_of(const std::vector<std::uint32_t>& clock, sim::NodeNames names) {
  Json json = Json::object();
  for (std::uint32_t process = 0; process < clock.size(); ++process) {
    if (clock[process] > 0) json[names.of(sim::NodeId{process})] = clock[process];
  }
  return compact_json(json);
}

}  // namespace

void write_shiviz(const ExportedRun& run, std::ostream& output) {
  output << kExpression << "\n\n";
  LogicalClocks clocks(run.result.node_names.size());
  run.replay_events([&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    const bool counts = is_in_log(event);
    const LogicalClocks::Timestamp* known = clocks.pass(index, event, counts);
    if (!counts) return;
    output << sim::seconds_text(event.time.time_since_epoch()) << ' '
           << description_of(event, names) << '\n'
           << names.of(event.node) << ' ' << clock_of(known->clock, names) << '\n';
  });
}

}  // namespace ordeal::tools
