#pragma once
// A scenario while it is being read: the parts of the reader and what they share. Each part is a
// key of the file; each tells what is wrong and goes on, so that a file's errors are told at once.

#include <optional>
#include <string>
#include <vector>

#include "protocols/common/room.hpp"
#include "sim/faults/fault.hpp"
#include "tools/scenario/document.hpp"
#include "tools/scenario/fields.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

struct Reading {
  Document& document;
  const std::vector<protocols::Room>& rooms;
  Scenario& scenario;
  const protocols::Room* room = nullptr;  ///< null while the protocol is not known
  bool nodes_are_known = false;           ///< else names of nodes cannot be judged
  bool workload_is_given = false;

  /// The names of client machines.
  std::vector<std::string> client_names() const;
  /// "n1..n5", "a, b, c"
  std::string nodes_text() const;
};

// --- cluster.cpp -------------------------------------------------------------------------------
void read_nodes(Reading& reading, const Value& value);
void read_clocks(Reading& reading, const Value& value);
/// The name of one of the scenario's versions.
std::optional<std::string> read_version_name(Reading& reading, const Value& value);

// --- settings.cpp ------------------------------------------------------------------------------
/// Adds those that the map gives to `settings`. A list of values goes to `drawn` as well, and is an
/// error where that is null. Requires that the protocol is known.
void read_settings(Reading& reading, const Value& value, protocols::Settings& settings,
                   DrawnSettings* drawn);
/// Tells, and returns false, when the protocol objects to the scenario's settings with `own` on top
/// of them, in any way in which they may be drawn.
bool accept_settings(Reading& reading, const protocols::Settings& own, const Place& place);
/// The words of a kind that lists them: "wall|lamport|siblings".
std::vector<std::string> choices_of(const std::string& kind);

// --- surroundings.cpp --------------------------------------------------------------------------
void read_clients(Reading& reading, const Value& value);
void read_network(Reading& reading, const Value& value);
void read_disk(Reading& reading, const Value& value);
void read_time(Reading& reading, const Value& value);
void read_limits(Reading& reading, const Value& value);
void read_override(Reading& reading, const Value& value);

// --- workload.cpp ------------------------------------------------------------------------------
/// The first that the room serves, with its defaults.
void default_workload(Reading& reading);
void read_workload(Reading& reading, const Value& value);
/// Of a scenario whose clients do what steps say, where no kind is given: the first workload of the
/// room whose checker can judge that.
void choose_workload_for_steps(Reading& reading);

// --- faults.cpp --------------------------------------------------------------------------------
void read_faults(Reading& reading, const Value& value);
/// A fault without a time, as the step at that position; nothing after telling what is wrong.
std::optional<sim::PlannedFault> read_unplanned_fault(Reading& reading, const Value& item,
                                                      const std::string& kind,
                                                      std::size_t position);
/// "7", "split", "3/4": what names the fault's decisions. Empty after telling what is wrong.
std::string read_fault_id(Reading& reading, const Fields& fields, const std::string& standard);
/// Tells when the id is taken.
bool is_new_fault(Reading& reading, const Fields& fields, const std::string& id);

// --- generators.cpp ----------------------------------------------------------------------------
/// Adds it to the scenario, and warns at `every` if none of its faults can begin.
void add_generator(Reading& reading, const Value& every, sim::RandomFaults random);
/// Each reads the item of `faults` at that position, counted from 1.
void read_random(Reading& reading, const Value& item, std::size_t position);
void read_each(Reading& reading, const Value& item, std::size_t position);

// --- moments.cpp -------------------------------------------------------------------------------
/// The map behind `at:`, {sent: Vote, from: n1, after: 2s}: when that fault begins. False after
/// telling what is wrong.
bool read_at_moment(Reading& reading, const Value& at, sim::PlannedFault& planned);
/// All that the room says its nodes do with such settings.
std::vector<sim::Moment> moments_of(const protocols::Room& room,
                                    const protocols::Settings& settings);

