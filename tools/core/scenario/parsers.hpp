#pragma once
// Declares the scenario loader's internal parsers, one for each section of the file, and their
// shared state. A parser reports errors to the document and continues, so that one pass finds all
// errors in a file. Parsers that return a value return nullopt, null or false on error.

#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/faults/fault_spec.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/topology.hpp"

namespace ordeal::tools {

/// The workload whose operations are the request classes of a graph of services.
inline constexpr const char* kRequestWorkload = "requests";

/// The state shared by the parsers while one scenario is loaded.
struct ParseContext {
  Document& document;
  const protocols::ProtocolCatalog& specs;
  Scenario& scenario;
  std::shared_ptr<NodeBackend> backend;           ///< the same object as `scenario.backend`
  const protocols::ProtocolSpec* spec = nullptr;  ///< null until the protocol is known
  bool nodes_are_known = false;                   ///< if false, node names cannot be validated
  bool has_explicit_workload = false;
  std::map<std::string, std::vector<std::string>> groups = {};  ///< the nodes of each node group

  /// Returns the names of the client nodes.
  std::vector<std::string> client_names() const;
  /// Formats the node names for messages: "n1..n5" or "a, b, c".
  std::string nodes_text() const;
};

// cluster.cpp
/// Parses the name of a protocol, and selects that protocol.
void read_protocol(ParseContext& context, const Value& value);
/// Parses a list of names for new nodes. `kind` is accepted even if it is reserved.
std::optional<std::vector<std::string>> read_node_ids(ParseContext& context, const Value& value,
                                                      const std::string& kind = "");
void read_clocks(ParseContext& context, const Value& value);
/// Parses the name of a software version declared in the scenario.
std::optional<std::string> read_version_name(ParseContext& context, const Value& value);

/// Returns true if `name` is that of a client or a fault target, so that no node may have it.
bool is_reserved_node_name(const std::string& name);

// protocol_groups.cpp
/// Returns true if `nodes` is a list of groups that run a protocol.
bool has_protocol_groups(const Value& nodes);
/// Parses the groups, without the keys that program_of() returns.
/// REQUIRES: has_protocol_groups(value).
void read_protocol_groups(ParseContext& context, const Value& value);
/// Returns a map with the `variant`, `settings` and `versions` of `nodes`, in either form.
Value program_of(const Value& nodes);
/// Adds the protocol's default groups, and validates the names and sizes of all groups. Reports
/// errors at the group's entry in `group_locations`, or else at `location`.
/// REQUIRES: the protocol is known.
void complete_groups(ParseContext& context, const YamlLocation& location,
                     const std::map<std::string, YamlLocation>& group_locations = {});

// failure_domains.cpp
/// Assigns the machines of each of `groups` to the `zones` and `racks` in `fields`, round-robin.
void read_placements(ParseContext& context, const Fields& fields,
                     const std::vector<std::vector<std::string>>& groups);
/// Returns true if a node is in a domain of this kind. Otherwise reports an error.
bool require_domains(ParseContext& context, const DomainSpec& domain, const YamlLocation& location);
/// Parses the name in a target such as {zone: a} or {rack: any}.
std::optional<sim::Target> read_domain_target(ParseContext& context, const Value& value,
                                              const DomainSpec& domain);
/// Parses {zone: a} or {rack: r1}. Returns its nodes and, if `allow_client` is true, its clients.
std::optional<std::vector<std::string>> read_domain_machines(ParseContext& context,
                                                             const Value& value, bool allow_client);
/// Parses `network.between_zones`.
void read_zone_latencies(ParseContext& context, const Value& value);

// key_distribution.cpp
void read_key_distribution(ParseContext& context, const Value& value);
/// Reports an error if the `distribution` in the section `workload_value` has no effect.
/// REQUIRES: `steps` has been parsed.
void check_key_distribution(ParseContext& context, const Value& workload_value);

// settings.cpp
/// Adds the settings in the map `value` to `settings`. A list of values is also stored in `drawn`;
/// lists are an error if `drawn` is null.
/// REQUIRES: the protocol is known.
void read_settings(ParseContext& context, const Value& value, protocols::Settings& settings,
                   RandomizedSettings* drawn);
/// Validates the scenario's settings, overlaid with `own`, for every combination of randomly chosen
/// values. Reports an error and returns false if the protocol rejects any combination.
bool accept_settings(ParseContext& context, const protocols::Settings& own,
                     const YamlLocation& location);
/// Splits a list of alternatives, such as "commit|abort", into its choices.
std::vector<std::string> choices_of(const std::string& kind);

// environment_sections.cpp
void read_clients(ParseContext& context, const Value& value);
void read_network(ParseContext& context, const Value& value);
void read_disk(ParseContext& context, const Value& value);
void read_time(ParseContext& context, const Value& value);
void read_limits(ParseContext& context, const Value& value);
void read_override(ParseContext& context, const Value& value);

// workload.cpp
/// Selects the first workload that the protocol supports, with default parameters.
void default_workload(ParseContext& context);
void read_workload(ParseContext& context, const Value& value);
/// For a scenario whose operations all come from its script and that specifies no workload kind,
/// selects the protocol's first workload whose checker supports those operations.
void choose_workload_for_steps(ParseContext& context);

// faults.cpp
void read_faults(ParseContext& context, const Value& value);
/// Parses a fault without a start time, used as the script step at `position`. Returns nullopt
/// after reporting an error.
std::optional<sim::PlannedFault> read_fault_step(ParseContext& context, const Value& item,
                                                 const std::string& kind, std::size_t position);
/// Returns the fault's `id` ("7", "split", "3/4"), which names its decisions, or `default_value` if
/// none is given. Returns an empty string after reporting an error.
std::string read_fault_id(ParseContext& context, const Fields& fields,
                          const std::string& default_value);
/// Returns true if `id` is unused. Otherwise reports an error and returns false.
bool check_fault_id_is_unique(ParseContext& context, const Fields& fields, const std::string& id);

// generators.cpp
/// Adds the generator `random` to the scenario. Warns at `every` if the run ends before its first
/// fault.
void add_generator(ParseContext& context, const Value& every, sim::RandomFaults random);
/// These two functions parse the `random` or `each` item at the 1-based `position` in `faults`.
void read_random(ParseContext& context, const Value& item, std::size_t position);
void read_each(ParseContext& context, const Value& item, std::size_t position);

// triggers.cpp
/// Parses an event trigger given as `at:`, such as {sent: Vote, from: n1, after: 2s}, into
/// `planned`. Returns false after reporting an error.
bool read_trigger(ParseContext& context, const Value& at, sim::PlannedFault& planned);
/// Returns all triggers that the protocol declares for these settings: failpoints, roles, and the
/// sending and delivery of each message type.
std::vector<sim::Trigger> triggers_of(const protocols::ProtocolSpec& spec,
                                      const protocols::Settings& settings);

// steps.cpp
/// Parses the script.
/// REQUIRES: all sections that steps can refer to have been parsed.
void read_steps(ParseContext& context, const Value& value);

// command.cpp
/// Parses an {operator: ...} step: the command, whether it is awaited, and its expected result.
/// Returns false after reporting an error.
bool read_command(ParseContext& context, const Value& item, Step& step);
/// Parses a command's expected result. `value` may be null.
bool read_command_result(ParseContext& context, const Value* value, Step& step);

// operation_value.cpp
/// Returns the names in the `requests` section, or else that of the default class.
std::vector<std::string> request_classes(const Document& document);
/// Parses an operation such as "write x = 2" or "[read x, append y 3]".
std::optional<protocols::Operation> read_operation(Document& document, const Value& value);
/// Parses an expected result: "ok", "2", "[1, 2]" or "{fail: no majority}". A transaction's result
/// has one element per read: "[[1], nil]".
std::optional<ExpectedResult> read_result(Document& document, const Value& value,
                                          bool is_transaction);

// fault_kinds.cpp
/// Builds a fault of `kind` from `fields`. Returns null after reporting an error.
std::shared_ptr<const sim::Fault> read_fault(ParseContext& context, const std::string& kind,
                                             const Fields& fields);

// fault_support.cpp
/// Returns false if the backend or the protocol does not support faults of this kind on `targets`
/// (empty: any node). Then reports an error at `location`, unless that is null.
bool accept_fault_kind(ParseContext& context, const std::string& kind,
                       const std::vector<std::string>& targets, const YamlLocation* location);
/// Like accept_fault_kind() for one scripted fault, including its options. Always reports.
bool accept_fault(ParseContext& context, const std::string& kind, const Fields& fields);

// prerequisites.cpp
/// Warns about each setting and variant in `program`, the map under `nodes`, whose prerequisite is
/// not met. REQUIRES: the whole scenario was read without errors.
void check_prerequisites(ParseContext& context, const Value& program);

// names.cpp
bool contains(const std::vector<std::string>& tokens, const std::string& token);
/// Returns the role names commonly used in distributed protocols.
const std::vector<std::string>& common_role_names();
/// Parses the name of one of the scenario's nodes or, if `allow_client` is true, of a client.
std::optional<std::string> read_node_name(ParseContext& context, const Value& value,
                                          bool allow_client);
/// Returns the location of the item of the list `value` that is `name`, or else that of `value`.
YamlLocation location_of_name(const Value& value, const std::string& name);
/// Parses a non-empty list of nodes without duplicates. An item may also be a node group, a zone or
/// a rack, and a single zone or rack may stand for the list.
std::optional<std::vector<std::string>> read_node_names(ParseContext& context, const Value& value,
                                                        const std::string& subject,
                                                        bool allow_client);
/// Parses one of the protocol's message types, or "all".
std::optional<std::string> read_message_type(ParseContext& context, const Value& value);
/// Parses the name of one of the protocol's failpoints.
std::optional<std::string> read_failpoint(ParseContext& context, const Value& value);
/// Parses one of the protocol's role names.
std::optional<std::string> read_role(ParseContext& context, const Value& value);
/// Parses a fault target: "n1", "c1", "leader", "any", "minority", "all", "zk.leader",
/// {role: sequencer}, {node: n1}, {zone: a} or {rack: r1}.
std::optional<sim::Target> read_target(ParseContext& context, const Value& value);

// checks.cpp
void read_checks(ParseContext& context, const Value& value);
/// Returns the default checker for the scenario's workload and protocol, or an empty string if
/// there is none.
/// REQUIRES: the protocol is known.
std::string default_checker(const ParseContext& context);
/// Adds the checks for a scenario without a `check` section: the default checker, if it is
/// applicable, and the protocol's invariants.
void default_checks(ParseContext& context);
void read_expect(ParseContext& context, const Value& value);
/// Parses the name of a violation that this scenario can produce: a code, a checker name, a
/// property name, or one of `tokens`.
std::optional<std::string> read_violation(ParseContext& context, const Value& value,
                                          const std::vector<std::string>& tokens);
/// Parses the name of one of the protocol's properties.
std::optional<std::string> read_property(ParseContext& context, const Value& value);

// guards.cpp
/// Parses the `guards` section of a regression.
/// REQUIRES: `faults`, `steps` and `expect` have been parsed.
void read_guards(ParseContext& context, const Value& value);

}  // namespace ordeal::tools
