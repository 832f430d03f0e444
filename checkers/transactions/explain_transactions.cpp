#include "checkers/transactions/explain_transactions.hpp"

#include <algorithm>

#include "checkers/transactions/transaction_formatter.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kIntroducedMax = 12;  // most transactions listed for a no-order anomaly
constexpr std::size_t kCasesMax = 8;        // longest no-order proof that is printed

class AnomalyExplainer : TransactionFormatter {
 public:
  AnomalyExplainer(const TransactionFacts& facts, const AnomalyInstance& instance)
      : TransactionFormatter(facts), instance_(instance) {
    explained_.evidence = instance.evidence;
  }

  Explanation run() {
    const bool has_few_cases =
        instance_.cases.size() <= kCasesMax || instance_.anomaly != Anomaly::no_order;
    if (!instance_.cycle.empty() && instance_.write == kNone) {
      for (const DependencyStep& step : instance_.cycle) introduce(step.from);
      explain_cycle(instance_.cycle);
    } else if (!instance_.cases.empty() && has_few_cases) {
      for (const CertifiedCase& each : instance_.cases) {
        for (const DependencyStep& step : each.cycle) introduce(step.from);
      }
      std::span<const CertifiedCase> cases = instance_.cases;
      explain_case(cases);
    } else {
      if (instance_.transactions.size() <= kIntroducedMax) {
        for (const TxnId txn : instance_.transactions) introduce(txn);
      }
      explained_.reasons.push_back(sentence());
    }
    return std::move(explained_);
  }

 private:
  // The justification of a step, and the key that it mentions (`kNone` if it mentions none).
  struct Reason {
    std::string sentence;
    std::uint32_t key = kNone;
  };
  // An assumed order of two writers, and the index of the sentence that states the assumption.
  struct Supposed {
    DependencyStep step;
    std::uint32_t key = kNone;
    std::size_t sentence = 0;
  };

  // Returns the sentence for an anomaly that is explained without a cycle.
  std::string sentence() const {
    if (instance_.anomaly == Anomaly::no_order) {
      return "in whichever order these " + std::to_string(instance_.transactions.size()) +
             " transactions came, and whichever writer of its value each read observed, one of "
             "them missed a write that the level makes it see";
    }
    if (instance_.other_write != kNone) return sentence_of_two_writes();
    const bool is_about_write =
        instance_.write != kNone && instance_.anomaly != Anomaly::future_read;
    return is_about_write ? sentence_of_write() : sentence_of_key();
  }

  std::string sentence_of_key() const {
    const std::string it = key(instance_.key);
    switch (instance_.anomaly) {
      case Anomaly::future_read:
        return "T1 read from " + it + " a value that it wrote only afterwards";
      case Anomaly::non_repeatable_read:
        return "T1 read " + it + " twice without writing there, and it had changed in between";
      case Anomaly::own_write_missed:
        return "T1 had written " + it + ", and then read something else there";
      case Anomaly::lost_update:
        return "T1 and T2 read the same version of " + it +
               ", and both replaced it: neither saw the other, so one update is lost";
      case Anomaly::incompatible_order:
        return "T1 and " + name(instance_.transactions.back()) + " read " + it +
               ", and neither list is the beginning of the other" + divergence_text();
      case Anomaly::cyclic_versions:
        return "T1 read the initial version of " + it +
               ", and comes after T2, which accessed a later version";
      case Anomaly::internal:
        return "T1 read " + it + ", and the result contradicts T1's own earlier reads or writes";
      default:
        return "T1 shows it at " + it;
    }
  }

  std::string sentence_of_write() const {
    const TxnId writer = table_.writer(instance_.write);
    const std::string observed = "T1 observed the " + written(instance_.write);
    switch (instance_.anomaly) {
      case Anomaly::g1a:
        return observed + " by " + name(writer) +
               ", which failed: its writes must never be visible";
      case Anomaly::g1b:
        return observed + " by " + name(writer) + ", which " + name(writer) +
               " itself replaced before it was done";
      case Anomaly::duplicate_elements:
        return observed + " twice; it was " + (writer == kNone ? "not done at all" : "done once");
      case Anomaly::garbage_read:
        return "T1 observed " + write_text(table_, instance_.write) +
               ", which no transaction of the history wrote";
      default:
        return observed;
    }
  }

