#include "protocols/chandy_lamport/oracle.hpp"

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

std::string text(Place place) { return "process " + std::to_string(place); }

}  // namespace

Oracle::Oracle(const Options& options)
    : options_(options),
      in_flight_(options.nodes.size() * options.nodes.size()),
      has_started_(options.nodes.size(), false),
      clocks_(options.nodes.size(), Clock(options.nodes.size(), 0)) {
  const auto count = static_cast<Place>(options.nodes.size());
  for (Place place = 1; place <= count; ++place) {
    states_.push_back(options_.app.initial({place, count}));
  }
}

// Execution events

Oracle::Step& Oracle::add_step(Step::Kind kind, Place at, const sim::Payload& state) {
  states_[at - 1] = state;
  Step& step = steps_.emplace_back();
  step.kind = kind;
  step.at = at;
  step.number = ++clocks_[at - 1][at - 1];
  return step;
}

void Oracle::on_started(Place at, const sim::Payload& state) {
  if (has_started_[at - 1]) add_step(Step::Kind::restart, at, state);
  has_started_[at - 1] = true;
}

void Oracle::on_acted(Place at, std::uint64_t choice, const sim::Payload& state) {
  add_step(Step::Kind::act, at, state).choice = choice;
}

bool Oracle::on_received(Place at, Place from, const sim::Payload& message,
                         const sim::Payload& state) {
  std::vector<MessageId>& channel = in_flight_[index_of({from, at})];
  const auto place = std::find_if(channel.begin(), channel.end(), [&](MessageId id) {
    return is_same(messages_[id].message, message);
  });
  if (place == channel.end()) {
    states_[at - 1] = state;
    return false;
  }
  const MessageId id = *place;
  channel.erase(place);
  Clock& mine = clocks_[at - 1];
  const Clock& theirs = messages_[id].clock;
  std::transform(mine.begin(), mine.end(), theirs.begin(), mine.begin(),
                 [](std::uint32_t a, std::uint32_t b) { return std::max(a, b); });
  add_step(Step::Kind::receive, at, state).received = id;
  return true;
}

void Oracle::on_sends(Place from, Place to, const sim::Payload& message) {
  const MessageId id = messages_.size();
  const Clock& clock = clocks_[from - 1];
  messages_.push_back({{from, to}, message, clock[from - 1], clock});
  steps_.back().sent.push_back(id);
  in_flight_[index_of({from, to})].push_back(id);
}

GlobalState Oracle::now() const { return {states_, contents(in_flight_)}; }

std::map<Oracle::Ends, std::vector<sim::Payload>> Oracle::contents(
    const InFlight& in_flight) const {
  std::map<Ends, std::vector<sim::Payload>> channels;
  for (std::size_t channel = 0; channel < in_flight.size(); ++channel) {
    if (in_flight[channel].empty()) continue;
    std::vector<sim::Payload>& messages = channels[ends_of(channel)];
    for (const MessageId id : in_flight[channel]) messages.push_back(messages_[id].message);
  }
  return channels;
}

// Snapshot events

bool Oracle::on_recorded(Place at, SnapshotId id) {
  const auto [position, is_new] = snapshots_.try_emplace(id);
  Snapshot& snapshot = position->second;
  if (is_new) {
    snapshot.first_step = steps_.size();
    snapshot.begin = {states_, in_flight_};
    if (options_.app.stable) snapshot.stable_at_begin = options_.app.stable(now());
    snapshot.cut.resize(states_.size());
    snapshot.clocks.resize(states_.size());
    snapshot.states.resize(states_.size());
    ++under_way_;
  }
  if (snapshot.cut[at - 1]) return false;
  snapshot.cut[at - 1] = clocks_[at - 1][at - 1];
  snapshot.clocks[at - 1] = clocks_[at - 1];
  snapshot.states[at - 1] = states_[at - 1];
  return true;
}

