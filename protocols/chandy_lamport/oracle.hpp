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

#include "protocols/chandy_lamport/layer.hpp"

namespace ordeal::protocols::chandy_lamport {

/// The oracle's verdict on one snapshot. Each string describes a violation, or is empty if there is
/// none.
struct Judgement {
  std::string inconsistent;         ///< the cut contains a receive without its send
  std::string inconsistent_clocks;  ///< the same check, using vector clocks
  std::string wrong_channel;        ///< a recorded channel state is wrong
  std::string not_reachable;        ///< the recorded state is unreachable from the starting state
  std::string end_not_reachable;    ///< the final state is unreachable from the recorded state
  bool held_messages = false;       ///< some recorded channel was not empty
  /// a pre-recording step came after a post-recording step, so the cut matches no single instant
  bool was_no_instant = false;
};

class Oracle {
 public:
  explicit Oracle(const Options& options);

  // Execution events, reported in global order
  void on_started(Place at, const sim::Payload& state);
  void on_acted(Place at, std::uint64_t choice, const sim::Payload& state);
  /// Records a receive. Returns false if the channel holds no such message, which means that it was
  /// duplicated.
  bool on_received(Place at, Place from, const sim::Payload& message, const sim::Payload& state);
  void on_sends(Place from, Place to, const sim::Payload& message);

  // Snapshot events
  /// Records the cut position of process `at`. Returns false if it has already recorded for this
  /// snapshot.
  bool on_recorded(Place at, SnapshotId id);
  /// Records a process's channel states. Returns the verdict when the last process finishes, and
  /// nullopt otherwise.
  std::optional<Judgement> on_finished(Place at, const Finished& part);

  // The true state
  const sim::Payload& state_of(Place place) const { return states_[place - 1]; }
  /// Returns the current global state.
  GlobalState now() const;
  /// Returns the stable property that held when `snapshot` began. Empty if none did.
  const std::string& stable_at_begin(SnapshotId snapshot) const {
    return snapshots_.at(snapshot).stable_at_begin;
  }
  /// Returns the number of snapshots in progress.
  std::size_t under_way() const { return under_way_; }

 private:
  using MessageId = std::size_t;
  using Clock = std::vector<std::uint32_t>;
  using Ends = std::pair<Place, Place>;
  using InFlight = std::vector<std::vector<MessageId>>;  // indexed by index_of(channel)

  struct Sent {
    Ends ends;
    sim::Payload message;
    std::uint32_t sent_as = 0;  ///< the sender's step number
    Clock clock;                ///< vector clock of that step
  };
  struct Step {
    enum class Kind : std::uint8_t { act, receive, restart };
    Kind kind = Kind::act;
    Place at = 0;
    std::uint32_t number = 0;  ///< step number within the process, from 1
    std::uint64_t choice = 0;
    MessageId received = 0;
    std::vector<MessageId> sent;
  };
  /// A global state in which messages in flight are identified by id.
  struct Instant {
    std::vector<sim::Payload> states;
    InFlight in_flight;
  };
  struct Snapshot {
    std::size_t first_step = 0;  ///< number of steps taken before it began
    Instant begin;
    std::string stable_at_begin;
    std::vector<std::optional<std::uint32_t>> cut;  ///< steps of each process before it recorded
    std::vector<Clock> clocks;                      ///< vector clocks at the cut
    std::vector<sim::Payload> states;
    std::map<Ends, std::vector<sim::Payload>> channels;
    std::set<Place> finished;
    void forget_states();  ///< frees memory after the verdict
  };

  Step& add_step(Step::Kind kind, Place at, const sim::Payload& state);
  bool is_before(const Snapshot& snapshot, const Step& step) const {
    return step.number <= *snapshot.cut[step.at - 1];
  }
  Judgement evaluate(const Snapshot& snapshot) const;
  std::string inconsistency(const Snapshot& snapshot) const;
  std::string inconsistency_of_clocks(const Snapshot& snapshot) const;
  InFlight left_by(const Snapshot& snapshot) const;
  std::string wrong_channel(const Snapshot& snapshot) const;
  void replay(const Snapshot& snapshot, Judgement& judgement) const;
  std::string perform(Instant& instant, const Step& step) const;
  std::string take(Instant& instant, const Step& step) const;
  std::string difference(const Instant& instant, const std::vector<sim::Payload>& states) const;
  std::size_t index_of(const Ends& ends) const {
    return (ends.first - 1) * states_.size() + ends.second - 1;
  }
  Ends ends_of(std::size_t index) const {
    return {static_cast<Place>(index / states_.size() + 1),
            static_cast<Place>(index % states_.size() + 1)};
  }
  std::map<Ends, std::vector<sim::Payload>> contents(const InFlight& in_flight) const;
  Spot spot(Place place) const { return {place, static_cast<Place>(states_.size())}; }

  const Options options_;
  std::vector<sim::Payload> states_;
  InFlight in_flight_;
  std::vector<bool> has_started_;
  std::vector<Clock> clocks_;  ///< vector clock of each process
  std::vector<Step> steps_;
  std::vector<Sent> messages_;
  std::map<SnapshotId, Snapshot> snapshots_;
  std::size_t under_way_ = 0;
};

}  // namespace ordeal::protocols::chandy_lamport
