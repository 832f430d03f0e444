#include "protocols/algorithms/abd/properties.hpp"

#include <algorithm>

namespace ordeal::protocols::abd {
namespace {

std::string text(Tag tag) { return std::to_string(tag.number) + "." + std::to_string(tag.writer); }

}  // namespace

AbdProperties::AbdProperties(const Cluster& cluster)
    : WorldProperties(cluster.world), majority_(cluster.nodes.size() / 2 + 1) {
  watch(&AbdProperties::on_query_answered);
  watch<UpdateAcknowledged>([this](const UpdateAcknowledged& event, sim::Node& node) {
    Tag& promised = registers_[event.key].acknowledged[node.id()];
    promised = std::max(promised, event.tag);
  });
  watch<OperationStarted>([this](const OperationStarted& event, sim::Node& node) {
    Register& state = registers_[event.key];
    state.floor[node.id()] = state.finished;
  });
  watch(&AbdProperties::on_tag_chosen);
  watch(&AbdProperties::on_finished);
  held_on<QuorumDisagreed>(replicas_disagreed_);
  held_on<StaleUpdateIgnored>(newer_was_kept_);
}

// Checks that a replica never reports a tag below one it has acknowledged, even after a crash.
void AbdProperties::on_query_answered(const QueryAnswered& event, sim::Node& replica) {
  const Tag promised = registers_[event.key].acknowledged[replica.id()];
  expect(tags_are_monotonic_, event.tag >= promised, [&] {
    return replica.name() + " has " + event.key + " at tag " + text(event.tag) +
           " after it acknowledged tag " + text(promised);
  });
}

// Checks that a write's tag is unique and exceeds the tags of all operations that completed before
// the write began.
void AbdProperties::on_tag_chosen(const TagChosen& event, sim::Node& process) {
  Register& state = registers_[event.key];
  const Tag tag = event.tagged.tag;
  const std::int64_t value = event.tagged.value.value_or(0);
  const auto added = state.chosen.emplace(tag, value);
  const auto entry = added.first;
  expect(tags_are_unique_, added.second, [&] {
    return "the writes of " + std::to_string(entry->second) + " and of " + std::to_string(value) +
           " to " + event.key + " have tag " + text(tag);
  });
  const bool is_tied =
      entry != state.chosen.begin() && std::prev(entry)->first.number == tag.number;
  if (is_tied) held(writers_tied_);
  const Tag floor = state.floor[process.id()];
  expect(tags_follow_real_time_, tag > floor, [&] {
    return process.name() + " writes " + event.key + " with tag " + text(tag) + ", and tag " +
           text(floor) + " was finished before it began";
  });
}

void AbdProperties::on_finished(const OperationFinished& event, sim::Node& process) {
  Register& state = registers_[event.key];
  const Tag tag = event.tagged.tag;
  const auto has_tag = [&](const auto& replica) { return replica.second >= tag; };
  const auto count = static_cast<std::size_t>(
      std::count_if(state.acknowledged.begin(), state.acknowledged.end(), has_tag));
  const bool is_written =
      tag == Tag{} ? !event.tagged.value
                   : state.chosen.contains(tag) && event.tagged.value == state.chosen[tag];
  expect(value_was_written_, is_written, [&] {
    return process.name() + " read " + event.key + " at tag " + text(tag) +
           " with a value that was never written with that tag";
  });
  expect(finished_is_on_majority_, tag == Tag{} || count >= majority_, [&] {
    return process.name() + (event.is_read ? " returned " : " wrote ") + event.key + " at tag " +
           text(tag) + ", which only " + std::to_string(count) + " replicas have acknowledged";
  });
  const Tag floor = state.floor[process.id()];
  expect(tags_follow_real_time_, tag >= floor, [&] {
    return process.name() + " returned " + event.key + " at tag " + text(tag) + ", and tag " +
           text(floor) + " was finished before it began";
  });
  state.finished = std::max(state.finished, tag);
}

}  // namespace ordeal::protocols::abd
