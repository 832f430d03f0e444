#include "checkers/transactions/cycle_search.hpp"

#include <algorithm>

#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {
namespace {

constexpr EdgeKinds kWrites = bit(EdgeKind::kWw) | bit(EdgeKind::kChain);
constexpr EdgeKinds kFlow = kWrites | bit(EdgeKind::kWr);
constexpr std::size_t kFewSteps = 3;  // no need to look for a shorter cycle than this

std::vector<PathStep> short_cycle(const Digraph& graph, EdgeKinds kinds, EdgeKinds through) {
  return shortest_cycle(graph, edges_on_cycles(graph, kinds, through), {kinds, 0});
}

class Classification {
 public:
  Classification(const Subgraph& component, std::uint32_t txn_count, AnomalyLog& log)
      : component_(component), txn_count_(txn_count), log_(log) {}

  void seek(CycleVariant variant, CycleBudget& budget) {
    const OrderRule rule{TimestampRule::kSnapshots, variant == CycleVariant::kProcess,
                         variant == CycleVariant::kRealtime};
    const EdgeKinds order = rule.kinds() & (bit(EdgeKind::kProcess) | bit(EdgeKind::kRealtime));
    const auto seek_through = [&](Anomaly base_class, const Subgraph& in, EdgeKinds kinds,
                                  EdgeKind edge) {
      if (!is_implied(base_class))
        report_cycle(base_class, variant, in, short_cycle(in.graph, kinds, bit(edge)));
    };
    seek_through(Anomaly::kG0, component_, kWrites | order, EdgeKind::kWw);
    seek_through(Anomaly::kG1c, component_, kFlow | order, EdgeKind::kWr);
    if (is_implied(Anomaly::kGSingle)) return;
    // The search for read skew is expensive, and can be skipped if snapshot isolation holds.
    const Subgraph split = split_read_write_nodes(component_, rule);
    if (edges_on_cycles(split.graph, kAllEdges, bit(EdgeKind::kRw)).empty()) {
      return seek_through(Anomaly::kG2, component_, rule.kinds(), EdgeKind::kRw);
    }
    const EdgeKinds flow = kFlow | order;
    const auto skews = find_read_skews(component_, txn_count_, flow, budget);
    report_cycle(Anomaly::kGSingle, variant, component_,
                 shortest_cycle(component_.graph, skews, {flow, 0}));
    seek_through(Anomaly::kGNonadjacent, split, kAllEdges, EdgeKind::kRw);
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
        steps, [](const DependencyStep& step) { return step.kind >= Dependency::kProcess; });
    if (base_class == strongest_ && !(uses_order && steps.size() < steps_reported_)) return;
    strongest_ = base_class;
    steps_reported_ = steps.size();
    log_.add_cycle(cycle_anomaly(base_class, variant), steps);
  }

  const Subgraph& component_;
  std::uint32_t txn_count_;
  AnomalyLog& log_;
  Anomaly strongest_ = Anomaly::kG0Process;  // strongest class found; initially a sentinel
  std::size_t steps_reported_ = 0;           // length of the shortest cycle of that class
};

}  // namespace

void classify_cycles(const Subgraph& component, std::uint32_t txn_count, CycleBudget& budget,
                     AnomalyLog& log) {
  Classification classification(component, txn_count, log);
  for (const auto variant :
       {CycleVariant::kDependenciesOnly, CycleVariant::kProcess, CycleVariant::kRealtime}) {
    classification.seek(variant, budget);
  }
}

void find_prefix_violation(const Subgraph& component, std::uint32_t txn_count, bool sessions,
                           AnomalyLog& log) {
  using enum Anomaly;
  if (log.has_any(kPrefixViolation | kG0 | kG1c)) return;
  if (sessions && log.has_any(kG0Process | kG1cProcess)) return;
  const Subgraph split =
      split_read_write_nodes(component, {TimestampRule::kPrefix, sessions, false});
  const auto cycle = short_cycle(split.graph, kAllEdges, bit(EdgeKind::kRw));
  if (cycle.empty()) return;
  log.add_cycle(kPrefixViolation, to_dependency_steps(cycle, split.original, txn_count));
}

}  // namespace ordeal::checkers
