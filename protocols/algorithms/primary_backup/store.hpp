#pragma once
// Implements a server's state machine: a key-value store to which commands are applied in order,
// plus each client's latest command for detecting retries. Synced changes survive a crash.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/primary_backup/messages.hpp"
#include "protocols/algorithms/primary_backup/rules.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::primary_backup {

/// A write-ahead log record: either a full snapshot (`snapshot`) or a batch of commands.
struct LogRecord {
  std::uint64_t view = 0;
  std::optional<Snapshot> snapshot;
  std::vector<Command> commands;
};
BOOST_DESCRIBE_STRUCT(LogRecord, (), (view, snapshot, commands))

class Store {
 public:
  Store(sim::Node& node, const Rules& rules);

  const Snapshot& snapshot() const { return state_; }
  const Standing& standing() const { return state_.standing; }
  std::uint64_t position() const { return state_.standing.position; }
  std::optional<std::int64_t> read(const std::string& key) const;
  /// Returns the latest command of `session`, or null if there is none.
  const Session* latest(std::uint64_t session) const;

  /// Carries the current state over into the new view `view`.
  void begin_view(std::uint64_t view);
  /// Applies `commands` in order. They are not durable until `sync()` returns.
  void apply(const std::vector<Command>& commands);
  /// Replaces the entire state with `snapshot`. It is not durable until `sync()` returns.
  void replace(const Snapshot& snapshot);
  /// Blocks until all earlier changes are durable.
  void sync();

  /// Returns true if all commands after `position` are still available. Only commands applied since
  /// the last `begin_view()` or `replace()` are retained.
  bool has_after(std::uint64_t position) const { return position >= position_before_; }
  /// Returns the commands after `position`.
  /// REQUIRES: `has_after(position)` and `position <= position()`.
  std::vector<Command> after(std::uint64_t position) const;

 private:
  void apply_command(const Command& command);

  const Rules rules_;
  RecordFile<LogRecord> file_;
  Snapshot state_;
  std::uint64_t position_before_ = 0;  // position just before `recent_[0]`
  std::vector<Command> recent_;        // position_before_ + recent_.size() == position()
};

}  // namespace ordeal::protocols::primary_backup
