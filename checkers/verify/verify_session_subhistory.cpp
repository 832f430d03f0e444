#include <algorithm>
#include <bitset>
#include <map>
#include <set>
#include <vector>

#include "checkers/verify/verify_sessions.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kPartTriesMax = 200'000;

// Checks a small sub-history against the definition of a model by trying all orders.
class RegisterOrderSearch {
 public:
  explicit RegisterOrderSearch(const AccessTable& few) {
    for (OperationId id = 0; id < few.size(); ++id) {
      for (const KeyAccess& step : few.steps(id)) {
        const OperationId source =
            step.writes ? kNoWriter : few.source(id, step).value_or(kNoWriter);
        steps_.push_back({id, few.process_of(id), step.key, step.writes, source});
      }
    }
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      steps_[i].before = such_as([&](std::size_t j) { return j < i && same_process(i, j); });
    }
  }

  bool were_all_tried() const { return tries_ < kPartTriesMax; }

  bool satisfies(ReferenceSessionModel model) {
    const Steps all = such_as([](std::size_t) { return true; });
    is_cas_atomic_ = model == ReferenceSessionModel::sequential;
    if (is_cas_atomic_) return has_order(all, all);
    if (model != ReferenceSessionModel::pram && !add_causes()) return false;
    if (model == ReferenceSessionModel::causal_convergence) return converges();
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const Steps own = such_as([&](std::size_t j) { return same_process(i, j); });
      const Steps writes = such_as([&](std::size_t j) { return steps_[j].writes; });
      // PRAM orders all writes together with one process's steps. The causal models order the
      // causal past of a step, and must explain either that step alone or its whole process.
      const Steps chosen =
          model == ReferenceSessionModel::pram ? own | writes : Steps(steps_[i].before).set(i);
      if (!has_order(chosen, model == ReferenceSessionModel::causal ? Steps().set(i) : own))
        return false;
    }
    return true;
  }

 private:
  using Steps = std::bitset<2 * kSessionSubhistoryMax>;
  using Latest = std::map<Value, OperationId>;  // by key: the latest write
  struct Step {
    OperationId id;
    std::size_t process;
    Value key;
    bool writes;
    OperationId source;
    Steps before = {};  // predecessors in process order or causal order
  };

  bool same_process(std::size_t a, std::size_t b) const {
    return steps_[a].process == steps_[b].process;
  }

  template <class Test>
  Steps such_as(const Test& test) const {
    Steps some;
    for (std::size_t i = 0; i < steps_.size(); ++i) some[i] = test(i);
    return some;
  }

  // Extends `before` to the transitive closure of process order and wr dependencies. Returns false
  // if that has a cycle.
  bool add_causes() {
    for (Step& read : steps_) {
      read.before |=
          such_as([&](std::size_t i) { return steps_[i].writes && steps_[i].id == read.source; });
    }
    for (std::size_t k = 0; k < steps_.size(); ++k) {
      for (Step& step : steps_) {
        if (step.before[k]) step.before |= steps_[k].before;
      }
    }
    return such_as([&](std::size_t i) { return bool{steps_[i].before[i]}; }).none();
  }

  // Returns true if some order of the `chosen` steps respects `before` and explains the `evaluated`
  // reads.
  bool has_order(const Steps& chosen, const Steps& evaluated) {
    dead_.clear();
    return has_next(chosen, evaluated, {});
  }

  bool has_next(const Steps& left, const Steps& evaluated, const Latest& latest) {
    if (left.none()) return true;
    if (!were_all_tried() || !dead_.emplace(left.to_string(), latest).second) return false;
    ++tries_;
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const Step& step = steps_[i];
      if (!left[i] || (step.before & left).any()) continue;
      const OperationId held = latest.contains(step.key) ? latest.at(step.key) : kNoWriter;
      if (!step.writes && evaluated[i] && held != step.source) continue;
      const bool is_cas = is_cas_atomic_ && i + 1 < steps_.size() && steps_[i + 1].id == step.id;
      Latest next = latest;
      if (step.writes || is_cas) next[step.key] = step.id;
      if (has_next(Steps(left).reset(i).reset(is_cas ? i + 1 : i), evaluated, next)) return true;
    }
    return false;
  }

  // Returns true if, in some order of the writes, each read observed the last write in its causal
  // past.
  bool converges() {
    std::vector<std::size_t> writes;
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      if (steps_[i].writes) writes.push_back(i);
    }
    const auto is_explained = [&](const Step& read) {
      OperationId last = kNoWriter;
      for (const std::size_t i : writes) {
        if (steps_[i].key == read.key && read.before[i]) last = steps_[i].id;
      }
      return read.writes || last == read.source;
    };
    do {
      Steps passed;
      bool keeps_causes = true;
      for (std::size_t at = writes.size(); at-- > 0; passed.set(writes[at])) {
        keeps_causes &= (steps_[writes[at]].before & passed).none();
      }
      if (keeps_causes && std::ranges::all_of(steps_, is_explained)) return true;
    } while (++tries_ < kPartTriesMax && std::next_permutation(writes.begin(), writes.end()));
    return false;
  }

  std::vector<Step> steps_;  // a cas has two steps
  bool is_cas_atomic_ = false;
  std::set<std::pair<std::string, Latest>> dead_;
  std::size_t tries_ = 0;
};

}  // namespace

std::optional<bool> subhistory_satisfies(const AccessTable& steps, ReferenceSessionModel model) {
  if (is_guarantee(model)) return !check_session_guarantee(steps, model);
  RegisterOrderSearch few(steps);
  const bool is_explained = few.satisfies(model);
  return few.were_all_tried() ? std::optional(is_explained) : std::nullopt;
}

}  // namespace ordeal::checkers
