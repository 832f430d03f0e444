#include "protocols/algorithms/chandy_lamport/oracle.hpp"

#include <algorithm>

namespace ordeal::protocols::chandy_lamport {
namespace {

bool is_same(const sim::Payload& a, const sim::Payload& b) {
  return a.content_hash() == b.content_hash();
}
bool is_same(const std::vector<sim::Payload>& a, const std::vector<sim::Payload>& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](const auto& x, const auto& y) { return is_same(x, y); });
}

std::string text(const std::vector<sim::Payload>& messages) {
  std::string out = "[";
  for (const sim::Payload& message : messages) {
    out += (out.size() == 1 ? "" : ", ") + message.text({});
  }
  return out + "]";
}

std::string text(ProcessId process) { return "process " + std::to_string(process); }

}  // namespace

Oracle::Oracle(const Options& options)
    : options_(options),
      in_flight_(options.nodes.size() * options.nodes.size()),
      has_started_(options.nodes.size(), false),
      clocks_(options.nodes.size(), Clock(options.nodes.size(), 0)) {
  const auto count = static_cast<ProcessId>(options.nodes.size());
  for (ProcessId process = 1; process <= count; ++process) {
    states_.push_back(options_.app.initial({process, count}));
  }
}

// Execution events

Oracle::Step& Oracle::add_step(Step::Kind kind, ProcessId at, const sim::Payload& state) {
  states_[at - 1] = state;
  Step& step = steps_.emplace_back();
  step.kind = kind;
  step.at = at;
  step.number = ++clocks_[at - 1][at - 1];
  return step;
}

void Oracle::on_started(ProcessId at, const sim::Payload& state) {
  if (has_started_[at - 1]) add_step(Step::Kind::restart, at, state);
  has_started_[at - 1] = true;
}

void Oracle::on_local_step(ProcessId at, std::uint64_t choice, const sim::Payload& state) {
  add_step(Step::Kind::act, at, state).choice = choice;
}

bool Oracle::on_received(ProcessId at, ProcessId from, const sim::Payload& message,
                         const sim::Payload& state) {
  std::vector<MessageId>& channel = in_flight_[index_of({from, at})];
  const auto process = std::find_if(channel.begin(), channel.end(), [&](MessageId id) {
    return is_same(messages_[id].message, message);
  });
  if (process == channel.end()) {
    states_[at - 1] = state;
    return false;
  }
  const MessageId id = *process;
  channel.erase(process);
  Clock& mine = clocks_[at - 1];
  const Clock& theirs = messages_[id].clock;
  std::transform(mine.begin(), mine.end(), theirs.begin(), mine.begin(),
                 [](std::uint32_t a, std::uint32_t b) { return std::max(a, b); });
  add_step(Step::Kind::receive, at, state).received = id;
  return true;
}

void Oracle::on_sending(ProcessId from, ProcessId to, const sim::Payload& message) {
  const MessageId id = messages_.size();
  const Clock& clock = clocks_[from - 1];
  messages_.push_back({{from, to}, message, clock[from - 1], clock});
  steps_.back().sent.push_back(id);
  in_flight_[index_of({from, to})].push_back(id);
}

GlobalState Oracle::now() const { return {states_, contents(in_flight_)}; }

std::map<Oracle::ChannelId, std::vector<sim::Payload>> Oracle::contents(
    const InFlight& in_flight) const {
  std::map<ChannelId, std::vector<sim::Payload>> channels;
  for (std::size_t channel = 0; channel < in_flight.size(); ++channel) {
    if (in_flight[channel].empty()) continue;
    std::vector<sim::Payload>& messages = channels[channel_at(channel)];
    for (const MessageId id : in_flight[channel]) messages.push_back(messages_[id].message);
  }
  return channels;
}

// Snapshot events

bool Oracle::on_recorded(ProcessId at, SnapshotId id) {
  const auto [position, is_new] = snapshots_.try_emplace(id);
  Snapshot& snapshot = position->second;
  if (is_new) {
    snapshot.first_step = steps_.size();
    snapshot.begin = {states_, in_flight_};
    if (options_.app.stable_property)
      snapshot.stable_at_begin = options_.app.stable_property(now());
    snapshot.cut.resize(states_.size());
    snapshot.clocks.resize(states_.size());
    snapshot.states.resize(states_.size());
    ++in_progress_;
  }
  if (snapshot.cut[at - 1]) return false;
  snapshot.cut[at - 1] = clocks_[at - 1][at - 1];
  snapshot.clocks[at - 1] = clocks_[at - 1];
  snapshot.states[at - 1] = states_[at - 1];
  return true;
}

