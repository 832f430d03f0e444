#include "protocols/algorithms/chandy_lamport/recorder.hpp"

#include <algorithm>
#include <utility>

#include "protocols/algorithms/chandy_lamport/events.hpp"

namespace ordeal::protocols::chandy_lamport {

Recorder::Recorder(sim::Node& node, const Rules& rules, std::vector<sim::NodeId> from,
                   std::vector<sim::NodeId> to, std::function<sim::Payload()> state)
    : node_(node),
      rules_(rules),
      from_(std::move(from)),
      to_(std::move(to)),
      state_(std::move(state)) {}

SnapshotId Recorder::begin() {
  const SnapshotId snapshot{node_.id(), ++begun_};
  finish_if_complete(record(snapshot));
  return snapshot;
}

// Applies the marker-sending rule: records the local state, then sends a marker on every outgoing
// channel before any further message. This function never blocks, so no message can intervene.
Recorder::Recordings::iterator Recorder::record(SnapshotId snapshot) {
  const auto entry = recordings_.emplace(snapshot, Recording{}).first;
  Recording& recording = entry->second;
  if (rules_.records_each_snapshot || !recorded_) recorded_ = state_();
  recording.part = {snapshot, *recorded_, {}};
  node_.emit(Recorded{snapshot, recording.part.state});
  for (const sim::NodeId from : from_) {
    recording.open.insert(from);
    recording.part.channels.push_back({from, {}});
  }
  const bool is_initiator = snapshot.initiator == node_.id();
  if (!is_initiator && !rules_.markers_are_forwarded) return entry;
  for (const sim::NodeId to : to_) send_marker(to, Marker{snapshot});
  return entry;
}

void Recorder::on_marker(const Marker& marker, sim::NodeId from) {
  auto entry = recordings_.find(marker.snapshot);
  if (!rules_.snapshots_are_separate) {
    entry = std::find_if(recordings_.begin(), recordings_.end(), [&](const auto& recording) {
      return recording.second.open.contains(from);
    });
  }
  // If markers are delayed or misattributed, one may arrive for a snapshot that is already complete
  // here. Ignore it; otherwise the recording would restart and markers would circulate forever.
  if (entry == recordings_.end() && finished_.contains(marker.snapshot)) return;
  // On the first marker, record the local state. The marker's channel is recorded as empty.
  if (entry == recordings_.end()) entry = record(marker.snapshot);
  entry->second.open.erase(from);
  finish_if_complete(entry);
}

void Recorder::on_message(const sim::Payload& message, sim::NodeId from) {
  if (!rules_.channels_are_recorded) return;
  for (auto& [snapshot, recording] : recordings_) {
    if (!recording.open.contains(from)) continue;
    for (Channel& channel : recording.part.channels) {
      if (channel.from == from) channel.messages.push_back(message);
    }
  }
}

void Recorder::on_sent(sim::NodeId to) {
  for (const Marker& marker : std::exchange(delayed_markers_[to], {})) node_.send(to, marker);
}

void Recorder::send_marker(sim::NodeId to, const Marker& marker) {
  if (rules_.marker_is_first) {
    node_.send(to, marker);
  } else {
    delayed_markers_[to].push_back(marker);
  }
}

void Recorder::finish_if_complete(Recordings::iterator entry) {
  if (!entry->second.open.empty()) return;
  const Part part = std::move(entry->second.part);
  recordings_.erase(entry);
  finished_.insert(part.snapshot);
  node_.emit(Finished{part.snapshot, part.channels});
  node_.send(part.snapshot.initiator, part);
}

}  // namespace ordeal::protocols::chandy_lamport