std::optional<Judgement> Oracle::on_finished(Place at, const Finished& part) {
  Snapshot& snapshot = snapshots_.at(part.snapshot);
  // The process recorded twice, which on_recorded() has already reported.
  if (!snapshot.finished.insert(at).second) return std::nullopt;
  for (const Channel& channel : part.channels) {
    if (!channel.messages.empty()) {
      snapshot.channels[{options_.place_of(channel.from), at}] = channel.messages;
    }
  }
  if (snapshot.finished.size() != states_.size()) return std::nullopt;
  --under_way_;
  const Judgement judgement = evaluate(snapshot);
  snapshot.forget_states();
  return judgement;
}

void Oracle::Snapshot::forget_states() {
  begin = {};
  clocks.clear();
  states.clear();
  channels.clear();
}

// Checks

Judgement Oracle::evaluate(const Snapshot& snapshot) const {
  Judgement judgement;
  judgement.inconsistent = inconsistency(snapshot);
  judgement.inconsistent_clocks = inconsistency_of_clocks(snapshot);
  judgement.wrong_channel = wrong_channel(snapshot);
  judgement.held_messages = !snapshot.channels.empty();
  replay(snapshot, judgement);
  return judgement;
}

// Checks that the cut is consistent: if f is in the cut and e happened before f, then e is in the
// cut. This holds trivially within a process, so only messages need checking. A message received
// before the snapshot began was also sent before it, and can be skipped.
std::string Oracle::inconsistency(const Snapshot& snapshot) const {
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    if (step.kind != Step::Kind::receive || !is_before(snapshot, step)) continue;
    const Sent& sent = messages_[step.received];
    if (sent.sent_as <= *snapshot.cut[sent.ends.first - 1]) continue;
    return text(step.at) + " had received " + sent.message.text({}) + " when it recorded, and " +
           text(sent.ends.first) + " had not sent it when it recorded";
  }
  return "";
}

// Checks consistency with vector clocks: when a process records, its clock must not include a step
// that another process took after recording.
std::string Oracle::inconsistency_of_clocks(const Snapshot& snapshot) const {
  for (std::size_t knower = 0; knower < states_.size(); ++knower) {
    for (std::size_t other = 0; other < states_.size(); ++other) {
      const std::uint32_t known = snapshot.clocks[knower][other];
      if (known <= *snapshot.cut[other]) continue;
      return text(static_cast<Place>(knower + 1)) + " knew of step " + std::to_string(known) +
             " of " + text(static_cast<Place>(other + 1)) + ", which recorded after step " +
             std::to_string(*snapshot.cut[other]);
    }
  }
  return "";
}

// Returns the true channel states at the cut: the messages sent before the sender recorded and not
// received before the receiver recorded.
Oracle::InFlight Oracle::left_by(const Snapshot& snapshot) const {
  InFlight left = snapshot.begin.in_flight;
  // Removed last, because in an inconsistent cut a receive may have no matching send.
  std::vector<MessageId> taken;
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    if (!is_before(snapshot, step)) continue;
    for (const MessageId id : step.sent) left[index_of(messages_[id].ends)].push_back(id);
    if (step.kind == Step::Kind::receive) taken.push_back(step.received);
  }
  for (const MessageId id : taken) std::erase(left[index_of(messages_[id].ends)], id);
  return left;
}

std::string Oracle::wrong_channel(const Snapshot& snapshot) const {
  const InFlight left = left_by(snapshot);
  for (std::size_t channel = 0; channel < left.size(); ++channel) {
    const auto recorded = snapshot.channels.find(ends_of(channel));
    const bool is_empty = recorded == snapshot.channels.end();
    if (is_empty && left[channel].empty()) continue;
    std::vector<sim::Payload> held;
    for (const MessageId id : left[channel]) held.push_back(messages_[id].message);
    const std::vector<sim::Payload> messages = is_empty ? decltype(held){} : recorded->second;
    if (is_same(messages, held)) continue;
    const auto [from, to] = ends_of(channel);
    return "for the channel from " + std::to_string(from) + " to " + std::to_string(to) + " " +
           text(messages) + " was recorded, and " + text(held) + " was in flight";
  }
  return "";
}

