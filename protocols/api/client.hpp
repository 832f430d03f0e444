#pragma once
// Defines the client interface, which translates workload operations into a protocol's messages.
// Each client serves one logical process. The harness gives it one operation at a time, on a fiber
// of the client's own node.

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "protocols/api/setting_spec.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols {

/// Identifies one logical client process, and is never reused. A simulation counts from 0. A real
/// client draws a number between 2^40 and 2^62 at random, so numbers say nothing about order.
using ProcessNumber = std::int64_t;

/// The options with which a Client is created.
struct ClientOptions {
  sim::Duration timeout{};  ///< Time limit for one operation, including retries.
  bool retries = true;      ///< Whether the client may resend an operation.
  /// A client calls this whenever the service answers that a blocking operation must keep waiting,
  /// for example for a lock that another client holds. The availability check counts it as service.
  std::function<void()> on_blocked = [] {};
  bool has_text_values = false;  ///< Whether the run writes values that are not integers.
};

class Client {
 public:
  virtual ~Client() = default;
  /// Blocks until the service has started. Called before each operation is recorded as invoked.
  virtual void await_service() {}
  /// Performs `operation` and returns its outcome. Blocks the calling fiber for at most the
  /// client's timeout plus one message round trip. May return OutcomeType::fail only if the
  /// operation certainly did not and never will take effect.
  virtual Outcome perform(const Operation& operation) = 0;
};

/// The history check of a workload in a scenario that has no `check` key.
struct DefaultChecker {
  std::string workload;
  std::string checker;     ///< If empty, only the protocol's properties are checked.
  std::string model = {};  ///< Empty for the checker's default.
  /// The entry applies if each of these is met in some run of the scenario, on some node.
  std::vector<Prerequisite> when = {};
};

/// The workloads that the clients of a protocol can run.
struct ClientSupport {
  /// The workloads that the clients support, e.g. "register".
  std::vector<std::string> workloads;
  /// Maps a workload to the setting without which it is not served, e.g. {"set", {"type", "set"}}.
  std::map<std::string, Prerequisite> prerequisites;
  /// Functions of `workloads` that the clients do not support, e.g. "cas".
  std::vector<std::string> unsupported_functions;
  /// True if the clients support values other than integers: they read Operation::any_value() and
  /// return Outcome::ok_with(). Otherwise a scenario that uses such a value is an error.
  bool accepts_text_values = false;
  /// Needed if the protocol guarantees less than a workload's own checker requires, e.g.
  /// {{"set", "set"}}. The first entry that applies is used, so list the weakest first.
  std::vector<DefaultChecker> checkers;
  /// True if a node can run only one client at a time, because the client reads its responses from
  /// an Inbox, or the servers or properties identify it by its node. Limits open-loop load.
  bool needs_node_per_client = false;
};

}  // namespace ordeal::protocols
