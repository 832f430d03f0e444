#pragma once
// Defines the workload registry and the generator interface. Each workload has a small source file
// with its WorkloadSpec. A generator chooses a process's next operation and its encoding in the
// history; the driver (tools/core/run/workload.hpp) decides which client runs, when, and for how
// long. A protocol can register its own workloads with add_workload().

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "protocols/api/operation.hpp"
#include "protocols/api/property.hpp"
#include "sim/node.hpp"
#include "tools/core/workload/arrivals.hpp"

namespace ordeal::tools {

struct WorkloadSpec;

/// Which clients read every key once after all faults are healed.
enum class FinalReads : std::uint8_t { none, one, all };

/// The popularity of the keys that a workload chooses from, in the order of key_name().
struct KeyDistribution {
  enum class Kind : std::uint8_t { uniform, zipf, hotspot };
  Kind kind = Kind::uniform;
  /// zipf: the k-th key has a weight of 1 / k^s. This is s, in thousandths.
  std::int64_t exponent_milli = 990;
  /// hotspot: the first `hot_keys` keys receive `hot_percent` percent of the operations.
  std::int64_t hot_keys = 1;
  std::int64_t hot_percent = 90;

  bool operator==(const KeyDistribution&) const = default;
};

/// The workload configuration of a scenario.
struct Workload {
  std::string kind;
  /// Mean rate at which each client starts operations when it is not blocked. 0 starts the next
  /// operation as soon as the previous one ends. The rate is per client, so that adding a client
  /// does not slow down the others.
  std::int64_t operations_per_minute = 0;
  /// If set, the load is open-loop, and `operations_per_minute` is unused.
  std::optional<Arrivals> arrivals;
  std::map<std::string, std::int64_t> numbers;  ///< the kind's parameters, e.g. "keys"
  std::map<std::string, int> mix;               ///< percent per operation; sums to 100
  FinalReads final_reads = FinalReads::one;
  KeyDistribution key_distribution;
  /// The type of the values that the workload writes; see WorkloadSpec::accepts_text_values.
  enum class Values : std::uint8_t { integer, text };
  Values values = Values::integer;
  /// Limit on the total number of operations. If 0, only script steps issue operations.
  std::optional<std::int64_t> operations_max;

  /// Returns the default configuration of workload `kind`.
  /// REQUIRES: `kind` is registered.
  static Workload with_defaults(std::string_view kind);
  bool operator==(const Workload&) const = default;
  bool is_script_only() const { return operations_max == 0; }
  std::int64_t number(const std::string& name) const { return numbers.at(name); }
  int percent(const std::string& name) const { return mix.at(name); }
};

/// The process that is about to issue an operation. Its random decisions are named under its node
/// (`c4/random/function/12`), so adding a client does not change the other clients' operations.
struct RequestContext {
  sim::Node& machine;
  std::size_t index = 0;  ///< 0-based client index; kept when the process is replaced
  /// The number of earlier operations. Under open-loop load, a node has several clients, each with
  /// its own index, and this counts the operations of all of them.
  std::uint64_t issued = 0;
};

/// Generates the operations of one run and encodes them for the history.
class Generator {
 public:
  virtual ~Generator() = default;

  /// Returns a setup operation that must succeed before the workload starts, or nullopt (the
  /// default) if none is needed. It is not recorded in the history. The driver retries with
  /// increasing `attempt` until the operation succeeds. An indeterminate attempt may take effect at
  /// any later time and must not interfere with later attempts.
  virtual std::optional<protocols::Operation> setup_operation(int /*attempt*/) { return {}; }
  /// Returns true if the outcome is a successful read of the state before the setup operation.
  virtual bool is_read_before_setup(const protocols::Operation&, const protocols::Outcome&) const {
    return false;
  }
  /// Returns true if the outcome of a read has just the data that the setup operation wrote.
  virtual bool shows_setup_state(const protocols::Outcome&) const { return false; }
  /// Returns the next operation for `context`.
  virtual protocols::Operation next(const RequestContext& context) = 0;
  /// Returns `operation` completed with the state of the process. For example, a script says "write
  /// x = 1", and the generator adds the fencing token of the lock that the process holds.
  virtual protocols::Operation with_client_state(const RequestContext&,
                                                 protocols::Operation operation) const {
    return operation;
  }
  /// Called when the client continues as a new process, which holds no locks and has seen no
  /// values.
  virtual void on_new_process(std::size_t /*client*/) {}
  /// Returns true if the client holds a resource, such as a lock, that a later operation must
  /// release. Under open-loop load, such a client gets the next request. The default is false.
  virtual bool holds_resource(std::size_t /*client*/) const { return false; }
  /// Called when an operation of this process completes.
  virtual void on_completion(const RequestContext&, const protocols::Operation&,
                             const protocols::Outcome&) {}
  /// Returns operations that together read all the data once. The default is none.
  virtual std::vector<protocols::Operation> final_reads() const { return {}; }
  /// Returns true if more data may remain after a final read with this outcome. The driver then
  /// repeats the read.
  virtual bool has_more_to_read(const protocols::Outcome&) const { return false; }