// Checks the paper's theorem by replay. Running all pre-recording steps first and all
// post-recording steps afterwards, in their original order, must be a valid execution that passes
// through the recorded state and ends in the actual state.
void Oracle::replay(const Snapshot& snapshot, Judgement& judgement) const {
  Instant instant = snapshot.begin;
  std::vector<const Step*> behind;
  for (std::size_t i = snapshot.first_step; i < steps_.size(); ++i) {
    if (!is_before(snapshot, steps_[i])) {
      behind.push_back(&steps_[i]);
      continue;
    }
    judgement.was_no_instant |= !behind.empty();
    judgement.not_reachable = perform(instant, steps_[i]);
    if (!judgement.not_reachable.empty()) return;
  }
  judgement.not_reachable = difference(instant, snapshot.states);
  const auto channels = contents(instant.in_flight);
  const bool are_channels_same =
      std::equal(channels.begin(), channels.end(), snapshot.channels.begin(),
                 snapshot.channels.end(), [](const auto& a, const auto& b) {
                   return a.first == b.first && is_same(a.second, b.second);
                 });
  if (judgement.not_reachable.empty() && !are_channels_same) {
    judgement.not_reachable = "replaying the steps up to the cut gives different channel contents";
  }
  for (const Step* step : behind) {
    if (!judgement.end_not_reachable.empty()) return;
    judgement.end_not_reachable = perform(instant, *step);
  }
  if (judgement.end_not_reachable.empty()) {
    judgement.end_not_reachable = difference(instant, states_);
  }
}

// Applies `step` to `instant` using the application's transition functions. Returns an error
// message if the step cannot be taken there, or an empty string on success.
std::string Oracle::perform(Instant& instant, const Step& step) const {
  sim::Payload& state = instant.states[step.at - 1];
  if (step.kind == Step::Kind::restart) {
    state = options_.app.initial(spot(step.at));
    return "";
  }
  Input input;
  input.choice = step.choice;
  if (step.kind == Step::Kind::receive) {
    const std::string problem = take(instant, step);
    if (!problem.empty()) return problem;
    input.from = messages_[step.received].ends.first;
    input.message = messages_[step.received].message;
  }
  Effects effects = options_.app.perform(spot(step.at), state, input);
  state = std::move(effects.state);
  if (effects.sent.size() != step.sent.size()) {
    return text(step.at) + " sends something else at its step " + std::to_string(step.number);
  }
  for (const MessageId id : step.sent) {
    instant.in_flight[index_of(messages_[id].ends)].push_back(id);
  }
  return "";
}

// Removes the message that `step` received from the head of its channel. Returns an error message
// if it is not at the head, or an empty string on success.
std::string Oracle::take(Instant& instant, const Step& step) const {
  const Sent& wanted = messages_[step.received];
  std::vector<MessageId>& channel = instant.in_flight[index_of(wanted.ends)];
  if (channel.empty() || channel.front() != step.received) {
    return text(step.at) + " receives " + wanted.message.text({}) + " where it is " +
           (channel.empty() ? "not sent yet" : "not the first in its channel");
  }
  channel.erase(channel.begin());
  return "";
}

std::string Oracle::difference(const Instant& instant,
                               const std::vector<sim::Payload>& states) const {
  for (std::size_t i = 0; i < states.size(); ++i) {
    if (is_same(instant.states[i], states[i])) continue;
    return text(static_cast<Place>(i + 1)) + " reaches state " + instant.states[i].text({}) +
           " instead of " + states[i].text({});
  }
  return "";
}

}  // namespace ordeal::protocols::chandy_lamport