std::optional<SnapshotVerdict> Oracle::on_finished(ProcessId at, const Finished& part) {
  Snapshot& snapshot = snapshots_.at(part.snapshot);
  // The process recorded twice, which on_recorded() has already reported.
  if (!snapshot.finished.insert(at).second) return std::nullopt;
  for (const Channel& channel : part.channels) {
    if (!channel.messages.empty()) {
      snapshot.channels[{options_.process_of(channel.from), at}] = channel.messages;
    }
  }
  if (snapshot.finished.size() != states_.size()) return std::nullopt;
  --in_progress_;
  const SnapshotVerdict verdict = evaluate(snapshot);
  snapshot.release_states();
  return verdict;
}

void Oracle::Snapshot::release_states() {
  begin = {};
  clocks.clear();
  states.clear();
  channels.clear();
}

// Checks

SnapshotVerdict Oracle::evaluate(const Snapshot& snapshot) const {
  SnapshotVerdict verdict;
  check_consistency(snapshot, verdict);
  verdict.inconsistent_clocks = inconsistency_of_clocks(snapshot);
  verdict.wrong_channel = wrong_channel(snapshot);
  verdict.held_messages = !snapshot.channels.empty();
  replay(snapshot, verdict);
  return verdict;
}

// Checks that the cut is consistent: if f is in the cut and e happened before f, then e is in the
// cut. This holds trivially within a process, so only messages need checking. A message received
// before the snapshot began was also sent before it, and can be skipped.
void Oracle::check_consistency(const Snapshot& snapshot, SnapshotVerdict& verdict) const {
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    if (step.kind != Step::Kind::receive || !is_before(snapshot, step)) continue;
    const SentMessage& sent = messages_[step.received];
    if (sent.sender_step <= *snapshot.cut[sent.channel_id.first - 1]) continue;
    verdict.unsent_type = sent.message.type().name;
    verdict.inconsistent = text(step.at) + " had received " + sent.message.text({}) +
                           " when it recorded, and " + text(sent.channel_id.first) +
                           " had not sent it when it recorded";
    return;
  }
}

// Checks consistency with vector clocks: when a process records, its clock must not include a step
// that another process took after recording.
std::string Oracle::inconsistency_of_clocks(const Snapshot& snapshot) const {
  for (std::size_t observer = 0; observer < states_.size(); ++observer) {
    for (std::size_t other = 0; other < states_.size(); ++other) {
      const std::uint32_t known = snapshot.clocks[observer][other];
      if (known <= *snapshot.cut[other]) continue;
      return text(static_cast<ProcessId>(observer + 1)) + " knew of step " + std::to_string(known) +
             " of " + text(static_cast<ProcessId>(other + 1)) + ", which recorded after step " +
             std::to_string(*snapshot.cut[other]);
    }
  }
  return "";
}

// Returns the true channel states at the cut: the messages sent before the sender recorded and not
// received before the receiver recorded.
Oracle::InFlight Oracle::in_flight_at_cut(const Snapshot& snapshot) const {
  InFlight left = snapshot.begin.in_flight;
  // Removed last, because in an inconsistent cut a receive may have no matching send.
  std::vector<MessageId> taken;
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    if (!is_before(snapshot, step)) continue;
    for (const MessageId id : step.sent) left[index_of(messages_[id].channel_id)].push_back(id);
    if (step.kind == Step::Kind::receive) taken.push_back(step.received);
  }
  for (const MessageId id : taken) std::erase(left[index_of(messages_[id].channel_id)], id);
  return left;
}

