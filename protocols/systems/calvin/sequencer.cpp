#include "protocols/systems/calvin/sequencer.hpp"

#include <algorithm>

#include "protocols/systems/calvin/events.hpp"

namespace ordeal::protocols::calvin {

Sequencer::Sequencer(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), durable_advanced_(node) {
  log_.recover([this](const Entry& entry) { add_entry(entry); });
  durable_ = entries_.size();
}

void Sequencer::start() { node_.take_role("sequencer", 0); }

void Sequencer::add_entry(const Entry& entry) {
  entries_.push_back(entry);
  last_submissions_[entry.session] = {entry.serial, entries_.size()};
}

std::optional<Ordered> Sequencer::on(const Submit& request, sim::NodeId) {
  const Entry& entry = request.entry;
  const LastSubmission last = last_submissions_[entry.session];
  if (entry.serial < last.serial) return std::nullopt;  // stale duplicate
  const bool is_duplicate = entry.serial == last.serial && options_.rules.deduplicate_submissions;
  if (!is_duplicate) {
    add_entry(entry);
    log_.append(entry);
    node_.emit(Sequenced{entries_.size(), entry.session, entry.serial});
  }
  const Index index = last_submissions_[entry.session].index;
  const Index written = entries_.size();
  if (options_.rules.log_is_synced) log_.sync();
  durable_ = std::max(durable_, written);
  durable_advanced_.notify_all();
  return Ordered{index};
}

// Long poll: responds as soon as new entries are durable, or with an empty batch before the
// scheduler would retry. Entries that arrived in the meantime are returned in one batch.
Batch Sequencer::on(const Fetch& request, sim::NodeId) {
  constexpr Index kBatchMax = 256;
  durable_advanced_.wait(options_.rpc_timeout / 2, [&] { return durable_ >= request.from; });
  Batch batch;
  const Index last = std::min(durable_, request.from + kBatchMax - 1);
  for (Index i = request.from; i <= last; ++i) batch.entries.push_back(entries_[i - 1]);
  return batch;
}

}  // namespace ordeal::protocols::calvin
