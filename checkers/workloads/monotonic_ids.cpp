// Checks that the ids of each key are unique and increase, per process or in real time.

#include <map>
#include <optional>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool generates_ordered_id(const History& history, const Operation& operation) {
  return has_function(history, operation, "generate") &&
         std::ranges::all_of(list_items(history, operation.output), &Value::is_integer);
}

// The position of an id in the order of ids. A number is ordered by its length and then by its
// digits, because readers store the integers that exceed 64 bits as strings.
using IdRank = std::pair<std::vector<std::int64_t>, std::string>;

IdRank rank_of_id(const History& history, Value id) {
  IdRank rank;
  for (const Value part : list_items(history, id)) rank.first.push_back(part.as_integer());
  if (id.is_list()) return rank;
  if (id.is_integer() && id.as_integer() < 0) return {{id.as_integer()}, ""};
  const std::string text = history.values().plain(id);
  return {{static_cast<std::int64_t>(text.size())}, text};
}

class MonotonicIdsCheck : WorkloadCheck {
 public:
  MonotonicIdsCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"monotonic-ids",
                       "ids",
                       &generates_ordered_id,
                       "this workload has \"generate\", which returns an integer, a string or a "
                       "list of integers",
                       {kDuplicateId, kIdWentBack},
                       options.model == "real-time" ? "use the model per-process" : ""}) {}

  Report run() {
    choose_model("per-process", {"per-process", "real-time"});
    check_each_key([&](const Ids& ids) {
      std::map<OperationId, IdRank> ranks;
      for (const OperationId id : ids) {
        if (operation(id).is_ok() && !operation(id).output.is_nil())
          ranks[id] = rank_of_id(history_, operation(id).output);
      }
      most_ids_ = std::max(most_ids_, ranks.size());
      check_comparable(ranks);
      check_unique(ranks);
      check_order(ids, ranks);
    });
    if (is_refused()) report_.keys.clear();
    if (most_ids_ == 1) return finish("no key generated two ids", "there is nothing to compare");
    return finish(most_ids_ == 0 ? "no id was generated" : "");
  }

 private:
  using Ranks = std::map<OperationId, IdRank>;

  std::string id_text(OperationId id) const { return history_.value_text(operation(id).output); }

  // Refuses ids whose order would be a guess, such as "9-1" and "10-1".
  void check_comparable(const Ranks& ranks) {
    const auto is_number = [&](const Ranks::value_type& id) {
      return !operation(id.first).output.is_list() &&
             id.second.second.find_first_not_of("0123456789") == std::string::npos;
    };
    if (std::ranges::all_of(ranks, is_number)) return;
    const auto& [first, first_rank] = *std::ranges::find_if_not(ranks, is_number);
    for (const auto& [id, rank] : ranks) {
      if (operation(id).output.kind() == operation(first).output.kind() &&
          rank.second.size() == first_rank.second.size())
        continue;
      return refuse("the order of the ids " + id_text(first) + " and " + id_text(id) +
                    " is not known: record numbers, strings of one length, or lists of integers");
    }
  }

  void check_unique(const Ranks& ranks) {
    std::map<IdRank, OperationId> generated;
    for (const auto& [id, rank] : ranks) {
      const OperationId first = generated.emplace(rank, id).first->second;
      if (first == id) continue;
      found(
          kDuplicateId, {id, first},
          {text(first) + " got " + id_text(id) + '.', text(id) + " got " + id_text(id) + " too."});
    }
  }

  void check_order(const Ids& ids, const Ranks& ranks) {
    const bool is_real_time = report_.model == "real-time";
    std::map<ProcessId, OperationId>
        greatest;  // of the completed operations; one entry in real time
    each_event(ids, [&](OperationId id, bool begins) {
      if (!ranks.contains(id)) return;
      const ProcessId scope = is_real_time ? ProcessId{} : operation(id).process;
      const auto before = greatest.find(scope);
      if (before == greatest.end() || ranks.at(before->second) <= ranks.at(id)) {
        if (!begins) greatest[scope] = id;
      } else if (begins) {
        const OperationId earlier = before->second;
        found(kIdWentBack, {id, earlier},
              {text(earlier) + " got " + id_text(earlier) + " (" + completed(earlier) + ").",
               text(id) + " began after that, and got the smaller id " + id_text(id) + '.'});
      }
    });
  }

  std::size_t most_ids_ = 0;  // of one key
};

}  // namespace

Report check_monotonic_ids(const History& history, const CheckOptions& options) {
  return MonotonicIdsCheck(history, options).run();
}

}  // namespace ordeal::checkers