std::string Oracle::wrong_channel(const Snapshot& snapshot) const {
  const InFlight left = in_flight_at_cut(snapshot);
  for (std::size_t channel = 0; channel < left.size(); ++channel) {
    const auto recorded = snapshot.channels.find(channel_at(channel));
    const bool is_empty = recorded == snapshot.channels.end();
    if (is_empty && left[channel].empty()) continue;
    std::vector<sim::Payload> held;
    for (const MessageId id : left[channel]) held.push_back(messages_[id].message);
    const std::vector<sim::Payload> messages = is_empty ? decltype(held){} : recorded->second;
    if (is_same(messages, held)) continue;
    const auto [from, to] = channel_at(channel);
    return "for the channel from " + std::to_string(from) + " to " + std::to_string(to) + " " +
           text(messages) + " was recorded, and " + text(held) + " was in flight";
  }
  return "";
}

// Checks the paper's theorem by replay. Running all pre-recording steps first and all
// post-recording steps afterwards, in their original order, must be a valid execution that passes
// through the recorded state and ends in the actual state.
void Oracle::replay(const Snapshot& snapshot, SnapshotVerdict& verdict) const {
  ReplayState replay_state = snapshot.begin;
  std::vector<const Step*> behind;
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    if (!is_before(snapshot, steps_[i])) {
      behind.push_back(&steps_[i]);
      continue;
    }
    verdict.cut_is_not_instantaneous |= !behind.empty();
    verdict.not_reachable = perform(replay_state, steps_[i]);
    if (!verdict.not_reachable.empty()) return;
  }
  verdict.not_reachable = difference(replay_state, snapshot.states);
  const auto channels = contents(replay_state.in_flight);
  const bool are_channels_same =
      std::equal(channels.begin(), channels.end(), snapshot.channels.begin(),
                 snapshot.channels.end(), [](const auto& a, const auto& b) {
                   return a.first == b.first && is_same(a.second, b.second);
                 });
  if (verdict.not_reachable.empty() && !are_channels_same) {
    verdict.not_reachable = "replaying the steps up to the cut gives different channel contents";
  }
  for (const Step* step : behind) {
    if (!verdict.end_not_reachable.empty()) return;
    verdict.end_not_reachable = perform(replay_state, *step);
  }
  if (verdict.end_not_reachable.empty()) {
    verdict.end_not_reachable = difference(replay_state, states_);
  }
}

// Applies `step` to `replay_state` using the application's transition functions. Returns an error
// message if the step cannot be taken there, or an empty string on success.
std::string Oracle::perform(ReplayState& replay_state, const Step& step) const {
  sim::Payload& state = replay_state.states[step.at - 1];
  if (step.kind == Step::Kind::restart) {
    state = options_.app.initial(context(step.at));
    return "";
  }
  StepInput input;
  input.choice = step.choice;
  if (step.kind == Step::Kind::receive) {
    const std::string problem = take(replay_state, step);
    if (!problem.empty()) return problem;
    input.from = messages_[step.received].channel_id.first;
    input.message = messages_[step.received].message;
  }
  StepResult effects = options_.app.perform(context(step.at), state, input);
  state = std::move(effects.state);
  if (effects.sent.size() != step.sent.size()) {
    return text(step.at) + " sends something else at its step " + std::to_string(step.number);
  }
  for (const MessageId id : step.sent) {
    replay_state.in_flight[index_of(messages_[id].channel_id)].push_back(id);
  }
  return "";
}

// Removes the message that `step` received from the head of its channel. Returns an error message
// if it is not at the head, or an empty string on success.
std::string Oracle::take(ReplayState& replay_state, const Step& step) const {
  const SentMessage& wanted = messages_[step.received];
  std::vector<MessageId>& channel = replay_state.in_flight[index_of(wanted.channel_id)];
  if (channel.empty() || channel.front() != step.received) {
    return text(step.at) + " receives " + wanted.message.text({}) + " where it is " +
           (channel.empty() ? "not sent yet" : "not the first in its channel");
  }
  channel.erase(channel.begin());
  return "";
}

std::string Oracle::difference(const ReplayState& replay_state,
                               const std::vector<sim::Payload>& states) const {
  for (std::size_t i = 0; i < states.size(); ++i) {
    if (is_same(replay_state.states[i], states[i])) continue;
    return text(static_cast<ProcessId>(i + 1)) + " reaches state " +
           replay_state.states[i].text({}) + " instead of " + states[i].text({});
  }
  return "";
}

}  // namespace ordeal::protocols::chandy_lamport
