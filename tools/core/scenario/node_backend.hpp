#pragma once
// Defines the interface between a scenario and the kind of thing that its nodes are: a C++
// protocol, a Maelstrom program, unmodified servers or a graph of services. See
// docs/design/backends.md.

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/server_traits.hpp"

namespace ordeal::sim {
enum class Facility : std::uint8_t;
}

namespace ordeal::sim::process {
struct Command;
}

namespace ordeal::tools {

class Fields;
class KeySet;
class KnownExits;
struct NodeVersion;
struct ParseContext;
struct RunResult;
struct Scenario;
struct YamlLocation;

/// Hashes of file contents, as 16 hexadecimal digits, by file name without the folder.
using BinaryHashes = std::map<std::string, std::string>;

using ControlRunner = std::function<RunResult(const Scenario&)>;

/// How a run is taken back to an earlier instant, to continue from there with other seeds.
enum class Rewinding : std::uint8_t {
  snapshot,  ///< By restoring the memory of this process.
  replay,    ///< By a ProcessSnapshot if possible, and otherwise by running again from the start.
  none,
};

/// The properties of a backend that the other tools adapt to. The defaults describe a C++ protocol.
struct BackendTraits {
  /// The nodes are processes of the operating system. A run is then too slow to repeat many times,
  /// and the code under test is out of reach of probes, debuggers and the capture of output.
  bool runs_processes = false;
  Rewinding rewinding = Rewinding::snapshot;

  bool has_pinned_clients = false;      ///< A client sends each request once, to its own node.
  bool has_reliable_refusals = false;   ///< A refused cas proves that the key held another value.
  bool has_free_form_commands = false;  ///< Operator commands are known only from the script.

  bool emits_spans = false;               ///< The nodes emit the spans of a distributed trace.
  std::size_t diagnostic_lines_max = 12;  ///< The most lines of a diagnostic that a report shows.

  /// Why `sim cluster` and `sim serve` cannot run the nodes, with advice; empty if they can.
  std::string_view simulation_only_reason = {};

  /// Returns false for a C++ protocol, and true for programs and running systems.
  bool is_external() const { return rewinding != Rewinding::snapshot; }
};

/// The names that a scenario declares for its nodes, in addition to those of the ProtocolSpec.
struct DeclaredNames {
  std::vector<std::string> roles;
  std::vector<std::string> failpoints;
  /// For the fault `operate`.
  struct Command {
    std::string name;
    std::vector<std::string> nodes;
  };
  std::vector<Command> commands;
};

/// The processes and the files of a run at one instant; see sim::process::Snapshot, whose contract
/// applies.
class ProcessSnapshot {
 public:
  virtual ~ProcessSnapshot() = default;
  virtual void restore_files() = 0;
  virtual void restore_processes() = 0;
};

/// Repeats a run, and passes each of its trace events to the callback.
using ReplayEvents = std::function<void(const std::function<void(const sim::TraceEvent&)>&)>;

/// Parses, holds and prints the configuration of a scenario's nodes. The loader calls the non-const
/// functions. After that, the object is constant, and all copies of the scenario share it.
class NodeBackend {
 public:
  virtual ~NodeBackend() = default;

  const BackendTraits& traits() const { return traits_; }
  /// Only the backend of unmodified servers overrides this.
  virtual const ServerTraits& server_traits() const { return kWithoutServers; }
  /// Returns the specification with which the scenario runs. It outlives this object.
  /// REQUIRES: the scenario was loaded without errors, or the backend is in backend_table().
  const protocols::ProtocolSpec& spec() const { return *spec_; }

  // Keys. They are bound to the arguments and to this object; see key_set.hpp.

  /// Returns the keys of a node group, or the sections, that this backend adds. For the schema.
  virtual KeySet node_keys() const = 0;
  /// Returns the keys that select the program of a version.
  virtual KeySet version_program_keys(NodeVersion& version) = 0;
  /// Returns the keys of `clients`, except their number and their placement.
  virtual KeySet client_keys(Scenario& scenario) = 0;

  // Parsing, in the order of the calls. Errors go to the context's document. Unless stated
  // otherwise, `fields` is the whole scenario.

  /// Parses the nodes. Sets `context.spec` and `Scenario::protocol` unless that fails.
  virtual void read_nodes(ParseContext& context, const Fields& fields) = 0;
  /// Parses client_keys(). `fields` is the map `clients`.
  virtual void read_clients(ParseContext& context, const Fields& fields) = 0;
  /// Called after the clients, the network, the disks, the clocks and the workload.
  virtual void finish_environment(ParseContext&, const Fields&) {}
  /// Returns false if a fault that needs `facility` cannot act on `targets` (empty: any node). Then
  /// reports an error about `subject` at `location`, unless that is null.
  virtual bool accept_fault(ParseContext&, sim::Facility /*facility*/,
                            const std::vector<std::string>& /*targets*/,
                            const std::string& /*subject*/,
                            const YamlLocation* /*location*/) const {
    return true;
  }
  /// Called after the faults and the steps. The kind of the workload is final.
  virtual void finish_script(ParseContext&, const Fields&) {}
  /// Called after the checks.
  virtual void finish_checks(ParseContext&, const Fields&) {}

