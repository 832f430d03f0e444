#pragma once
// Defines a scenario as data: the contents of the YAML file with all defaults filled in. Printing
// it (see print.hpp) yields a runnable scenario file again.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/core/decision.hpp"
#include "sim/core/distribution.hpp"
#include "sim/disk/disk.hpp"
#include "sim/faults/enumeration.hpp"
#include "sim/faults/plan.hpp"
#include "sim/faults/random_plan.hpp"
#include "sim/net/network.hpp"
#include "sim/process/thread_events.hpp"
#include "tools/core/scenario/check.hpp"
#include "tools/core/scenario/failure_key.hpp"
#include "tools/core/scenario/node_backend.hpp"
#include "tools/core/scenario/step.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {

struct Clients {
  int count = 2;  ///< client nodes c1, c2, ..., with one process each
  sim::Duration timeout = std::chrono::seconds(1);
  bool retries = true;
};

/// The expected outcome of a run. If neither flag is set, a pass is expected.
struct Expectation {
  bool violation = false;
  bool inconclusive = false;
  FailurePattern failure;  ///< empty for any violation
};

/// A condition that held in every failing run and is a precondition of the failure, not a
/// consequence of it.
struct FailureCondition {
  enum class Kind : std::uint8_t {
    fault,      ///< fault `name` affected a target or, for a message fault, matched a message
    failpoint,  ///< a node reached the failpoint `name`
    property,   ///< property `name` came true or was evaluated
  };
  Kind kind = Kind::fault;
  std::string name;
  std::string role;  ///< for a fault: a role held when it began; empty to ignore roles
  std::string node;  ///< the node that must have held `role`; empty for any
};

/// How often a search has found a failure.
struct FailureRate {
  std::uint64_t failed = 0;
  std::uint64_t seeds = 0;
};

/// The names that a C++ protocol declares, in the order of their declarations.
struct ProtocolNames {
  std::vector<std::string> settings;
  std::vector<std::string> variants;
  std::vector<std::string> properties;
  std::vector<std::string> values;  ///< The regression's own settings, as "name=value".
  std::string variant_about;        ///< The description of its variant.
  std::string digest;               ///< Of the settings, their defaults and their fuzzed values.

  bool operator==(const ProtocolNames&) const = default;
};

/// Describes the failed test of a regression at the time when it was kept.
struct GuardedTest {
  /// The number of tests with its name, if numbers are ignored. Another of them would stand in for
  /// it if it were removed.
  std::uint64_t namesakes = 1;
  /// The number of skipped tests with such a name, and of its skipped subtests. A further one may
  /// hold the assertion that failed.
  std::uint64_t skipped = 0;
  std::string file = {};  ///< Relative to the project if it is inside. Empty if it is unknown.
  /// The tests of GoogleTest that failed within a test of CTest, or the programs that performed a
  /// check of a script. The test or the check may pass without running them.
  std::vector<std::string> steps = {};
  /// For a check of a script: the lines that announced a skip and may have concerned it, each
  /// reduced to its lower-case names. A further one may skip the check.
  std::vector<std::string> skips = {};
  bool is_inverted = false;  ///< It was declared to fail, as with WILL_FAIL of CTest.
};

/// The failure that a regression guards against, and its trigger conditions. See
/// tools/core/run/regression_conditions.hpp.
struct RegressionGuard {
  FailurePattern breaks;
  std::string site;                      ///< FailureKey::site when the failure was kept
  std::vector<std::string> site_source;  ///< See FailurePattern::source.
  /// The number of rules of the guarded property that the search evaluated then; 0 if unknown.
  std::uint64_t rules = 0;
  GuardedTest test;
  std::vector<std::string> assertions;  ///< The expressions of assert(3) that failed in the run.
  /// The failures that occurred or were known beside this one, and so are other bugs.
  std::vector<FailurePattern> others;
  std::vector<FailureCondition> reached;
  std::uint64_t runs = 1;  ///< the length of the search around the saved run
  BinaryHashes binaries;   ///< NodeBackend::hashes_of_run() when the failure was kept
  /// The scenario before shrinking, with the seed that failed. Null in files of 0.3 and earlier.
  std::shared_ptr<const Scenario> original;
  FailureRate rate;                     ///< in `original`, when the failure was kept
  std::optional<std::uint64_t> budget;  ///< the most seeds of a search; see search_budget()
  /// The scenario file of the failure, relative to the regression's folder; may be empty.
  std::string source;
  /// Hashes of its keys that start programs, when the failure was kept; see regression_source.hpp.
  std::map<std::string, std::string> source_keys;
  /// The ids of the faults of `original` whose events rarely or never occurred with the bug.
  std::vector<std::string> idle_faults;
  ProtocolNames names;  ///< when the failure was kept
  /// The other safety properties and the checkers that `original` checked and did not violate.
  std::vector<std::string> held;
};

/// An inclusive range of seeds.
struct SeedRange {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
};

