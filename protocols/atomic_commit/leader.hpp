#pragma once
// Brings one transaction to its end: the coordinator does it, or whoever takes over. Any number of
// them may be at the same transaction.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/atomic_commit/messages.hpp"
#include "protocols/atomic_commit/options.hpp"
#include "protocols/common/round.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::atomic_commit {

/// True: it commits. Empty: this leader cannot tell yet, and may try again.
using Decision = std::optional<bool>;

class Leader {
 public:
  Leader(sim::Node& machine, const Options& options, const TransactionId& transaction,
         std::vector<sim::NodeId> participants)
      : machine_(machine),
        options_(options),
        transaction_(transaction),
        participants_(std::move(participants)) {}

  /// The coordinator's way if all have voted yes, for protocols without acceptors. Blocks.
  Decision commit();
  /// Finds out how it ends, or decides it. Blocks.
  Decision take_over();
  /// A participant that has voted no has aborted already, and is told nothing more.
  void leave_out(sim::NodeId participant) { std::erase(participants_, participant); }
  /// Tells everybody.
  bool tell(bool commit);

 private:
  template <class Question>
  bool prepare(State state, std::size_t needed);
  Decision end_by_states();
  Decision end_by_survivors(const Round<Inquire>& answers);
  Decision end_by_quorum(const Round<Inquire>& answers);
  std::optional<Phase1b> ask_for_promises();
  Decision end_by_ballot();

  sim::Node& machine_;
  const Options& options_;
  const TransactionId transaction_;
  std::vector<sim::NodeId> participants_;
  bool takes_over_ = false;
  bool is_outbid_ = false;            // an acceptor has refused to promise ballot_
  std::uint64_t ballot_ = 0;          // ours, for now
  std::uint64_t highest_ballot_ = 0;  // of which any acceptor has told
};

}  // namespace ordeal::protocols::atomic_commit
