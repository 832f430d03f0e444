#include "protocols/calvin/sequencer.hpp"

#include <algorithm>

#include "protocols/calvin/facts.hpp"

namespace ordeal::protocols::calvin {

Sequencer::Sequencer(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), more_(node) {
  log_.recover([this](const Entry& entry) { take(entry); });
  durable_ = entries_.size();
}

void Sequencer::start() { node_.take_role("sequencer", 0); }

void Sequencer::take(const Entry& entry) {
  entries_.push_back(entry);
  places_[entry.session] = {entry.serial, entries_.size()};
}

std::optional<Ordered> Sequencer::on(const Submit& request, sim::NodeId) {
  const Entry& entry = request.entry;
  const Place last = places_[entry.session];
  if (entry.serial < last.serial) return std::nullopt;  // stale duplicate
  const bool is_copy = entry.serial == last.serial && options_.rules.entry_has_one_place;
  if (!is_copy) {
    take(entry);
    log_.append(entry);
    node_.note(Placed{entries_.size(), entry.session, entry.serial});
  }
  const Index index = places_[entry.session].index;
  const Index written = entries_.size();
  if (options_.rules.order_is_synced) log_.sync();
  durable_ = std::max(durable_, written);
  more_.notify_all();
  return Ordered{index};
}

// Long poll: responds as soon as new entries are durable, or with an empty batch before the
// scheduler would retry. Entries that arrived in the meantime are returned in one batch.
Batch Sequencer::on(const Fetch& question, sim::NodeId) {
  constexpr Index kBatchMax = 256;
  more_.wait(options_.answer_timeout / 2, [&] { return durable_ >= question.from; });
  Batch batch;
  const Index last = std::min(durable_, question.from + kBatchMax - 1);
  for (Index i = question.from; i <= last; ++i) batch.entries.push_back(entries_[i - 1]);
  return batch;
}

}  // namespace ordeal::protocols::calvin