  /// Returns the history invocation for `operation`, with function, key and values set. The driver
  /// sets the time and the process. The default encoding is in tools/core/workload/recording.hpp.
  virtual checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                          const protocols::Operation& operation) const;
  /// Returns the output to record in the history for a completed operation.
  virtual checkers::Value output(checkers::HistoryBuilder& history,
                                 const protocols::Operation& operation,
                                 const protocols::Outcome& outcome) const;
  /// Returns the name under which exports group the operation, e.g. "write".
  virtual std::string function_name(const protocols::Operation& operation) const;
  /// Formats the operation for the trace, e.g. "write x = 1203".
  virtual std::string text(const protocols::Operation& operation) const;
  /// Returns a warning for each guarantee that the history so far cannot test. The default is none.
  virtual std::vector<protocols::Warning> warnings() const { return {}; }
};

/// Describes an integer parameter of a workload: its default (`default_value`) and its range.
struct WorkloadParameterSpec {
  std::string_view name;  ///< "keys"
  std::int64_t default_value = 0;
  std::int64_t least = 0;
  std::int64_t greatest = 0;
  std::string_view about;  ///< "the number of keys"
};

/// An operation name and its default share of the operation mix.
struct MixSpec {
  std::string_view name;
  int percent = 0;
};

/// A workload's entry in the registry.
struct WorkloadSpec {
  std::string_view name;
  std::string_view about;
  std::string_view records;  ///< functions in its history: "read, write, cas"
  /// The operations that the workload issues and, in `parts`, the micro-operations of its
  /// transactions. Names in `mix` either refer to these or are specific to the workload.
  std::vector<protocols::Function> functions;
  std::vector<protocols::MicroFunction> parts = {};
  std::vector<std::string_view> checkers = {};  ///< suitable checkers, best first
  std::vector<WorkloadParameterSpec> numbers = {};
  std::vector<MixSpec> mix = {};
  /// Creates a generator for `clients` clients.
  std::unique_ptr<Generator> (*make)(const Workload& workload, std::size_t clients);
  /// True if the generator follows Workload::values, and can record operations whose values are not
  /// integers, as the default encoding can. Otherwise a scenario that uses them is an error.
  bool accepts_text_values = false;
  /// True if closed-loop clients begin their operations at nearly the same instants, so that they
  /// overlap even at a low rate.
  bool runs_in_rounds = false;
};

/// A WorkloadSpec::make that passes the workload, the number of clients and `options` to a
/// constructor of G.
template <class G, auto... options>
std::unique_ptr<Generator> make_generator(const Workload& workload, std::size_t clients) {
  return std::make_unique<G>(workload, clients, options...);
}

/// Returns all workloads: the built-in ones in registry.cpp and those added by add_workload().
std::span<const WorkloadSpec> workload_table();

/// Registers a custom workload, which protocols can then refer to by name. Returns false and adds
/// nothing if the name is taken.
/// REQUIRES: no workload has been looked up yet, because entries may move in memory; call this at
/// the start of main().
/// REQUIRES: the texts that `spec` refers to live until the program exits.
bool add_workload(const WorkloadSpec& spec);

/// Returns true if the workload issues operations of the same kind as `operation`.
bool issues_operation(const WorkloadSpec& spec, const protocols::Operation& operation);

/// Returns the workload called `name`, or null if there is none.
const WorkloadSpec* find_workload(std::string_view name);

/// Returns the name of the key with this 0-based index: x, y, z, k4, k5, ...
std::string key_name(std::size_t key);
/// Returns one read for each of the first `keys` keys.
std::vector<protocols::Operation> read_all_keys(std::size_t keys);

/// Returns the k-th value (k starts at 1) written by the client with 0-based index `client`. Values
/// are unique and easy to read: the 12th value of c3 is 1203. With 100 or more clients, the client
/// part takes six digits instead of two; otherwise values do not depend on the number of clients.
std::int64_t unique_value(std::uint64_t k, std::size_t client, std::size_t clients);
/// Returns the string that `values: text` uses in place of the value `number`: "v1203" for 1203.
std::string text_value(std::int64_t number);

}  // namespace ordeal::tools
