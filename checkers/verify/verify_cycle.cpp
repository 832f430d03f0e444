#include <algorithm>

#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

// Checks a dependency cycle. Each edge is checked against the history, unless the enclosing case
// assumes it (`taken`).
class ProvedCycle {
 public:
  ProvedCycle(const AccessTable& txns, const ReferenceLevel& level,
              const std::vector<DependencyStep>& cycle, const std::vector<OperationId>& evidence,
              const std::vector<DependencyStep>& taken)
      : txns_(txns), level_(level), cycle_(cycle), taken_(taken), readers_(evidence) {
    for (const DependencyStep& step : cycle_) readers_.push_back(step.from);
  }

  MaybeError verify() const {
    for (const OperationId id : readers_) {
      if (id >= txns_.size()) return name(id) + " does not exist";
    }
    for (std::size_t i = 0; i < cycle_.size(); ++i) {
      const DependencyStep& step = cycle_[i];
      if (step.to != cycle_[(i + 1) % cycle_.size()].from) return "the steps do not form a cycle";
      if (step.from == step.to || !txns_.happened(step.from) || !txns_.happened(step.to)) {
        return "a step involves a transaction that did not commit";
      }
      if (!is_proved(step)) return name(step.from) + " need not come before " + name(step.to);
    }
    return is_forbidden() ? MaybeError() : "the level allows such a cycle";
  }

 private:
  using enum Dependency;
  using Cycle = ReferenceLevel::Cycle;
  using Order = ReferenceLevel::Order;

  bool is_forbidden() const {
    const auto count = [&](Dependency kind) {
      return std::ranges::count(cycle_, kind, &DependencyStep::kind);
    };
    const bool is_bound = level_.keeps_processes(txns_.sessions_apply_to_all_levels());
    if (count(realtime) > 0 && level_.order != Order::realtime) return false;
    if (count(process) > 0 && !is_bound) return false;
    bool is_apart = true;
    for (std::size_t i = 0; i < cycle_.size(); ++i) {
      is_apart &= cycle_[i].kind != rw || cycle_[(i + 1) % cycle_.size()].kind != rw;
    }
    if (level_.timestamp_rule == ReferenceLevel::TimestampRule::overlapping && is_led_to_misses())
      return true;
    // The reader missed a write that precedes it by wr dependencies and process order alone.
    if (level_.forbids(ReferenceLevel::causal) && count(rw) == 1 && count(ww) == 0) return true;
    if (misses_visible_write()) return true;
    const Cycle cycle = count(rw) > 1
                            ? (is_apart ? Cycle::nonadjacent_anti_dependencies : Cycle::any)
                        : count(rw) == 1 ? Cycle::single_anti_dependency
                        : count(wr) > 0  ? Cycle::flow
                                         : Cycle::writes;
    return cycle <= level_.cycle;
  }

  // Returns true if every anti-dependency in the cycle directly follows a wr or process-order edge.
  bool is_led_to_misses() const {
    for (std::size_t i = 0; i < cycle_.size(); ++i) {
      const Dependency led_by = cycle_[(i + cycle_.size() - 1) % cycle_.size()].kind;
      if (cycle_[i].kind == rw && led_by != wr && led_by != process) return false;
    }
    return true;
  }

  // For levels with stale reads: returns true if a transaction missed a write of a transaction that
  // it had already read from. For read atomic and stronger levels, any transaction that it reads
  // from, or an earlier one in its process, counts too.
  bool misses_visible_write() const {
    if (cycle_.size() != 2 || level_.cycle < Cycle::flow) return false;
    const auto& [reader, missed, kind] = cycle_[cycle_[0].kind == rw ? 0 : 1];
    const auto is = [&](Dependency wanted) {
      return cycle_[0].kind == wanted || cycle_[1].kind == wanted;
    };
    if (level_.forbids(ReferenceLevel::fractured)) return is(rw) && (is(wr) || is(process));
    if (!txns_.sessions_apply_to_all_levels() && !level_.forbids(ReferenceLevel::non_monotonic))
      return false;
    bool is_known = false;
    for (const KeyAccess& read : txns_.external_reads(reader)) {
      if (is_known && txns_.writes_key(missed, read.key) && is_replaced(read, missed)) return true;
      is_known |= txns_.writer(read.key, read.value) == missed;
    }
    return false;
  }

  bool is_taken(const DependencyStep& step) const {
    return std::ranges::any_of(taken_, [&](const DependencyStep& taken) {
      return taken.from == step.from && taken.to == step.to;
    });
  }

