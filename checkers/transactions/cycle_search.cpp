#include "checkers/transactions/cycle_search.hpp"

#include <algorithm>

#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {
namespace {

constexpr EdgeKinds kWrites = bit(EdgeKind::ww) | bit(EdgeKind::chain);
constexpr EdgeKinds kFlow = kWrites | bit(EdgeKind::wr);
constexpr std::size_t kFewSteps = 3;  // no need to look for a shorter cycle than this

std::vector<PathStep> short_cycle(const Digraph& graph, EdgeKinds kinds, EdgeKinds through) {
  return shortest_cycle(graph, edges_on_cycles(graph, kinds, through), {kinds, 0});
}

class Classification {
 public:
  Classification(const Subgraph& component, std::uint32_t txn_count, AnomalyLog& log)
      : component_(component), txn_count_(txn_count), log_(log) {}

  void seek(CycleVariant variant, CycleBudget& budget) {
    const OrderRule rule{TimestampRule::snapshots, variant == CycleVariant::process,
                         variant == CycleVariant::realtime};
    const EdgeKinds order = rule.kinds() & (bit(EdgeKind::process) | bit(EdgeKind::realtime));
    const auto seek_through = [&](Anomaly base_class, const Subgraph& in, EdgeKinds kinds,
                                  EdgeKind edge) {
      if (!is_implied(base_class))
        report_cycle(base_class, variant, in, short_cycle(in.graph, kinds, bit(edge)));
    };
    seek_through(Anomaly::g0, component_, kWrites | order, EdgeKind::ww);
    seek_through(Anomaly::g1c, component_, kFlow | order, EdgeKind::wr);
    if (is_implied(Anomaly::g_single)) return;
    // The search for read skew is expensive, and can be skipped if snapshot isolation holds.
    const Subgraph split = split_read_write_nodes(component_, rule);
    if (edges_on_cycles(split.graph, kAllEdges, bit(EdgeKind::rw)).empty()) {
      return seek_through(Anomaly::g2, component_, rule.kinds(), EdgeKind::rw);
    }
    const EdgeKinds flow = kFlow | order;
    const auto skews = find_read_skews(component_, txn_count_, flow, budget);
    report_cycle(Anomaly::g_single, variant, component_,
                 shortest_cycle(component_.graph, skews, {flow, 0}));
    seek_through(Anomaly::g_nonadjacent, split, kAllEdges, EdgeKind::rw);
  }

 private:
  bool is_implied(Anomaly base_class) const {
    return base_class > strongest_ || (base_class == strongest_ && steps_reported_ <= kFewSteps);
  }

  void report_cycle(Anomaly base_class, CycleVariant variant, const Subgraph& in,
                    const std::vector<PathStep>& cycle) {
    if (cycle.empty()) return;
    const auto steps = to_dependency_steps(cycle, in.original, txn_count_);
    const bool uses_order = std::ranges::any_of(
        steps, [](const DependencyStep& step) { return step.kind >= Dependency::process; });
    if (base_class == strongest_ && !(uses_order && steps.size() < steps_reported_)) return;
    strongest_ = base_class;
    steps_reported_ = steps.size();
    log_.add_cycle(cycle_anomaly(base_class, variant), steps);
  }

  const Subgraph& component_;
  std::uint32_t txn_count_;
  AnomalyLog& log_;
  Anomaly strongest_ = Anomaly::g0_process;  // strongest class found; initially a sentinel
  std::size_t steps_reported_ = 0;           // length of the shortest cycle of that class
};

}  // namespace

void classify_cycles(const Subgraph& component, std::uint32_t txn_count, CycleBudget& budget,
                     AnomalyLog& log) {
  Classification classification(component, txn_count, log);
  for (const auto variant :
       {CycleVariant::dependencies_only, CycleVariant::process, CycleVariant::realtime}) {
    classification.seek(variant, budget);
  }
}

void find_prefix_violation(const Subgraph& component, std::uint32_t txn_count, bool sessions,
                           AnomalyLog& log) {
  using enum Anomaly;
  if (log.has_any(prefix_violation | g0 | g1c)) return;
  if (sessions && log.has_any(g0_process | g1c_process)) return;
  const Subgraph split =
      split_read_write_nodes(component, {TimestampRule::prefix, sessions, false});
  const auto cycle = short_cycle(split.graph, kAllEdges, bit(EdgeKind::rw));
  if (cycle.empty()) return;
  log.add_cycle(prefix_violation, to_dependency_steps(cycle, split.original, txn_count));
}

}  // namespace ordeal::checkers
