#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/graphs/order_solver.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/moments.hpp"

namespace ordeal::checkers {

// Returns the transactions that the read may have observed; kNone stands for the initial version.
std::vector<TxnId> possible_sources(const TransactionFacts& facts, const ExternalRead& read);

//   T1: write x=1     T2: write x=1, write y=2     T3: read x -> 1, read y -> nil
//   T3 missed the y of T2, so under read atomic it read the x of T1.
//
// Tells whether an order of commits explains reads that may be stale and have several possible
// sources. A reader misses no write of a transaction that it knows of (known_writes.hpp), and here
// that depends on its own reads alone. Each read begins with its latest source. A source whose
// write another read missed gives way to the one before it. Sources only get older, so what was
// missed stays missed, and this finds a choice if there is one.
class StaleReads {
 public:
  // Requires: the facts are of registers, and both they and the solver outlive this. The solver's
  // first nodes are the transactions; its line is the order of commits.
  StaleReads(const TransactionFacts& facts, const OrderRule& rule, const OrderSolver& solver);

  // The transactions whose reads have no such sources in the present line.
  std::vector<TxnId> unexplained();

  // The reader knows of a writer that came after the source of one of its reads.
  struct Miss {
    TxnId writer = kNone;
    std::uint32_t read = 0;          // counts the reads of the transaction
    std::uint32_t known_by = kNone;  // the read that observed the writer; kNone: process order
  };
  // All misses if the reads have these sources; kNone stands for the initial version.
  std::vector<Miss> misses(TxnId reader, std::span<const TxnId> sources);

  // Reads and writes visited so far.
  std::uint64_t steps() const { return steps_; }

 private:
  // A final write that has committed, and the one of the same key and value before it.
  struct Committed {
    TxnId writer = kNone;
    std::uint32_t earlier = kNone;
  };

  bool has_sources(TxnId reader);

  const TransactionFacts& facts_;
  const OrderSolver& solver_;
  Knowledge knowledge_;
  std::vector<TxnId> own_writer_;      // by read: the latest writer of its key in its process
  std::vector<std::uint32_t> by_key_;  // the reads of each transaction, ascending by key
  std::vector<Committed> committed_;   // in the order of the line
  std::vector<std::uint32_t> latest_;  // by WriteId: in committed_
  std::uint64_t steps_ = 0;
};

}  // namespace ordeal::checkers