  // Printing. The scenario may have been edited since it was loaded.

  /// Returns the YAML sections that read_nodes() parses.
  virtual std::string nodes_text(const Scenario& scenario) const = 0;
  /// Returns a copy whose relative paths suit a scenario file in `folder`, which can then be loaded
  /// from any working directory. Returns null if the backend has no paths.
  virtual std::shared_ptr<const NodeBackend> relocated(
      const std::filesystem::path& /*folder*/) const {
    return nullptr;
  }

  // Running and analysis

  /// Passes the configuration to the callbacks of spec(), in Cluster::shared_by_versions. Called
  /// before any of them sees `cluster`. Starts nothing.
  virtual void prepare_run(const Scenario&, protocols::Cluster& /*cluster*/) const {}
  /// Passes the object that decides whether the run goes on after an exit. It outlives the nodes.
  virtual void use_known_exits(const protocols::Cluster&, KnownExits&) const {}
  /// Adds the state that the callbacks of spec() cannot report to the result of a run.
  virtual void finish_run(const protocols::Cluster&, RunResult&) const {}
  /// Decides the evidence that a finished run cannot show by itself, by control runs of changed
  /// copies of the scenario. `run` performs one with the same seed. A second call does nothing.
  virtual void settle_evidence(const Scenario&, const ControlRunner& /*run*/, RunResult&) const {}
  /// Returns true once the start-up is over. REQUIRES: ServerTraits::has_start_up.
  virtual bool has_started_up(const protocols::Cluster&) const { return true; }
  /// Called after that, once the seed has changed, unless the scenario states a branch point.
  virtual void end_start_up(const protocols::Cluster&) const {}
  /// Gives `command`, which has its arguments, the environment and the user of the node's own
  /// programs, and creates the node's host. For `sim shell`.
  virtual void prepare_command(const protocols::Cluster&, sim::Node&,
                               sim::process::Command&) const {}
  /// Throws std::runtime_error, with the reason, if the present state cannot be saved.
  /// REQUIRES: ServerTraits::has_process_snapshots.
  virtual std::unique_ptr<ProcessSnapshot> take_snapshot(sim::World&) const { return nullptr; }
  /// Returns a copy whose groups have these sizes, by name, and sets `nodes` to all of its nodes.
  /// REQUIRES: the backend has accepted them as FuzzOptions::counts.
  virtual std::shared_ptr<const NodeBackend> resized(const std::map<std::string, std::size_t>&,
                                                     std::vector<std::string>& /*nodes*/) const {
    return nullptr;
  }
  /// Returns what is known before a run: `full`, `same_machine` or `unchecked`.
  /// REQUIRES: not called from a fiber.
  virtual protocols::Determinism determinism(const Scenario&) const {
    return protocols::Determinism::full;
  }
  /// Returns the current hashes of the programs and files that the nodes run.
  virtual BinaryHashes binary_hashes() const { return {}; }
  /// Like binary_hashes(), but of a project only the files that the commands name, and the source
  /// files. Results and logs that are written into the project do not change these.
  virtual BinaryHashes code_hashes() const { return {}; }
  /// Calls `run`, and returns binary_hashes() together with the hashes of the project's files that
  /// the programs have read meanwhile, or that the `earlier` result of this function lists.
  virtual BinaryHashes hashes_of_run(const std::function<void()>& run,
                                     const BinaryHashes& /*earlier*/) const {
    run();
    return binary_hashes();
  }
  /// Returns a name for the system under test, or an empty string to use that of the protocol.
  virtual std::string system_name() const { return ""; }
  virtual DeclaredNames declared_names() const { return {}; }
  /// Returns the nodes that random faults should spare: those that run nothing for long, and the
  /// original system of a twin run.
  virtual std::vector<std::string> idle_nodes() const { return {}; }
  /// Returns sets of nodes that can take each other's place in a fault, for shrinking a scenario
  /// that has a fixed configuration.
  virtual std::vector<std::vector<std::string>> interchangeable_nodes() const { return {}; }
  /// Returns the sections of an account of a failed run, possibly none. Returns nullopt if the
  /// chain of events that caused the failure should be shown instead.
  virtual std::optional<std::vector<protocols::Diagnostic>> timeline(const RunResult&,
                                                                     const ReplayEvents&) const {
    return std::nullopt;
  }

 protected:
  BackendTraits traits_;
  const protocols::ProtocolSpec* spec_ = nullptr;
};

/// Returns the backend of a Scenario that was built in code: that of a C++ protocol, without a
/// spec().
std::shared_ptr<const NodeBackend> default_backend();

}  // namespace ordeal::tools