  std::string sentence_of_two_writes() const {
    const WriteId first = instance_.write;
    const WriteId second = instance_.other_write;
    if (instance_.anomaly == Anomaly::dirty_update) {
      return "T1 failed, but " + attributed_write(second) + " was done on top of " +
             attributed_write(first) + ", as the read of " +
             name(facts_.longest_reader[instance_.key]) + " shows";
    }
    if (instance_.anomaly == Anomaly::cyclic_versions) {
      return name(table_.writer(first)) + " appended " + write_text(table_, first) +
             " before it appended " + value(second) +
             ", and T1 observed the latter without the former ahead of it";
    }
    if (first != second)
      return "T1 observed " + attributed_write(first) + ", but not T2's " + written(second);
    const bool is_later = instance_.anomaly == Anomaly::non_monotonic_read;
    return "T1 observed " + attributed_write(first) +
           (is_later ? ", and later no longer" : " in one read, and not in another");
  }

  // Describes where the lists of two reads diverge, e.g. `: number 3 is 2 in the one and 5 in the
  // other`. Returns an empty string if they do not.
  std::string divergence_text() const {
    const auto is_list = [&](const MicroOperation& micro) {
      return micro.kind == MicroKind::read && micro.key == instance_.key && micro.target != kNone;
    };
    for (const MicroOperation& earlier : table_.micro_operations(instance_.transactions.front())) {
      for (const MicroOperation& other : table_.micro_operations(instance_.transactions.back())) {
        if (!is_list(earlier) || !is_list(other)) continue;
        const auto first = table_.elements(earlier.target);
        const auto second = table_.elements(other.target);
        const auto [here, there] = std::ranges::mismatch(first, second);
        if (here == first.end() || there == second.end()) continue;
        return ": number " + std::to_string(here - first.begin() + 1) + " is " +
               history_.value_text(*here) + " in the one and " + history_.value_text(*there) +
               " in the other";
      }
    }
    return {};
  }

  std::string order_text(const DependencyStep& step) const {
    return name(step.from) + " < " + name(step.to);
  }

  // Explains the first of `cases` and its subcases, and removes them from the span.
  void explain_case(std::span<const CertifiedCase>& cases) {
    const CertifiedCase& certified = cases.front();
    cases = cases.subspan(1);
    if (!certified.cycle.empty()) return explain_cycle(certified.cycle);
    const std::uint32_t common = key_of_both(certified.first, certified.second);
    supposed_.push_back({{certified.first, certified.second}, common, explained_.reasons.size()});
    explained_.reasons.push_back(name(certified.first) + " and " + name(certified.second) +
                                 (facts_.has_lists() ? " both appended to " : " both wrote ") +
                                 key(common) + ", and no read shows which was first. Suppose " +
                                 order_text(supposed_.back().step) + '.');
    explain_case(cases);
    supposed_.back() = {{certified.second, certified.first}, common, explained_.reasons.size()};
    explained_.reasons.push_back("So " + order_text(supposed_.back().step) + '.');
    explain_case(cases);
    supposed_.pop_back();
  }

  // Returns a key that both transactions wrote. For lists, prefers a key whose appends were not
  // observed.
  std::uint32_t key_of_both(TxnId first, TxnId second) const {
    std::uint32_t common = kNone;
    for (const FinalWrite& write : facts_.writes[first]) {
      if (facts_.final_write(second, write.key) == kNone) continue;
      if (!facts_.has_lists() || facts_.position[write.version] == kNone) return write.key;
      common = write.key;
    }
    return common;
  }

