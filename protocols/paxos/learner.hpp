#pragma once
// Implements the Paxos learner (Lamport 2001, sections 2.3 and 3). It learns chosen commands in any
// order and applies them in instance order to a key-value store, so every server reaches the same
// state. The state is in memory only; a restarted server learns everything again.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/paxos/messages.hpp"
#include "protocols/paxos/rules.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::paxos {

/// The result of applying a command.
struct Result {
  Status status = Status::ok;  ///< `ok` or `mismatch`
  std::optional<std::int64_t> value;
};

class Learner {
 public:
  Learner(sim::Node& node, const Rules& rules)
      : node_(node), rules_(rules), log_(1), fingerprints_(1) {}

  /// Records the decrees as chosen and applies those that no longer follow a gap. Ignores
  /// duplicates.
  void learn(const std::vector<Decree>& chosen);

  /// Returns the last applied instance, or 0 if none. All earlier instances are applied too.
  Instance applied() const { return log_.size() - 1; }
  /// Returns the applied decrees from instance `first` on.
  std::vector<Decree> applied_from(Instance first) const;
  /// Returns the result of `command`. Empty if it has not been applied, or if a later command of
  /// the same session has been applied since.
  std::optional<Result> result_of(const Command& command) const;
  /// Returns the value of `key`. Empty if the key has no value.
  std::optional<std::int64_t> read(const std::string& key) const;
  /// Returns a hash of all decrees up to and including `instance`, in order.
  /// REQUIRES: instance <= applied().
  std::uint64_t fingerprint(Instance instance) const { return fingerprints_[instance]; }

 private:
  struct Session {
    std::uint64_t serial = 0;  // serial number of the latest applied command
    Result result;
  };

  void apply(const Decree& decree);
  Result change(const Command& command);

  sim::Node& node_;
  const Rules rules_;
  std::vector<Decree> log_;                  // applied decrees by instance; [0] is a placeholder
  std::map<Instance, Decree> buffered_;      // chosen, but waiting for an earlier instance
  std::vector<std::uint64_t> fingerprints_;  // by instance
  boost::unordered_flat_map<std::string, std::int64_t> values_;  // order must not be relied on
  boost::unordered_flat_map<std::uint64_t, Session> sessions_;   // order must not be relied on
};

}  // namespace ordeal::protocols::paxos
