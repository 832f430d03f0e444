#pragma once
// Defines the trace: the ordered record of all events in a run, each linked to its cause and
// chained into a single hash, the digest. The digest is always computed. The events themselves are
// stored only on request, e.g. for a report, a diagram, or to find where a replay diverges. Tools
// use the trace as follows:
// - Replay compares digests, and then events.
// - Shrinking and root-cause analysis (`blame`) compare the verdicts of other runs.
// - A forked run shares the events before the first overridden decision (compare their `chain`).
// - Reports draw arrows from sends to deliveries using `cause`, and show emitted events as node
//   activity.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/hash.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/payload.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

/// The kind of a trace event. The comments refer to fields of TraceEvent.
enum class EventKind : std::uint8_t {
  start,      ///< `node` starts; `detail` is the incarnation number.
  send,       ///< `node` sends a message to `peer`.
  deliver,    ///< `node` receives a message from `peer`.
  drop,       ///< A message from `peer` to `node` is lost; `label` is the reason.
  timer,      ///< A timer, sleep or timeout of `node` expires.
  wake,       ///< A fiber of `node` resumes, or a spawned fiber starts.
  disk,       ///< An operation on the disk of `node`; `label` names it.
  emit,       ///< Protocol code emitted an event (Node::emit()).
  failpoint,  ///< A failpoint was reached (Node::reached()).
  role,       ///< `node` took the role `label`; `detail` is the term, ballot or view.
  operation,  ///< A client operation began or ended; see `payload`.
  fault,      ///< A fault began or ended; `label` describes it.
  crash,      ///< `node` crashes, ending its incarnation.
  pause,      ///< `node` is paused.
  resume,     ///< `node` resumes after a pause.
  failure,    ///< The run was aborted; `label` is the reason.
  hold,       ///< A message from `peer` to `node` is held at a gate.
  step,       ///< A step of the scenario's script; `label` identifies it.
};

/// Returns the name of `kind`, e.g. "send" or "deliver".
std::string_view kind_text(EventKind kind);

/// One event of the trace. Events are identified by their index, which starts at 1.
struct TraceEvent {
  Time time;
  /// Index of the event that caused this one to be scheduled, or 0 if none.
  std::uint64_t cause = 0;
  std::uint64_t chain = 0;  ///< The digest up to and including this event.
  std::uint64_t detail = 0;
  NodeId node = kNoNode;
  NodeId peer = kNoNode;
  EventKind kind = EventKind::start;
  std::string label;  ///< Depends on `kind`, e.g. a reason, failpoint or role.
  Payload payload;    ///< The message, emitted event or operation, if any.
};

/// Computes the digest of a run, at a few nanoseconds per event, and optionally stores its events.
class Trace {
 public:
  explicit Trace(bool keep_events = false) : keeping_(keep_events) {}

  /// Appends an event and returns its index. The arguments are hashed into the digest but labels
  /// and payloads are not, so `detail` must cover anything else that distinguishes the event.
  std::uint64_t add(EventKind kind, Time time, std::uint64_t cause, NodeId node, NodeId peer,
                    std::uint64_t detail) {
    ++count_;
    step(static_cast<std::uint64_t>(time.time_since_epoch().count()) +
         cause * 0x9e3779b97f4a7c15ULL);
    step(static_cast<std::uint64_t>(kind) | static_cast<std::uint64_t>(node.value) << 8 |
         static_cast<std::uint64_t>(peer.value) << 40);
    step(detail);
    if (keeping_) [[unlikely]]
      keep(kind, time, cause, node, peer, detail);
    return count_;
  }

  /// Sets the label of the last event. Does nothing unless events are stored.
  void label_last(std::string_view label) {
    if (keeping_) events_.back().label = label;
  }
  /// Also replaces the stored `detail`. Used when the `detail` passed to add() had the label's hash
  /// mixed in.
  void label_last(std::string_view label, std::uint64_t detail) {
    if (!keeping_) return;
    events_.back().label = label;
    events_.back().detail = detail;
  }
  /// Sets the payload of the last event. Does nothing unless events are stored.
  void attach_last(const Payload& payload) {
    if (keeping_) events_.back().payload = payload;
  }

  bool keeps_events() const { return keeping_; }
  std::uint64_t count() const { return count_; }
  /// Returns the digest of all events so far.
  std::uint64_t digest() const { return mix(chain_); }
  /// Returns the stored events. Event i is at index i - 1, unless take_events() has been called.
  const std::vector<TraceEvent>& events() const { return events_; }
  /// Moves the events stored since the last call into `events`, replacing its contents. Calling
  /// this periodically lets a consumer process a run of any length in little memory.
  void take_events(std::vector<TraceEvent>& events) {
    events.clear();
    events.swap(events_);
  }

  /// Formats an event as one line, e.g. "12.019 s  n1 > n3  send AppendEntries{...}".
  static std::string text(const TraceEvent& event, NodeNames names);

 private:
  void step(std::uint64_t word) {
    chain_ = (chain_ ^ word) * 0x9fb21c651e98df25ULL;
    chain_ ^= chain_ >> 32;
  }
  void keep(EventKind kind, Time time, std::uint64_t cause, NodeId node, NodeId peer,
            std::uint64_t detail);

  bool keeping_;
  std::uint64_t count_ = 0;
  std::uint64_t chain_ = 0x6a09e667f3bcc908ULL;
  std::vector<TraceEvent> events_;
};

/// Formats a digest as 16 hexadecimal digits.
std::string digest_text(std::uint64_t digest);

}  // namespace ordeal::sim