  // Adds one sentence per step. An assumed step already has a sentence, and gets another only if it
  // closes the cycle.
  void explain_cycle(std::span<const DependencyStep> cycle) {
    for (const DependencyStep& step : cycle) {
      const auto supposed = std::ranges::find_if(supposed_, [&](const Supposed& each) {
        return each.step.from == step.from && each.step.to == step.to &&
               step.kind == Dependency::ww;
      });
      const bool is_supposed = supposed != supposed_.end();
      const bool is_last = &step == &cycle.back();
      const Reason why = is_supposed ? Reason{"", supposed->key} : reason(step);
      const bool is_already_stated = is_supposed && !is_last;
      explained_.steps.push_back(
          {is_already_stated ? supposed->sentence : explained_.reasons.size(), step,
           why.key == kNone ? "" : key_text(table_, why.key)});
      if (is_already_stated) continue;
      explained_.reasons.push_back((is_last ? "However, " : "") + order_text(step) +
                                   (is_supposed ? ", as supposed" : ", because " + why.sentence) +
                                   (is_last ? ": a contradiction." : "."));
    }
  }

  Reason reason(const DependencyStep& step) {
    const auto [from, to, kind] = step;
    switch (kind) {
      case Dependency::process:
        return {history_.process_text(table_.process(from)) + " did " + name(from) + " before " +
                name(to)};
      case Dependency::realtime:
        return {name(from) + " was over before " + name(to) + " began"};
      case Dependency::wr:
        return why_observed(from, to);
      case Dependency::ww:
        return facts_.has_lists() ? why_appended_later(from, to) : why_written_later(from, to);
      case Dependency::rw:
        break;
    }
    return facts_.has_lists() ? why_append_missed(from, to) : why_write_missed(from, to);
  }

  // Explains a wr dependency. For lists, names the last element read if `writer` appended it, and
  // otherwise the first element that `writer` appended.
  Reason why_observed(TxnId writer, TxnId reader) {
    const auto observed = [&](WriteId write) {
      return Reason{name(reader) + " observed " + attributed_write(write), table_.write(write).key};
    };
    for (const ExternalRead& read : facts_.reads[reader]) {
      if (facts_.source_of(read) == writer) return observed(read.version);
    }
    for (const ExternalRead& read : facts_.reads[reader]) {
      if (read.length == kNone) continue;
      for (const WriteId write : facts_.versions[read.key].first(read.length)) {
        if (table_.writer(write) != writer) continue;
        explained_.evidence.push_back(facts_.source_of(read));  // orders the two appends
        return observed(write);
      }
    }
    return {};
  }

  Reason why_appended_later(TxnId from, TxnId to) {
    for (const MicroOperation& later : table_.micro_operations(to)) {
      if (later.kind != MicroKind::write) continue;
      const std::uint32_t position = facts_.position[later.target];
      WriteId before = kNone;
      for (const MicroOperation& micro : table_.micro_operations(from)) {
        const bool is_append = micro.kind == MicroKind::write && micro.key == later.key;
        if (is_append && facts_.position[micro.target] < position) before = micro.target;
      }
      if (before == kNone) continue;
      explained_.evidence.push_back(facts_.longest_reader[later.key]);
      const std::string when = position != kNone
                                   ? " after " + name(from) + " appended " + value(before)
                                   : ", which no read had observed when " + name(from) +
                                         "'s append of " + value(before) + " was read";
      return {name(to) + " appended " + write_text(table_, later.target) + when, later.key};
    }
    return {};
  }

  Reason why_append_missed(TxnId reader, TxnId writer) {
    for (const ExternalRead& read : facts_.reads[reader]) {
      for (const MicroOperation& micro : table_.micro_operations(writer)) {
        if (micro.kind != MicroKind::write || micro.key != read.key) continue;
        const std::uint32_t position = facts_.position[micro.target];
        if (read.length == kNone || position < read.length) continue;
        if (position != kNone) explained_.evidence.push_back(facts_.longest_reader[read.key]);
        const bool is_seen_once = std::ranges::any_of(facts_.reads[reader], [&](const auto& other) {
          return other.key == read.key && other.length != kNone && position < other.length;
        });
        if (!is_seen_once)
          return {name(reader) + " did not observe " + attributed_write(micro.target), read.key};
        return {name(reader) + " read " + key(read.key) + " once without " + name(writer) +
                    "'s append of " + value(micro.target),
                read.key};
      }
    }
    return {};
  }