  bool is_proved(const DependencyStep& step) const {
    const Operation& from = txns_.operation(step.from);
    const Operation& to = txns_.operation(step.to);
    switch (step.kind) {
      case process:
        return from.process == to.process && step.from < step.to;
      case realtime:
        return txns_.history().has_real_time() && from.is_ok() &&
               from.complete_event < to.invoke_event;
      case wr:
        return any_write_and_read(
            step.from, step.to, [&](const KeyAccess& write, const KeyAccess& read) {
              return txns_.sees(read, write.value) && is_only_writer(step.from, write);
            });
      case ww:
        if (is_taken(step)) return true;
        return txns_.are_lists() ? replaces_in_list(step) : overwrites_read_version(step);
      case rw:
        return any_write_and_read(step.to, step.from,
                                  [&](const KeyAccess& write, const KeyAccess& read) {
                                    return txns_.are_lists() ? !txns_.sees(read, write.value)
                                                             : is_replaced(read, step.to);
                                  });
    }
    return false;
  }

  template <class Condition>
  static bool any_two(const std::vector<KeyAccess>& some, const std::vector<KeyAccess>& others,
                      Condition&& condition) {
    return std::ranges::any_of(some, [&](const KeyAccess& left) {
      return std::ranges::any_of(others,
                                 [&](const KeyAccess& right) { return condition(left, right); });
    });
  }

  template <class Condition>
  bool any_write_and_read(OperationId writer, OperationId reader, Condition&& condition) const {
    return any_two(txns_.writes(writer), txns_.external_reads(reader),
                   [&](const KeyAccess& write, const KeyAccess& read) {
                     return read.key == write.key && condition(write, read);
                   });
  }

  bool is_only_writer(OperationId id, const KeyAccess& write) const {
    return txns_.writer(write.key, write.value) == id;
  }

  // Returns true if some list read contains an append of `step.from` that is not preceded by an
  // append of `step.to` to the same key.
  bool replaces_in_list(const DependencyStep& step) const {
    return std::ranges::any_of(readers_, [&](OperationId reader) {
      return std::ranges::any_of(txns_.reads(reader), [&](const KeyAccess& read) {
        const auto list = txns_.elements(read.value);
        const auto shows = [&](const KeyAccess& earlier, const KeyAccess& later) {
          const auto at = std::ranges::find(list, earlier.value);
          return earlier.key == read.key && later.key == read.key && at != list.end() &&
                 std::find(list.begin(), at, later.value) == at &&
                 is_only_writer(step.from, earlier);
        };
        return any_two(txns_.writes(step.from), txns_.writes(step.to), shows);
      });
    });
  }

  // Whether `to` read the final version that `from` wrote to a register, and then wrote it too.
  bool overwrites_read_version(const DependencyStep& step) const {
    return any_write_and_read(
        step.from, step.to, [&](const KeyAccess& write, const KeyAccess& read) {
          return txns_.last_write(step.from, read.key) == read.value && write.value == read.value &&
                 is_only_writer(step.from, write) && txns_.writes_key(step.to, read.key);
        });
  }

  // Returns true if `writer` overwrote the register version that `read` observed. This holds if the
  // version is the initial one, if the writer had read or written it earlier, or if the current
  // case orders the writer after the read's source.
  bool is_replaced(const KeyAccess& read, OperationId writer) const {
    if (txns_.is_initial(read)) return true;
    const auto source = txns_.writer(read.key, read.value);
    if (!source) return false;  // the value does not identify a version
    if (is_taken({*source, writer, ww})) return true;
    bool is_known = false;
    for (const KeyAccess& other : txns_.external_reads(writer)) {
      is_known |= other.key == read.key && other.value == read.value;
    }
    for (const KeyAccess& write : txns_.writes(writer)) {
      if (write.key != read.key) continue;
      if (is_known) return true;
      is_known = write.value == read.value;
    }
    return false;
  }

  const AccessTable& txns_;
  const ReferenceLevel& level_;
  const std::vector<DependencyStep>& cycle_;
  const std::vector<DependencyStep>& taken_;
  std::vector<OperationId> readers_;  // their list reads show the version order
};

}  // namespace

MaybeError check_cycle_certificate(const AccessTable& txns, const ReferenceLevel& level,
                                   const std::vector<DependencyStep>& cycle,
                                   const std::vector<OperationId>& evidence,
                                   const std::vector<DependencyStep>& taken) {
  if (cycle.empty()) return "the certificate does not support the verdict";
  return ProvedCycle(txns, level, cycle, evidence, taken).verify();
}

}  // namespace ordeal::checkers
