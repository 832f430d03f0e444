#include <array>
#include <vector>

#include "checkers/linearizability/register_refutation.hpp"
#include "checkers/linearizability/zones.hpp"
#include "checkers/models/register.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Builds the chains (see zones.hpp) of a register. A chain consists of a write, the cas that
// replaces its value, the cas that replaces that value, and so on, each followed by the reads of
// its value. The initial value has id 0.
class RegisterChains {
 public:
  explicit RegisterChains(const SearchTask& task) : task_(task), zone_positions_(task.size()) {}

  std::optional<SearchOutcome> decide() {
    if (!number_values() || !keep_observed_writes()) return std::nullopt;
    for (std::uint32_t cas = 0; cas < task_.size(); ++cas) {
      if (!is_kept(cas) || seen_[cas] == kNoOperationId || written_[cas] == kNoOperationId)
        continue;
      const std::uint32_t rival = std::exchange(values_[seen_[cas]].replacer, cas);
      if (rival != kNoOperationId)
        return refuted_at(task_, zone_positions_, std::array{rival, cas});
    }
    follow(ZonePosition::kInitialChain, 0);
    for (std::uint32_t write = 0; write < task_.size(); ++write) {
      if (!is_kept(write) || seen_[write] != kNoOperationId) continue;
      zone_positions_[write].chain = write + 1;
      follow(write + 1, written_[write]);
    }
    for (std::uint32_t observer = 0; observer < task_.size(); ++observer) {
      if (!is_kept(observer) || zone_positions_[observer].chain != kNoOperationId) continue;
      const Written& value = values_[seen_[observer]];
      // The value was never written, or cas operations observe each other in a cycle.
      if (value.chain == kNoOperationId)
        return refuted_at(task_, zone_positions_, std::array{observer});
      zone_positions_[observer] = {value.chain, value.block + 1};
    }
    return decide_by_zones(task_, zone_positions_);
  }

 private:
  static constexpr std::uint32_t kSeveral = kNoOperationId - 1;

  struct Written {
    std::uint32_t writer = kNoOperationId;  // or `kSeveral`; the initial value counts as one write
    std::uint32_t replacer = kNoOperationId;
    std::uint32_t chain = kNoOperationId;
    std::uint32_t block = 0;
  };

  bool is_kept(std::uint32_t position) const {
    return task_.participants[position].is_required() ||
           zone_positions_[position].shown_by != kNoOperationId;
  }

  // Assigns ids to the values and finds their writers. Returns false if a failed cas counts as
  // evidence.
  bool number_values() {
    const Register model{task_.semantics};
    ValueIndex numbers;
    numbers.id_of(model.initial());
    for (std::uint32_t position = 0; position < task_.size(); ++position) {
      const Operation& operation = task_.operation(position);
      if (model.is_evidence(operation)) return false;
      const auto seen = model.observed(operation);
      seen_.push_back(seen ? numbers.id_of(*seen) : kNoOperationId);
      written_.push_back(model.is_read_only(operation) ? kNoOperationId
                                                       : numbers.id_of(operation.input));
    }
    values_.resize(numbers.size());
    for (std::uint32_t position = 0; position < task_.size(); ++position) {
      if (written_[position] == kNoOperationId) continue;
      std::uint32_t& writer = values_[written_[position]].writer;
      writer = writer != kNoOperationId || written_[position] == 0 ? kSeveral : position;
    }
    return true;
  }

  // Marks the indeterminate operations that must have taken effect because their values were
  // observed. Returns false if an observed value has several writers.
  bool keep_observed_writes() {
    for (std::uint32_t position = 0; position < task_.size(); ++position) {
      for (std::uint32_t at = position; is_kept(at) && seen_[at] != kNoOperationId;) {
        const std::uint32_t writer = values_[seen_[at]].writer;
        if (writer == kSeveral) return false;
        if (writer == kNoOperationId || is_kept(writer)) break;
        zone_positions_[writer].shown_by = std::exchange(at, writer);
      }
    }
    return true;
  }

  // Assigns `value`, and the successive cas operations that replace it, to `chain`.
  void follow(std::uint32_t chain, std::uint32_t value) {
    for (std::uint32_t block = 0;; block += 2) {
      values_[value].chain = chain;
      values_[value].block = block;
      const std::uint32_t cas = values_[value].replacer;
      if (cas == kNoOperationId) return;
      zone_positions_[cas] = {chain, block + 2, zone_positions_[cas].shown_by};
      value = written_[cas];
    }
  }

  const SearchTask& task_;
  std::vector<ZonePosition> zone_positions_;
  std::vector<std::uint32_t> seen_;  // by position: a value id, or `kNoOperationId`
  std::vector<std::uint32_t> written_;
  std::vector<Written> values_;
};

}  // namespace

std::optional<SearchOutcome> decide_register(const SearchTask& task) {
  std::optional<SearchOutcome> outcome = RegisterChains(task).decide();
  if (outcome && outcome->verdict == Verdict::valid) return outcome;
  // A known anomaly pattern gives a better witness, and can be found even if values repeat.
  std::optional<Refutation> pattern = refute_register(task);
  if (!pattern) return outcome;
  std::vector<OperationId> suspects = std::move(pattern->replacers);
  suspects.insert(suspects.end(), {pattern->culprit, pattern->overwriter.value_or(pattern->culprit),
                                   pattern->sighting.value_or(pattern->culprit)});
  outcome = refuted_by(std::move(suspects));
  outcome->pattern = pattern->code;
  return outcome;
}

}  // namespace ordeal::checkers::shortcuts
