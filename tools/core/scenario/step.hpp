#pragma once
// Defines the steps of a scenario's script. Steps run in order, each as soon as the previous one
// completes. The table in step.cpp describes what each kind of step does and when it completes.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "protocols/api/operation.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/core/time.hpp"
#include "sim/faults/plan.hpp"

namespace ordeal::tools {

/// A 1-based location in a file. Line 0 means no location.
struct SourceLocation {
  std::string file;
  int line = 0;
  int column = 0;

  /// Returns "FILE:LINE:COLUMN".
  std::string text() const;
};

/// The result that an operation must have for the script to continue.
struct ExpectedResult {
  bool is_any = false;
  protocols::OutcomeType type = protocols::OutcomeType::ok;
  std::optional<std::string> value;  ///< for ok: "2", "nil", "[1, 2]"; unset matches any
  std::optional<std::string> error;  ///< for fail or info; unset matches any
};

/// A message pattern in a script.
struct MessageSelector {
  std::string type;  ///< a message type such as "Keep", or "all"
  std::string from;  ///< empty matches any node
  std::string to;
};

/// The kinds other than `fault` are in the order of step_table().
enum class StepKind : std::uint8_t {
  perform,  ///< starts an operation and waits for its result
  begin,    ///< starts an operation without waiting
  await,    ///< waits for an operation or command started earlier
  deliver,  ///< releases a held message
  until,    ///< waits for an event
  wait,     ///< waits for a duration
  end,      ///< heals a fault
  operate,  ///< runs an operator command
  fault,    ///< injects a fault of any registered kind
};

/// The event that an `until` step waits for.
enum class UntilKind : std::uint8_t { sent, held, delivered, failpoint, role };

/// One script step. `kind` determines which fields are used.
struct Step {
  StepKind kind = StepKind::wait;
  SourceLocation location;
  std::optional<sim::Time> at;  ///< `perform`, `begin`: earliest start time
  std::string client;           ///< `perform`, `begin`, `await`; `await` also accepts "operator"
  protocols::Operation operation;
  ExpectedResult result;
  UntilKind until = UntilKind::held;
  MessageSelector message;   ///< `deliver`, and `until` on messages
  std::string name;          ///< a failpoint, role or fault id
  std::string node;          ///< for a failpoint or role; empty for any node
  std::uint64_t nth = 1;     ///< 1-based occurrence; 0 for all
  sim::Duration duration{};  ///< `wait` only
  sim::PlannedFault fault;   ///< has no start time
  protocols::Command command;
  bool is_awaited = true;  ///< commands only

  /// Set by cache_step_text(): the text, and a hash of the fields that it was made from.
  std::string cached_text = {};
  std::uint64_t cached_fields_hash = 0;
};

/// The default client of a step, and the name of the node that runs operator commands.
inline constexpr std::string_view kFirstClient = "c1";
inline constexpr std::string_view kOperator = "operator";

/// The documentation of one kind of step: keyword, description and example.
struct StepSpec {
  std::string_view keyword;
  std::string_view about;
  std::string_view example;
};

/// Returns all step keywords except the fault kinds.
std::span<const StepSpec> step_table();

/// Formats `operation` as the value of `perform` or `begin`.
std::string script_operation_text(const protocols::Operation& operation);

/// Formats `step` as YAML with all defaults explicit, e.g. "{begin: write x = 2, client: c1}".
/// Parsing the text yields an equal step.
std::string step_text(const Step& step);
/// Like step_text(), without the braces.
std::string step_keys_text(const Step& step);

/// Stores the text in `step`, because making it takes up to 7% of a run with a long script.
/// step_text() uses the stored text until a field changes.
void cache_step_text(Step& step);

/// Returns the text of `step` that enters the trace digest. It differs from step_text() in naming
/// a fault's duration as version 0.2 did, so that the digests of that version remain valid.
std::string hashed_step_text(const Step& step);

/// Formats a result for comparison with the expected one. An empty list is the same as nil, and a
/// list of one element that is not a list is the same as that element.
std::string comparable_text(const protocols::Value& value);

/// Formats the result of a successful operation in script syntax: "2", "nil", "[1, 2]".
std::string observed_value_text(const protocols::Operation& operation,
                                const protocols::Outcome& outcome);

/// Returns true if `outcome` matches the expected result `expected`.
bool matches_expected(const ExpectedResult& expected, const protocols::Operation& operation,
                      const protocols::Outcome& outcome);

/// Formats an expected result: "ok", "1", "{fail: no majority}".
std::string result_text(const ExpectedResult& result);

}  // namespace ordeal::tools
