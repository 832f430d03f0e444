#pragma once
// Declares the keys and the parsers of each section of a scenario, and their shared state. The
// loader, the printer and `sim schema` use them. A parser reports errors to the document and
// continues, so that one pass finds all errors in a file. Parsers that return a value return
// nullopt, null or false on error.

#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/faults/fault_spec.hpp"
#include "tools/core/scenario/codecs.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/scenario/topology.hpp"

namespace ordeal::tools {

/// The workload whose operations are the request classes of a graph of services.
inline constexpr const char* kRequestWorkload = "requests";

inline constexpr std::uint64_t kNodesMax = 1'000;

/// The state shared by the parsers while one scenario is loaded.
struct ParseContext {
  Document& document;
  const protocols::ProtocolCatalog& specs;
  Scenario& scenario;
  std::shared_ptr<NodeBackend> backend;           ///< the same object as `scenario.backend`
  const protocols::ProtocolSpec* spec = nullptr;  ///< null until the protocol is known
  bool nodes_are_known = false;                   ///< if false, node names cannot be validated
  std::map<std::string, std::vector<std::string>> groups = {};  ///< the nodes of each node group
  /// Set while the faults and steps of a regression are read: it must outlive a renaming.
  bool accepts_unknown_names = false;
  std::optional<std::uint64_t> renaming = {};       ///< see LoadOptions
  std::map<std::string, std::string> renamed = {};  ///< the replacement of each unknown name
  const Value* former_names = nullptr;  ///< `guards.names` of a regression; see former_names.hpp
  std::map<std::string, std::string> renamed_properties = {};  ///< the successor of each
  bool has_unrelated_property = false;                         ///< see Successor::is_unrelated

