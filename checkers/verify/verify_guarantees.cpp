#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers {
namespace {

// Checks the session guarantees by their definitions. Each guarantee determines which writes a
// process must know of, and the process must not read anything older. A value is older than a write
// if it is the initial value, or if the same process wrote the value before that write.
class ReferenceGuarantee {
 public:
  ReferenceGuarantee(const AccessTable& steps, ReferenceSessionModel model)
      : steps_(steps),
        model_(model),
        done_(steps.size()),
        sessions_(steps.history().process_count()) {}

  MaybeError problem() {
    if (!mark_effective_operations()) return "the source of a read is ambiguous";
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> series;
    for (OperationId id = 0; id < steps_.size(); ++id) {
      Done& done = done_[id];
      if (!done.has_happened) continue;
      sessions_[steps_.process_of(id)].push_back(id);
      done.key = static_cast<std::size_t>(steps_.operation(id).key);
      done.series =
          series.try_emplace({steps_.process_of(id), done.key}, series.size()).first->second;
    }
    for (const std::vector<OperationId>& session : sessions_) {
      const std::size_t keys = steps_.history().key_count();
      Reader reader{std::vector<OperationId>(series.size()), std::vector<bool>(keys),
                    std::vector<OperationId>(keys), std::vector<std::size_t>(sessions_.size())};
      for (const OperationId id : session) {
        if (done_[id].seen && !keeps(id, *done_[id].seen, reader))
          return name(id) + " violates the guarantee";
        if (done_[id].writes && model_ == ReferenceSessionModel::read_your_writes)
          learn(id, reader);
      }
    }
    return std::nullopt;
  }

 private:
  struct Done {
    bool has_happened = false;
    bool writes = false;
    std::optional<OperationId> seen;  // the source, if the operation reads
    std::size_t key = 0;
    std::size_t series = 0;  // identifies the (process, key) pair
  };
  struct Reader {
    std::vector<OperationId> known_end;  // by series: id of the newest known write, plus 1
    std::vector<bool> knows_key;
    std::vector<OperationId> last_seen;  // by key
    std::vector<std::size_t> followed;   // by process: number of its operations known
  };

  // Marks the ok operations, and transitively their sources, as having taken effect. Returns false
  // if the source of one of their reads is unknown.
  bool mark_effective_operations() {
    std::vector<OperationId> open;
    for (OperationId id = 0; id < steps_.size(); ++id) {
      if (steps_.operation(id).is_ok() || steps_.is_subhistory()) open.push_back(id);
    }
    for (std::size_t i = 0; i < open.size(); ++i) {
      Done& done = done_[open[i]];
      if (std::exchange(done.has_happened, true)) continue;
      for (const KeyAccess& step : steps_.steps(open[i])) {
        done.writes = step.writes;
        if (step.writes) continue;
        done.seen = steps_.source(open[i], step);
        if (!done.seen) return false;
        if (*done.seen != kNoWriter) open.push_back(*done.seen);
      }
    }
    return true;
  }

  void learn(OperationId write, Reader& reader) const {
    if (write == kNoWriter) return;
    OperationId& end = reader.known_end[done_[write].series];
    end = std::max(end, write + 1);
    reader.knows_key[done_[write].key] = true;
  }

  bool keeps(OperationId read, OperationId seen, Reader& reader) const {
    const std::size_t key = done_[read].key;
    if (seen == kNoWriter) return !reader.knows_key[key];
    const OperationId known_end = reader.known_end[done_[seen].series];
    if (seen + 1 < known_end) return false;
    if (model_ == ReferenceSessionModel::monotonic_reads) {
      learn(seen, reader);
      const bool has_left_it = std::exchange(reader.last_seen[key], seen) != seen;
      return !has_left_it || seen + 1 != known_end;
    }
    const std::size_t writer = steps_.process_of(seen);
    if (model_ == ReferenceSessionModel::read_your_writes || writer == steps_.process_of(read))
      return true;
    const std::vector<OperationId>& other = sessions_[writer];
    for (std::size_t& at = reader.followed[writer]; at < other.size() && other[at] <= seen; ++at) {
      const Done& before = done_[other[at]];
      if (model_ == ReferenceSessionModel::writes_follow_reads) {
        learn(before.seen.value_or(kNoWriter), reader);
      } else if (other[at] == seen) {
        break;
      } else if (before.writes) {
        learn(other[at], reader);
      }
    }
    return true;
  }

  const AccessTable& steps_;
  ReferenceSessionModel model_;
  std::vector<Done> done_;                          // by operation
  std::vector<std::vector<OperationId>> sessions_;  // by process: operations that took effect
};

}  // namespace

MaybeError check_session_guarantee(const AccessTable& steps, ReferenceSessionModel model) {
  if (!is_guarantee(model)) return "the model cannot be verified read by read";
  return ReferenceGuarantee(steps, model).problem();
}

}  // namespace ordeal::checkers
