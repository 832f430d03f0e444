#include "protocols/abd/replica.hpp"

#include <utility>

#include "protocols/abd/facts.hpp"

namespace ordeal::protocols::abd {

Replica::Replica(sim::Node& node, const Rules& rules)
    : node_(node), rules_(rules), file_(node, "registers") {
  file_.recover([this](Update update) { registers_[update.key] = update.tagged; });
}

// The reply may contain an unsynced value that a crash later loses. This is safe: a reader writes
// the value back to a majority before returning it, and a writer only needs a greater tag.
Tagged Replica::on(const Query& query, sim::NodeId) {
  const Tagged& mine = registers_[query.key];
  node_.note(Answered{query.key, mine.tag});
  return mine;
}

Updated Replica::on(const Update& update, sim::NodeId) {
  Tagged& mine = registers_[update.key];
  if (update.tagged.tag > mine.tag || !rules_.newer_is_kept) {
    mine = update.tagged;
    file_.append(update);
    node_.reached("update_unsynced");
  } else if (update.tagged.tag < mine.tag) {
    node_.note(KeptNewer{update.key});
  }
  // Pitfall: read the tag before the sync. An update that arrives during the sync may not be
  // durable when it ends.
  const Tag tag = mine.tag;
  // Sync even if nothing changed, because the update that set this tag may still be syncing.
  if (rules_.update_is_synced) file_.sync();
  node_.note(Acknowledged{update.key, tag});
  return {tag};
}

}  // namespace ordeal::protocols::abd