  /// Returns the names of the client nodes.
  std::vector<std::string> client_names() const;
  /// Formats the node names for messages: "n1..n5" or "a, b, c".
  std::string nodes_text() const;
};

// scenario_keys.cpp
/// Returns the top-level keys. The backend parses and prints the nodes.
KeySet scenario_keys(Scenario& scenario);
/// Returns the block under `guards.original`. REQUIRES: `regression` has that key.
std::string original_text(const Scenario& regression);
KeySet time_keys(Scenario& scenario);
KeySpec shrunk_key(Shrunk& shrunk);

// search_sections.cpp
/// Accepts a list of `choices`, or of any texts if there are none.
Codec texts_codec(Strings& texts, const Strings& choices);
Codec branch_codec(BranchOptions& branch);
Codec fuzz_codec(FuzzOptions& fuzz);
Codec drawn_codec(DrawConstraints& drawn);

// distribution_value.cpp
/// The values of the keys of a distribution.
struct DistributionDraft {
  sim::Duration min{};
  sim::Duration value{};  ///< The constant, maximum, mean or median.
  std::uint64_t sigma_milli = 0;
};
/// `kind` is a kind of distribution, or empty for the keys of all kinds.
KeySet distribution_keys(const std::string& kind, DistributionDraft& draft);
/// Parses a distribution: "5ms" (constant), "1ms..5ms" (uniform) or {kind: ...}.
std::optional<sim::Distribution> read_distribution(const Input& in);

// cluster.cpp
/// Parses a list of names for new nodes into `names`. `kind` is accepted even if it is reserved.
KeySpec node_ids_key(Strings& names, Field<std::string> kind = {});
/// Parses the name of a protocol, and selects that protocol.
void read_protocol(ParseContext& context, const Value& value);
/// Parses the name of a software version declared in the scenario.
std::optional<std::string> read_version_name(ParseContext& context, const Value& value);

/// Returns true if `name` is that of a client or a fault target, so that no node may have it.
bool is_reserved_node_name(const std::string& name);

// protocol_backend.cpp
/// Returns the keys of the map form of `nodes`.
KeySet node_map_keys(Strings& names, std::uint64_t& count);
/// Returns the keys that apply to the whole protocol, whichever group has them.
KeySet program_keys();
KeySet version_keys(NodeVersion& version, NodeBackend& backend);

// protocol_groups.cpp
KeySet protocol_group_keys(ProtocolGroup& group, std::uint64_t& count);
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
/// Returns the keys `zone` and `rack`.
KeySet domain_keys();
/// Returns the keys `zones` and `racks`, which read_placements() parses.
KeySet domain_list_keys();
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
Codec zone_latencies_codec(Scenario& scenario);

// key_distribution.cpp
Codec key_distribution_codec(KeyDistribution& distribution);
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
KeySet clients_keys(Scenario& scenario, NodeBackend& backend);
KeySpec client_timeout_key(Clients& clients);
Codec clients_codec(Scenario& scenario);
KeySet network_keys(Scenario& scenario);
KeySet disk_keys(Scenario& scenario);
KeySet clock_keys(Scenario::ClockSetting& clock);
Codec clocks_codec(Scenario& scenario);
Codec thread_pauses_codec(Scenario& scenario);

// arrivals.cpp
Codec arrivals_codec(Arrivals& arrivals);

// workload.cpp
/// Selects the first workload that the protocol supports, with default parameters.
void default_workload(ParseContext& context);
/// Returns the keys for the kind of `workload`.
KeySet workload_keys(Workload& workload);
/// REQUIRES: `clients` and `time` have been parsed.
void read_workload(const Input& in);
/// For a scenario whose operations all come from its script and that specifies no workload kind,
/// selects the protocol's first workload whose checker supports those operations.
void choose_workload_for_steps(ParseContext& context);

// faults.cpp
/// How a fault starts: at a time or trigger, periodically, or as a step of the script.
enum class FaultStart : std::uint8_t { planned, repeated, step };
/// The values of the keys of one fault.
struct FaultDraft {
  sim::PlannedFault planned;
  sim::FaultArguments arguments;
  std::optional<sim::FaultArguments::Value> argument;  ///< The parameter that was parsed last.
  DurationRange every;
  sim::Duration one_by_one{};
};
KeySet fault_keys(const sim::FaultSpec& spec, FaultStart start, FaultDraft& draft);
/// Returns the keys of all faults and generators. Only their names and types can be used.
KeySet any_fault_keys();
/// The `id` ("7", "split", "3/4") names a fault's decisions. It is empty after an error.
KeySpec fault_id_key(std::string& id);
Codec faults_codec(Scenario& scenario);
/// Returns the keys that `fault` prints, and `duration_key`, each after ", ".
std::string fault_fields_text(const sim::Fault& fault, std::optional<sim::Duration> lasts,
                              std::string_view duration_key = "for");
/// Parses a fault without a start time, used as the script step at `position`. Returns nullopt
/// after reporting an error.
std::optional<sim::PlannedFault> read_fault_step(ParseContext& context, const Value& item,
                                                 const std::string& kind, std::size_t position);
/// Returns true if the `id` of the fault `item` is unused. Otherwise reports an error.
bool check_fault_id_is_unique(ParseContext& context, const Value& item, const std::string& id);

// generators.cpp
/// These two functions return generators with the defaults of the scenario format.
sim::RandomFaults default_random_faults();
sim::FaultEnumeration default_enumeration();
KeySet random_faults_keys(sim::RandomFaults& random);
KeySet enumeration_keys(sim::FaultEnumeration& each);
/// Adds the generator `random` to the scenario. Warns at `every` if the run ends before its first
/// fault.
void add_generator(ParseContext& context, const Value& every, sim::RandomFaults random);
/// These two functions parse the `random` or `each` item at the 1-based `position` in `faults`.
void read_random(ParseContext& context, const Value& item, std::size_t position);
void read_each(ParseContext& context, const Value& item, std::size_t position);

// triggers.cpp
/// The variables for the keys that select an event, in a trigger or an `until` step.
struct EventFields {
  Field<std::string> message, from, to, name, node;
  bool allow_client;  ///< Whether `node` may be a client.
};
KeySet event_keys(const EventFields& event);
/// REQUIRES: `planned` has a trigger.
KeySet trigger_keys(sim::PlannedFault& planned);
/// Parses an event trigger given as `at:`, such as {sent: Vote, from: n1, after: 2s}.
void read_trigger(const Input& in, sim::PlannedFault& planned);
/// Returns all triggers that the protocol declares for these settings: failpoints, roles, and the
/// sending and delivery of each message type.
std::vector<sim::Trigger> triggers_of(const protocols::ProtocolSpec& spec,
                                      const protocols::Settings& settings);

// step_keys.cpp
/// Returns the keys for the kind of `step`. REQUIRES: it is not a fault.
KeySet step_keys(Step& step);
/// Returns the keys of an `operator` step that runs the command `spec`.
KeySet command_keys(Step& step, const protocols::CommandSpec& spec);
/// Reports an error at `value` unless `time`, which `subject` introduces, is within the run.
void check_step_is_in_time(ParseContext& context, const Value& value, const std::string& subject,
                           sim::Duration time);

// steps.cpp
/// REQUIRES: it is parsed after all sections that steps can refer to.
Codec steps_codec(Scenario& scenario);

// operation_value.cpp
/// Returns the names in the `requests` section, or else that of the default class.
std::vector<std::string> request_classes(const Document& document);
/// Parses an operation such as "write x = 2" or "[read x, append y 3]".
std::optional<protocols::Operation> read_operation(Document& document, const Value& value);
/// Returns the keys of an expected result that is a map.
KeySet result_keys();
/// Parses an expected result: "ok", "2", "[1, 2]" or "{fail: no majority}". A transaction's result
/// has one element per read: "[[1], nil]".
std::optional<ExpectedResult> read_result(Document& document, const Value& value,
                                          bool is_transaction);

// fault_kinds.cpp
/// Returns the keys that `spec` declares: its kind, its options, and those that select links.
KeySet fault_parameter_keys(const sim::FaultSpec& spec, FaultDraft& draft);
/// Parses these keys, and builds the fault. Returns null after reporting an error.
sim::FaultPointer read_fault(ParseContext& context, const sim::FaultSpec& spec,
                             const Fields& fields, FaultDraft& draft);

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
/// Returns the keys of a target that is a map.
KeySet target_keys();
/// Parses a fault target: "n1", "c1", "leader", "any", "minority", "all", "zk.leader",
/// {role: sequencer}, {node: n1}, {zone: a} or {rack: r1}.
std::optional<sim::Target> read_target(ParseContext& context, const Value& value);

// checks.cpp
/// Returns the options of `check`. Those of a checker include the ones that it does not read.
KeySet check_option_keys(Check& check);
Codec checks_codec(Scenario& scenario);
/// Adds the checks for a scenario without a `check` section: the default checker, if it is
/// applicable, and the protocol's invariants.
void default_checks(ParseContext& context);
Codec expect_codec(Expectation& expect);
/// Parses the name of a violation that this scenario can produce: a code, a checker name, a
/// property name, or one of `tokens`.
std::optional<std::string> read_violation(ParseContext& context, const Value& value,
                                          const std::vector<std::string>& tokens);
/// Parses the name of one of the protocol's properties.
std::optional<std::string> read_property(ParseContext& context, const Value& value);

// guards.cpp
/// REQUIRES: it is parsed after `faults`, `steps` and `expect`.
Codec guards_codec(Scenario& scenario);
Codec failure_pattern_codec(FailurePattern& pattern);
/// Reads one pattern or a list of them.
Codec failure_patterns_codec(std::vector<FailurePattern>& patterns);
Codec known_failures_codec(Scenario& scenario);
/// Adds the entries of the kKnownFailuresFile beside the scenario, if there is one. A regression
/// also gets those of the folder above.
void read_shared_known_failures(ParseContext& context);

}  // namespace ordeal::tools
