#include "checkers/transactions/witness.hpp"

#include <algorithm>
#include <numeric>

#include "checkers/core/minimize_operations.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/transactions/proof_by_cases.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kSuspectsMax = 1000;         // larger witnesses of a cycle are not shrunk
constexpr int kTriesMax = 2000;                    // limit on attempts to shrink a witness
constexpr std::uint64_t kStepsPerTry = 2'000'000;  // a longer attempt counts as failed
constexpr std::size_t kFewTransactions = 64;       // up to this size, a proof by cases is sought

// A subset of a history's transactions, analyzed as a history of its own.
struct Selection {
  Selection(const TransactionAnalysis& full, const std::vector<TxnId>& ids,
            const CheckOptions& options)
      : history(full.history().select(ids)),
        from{full.facts(), ids},
        analysis(history, options, full.model(), &from) {}

  History history;
  ParentHistory from;
  TransactionAnalysis analysis;
};

// Adds the transactions that `suspects` needs to exhibit an anomaly on its own: the sources of
// their reads, the readers of their appends, and the readers of indeterminate suspects, which are
// the only evidence that those committed.
void add_context(const TransactionFacts& facts, bool has_no_order, std::vector<TxnId>& suspects) {
  std::erase(suspects, kNone);
  std::vector<bool> is_doubtful(facts.table.size());
  bool has_doubtful = false;
  for (const TxnId txn : std::vector(suspects)) {
    is_doubtful[txn] = facts.happened[txn] && !facts.table.is_ok(txn);
    has_doubtful = has_doubtful || is_doubtful[txn];
    for (const ExternalRead& read : facts.reads[txn]) {
      const auto sources = facts.sources_of(read);
      if (sources.size() == 1) suspects.push_back(sources.front());
    }
    if (!has_no_order || !facts.has_lists()) continue;
    for (const FinalWrite& write : facts.writes[txn])
      suspects.push_back(facts.longest_reader[write.key]);
  }
  for (const ExternalRead& read :
       facts.reads.all().first(has_doubtful ? facts.reads.all().size() : 0)) {
    for (const TxnId source : facts.sources_of(read)) {
      if (is_doubtful[source]) suspects.push_back(read.txn);
    }
  }
  std::erase(suspects, kNone);
  std::ranges::sort(suspects);
  suspects.erase(std::unique(suspects.begin(), suspects.end()), suspects.end());
}

// Returns a cycle class that covers the cycles of all `cases`.
Anomaly anomaly_of(const std::vector<CertifiedCase>& cases) {
  Anomaly plain = Anomaly::g_single;
  CycleVariant variant = CycleVariant::dependencies_only;
  for (const CertifiedCase& each : cases) {
    const auto count = [&](Dependency kind) {
      return std::ranges::count(each.cycle, kind, &DependencyStep::kind);
    };
    if (count(Dependency::rw) > 1) plain = Anomaly::g_nonadjacent;
    if (count(Dependency::process) > 0) variant = std::max(variant, CycleVariant::process);
    if (count(Dependency::realtime) > 0) variant = CycleVariant::realtime;
  }
  return cycle_anomaly(plain, variant);
}

}  // namespace

TransactionWitness shrink_to_witness(const TransactionAnalysis& full, Level level, Anomaly anomaly,
                                     std::vector<TxnId> suspects, const CheckOptions& options) {
  const bool has_no_order = anomaly == Anomaly::no_order;
  add_context(full.facts(), has_no_order, suspects);
  if (!options.shrink || (suspects.size() > kSuspectsMax && !has_no_order))
    return {std::move(suspects), false};
  CheckOptions brief = options;
  brief.steps_max = std::min(options.steps_max, kStepsPerTry);
  brief.keep_order = false;
  int tries = 0;
  const auto reproduces = [&](const std::vector<TxnId>& ids) {
    ++tries;
    const LevelOutcome evaluated = Selection(full, ids, brief).analysis.checked_by(level, brief);
    return has_no_order ? !evaluated.core.empty() : evaluated.log.found().has(anomaly);
  };
  if (!reproduces(suspects)) {  // the anomaly needs further transactions
    if (full.facts().table.size() > kSuspectsMax) return {std::move(suspects), false};
    suspects.resize(full.facts().table.size());
    std::iota(suspects.begin(), suspects.end(), TxnId{0});
  }
  const auto may_try = [&] { return tries < kTriesMax && !is_stopped(); };
  suspects = minimize_operations(std::move(suspects), reproduces, may_try);
  return {std::move(suspects), may_try()};
}

void log_no_order(const TransactionAnalysis& full, Level level, const std::vector<TxnId>& witness,
                  const CheckOptions& options, AnomalyLog& log) {
  const bool has_lists = full.facts().has_lists();
  std::vector<CertifiedCase> cases;
  if (!full.facts().is_ambiguous &&
      (witness.size() <= kFewTransactions || options.keep_order || has_lists)) {
    const Selection part(full, witness, options);
    cases = prove_by_cases(part.analysis.facts(), part.analysis.dependencies(),
                           full.rule_for(level, full.applies_process_order(level)), options);
  }
  for (CertifiedCase& each : cases) {
    each.first = witness[each.first];
    each.second = witness[each.second];
    for (DependencyStep& step : each.cycle)
      step = {witness[step.from], witness[step.to], step.kind};
  }
  AnomalyInstance& instance =
      *log.add(has_lists && !cases.empty() ? anomaly_of(cases) : Anomaly::no_order);
  instance.transactions = witness;
  instance.cases = std::move(cases);
}

std::shared_ptr<Certificate> certificate_of(const TransactionFacts& facts,
                                            const AnomalyInstance& instance,
                                            std::vector<TxnId> evidence) {
  using enum Anomaly;
  auto proof = std::make_shared<Certificate>();
  // Each forced order becomes a case: in the opposite order, its reader misses a write on which it
  // depends.
  for (const ForcedOrder& order : instance.forced) {
    proof->cases.push_back({order.to, order.from, {}});
    proof->cases.push_back({0, 0, {{order.reader, order.from, Dependency::rw}}});
    std::ranges::copy(order.path, std::back_inserter(proof->cases.back().cycle));
  }
  if (!instance.forced.empty()) {
    proof->cases.push_back({0, 0, instance.cycle});
  } else if (!instance.cases.empty()) {
    proof->cases = instance.cases;
  } else if (instance.anomaly == no_order) {
    if (facts.has_lists()) return nullptr;
    proof->part = instance.transactions;
  } else if (!instance.cycle.empty() && !(facts.has_lists() && instance.write != kNone)) {
    proof->cycle = instance.cycle;
  } else if (facts.is_ambiguous && (g1a | g1b | future_read | garbage_read).has(instance.anomaly)) {
    proof->part = {instance.transactions.front()};  // no transaction can have committed that value
  } else {
    proof->anomaly = spec_of(instance.anomaly).name;
    proof->shown_by = instance.transactions;
    if (instance.anomaly == dirty_update)
      proof->shown_by.resize(3, facts.longest_reader[instance.key]);
  }
  std::erase(evidence, kNone);
  if (facts.has_lists() && proof->anomaly.empty()) proof->evidence = std::move(evidence);
  return proof;
}

}  // namespace ordeal::checkers