/// Returns the number of seeds in the range, or UINT64_MAX for the range of all 2^64 seeds.
inline std::uint64_t seed_count(SeedRange seeds) {
  const std::uint64_t span = seeds.last - seeds.first;
  return span == UINT64_MAX ? span : span + 1;
}

/// The candidate values of each randomized setting. Every run chooses one value, through the
/// decision `settings/<name>`.
using RandomizedSettings = std::map<std::string, std::vector<std::string>>;

/// An alternative software version, which nodes run from the start or after a restart in place of
/// the program in the `nodes` section.
struct NodeVersion {
  std::string name;
  std::optional<std::string> variant;  ///< if unset, the scenario's variant
  protocols::Settings settings;        ///< only the settings that differ
  std::vector<std::string> nodes;      ///< nodes that start with this version
};

/// The nodes that run one of ProtocolSpec::groups.
struct ProtocolGroup {
  std::string name;  ///< the name in the scenario, e.g. "zk"
  std::string kind;  ///< NodeGroupSpec::name; empty if the protocol declares no groups
  std::vector<std::string> nodes;
};

/// The failure domains of a node or client. Both names may be empty.
struct Placement {
  std::string zone;
  std::string rack;
};

/// The number of consecutive seeds, from 1 on, that branch off the same run by default.
inline constexpr std::uint64_t kSeedsPerTrunk = 32;

/// The section `branch`. Up to its branch point, a run of unmodified servers takes the decisions of
/// another seed, the trunk, so that several runs can start from one snapshot. Random faults are
/// drawn from the run's own seed throughout. See docs/design/snapshots.md.
struct BranchOptions {
  bool is_enabled = true;
  std::optional<std::uint64_t> from;  ///< The trunk's seed; see trunk_seed().
  std::optional<sim::Duration> at;    ///< The branch point; default: the end of the start-up.
};

/// The section `fuzz`: what `sim fuzz` may draw for unmodified servers, beyond the scenario itself.
struct FuzzOptions {
  std::map<std::string, std::string> workloads;            ///< The checker of each further kind.
  std::map<std::string, std::vector<std::size_t>> counts;  ///< The sizes of groups, by name.
  std::vector<std::string> damage;   ///< Patterns of the files in which a bit may flip.
  std::vector<std::string> without;  ///< Kinds of fault that the servers need not tolerate.
};

/// The key `drawn`: the constraints under which `sim fuzz` drew a scenario.
struct DrawConstraints {
  std::vector<std::string> fixed;   ///< The paths of the keys that it did not draw.
  std::vector<std::string> faults;  ///< The kinds of `--faults`; empty without that flag.
  RandomizedSettings settings;      ///< The lists of values from which it had to choose.
};

/// The key `shrunk`: how far the search came that wrote a counterexample file. `zeroed` is minimal
/// apart from overrides that set random inputs to 0.
enum class Shrunk : std::uint8_t { partly, minimal, zeroed };

/// The default bound on the recovery phase.
inline constexpr sim::Duration kRecoveryTimeMax = std::chrono::seconds(60);

/// The evidence that a scenario requires of a passing run; see tools/core/run/evidence.hpp.
struct RequiredEvidence {
  /// Some requested fault must be noticed by the system, or only be applied to it, or neither.
  enum class Faults : std::uint8_t { noticed, applied, optional };
  Faults faults = Faults::noticed;
  /// If false, a checker that lacks a successful update or read is merely not evaluated.
  bool needs_operations = true;
  /// Which clients must be served at the end; see ServiceMonitor.
  enum class Clients : std::uint8_t { automatic, any, all };
  Clients clients = Clients::automatic;

  bool operator==(const RequiredEvidence&) const = default;
};

