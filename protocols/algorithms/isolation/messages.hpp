#pragma once
// Defines the messages exchanged by clients and the store. Transactions are interactive: each
// statement is a separate request, so transactions interleave. Any message may be delayed,
// duplicated or lost. Duplicates are detected by transaction id and step number.

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::isolation {

/// A commit timestamp: commits are numbered from 1 in commit order. 0 means before the first
/// commit.
using Timestamp = std::uint64_t;
/// The value of a key: empty if the key is unset, one element for a register or an account, and any
/// number of elements for a list.
using Value = std::vector<std::int64_t>;

/// Identifies a transaction. Ids are ordered by start time, so a greater id means a younger
/// transaction.
struct TransactionId {
  std::uint64_t incarnation = 0;  ///< the store's incarnation, counted on disk
  std::uint64_t number = 0;       ///< from 1 within that incarnation
  auto operator<=>(const TransactionId&) const = default;
};
BOOST_DESCRIBE_STRUCT(TransactionId, (), (incarnation, number))

/// The result of a statement or a transaction. Every value after `waiting` means that the
/// transaction was aborted.
enum class Status : std::uint8_t {
  done,
  waiting,    ///< blocked on a lock; retry the request
  overdrawn,  ///< an account would have fallen below zero
  deadlock,   ///< chosen as the victim: the youngest in a waits-for cycle
  conflict,   ///< a concurrent commit wrote a key that this transaction read or wrote
  pivot,      ///< committing would create a pivot (serializable snapshot isolation)
  unknown,    ///< rolled back, timed out, or lost in a crash
};
BOOST_DESCRIBE_ENUM(Status, done, waiting, overdrawn, deadlock, conflict, pivot, unknown)

/// The response to `Read`, `Write` and `Commit`.
struct Answer {
  Status status = Status::unknown;
  Value seen;            ///< the value read, for a read
  Timestamp latest = 0;  ///< the store's latest commit timestamp
};
BOOST_DESCRIBE_STRUCT(Answer, (), (status, seen, latest))

/// Starts a transaction. A duplicate request starts a second transaction, which is never used.
struct Begin {
  using Reply = TransactionId;
  Timestamp seen = 0;  ///< latest commit timestamp known to the client
};
BOOST_DESCRIBE_STRUCT(Begin, (), (seen))

struct Read {
  using Reply = Answer;
  TransactionId transaction;
  std::uint64_t step = 0;  ///< statement number within the transaction, from 1
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Read, (), (transaction, step, key))

struct Write {
  using Reply = Answer;
  TransactionId transaction;
  std::uint64_t step = 0;
  MicroOperation part;
};
BOOST_DESCRIBE_STRUCT(Write, (), (transaction, step, part))

/// Commits the transaction, or returns its outcome if it has already ended. Safe to retry, even
/// across a crash of the store.
struct Commit {
  using Reply = Answer;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction))

/// Aborts the transaction. Sent only once, because the store also aborts idle transactions by
/// timeout.
struct Rollback {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Rollback, (), (transaction))

}  // namespace ordeal::protocols::isolation
