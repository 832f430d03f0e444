#pragma once
// Checks recorded snapshots against the true execution. The oracle sees every step of every process
// in global order, with the messages received and sent, which no real process could. Equal messages
// on one channel are assumed to arrive in the order sent; they are indistinguishable, so either
// order is a valid execution.
//
// The cost of checking a snapshot depends on the number of steps taken while it was being recorded.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/chandy_lamport/layer.hpp"

namespace ordeal::protocols::chandy_lamport {

/// The oracle's verdict on one snapshot. Each string describes a violation, or is empty if there is
/// none.
struct SnapshotVerdict {
  std::string inconsistent;         ///< the cut contains a receive without its send
  std::string unsent_type;          ///< the type of that message
  std::string inconsistent_clocks;  ///< the same check, using vector clocks
  std::string wrong_channel;        ///< a recorded channel state is wrong
  std::string not_reachable;        ///< the recorded state is unreachable from the starting state
  std::string end_not_reachable;    ///< the final state is unreachable from the recorded state
  bool held_messages = false;       ///< some recorded channel was not empty
  /// True if some process took a step before recording its state, after another had already taken a
  /// step following its own recording. The cut then matches no single instant of the run.
  bool cut_is_not_instantaneous = false;
};

class Oracle {
 public:
  explicit Oracle(const Options& options);

  // Execution events, reported in global order
  void on_started(ProcessId at, const sim::Payload& state);
  void on_local_step(ProcessId at, std::uint64_t choice, const sim::Payload& state);
  /// Records a receive. Returns false if the channel holds no such message, which means that it was
  /// duplicated.
  bool on_received(ProcessId at, ProcessId from, const sim::Payload& message,
                   const sim::Payload& state);
  void on_sending(ProcessId from, ProcessId to, const sim::Payload& message);

  // Snapshot events
  /// Records the cut position of process `at`. Returns false if it has already recorded for this
  /// snapshot.
  bool on_recorded(ProcessId at, SnapshotId id);
  /// Records a process's channel states. Returns the verdict when the last process finishes, and
  /// nullopt otherwise.
  std::optional<SnapshotVerdict> on_finished(ProcessId at, const Finished& part);

  // The true state
  const sim::Payload& state_of(ProcessId process) const { return states_[process - 1]; }
  /// Returns the current global state.
  GlobalState now() const;
  /// Returns the stable property that held when `snapshot` began. Empty if none did.
  const std::string& stable_at_begin(SnapshotId snapshot) const {
    return snapshots_.at(snapshot).stable_at_begin;
  }
  /// Returns the number of snapshots in progress.
  std::size_t in_progress() const { return in_progress_; }

 private:
  using MessageId = std::size_t;
  using Clock = std::vector<std::uint32_t>;
  using ChannelId = std::pair<ProcessId, ProcessId>;
  using InFlight = std::vector<std::vector<MessageId>>;  // indexed by index_of(channel)

  struct SentMessage {
    ChannelId channel_id;
    sim::Payload message;
    std::uint32_t sender_step = 0;  ///< the sender's step number
    Clock clock;                    ///< vector clock of that step
  };
  struct Step {
    enum class Kind : std::uint8_t { act, receive, restart };
    Kind kind = Kind::act;
    ProcessId at = 0;
    std::uint32_t number = 0;  ///< step number within the process, from 1
    std::uint64_t choice = 0;
    MessageId received = 0;
    std::vector<MessageId> sent;
  };
  /// A global state in which messages in flight are identified by id.
  struct ReplayState {
    std::vector<sim::Payload> states;
    InFlight in_flight;
  };
  struct Snapshot {
    std::size_t first_step = 0;  ///< number of steps taken before it began
    ReplayState begin;
    std::string stable_at_begin;
    std::vector<std::optional<std::uint32_t>> cut;  ///< steps of each process before it recorded
    std::vector<Clock> clocks;                      ///< vector clocks at the cut
    std::vector<sim::Payload> states;
    std::map<ChannelId, std::vector<sim::Payload>> channels;
    std::set<ProcessId> finished;
    void release_states();  ///< frees memory after the verdict
  };

  Step& add_step(Step::Kind kind, ProcessId at, const sim::Payload& state);
  bool is_before(const Snapshot& snapshot, const Step& step) const {
    return step.number <= *snapshot.cut[step.at - 1];
  }
  SnapshotVerdict evaluate(const Snapshot& snapshot) const;
  void check_consistency(const Snapshot& snapshot, SnapshotVerdict& verdict) const;
  std::string inconsistency_of_clocks(const Snapshot& snapshot) const;
  InFlight in_flight_at_cut(const Snapshot& snapshot) const;
  std::string wrong_channel(const Snapshot& snapshot) const;
  void replay(const Snapshot& snapshot, SnapshotVerdict& verdict) const;
  std::string perform(ReplayState& replay_state, const Step& step) const;
  std::string take(ReplayState& replay_state, const Step& step) const;
  std::string difference(const ReplayState& replay_state,
                         const std::vector<sim::Payload>& states) const;
  std::size_t index_of(const ChannelId& channel_id) const {
    return (channel_id.first - 1) * states_.size() + channel_id.second - 1;
  }
  ChannelId channel_at(std::size_t index) const {
    return {static_cast<ProcessId>(index / states_.size() + 1),
            static_cast<ProcessId>(index % states_.size() + 1)};
  }
  std::map<ChannelId, std::vector<sim::Payload>> contents(const InFlight& in_flight) const;
  ProcessContext context(ProcessId process) const {
    return {process, static_cast<ProcessId>(states_.size())};
  }

  const Options options_;
  std::vector<sim::Payload> states_;
  InFlight in_flight_;
  std::vector<bool> has_started_;
  std::vector<Clock> clocks_;  ///< vector clock of each process
  std::vector<Step> steps_;
  std::vector<SentMessage> messages_;
  std::map<SnapshotId, Snapshot> snapshots_;
  std::size_t in_progress_ = 0;
};

}  // namespace ordeal::protocols::chandy_lamport