  Reason why_written_later(TxnId from, TxnId to) {
    for (const ForcedOrder& order : instance_.forced) {
      if (order.from != from || order.to != to) continue;
      std::string way;
      for (const DependencyStep& step : order.path) {
        explained_.evidence.push_back(step.to);
        if (step.to != order.reader)
          way += (way.empty() ? ", by way of operation " : ", ") + std::to_string(step.to);
      }
      WriteId observed = kNone;  // may be an intermediate version
      for (const ExternalRead& read : facts_.reads[order.reader]) {
        if (read.key == order.key && facts_.source_of(read) == to) observed = read.version;
      }
      return {"operation " + std::to_string(order.reader) + " knew of " +
                  attributed_write(from, order.key) + way + ", and yet read " +
                  attributed_write(observed),
              order.key};
    }
    for (const ExternalRead& read : facts_.reads[to]) {
      const bool matches_key = instance_.key == kNone || instance_.key == read.key;
      if (!matches_key || facts_.source_of(read) != from || !facts_.replaces(to, read)) continue;
      if (!table_.is_final(read.version)) continue;
      return {name(to) + " read " + attributed_write(from, read.key) + " and replaced it",
              read.key};
    }
    const AssumedOrder* order = assumed(from, to, instance_.key);
    if (order == nullptr) return {};
    return {attributed_write(from, order->key) + " came before " +
                attributed_write(to, order->key) + why_assumed(*order),
            order->key};
  }

  Reason why_write_missed(TxnId reader, TxnId writer) {
    Reason weakest;
    for (const ExternalRead& read : facts_.reads[reader]) {
      if (facts_.final_write(writer, read.key) == kNone) continue;
      const TxnId source = facts_.source_of(read);
      const std::string write = attributed_write(writer, read.key);
      const bool is_intermediate = source == writer && !table_.is_final(read.version);
      if (source == kNone || is_intermediate || facts_.replaces(writer, read)) {
        return {name(reader) + " did not observe " + write, read.key};
      }
      const std::string later = write + " came after the one " + name(reader) + " read";
      if (const AssumedOrder* order = assumed(source, writer, read.key)) {
        return {later + why_assumed(*order), read.key};
      }
      const bool is_supposed = std::ranges::any_of(supposed_, [&](const Supposed& each) {
        return each.step.from == source && each.step.to == writer;
      });
      if (is_supposed && weakest.key == kNone) weakest = {later, read.key};
    }
    return weakest;
  }

  // Returns the assumed order of two writers on `of_key` (on any key if that is `kNone`), or null
  // if there is none.
  const AssumedOrder* assumed(TxnId from, TxnId to, std::uint32_t of_key) const {
    const auto& all = instance_.assumed.empty() ? facts_.assumed : instance_.assumed;
    const auto order = std::ranges::find_if(all, [&](const AssumedOrder& each) {
      return each.from == from && each.to == to && (of_key == kNone || each.key == of_key);
    });
    return order == all.end() ? nullptr : &*order;
  }

  std::string why_assumed(const AssumedOrder& order) {
    explained_.evidence.insert(explained_.evidence.end(), {order.from, order.earlier, order.later});
    const ProcessId process = table_.process(order.later);
    return ": operation " + std::to_string(order.earlier) +
           " accessed the first version, and operation " + std::to_string(order.later) +
           " accessed the second after it" +
           (table_.process(order.earlier) == process ? ", both of " + history_.process_text(process)
                                                     : " was over");
  }

  const AnomalyInstance& instance_;
  std::vector<Supposed> supposed_;
};

}  // namespace

Explanation explain_anomaly(const TransactionFacts& facts, const AnomalyInstance& instance) {
  return AnomalyExplainer(facts, instance).run();
}

std::string text_of_duplicate(const TransactionTable& table) {
  const auto [write, again] = table.duplicate_writes().front();
  return write_text(table, write) + " is written twice (operations " +
         std::to_string(table.writer(write)) + " and " + std::to_string(again) +
         "): the source of a read is ambiguous; values of a key must differ";
}

}  // namespace ordeal::checkers
