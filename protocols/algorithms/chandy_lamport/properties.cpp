#include "protocols/algorithms/chandy_lamport/properties.hpp"

namespace ordeal::protocols::chandy_lamport {
namespace {

GlobalState first_state(const Options& options) {
  GlobalState global;
  for (const sim::NodeId node : options.nodes) {
    global.states.push_back(options.app.initial(options.context_of(node)));
  }
  return global;
}

}  // namespace

SnapshotProperties::SnapshotProperties(sim::World& world, const Options& options)
    : WorldProperties(world),
      options_(options),
      oracle_(options),
      amount_(options.app.amount(first_state(options))) {
  watch_application();
  watch_snapshots();
}

void SnapshotProperties::watch_application() {
  watch<Started>([this](const Started& event, sim::Node& node) {
    oracle_.on_started(options_.process_of(node.id()), event.state);
  });
  watch<LocalStep>([this](const LocalStep& event, sim::Node& node) {
    oracle_.on_local_step(options_.process_of(node.id()), event.choice, event.state);
    check_application(options_.process_of(node.id()), event.state);
  });
  watch<Received>([this](const Received& event, sim::Node& node) {
    const bool was_sent =
        oracle_.on_received(options_.process_of(node.id()), options_.process_of(event.from),
                            event.message, event.state);
    expect(received_was_sent_, was_sent ? ""
                                        : node.name() + " received " + event.message.text({}) +
                                              ", which that channel did not hold");
    check_application(options_.process_of(node.id()), event.state);
  });
  watch<Sending>([this](const Sending& event, sim::Node& node) {
    oracle_.on_sending(options_.process_of(node.id()), options_.process_of(event.to),
                       event.message);
  });
}

// Checks the application's own properties. It is not part of the algorithm, but must also be
// correct.
void SnapshotProperties::check_application(ProcessId process, const sim::Payload& state) {
  if (options_.app.violation) expect(application_is_safe_, options_.app.violation(oracle_.now()));
  if (options_.app.is_served && options_.app.is_served(state)) served_.insert(process);
}

void SnapshotProperties::watch_snapshots() {
  watch(&SnapshotProperties::on_recorded);
  watch(&SnapshotProperties::on_finished);
  watch(&SnapshotProperties::on_assembled);
}

void SnapshotProperties::on_recorded(const Recorded& event, sim::Node& node) {
  const ProcessId process = options_.process_of(node.id());
  begun_.try_emplace(event.snapshot, world_.now());
  has_begun_any_ = true;
  if (oracle_.in_progress() > 1) held(snapshots_overlapped_);
  const bool is_first = oracle_.on_recorded(process, event.snapshot);
  expect(recorded_once_, is_first ? "" : node.name() + " recorded a second time for one snapshot");
  const sim::Payload& truth = oracle_.state_of(process);
  const bool is_exact = truth.content_hash() == event.state.content_hash();
  expect(state_is_exact_, is_exact ? ""
                                   : node.name() + " recorded " + event.state.text({}) +
                                         " and was in " + truth.text({}));
}

void SnapshotProperties::on_finished(const Finished& event, sim::Node& node) {
  const auto verdict = oracle_.on_finished(options_.process_of(node.id()), event);
  if (!verdict) return;
  if (verdict->inconsistent.empty()) {
    held(cut_is_consistent_);
  } else {  // With the type in the key, shrinking keeps the message that shows the harm.
    violated(cut_is_consistent_, {.subject = verdict->unsent_type}, verdict->inconsistent,
             world_.now(), world_.trace().count());
  }
  const bool agree = verdict->inconsistent.empty() == verdict->inconsistent_clocks.empty();
  expect(cut_checks_agree_, agree ? ""
                                  : "by the messages: \"" + verdict->inconsistent +
                                        "\", by the clocks: \"" + verdict->inconsistent_clocks +
                                        "\"");
  expect(channels_are_exact_, verdict->wrong_channel);
  expect(start_reaches_snapshot_, verdict->not_reachable);
  if (verdict->not_reachable.empty()) {
    expect(snapshot_reaches_end_, verdict->end_not_reachable);
  }
  if (verdict->held_messages) held(channels_held_messages_);
  if (verdict->cut_is_not_instantaneous) held(cut_not_instantaneous_);
}

// Checks conservation and stable property detection. A stable property that held when the snapshot
// began must hold in the snapshot, and one that holds in the snapshot must hold now.
void SnapshotProperties::on_assembled(const Assembled& event, sim::Node&) {
  begun_.erase(event.snapshot);
  const bool is_conserved = event.amount == amount_;
  expect(amount_is_conserved_, is_conserved ? ""
                                            : "there were " + std::to_string(amount_) +
                                                  " at the start, and the snapshot has " +
                                                  std::to_string(event.amount));
  if (!event.stable_property.empty()) {
    held(stable_was_detected_);
    const bool is_true = !options_.app.stable_property(oracle_.now()).empty();
    expect(detection_is_sound_,
           is_true ? "" : "the snapshot says \"" + event.stable_property + "\", which is false");
  }
  const std::string& at_begin = oracle_.stable_at_begin(event.snapshot);
  if (at_begin.empty()) return;
  expect(detection_is_complete_, !event.stable_property.empty()
                                     ? ""
                                     : "\"" + at_begin +
                                           "\" was true when the snapshot began, and "
                                           "the snapshot does not say so");
}

// A paused node or a slow link delays markers until it is healed, so the timeout starts then.
void SnapshotProperties::check_liveness() {
  for (const auto& [snapshot, when] : begun_) {
    const std::string text = "snapshot " + std::to_string(snapshot.number) + " of " +
                             world_.node(snapshot.initiator).name() + ", begun at " +
                             sim::seconds_text(when.time_since_epoch()) + ", is incomplete";
    if (world_.now() - std::max(when, healed_at_) >= options_.snapshot_timeout) {
      violated(snapshots_complete_, text, when, 0);
    } else if (when <= healed_at_) {
      pending(snapshots_complete_, text);
    }
  }
  const sim::Duration interval = options_.snapshot_every.high;
  expect_eventually(snapshots_complete_, has_begun_any_ || interval == sim::Duration::zero(),
                    world_.now() - healed_at_ >= interval + options_.snapshot_timeout,
                    [] { return "no initiator has begun a snapshot"; });
  if (!options_.app.is_served) return;
  const bool is_overdue = world_.now() - healed_at_ >= options_.snapshot_timeout;
  for (const sim::NodeId node : options_.nodes) {
    expect_eventually(no_starvation_, served_.contains(options_.process_of(node)), is_overdue,
                      [&] { return world_.node(node).name() + " was never served (starvation)"; });
  }
}

}  // namespace ordeal::protocols::chandy_lamport
