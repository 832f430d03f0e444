#pragma once
// Implements Calvin's sequencer (Thomson et al. 2012, section 3.1), which orders all transactions
// before any of them executes. The sequencers form a consensus group. Its leader collects the
// transactions of an epoch, commits them as one command, and only then publishes their positions.
//
// When the leader fails, an epoch is either committed as a whole or lost as a whole, and clients
// submit their transactions again. The next leader finds the committed ones in the log.
//
// "Epoch" has the paper's meaning here. An rsm::Epoch, one period of leadership, is called a term.

#include <map>
#include <vector>

#include "protocols/lib/replica.hpp"
#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/options.hpp"

namespace ordeal::protocols::calvin {

/// The replicated state of the sequencers.
struct InputLog {
  using Commands = sim::Handles<AppendEpoch>;
  /// Appends an epoch and returns its last position.
  Ordered apply(const AppendEpoch& epoch);

  std::vector<Entry> state;  ///< position i is at `state[i - 1]`
};

class Sequencer {
 public:
  Sequencer(sim::Node& node, const Options& options, const consensus::Group& group);
  void start() { replica_.start(); }

 private:
  /// The latest transaction of a session.
  struct Submission {
    std::uint64_t serial = 0;
    Index index = 0;
  };

  void lead(rsm::Epoch term);
  rsm::Result<Ordered> submit(const Entry& entry);
  rsm::Result<Batch> fetch(Index from);
  const std::vector<Entry>& log() const { return replica_.machine().state; }

  sim::Node& node_;
  const Options options_;
  rsm::Replica<InputLog> replica_;

  // The leader's volatile state, which lead() rebuilds for each term
  struct {
    Index inherited = 0;                         // the length of the log when the term began
    Index assigned = 0;                          // the last position given to a transaction
    std::vector<Entry> open;                     // the current epoch, which ends at `assigned`
    std::map<std::uint64_t, Submission> latest;  // by session; covers all assigned positions
    AppendEpoch published_early;                 // empty if Rules::publish_after_commit holds
  } leader_;
};

}  // namespace ordeal::protocols::calvin