/// A complete description of a simulation: cluster, environment, workload, faults and checks.
struct Scenario {
  std::string name;
  std::string about;
  SourceLocation location;                                         ///< location of the file
  std::shared_ptr<const NodeBackend> backend = default_backend();  ///< never null
  std::string protocol;                                            ///< the name of the ProtocolSpec
  std::string variant;
  protocols::Settings settings;  ///< all settings; a randomized one has its first value
  RandomizedSettings randomized_settings;
  /// The settings that the file or `--set` names, even with their defaults. Not part of `resolved`.
  std::vector<std::string> stated_settings;
  std::vector<NodeVersion> versions;
  std::vector<std::string> nodes;  ///< the names of all nodes; a node's id is its index
  /// Consecutive parts of `nodes`, in the order of ProtocolSpec::groups. Several groups may have
  /// the same kind. May be empty if the protocol declares no groups.
  std::vector<ProtocolGroup> groups;
  std::map<std::string, Placement> placements;  ///< by the name of a node or client
  Clients clients;
  sim::NetworkOptions network;
  sim::DiskOptions disk;
  struct ClockSetting {
    std::string node;
    std::int64_t drift_ppm = 0;
    sim::Duration wall_offset{};
  };
  std::vector<ClockSetting> clocks;
  Workload workload = Workload::with_defaults("register");
  /// faults and new operations stop at this time
  sim::Duration run_time = std::chrono::seconds(30);
  /// The shortest recovery phase. It follows `run_time`: faults are healed, and pending operations
  /// end. If it is zero, there is no such phase.
  sim::Duration recovery_time = std::chrono::seconds(10);
  /// Recovery continues until liveness is decided, but no longer than this.
  sim::Duration recovery_time_max = kRecoveryTimeMax;
  std::vector<sim::PlannedFault> faults;
  std::vector<sim::RandomFaults> random_faults;
  std::optional<sim::FaultEnumeration> each_fault;  ///< the seed selects one of its combinations
  std::optional<bool> has_random_thread_pauses;     ///< unset by default; see draws_thread_pauses()
  std::vector<sim::process::ThreadPause> thread_pauses;  ///< empty if the pauses are random
  std::vector<Step> steps;
  std::vector<Check> checks;
  Expectation expect;
  std::vector<KnownFailure> known_failures;
  /// The failure that a run's report and record lead with, even if it is a known one.
  std::optional<FailurePattern> focus;
  std::optional<RegressionGuard> guards;  ///< set for regressions
  SeedRange seeds;
  /// A regression may name messages, failpoints and roles that no longer exist. This is the number
  /// of ways to replace them; see LoadOptions::renaming.
  std::uint64_t renamings = 1;
  /// The regression's file is no longer valid, and the loader has guessed its new meaning (SEM415).
  bool is_repaired = false;
  BranchOptions branch;
  FuzzOptions fuzz;
  std::optional<DrawConstraints> drawn;
  sim::Randomness randomness = sim::Randomness::drawn;
  sim::Overrides overrides;
  sim::Limits limits;
  RequiredEvidence evidence;
  Shrunk shrunk = Shrunk::partly;  ///< describes the file, and is not part of `resolved`
  std::size_t stack_size = sim::StackPool::kDefaultSize;
  std::uint64_t hash = 0;  ///< hash of `resolved`; identifies the scenario
  std::string resolved;    ///< runnable YAML with defaults and --set options applied

  const BackendTraits& traits() const { return backend->traits(); }
  const ServerTraits& server_traits() const { return backend->server_traits(); }
  /// See NodeBackend::determinism().
  protocols::Determinism determinism() const { return backend->determinism(*this); }
};

/// Rewrites the relative paths in `scenario` for a file in `folder`; see NodeBackend::relocated().
void relocate(Scenario& scenario, const std::filesystem::path& folder);

/// Describes the files whose hash is no longer the `recorded` one, e.g. "kv.py (now 0123...)".
/// Returns an empty string if there are none.
std::string changed_binaries_text(const BinaryHashes& recorded, const Scenario& scenario);
std::string changed_binaries_text(const BinaryHashes& recorded, const BinaryHashes& current);

/// Return true for a limit on outages, cost or latency, which is stated for one cluster and load.
bool is_performance_limit(const Check& check);
bool has_performance_limit(const Scenario& scenario);

/// Returns the names of the nodes that are the protocol's main kind of machine.
std::vector<std::string> main_nodes(const Scenario& scenario);

/// Adds a group of the default size for each of `spec.groups` that the scenario lacks. If it has no
/// groups, its nodes become the main group. Then orders the groups and nodes by kind.
void add_default_groups(Scenario& scenario, const protocols::ProtocolSpec& spec);

/// Sets the nodes and groups of `cluster` to those of the scenario, and lets the backend prepare
/// it.
void configure_cluster(const Scenario& scenario, protocols::Cluster& cluster);

/// Returns the longest that the recovery phase may last, apart from Properties::extend_run().
sim::Duration longest_recovery(const Scenario& scenario);

/// Returns true if runs of the scenario branch off a trunk.
bool has_trunk(const Scenario& scenario);

/// Returns the first seed of the block that contains `seed`. The first block is 1 to `size`.
inline std::uint64_t first_seed_of_block(std::uint64_t seed, std::uint64_t size) {
  return seed == 0 ? 0 : seed - (seed - 1) % size;
}

/// Returns the seed with which the run of `seed` begins. Without a trunk, that is `seed`.
std::uint64_t trunk_seed(const Scenario& scenario, std::uint64_t seed);

/// Returns true if the seed decides where the threads of the nodes are paused.
bool draws_thread_pauses(const Scenario& scenario);

/// Returns true if the scenario has a check of the type T.
template <class T>
bool has_check(const Scenario& scenario) {
  for (const Check& check : scenario.checks) {
    if (check.is<T>()) return true;
  }
  return false;
}

/// Returns true if `command` may change data that the scenario's clients read. The history does not
/// record such a change.
bool changes_client_data(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                         const protocols::Command& command);

/// Returns the ids of the explicitly listed faults, followed by those of fault steps.
std::vector<std::string> fault_ids(const Scenario& scenario);

}  // namespace ordeal::tools
