#include <algorithm>
#include <map>
#include <vector>

#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers {
namespace {

std::string ambiguous_writer(OperationId id) {
  return "the source of the read is ambiguous in " + name(id);
}

// Replays an order of all operations that took effect, which must respect process order. The reads
// of process `reader` must observe the latest write; if `reader` is nullopt, this applies to all
// processes and a cas is a single step. If `keeps_causes` is true, every read must have a known
// source and follow it. Otherwise the order determines the source.
MaybeError problem_with_replay(const AccessTable& steps, const std::vector<OperationId>& order,
                               std::optional<std::size_t> reader, bool keeps_causes) {
  std::vector<OccurrenceCount> occurrences;
  for (OperationId id = 0; id < steps.size(); ++id) {
    const std::size_t count = steps.steps(id).size();
    occurrences.push_back(
        {reader ? count : std::min<std::size_t>(count, 1), steps.operation(id).is_ok()});
  }
  if (auto problem = check_positions(steps.history(), order, occurrences, {true})) return problem;
  std::vector<std::size_t> done(steps.size());  // by operation: steps replayed
  std::vector<OperationId> latest(steps.history().key_count(), kNoWriter);  // by key: latest write
  for (const OperationId id : order) {
    OperationId& writer = latest[static_cast<std::size_t>(steps.operation(id).key)];
    const bool is_evaluated = !reader || *reader == steps.process_of(id);
    for (const KeyAccess& step : reader ? steps.steps(id).subspan(done[id], 1) : steps.steps(id)) {
      ++done[id];
      if (step.writes) writer = id;
      if (step.writes || (!is_evaluated && !keeps_causes)) continue;
      const Value held =
          writer == kNoWriter ? steps.initial_of(step.key) : steps.operation(writer).input;
      if (!keeps_causes && held == step.value) continue;
      const auto source = steps.source(id, step);
      if (keeps_causes ? !source : steps.candidates(id, step).empty()) return ambiguous_writer(id);
      if (keeps_causes && *source != kNoWriter && done[*source] != steps.steps(*source).size()) {
        return name(id) + " precedes a write that it read";
      }
      if (!keeps_causes || (is_evaluated && writer != *source)) {
        return name(id) + " has a read that the order does not explain";
      }
    }
  }
  return std::nullopt;
}

// Checks a causal order: one that respects process order and puts every read after its source.
// Vector clocks track the causal past of each operation.
class CausalOrderOfAll {
 public:
  // If `converges` is true, a read must observe the last write, in this order, among those in its
  // causal past. Otherwise its causal past must contain no write of the key that causally follows
  // its source.
  CausalOrderOfAll(const AccessTable& steps, bool converges)
      : steps_(steps),
        converges_(converges),
        position_(steps.size()),
        of_write_(steps.size()),
        of_process_(steps.history().process_count(), Known(steps.history().process_count())),
        writes_(steps.history().key_count()) {}

  MaybeError verify(const std::vector<OperationId>& order) {
    std::vector<OccurrenceCount> occurrences = steps_.occurrences(1);
    for (OperationId id = 0; id < occurrences.size(); ++id)
      occurrences[id].must &= !steps_.steps(id).empty();
    MaybeError problem = check_positions(steps_.history(), order, occurrences, {true});
    for (std::size_t i = 0; i < order.size() && !problem; ++i) {
      position_[order[i]] = i;
      for (const KeyAccess& step : steps_.steps(order[i])) {
        if (!problem) problem = take(order[i], step);
      }
    }
    return problem;
  }

 private:
  // vector clock: by process, writes with lower ids are known
  using Known = std::vector<OperationId>;

  MaybeError take(OperationId id, const KeyAccess& step) {
    Known& known = of_process_[steps_.process_of(id)];
    auto& writes = writes_[static_cast<std::size_t>(steps_.operation(id).key)];
    if (step.writes) {
      writes[steps_.process_of(id)].push_back(id);
      known[steps_.process_of(id)] = id + 1;
      of_write_[id] = known;
      return std::nullopt;
    }
    const auto seen = steps_.source(id, step);
    if (!seen) return ambiguous_writer(id);
    if (*seen != kNoWriter && of_write_[*seen].empty())
      return name(id) + " precedes a write that it read";
    for (std::size_t i = 0; *seen != kNoWriter && i < known.size(); ++i) {
      known[i] = std::max(known[i], of_write_[*seen][i]);
    }
    for (const auto& [process, ids] : writes) {
      const auto beyond = std::ranges::lower_bound(ids, known[process]);
      if (beyond != ids.begin() && hides(beyond[-1], *seen))
        return name(id) + " missed a write that it depends on";
    }
    return std::nullopt;
  }

  bool hides(OperationId write, OperationId seen) const {
    if (write == seen || seen == kNoWriter) return write != seen;
    return converges_ ? position_[write] > position_[seen]
                      : of_write_[write][steps_.process_of(seen)] > seen;
  }

  const AccessTable& steps_;
  bool converges_;
  std::vector<std::size_t> position_;  // index in the order
  std::vector<Known> of_write_;        // by operation; empty until it has written
  std::vector<Known> of_process_;
  std::vector<std::map<std::size_t, std::vector<OperationId>>> writes_;  // by key and process
};

}  // namespace

// A single order that explains all reads proves every model. Per-process orders prove only the
// weaker models, some of which also require the causal order.
MaybeError check_session_orders(const AccessTable& steps, ReferenceSessionModel model,
                                const Certificate& certificate) {
  using enum ReferenceSessionModel;
  const auto& orders = certificate.orders;
  if (orders.size() == 1 && !certificate.is_by_process) {
    return problem_with_replay(steps, orders.front(), std::nullopt, false);
  }
  const bool needs_total_order = model == sequential || model == causal_convergence;
  if (!certificate.is_by_process || needs_total_order)
    return "this kind of certificate does not apply to the model";
  if (orders.size() != steps.history().process_count()) return "expected one order per process";
  const bool needs_causes =
      model == causal_memory || model == causal || model == writes_follow_reads;
  std::vector<bool> happened;
  for (std::size_t process = 0; process < orders.size(); ++process) {
    if (auto problem = problem_with_replay(steps, orders[process], process, needs_causes))
      return problem;
    std::vector<bool> is_there(steps.size());
    for (const OperationId id : orders[process]) is_there[id] = true;
    if (process > 0 && is_there != happened) return "the orders contain different operations";
    happened = std::move(is_there);
  }
  return std::nullopt;
}

MaybeError check_causal_order(const AccessTable& steps, ReferenceSessionModel model,
                              const Certificate& certificate) {
  const bool converges = model == ReferenceSessionModel::causal_convergence;
  if (!converges && model != ReferenceSessionModel::causal)
    return "this kind of certificate does not apply to the model";
  if (certificate.orders.size() != 1) return "expected exactly one order";
  return CausalOrderOfAll(steps, converges).verify(certificate.orders.front());
}

}  // namespace ordeal::checkers
