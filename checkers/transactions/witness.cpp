#include "checkers/transactions/witness.hpp"

#include <algorithm>
#include <numeric>

#include "checkers/core/leave_out.hpp"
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
  Selection(const TransactionExamination& whole, const std::vector<TxnId>& ids,
            const CheckOptions& options)
      : history(whole.history().select(ids)),
        from{whole.facts(), ids},
        examination(history, options, whole.model(), &from) {}

  History history;
  SelectedFrom from;
  TransactionExamination examination;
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
  Anomaly plain = Anomaly::kGSingle;
  CycleVariant variant = CycleVariant::kPlain;
  for (const CertifiedCase& each : cases) {
    const auto count = [&](Dependency kind) {
      return std::ranges::count(each.cycle, kind, &DependencyStep::kind);
    };
    if (count(Dependency::kRw) > 1) plain = Anomaly::kGNonadjacent;
    if (count(Dependency::kProcess) > 0) variant = std::max(variant, CycleVariant::kProcess);
    if (count(Dependency::kRealtime) > 0) variant = CycleVariant::kRealtime;
  }
  return cycle_anomaly(plain, variant);
}

}  // namespace

TransactionWitness shrink_to_witness(const TransactionExamination& whole, Level level,
                                     Anomaly anomaly, std::vector<TxnId> suspects,
                                     const CheckOptions& options) {
  const bool has_no_order = anomaly == Anomaly::kNoOrder;
  add_context(whole.facts(), has_no_order, suspects);
  if (!options.shrink || (suspects.size() > kSuspectsMax && !has_no_order))
    return {std::move(suspects), false};
  CheckOptions brief = options;
  brief.steps_max = std::min(options.steps_max, kStepsPerTry);
  brief.keep_order = false;
  int tries = 0;
  const auto shows_it = [&](const std::vector<TxnId>& ids) {
    ++tries;
    const LevelOutcome evaluated =
        Selection(whole, ids, brief).examination.checked_by(level, brief);
    return has_no_order ? !evaluated.core.empty() : evaluated.log.found().has(anomaly);
  };
  if (!shows_it(suspects)) {  // the anomaly needs further transactions
    if (whole.facts().table.size() > kSuspectsMax) return {std::move(suspects), false};
    suspects.resize(whole.facts().table.size());
    std::iota(suspects.begin(), suspects.end(), TxnId{0});
  }
  const auto may_try = [&] { return tries < kTriesMax && !is_stopped(); };
  suspects = leave_out(std::move(suspects), shows_it, may_try);
  return {std::move(suspects), may_try()};
}

void log_no_order(const TransactionExamination& whole, Level level,
                  const std::vector<TxnId>& witness, const CheckOptions& options, FindingLog& log) {
  const bool has_lists = whole.facts().has_lists();
  std::vector<CertifiedCase> cases;
  if (!whole.facts().is_ambiguous &&
      (witness.size() <= kFewTransactions || options.keep_order || has_lists)) {
    const Selection part(whole, witness, options);
    cases = prove_by_cases(part.examination.facts(), part.examination.dependencies(),
                           whole.rule_for(level, whole.binds_processes(level)), options);
  }
  for (CertifiedCase& each : cases) {
    each.first = witness[each.first];
    each.second = witness[each.second];
    for (DependencyStep& step : each.cycle)
      step = {witness[step.from], witness[step.to], step.kind};
  }
  Finding& finding = *log.add(has_lists && !cases.empty() ? anomaly_of(cases) : Anomaly::kNoOrder);
  finding.transactions = witness;
  finding.cases = std::move(cases);
}

std::shared_ptr<Certificate> certificate_of(const TransactionFacts& facts, const Finding& finding,
                                            std::vector<TxnId> evidence) {
  using enum Anomaly;
  auto proof = std::make_shared<Certificate>();
  // Each forced order becomes a case: in the opposite order, its reader misses a write on which it
  // depends.
  for (const ForcedOrder& order : finding.forced) {
    proof->cases.push_back({order.to, order.from, {}});
    proof->cases.push_back({0, 0, {{order.reader, order.from, Dependency::kRw}}});
    std::ranges::copy(order.path, std::back_inserter(proof->cases.back().cycle));
  }
  if (!finding.forced.empty()) {
    proof->cases.push_back({0, 0, finding.cycle});
  } else if (!finding.cases.empty()) {
    proof->cases = finding.cases;
  } else if (finding.anomaly == kNoOrder) {
    if (facts.has_lists()) return nullptr;
    proof->part = finding.transactions;
  } else if (!finding.cycle.empty() && !(facts.has_lists() && finding.write != kNone)) {
    proof->cycle = finding.cycle;
  } else if (facts.is_ambiguous &&
             (kG1a | kG1b | kFutureRead | kGarbageRead).has(finding.anomaly)) {
    proof->part = {finding.transactions.front()};  // no transaction can have committed that value
  } else {
    proof->anomaly = row_of(finding.anomaly).name;
    proof->shown_by = finding.transactions;
    if (finding.anomaly == kDirtyUpdate)
      proof->shown_by.resize(3, facts.longest_reader[finding.key]);
  }
  std::erase(evidence, kNone);
  if (facts.has_lists() && proof->anomaly.empty()) proof->evidence = std::move(evidence);
  return proof;
}

}  // namespace ordeal::checkers