// --- steps.cpp ---------------------------------------------------------------------------------
/// After everything else that steps name.
void read_steps(Reading& reading, const Value& value);

// --- command.cpp -------------------------------------------------------------------------------
/// What {operator: ...} tells the operator, whether it is awaited, and how it has to end. False
/// after telling what is wrong.
bool read_command(Reading& reading, const Value& item, Step& step);
/// How a command has to end; `value` may be null.
bool read_command_result(Reading& reading, const Value* value, Step& step);

// --- operation_value.cpp -----------------------------------------------------------------------
/// "write x = 2", "[read x, append y 3]"
std::optional<protocols::Operation> read_operation(Document& document, const Value& value);
/// "ok", "2", "[1, 2]", "{fail: no majority}"; of a transaction "[[1], nil]", one for each read.
std::optional<StatedResult> read_result(Document& document, const Value& value,
                                        bool is_transaction);

// --- fault_kinds.cpp ---------------------------------------------------------------------------
/// The fault of that kind that the map describes; null after telling what is wrong.
std::shared_ptr<const sim::Fault> read_fault(Reading& reading, const std::string& kind,
                                             const Fields& fields);
/// The keys that describe such a fault, its own word first.
std::vector<std::string> keys_of_fault(const std::string& kind);

// --- exec_faults.cpp ---------------------------------------------------------------------------
/// Returns false if no fault of this kind can act on `targets` (empty: any node) because the nodes
/// run exec programs. Then reports an error at `place`, unless that is null.
bool accept_fault_kind(Reading& reading, const std::string& kind,
                       const std::vector<std::string>& targets, const Place* place);
/// Like accept_fault_kind() for one scripted fault, including its options. Always reports.
bool accept_fault(Reading& reading, const std::string& kind, const Fields& fields);
/// Reports the scenario's `disk` and `clocks` if they configure nodes that run exec programs.
void check_exec_environment(Reading& reading, const Fields& fields);

// --- prerequisites.cpp -------------------------------------------------------------------------
/// Warns about each setting and variant in `program`, the map under `nodes`, whose prerequisite is
/// not met. REQUIRES: the whole scenario was read without errors.
void check_prerequisites(Reading& reading, const Value& program);

// --- names.cpp ---------------------------------------------------------------------------------
bool contains(const std::vector<std::string>& words, const std::string& word);
/// The words that mean a role, in the protocols of the field.
const std::vector<std::string>& role_words();
/// The name of a node of the scenario, or, where so told, of a client.
std::optional<std::string> read_machine(Reading& reading, const Value& value, bool or_client);
/// A list of machines, without doubles; may not be empty.
std::optional<std::vector<std::string>> read_machines(Reading& reading, const Value& value,
                                                      const std::string& what, bool or_client);
/// A type of message of the room's, or all.
std::optional<std::string> read_message_type(Reading& reading, const Value& value);
/// A mark that the room's code reaches.
std::optional<std::string> read_mark(Reading& reading, const Value& value);
/// A role that the room's nodes take.
std::optional<std::string> read_role(Reading& reading, const Value& value);
/// "n1", "c1", "leader", "any", "minority", "all", {role: sequencer}, {node: n1}.
std::optional<sim::Target> read_target(Reading& reading, const Value& value);

// --- checks.cpp --------------------------------------------------------------------------------
void read_checks(Reading& reading, const Value& value);
/// What judges the workload in this room, which has to be known; empty: no checker does.
std::string default_checker(const Reading& reading);
void default_checks(Reading& reading);
void read_expect(Reading& reading, const Value& value);
/// A code, a checker's or a property's name, or one of `words`: what a run of this scenario can
/// end in.
std::optional<std::string> read_violation(Reading& reading, const Value& value,
                                          const std::vector<std::string>& words);
/// The name of something that the protocol claims.
std::optional<std::string> read_property(Reading& reading, const Value& value);

// --- guards.cpp --------------------------------------------------------------------------------
/// After faults, steps and `expect`.
void read_guards(Reading& reading, const Value& value);

}  // namespace ordeal::tools
