#pragma once
// Executes the strongly connected components of the dependency graph, dependencies first (Moraru et
// al. 2013, the execution algorithm). All of this state is volatile, and follows from the committed
// instances.
//
// A request also depends on the earlier ones of its row and key. The requests that it reaches are
// therefore a prefix of each row, and no recursive search is needed, which could overflow a fiber's
// stack.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/epaxos/messages.hpp"
#include "protocols/algorithms/epaxos/options.hpp"

namespace ordeal::protocols::epaxos {

class Executor {
 public:
  using Callback = std::function<void(const Executed&, const key_value::ClientReply&)>;

  /// REQUIRES: `options` outlives this object, and `on_executed` does not block.
  Executor(const Options& options, Callback on_executed)
      : options_(options),
        on_executed_(std::move(on_executed)),
        committed_(options.replicas.size()) {}

  /// Adds the next instance of `row`. REQUIRES: `proposal` is committed and outlives this object.
  void add(std::size_t row, const Proposal& proposal);
  /// Executes every request whose transitive dependencies have all been added.
  void execute_ready();

  /// Returns the instances that have been added.
  const Frontier& committed() const { return committed_; }
  /// Returns the number up to which all instances of `row` are executed.
  std::uint64_t executed(std::size_t row) const;
  const key_value::Store& store() const { return store_; }

 private:
  struct Entry {
    std::size_t row;
    std::uint64_t number;
    const Proposal* proposal;
  };
  using Queue = std::vector<Entry>;  // Sorted by row and number.
  struct Session {
    std::uint64_t serial = 0;
    key_value::ClientReply reply;
  };
  struct KeyState {
    std::uint64_t version = 0;
    // Sessions are kept by key, because replicas execute a client's requests for different keys in
    // different orders.
    std::map<std::uint64_t, Session> sessions;
  };

  std::optional<Queue> reachable_from(const Entry& start, const Queue& queue) const;
  bool execute_component(Queue& queue);
  void execute(const Entry& entry, bool in_cycle);

  const Options& options_;
  const Callback on_executed_;
  Frontier committed_;
  std::map<std::string, Queue> waiting_;  // By key.
  std::map<std::string, KeyState> keys_;
  key_value::Store store_;
};

}  // namespace ordeal::protocols::epaxos
