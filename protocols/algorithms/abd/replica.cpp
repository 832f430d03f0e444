#include "protocols/algorithms/abd/replica.hpp"

#include "protocols/algorithms/abd/events.hpp"

namespace ordeal::protocols::abd {

Replica::Replica(sim::Node& node, const Rules& rules)
    : node_(node), rules_(rules), file_(node, "registers") {
  file_.recover([this](Update update) { registers_[update.key] = update.tagged; });
}

// The reply may contain an unsynced value that a crash later loses. This is safe: a reader writes
// the value back to a majority before returning it, and a writer only needs a greater tag.
Tagged Replica::on(const Query& query, sim::NodeId) {
  const Tagged& stored = registers_[query.key];
  node_.emit(QueryAnswered{query.key, stored.tag});
  return stored;
}

Updated Replica::on(const Update& update, sim::NodeId) {
  Tagged& stored = registers_[update.key];
  if (update.tagged.tag > stored.tag || !rules_.newer_is_kept) {
    stored = update.tagged;
    file_.append(update);
    node_.reached("update_unsynced");
  } else if (update.tagged.tag < stored.tag) {
    node_.emit(StaleUpdateIgnored{update.key});
  }
  // Pitfall: read the tag before the sync. An update that arrives during the sync may not be
  // durable when it ends.
  const Tag tag = stored.tag;
  // Sync even if nothing changed, because the update that set this tag may still be syncing.
  if (rules_.update_is_synced) file_.sync();
  node_.emit(UpdateAcknowledged{update.key, tag});
  return {tag};
}

}  // namespace ordeal::protocols::abd
