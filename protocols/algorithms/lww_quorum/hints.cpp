#include "protocols/algorithms/lww_quorum/hints.hpp"

namespace ordeal::protocols::lww_quorum {

Hints::Hints(sim::Node& node, const Precedence& precedence, bool is_durable)
    : precedence_(precedence) {
  if (!is_durable) return;
  file_.emplace(node, "hints").recover([this](HintRecord record) {
    if (record.siblings.empty()) {
      hints_.erase({record.replica, record.key});
    } else {
      hints_[{record.replica, record.key}] = std::move(record.siblings);
    }
  });
}

void Hints::add(const Id& id, const Siblings& siblings) {
  Siblings& hint = hints_[id];
  if (precedence_.merge(hint, siblings) && file_) file_->append({id.first, id.second, hint});
}

void Hints::remove(const Id& id) {
  hints_.erase(id);
  if (file_) file_->append({id.first, id.second, {}});
}

}  // namespace ordeal::protocols::lww_quorum
