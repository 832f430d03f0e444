#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Checks watches directly against the definitions. Only members report changes, but any
// operation of the history may have made them.
class ReferenceWatches {
 public:
  ReferenceWatches(const History& history, const VerdictClaim& claim, const Members& members)
      : history_(history) {
    for (OperationId id = 0; id < history.operations().size(); ++id) {
      const Operation& operation = history.operation(id);
      const bool watches = is_called(history, operation, "watch");
      const Update update{history.key_value(operation.key), operation.input};
      const bool changes =
          !watches && !(operation.is_ok() && operation.output == Value::integer(0));
      if (changes && may_have_happened(operation, claim)) writers_[update].push_back(&operation);
      if (!members[id] || !operation.is_ok()) continue;
      std::vector<Item> items;
      if (changes && operation.output.is_integer())
        items.push_back({operation.output.as_integer(), update});
      for (const Value item : elements_in(history, operation.output)) {
        const auto fields = elements_in(history, item);
        items.push_back({fields[0].as_integer(), {}, fields.size() == 1});
        if (fields.size() == 3) items.back().update = {fields[1], fields[2]};
      }
      for (const Item& item : items) {
        if (!item.is_progress) changes_.emplace(item.revision, item.update);
      }
      if (!items.empty()) results_.push_back({&operation, watches, std::move(items)});
    }
  }

  bool are_broken() const {
    std::set<std::pair<std::int64_t, Value>> positions;
    std::map<Update, std::size_t> counts;
    for (const auto& [revision, update] : changes_) {
      if (!positions.emplace(revision, update.first).second) return true;
      if (!writers_.contains(update) || ++counts[update] > writers_.at(update).size()) return true;
    }
    return std::ranges::any_of(results_, [&](const Result& result) {
      return result.is_watch ? is_wrong_stream(result) : has_old_revision(result);
    });
  }

 private:
  using Update = std::pair<Value, Value>;  // a key and its value
  struct Item {
    std::int64_t revision = 0;
    Update update;
    bool is_progress = false;
  };
  struct Result {
    const Operation* operation;
    bool is_watch;
    std::vector<Item> items;
  };

  bool precedes(const Operation& first, const Operation& second) const {
    return history_.has_real_time() && first.complete_event < second.invoke_event;
  }

  bool is_watched(const Operation& watch, Value key) const {
    const Value scope = history_.key_value(watch.key);
    if (!scope.is_string() || !key.is_string()) return scope.is_nil() || scope == key;
    const std::string prefix = history_.values().plain(scope);
    if (!prefix.ends_with('*')) return scope == key;
    return history_.values().plain(key).starts_with(prefix.substr(0, prefix.size() - 1));
  }

  // The events must be in order, and be exactly the known changes in the watch's range.
  bool is_wrong_stream(const Result& watch) const {
    const Item& first = watch.items.front();
    const Value input = watch.operation->input;
    const std::int64_t start = input.is_integer() && input.as_integer() > 0
                                   ? input.as_integer()
                                   : first.revision + (first.is_progress ? 1 : 0);
    std::pair<std::int64_t, bool> reached{0,
                                          true};  // a progress item follows its revision's events
    std::multiset<std::pair<std::int64_t, Update>> delivered, expected;
    for (const Item& item : watch.items) {
      const std::pair position(item.revision, item.is_progress);
      if (!item.is_progress) {
        if (position < reached || precedes(*watch.operation, *writers_.at(item.update).front()))
          return true;
        delivered.emplace(item.revision, item.update);
      }
      reached = std::max(reached, position);
    }
    for (const auto& [revision, update] : changes_) {
      if (revision >= start && revision <= reached.first &&
          is_watched(*watch.operation, update.first))
        expected.emplace(revision, update);
    }
    return delivered != expected;
  }

  bool has_old_revision(const Result& change) const {
    const std::int64_t revision = change.items.front().revision;
    return revision > 0 && std::ranges::any_of(results_, [&](const Result& earlier) {
             return precedes(*earlier.operation, *change.operation) &&
                    std::ranges::max(earlier.items, {}, &Item::revision).revision >= revision;
           });
  }

  const History& history_;
  std::map<Update, std::vector<const Operation*>> writers_;
  std::set<std::pair<std::int64_t, Update>> changes_;
  std::vector<Result> results_;
};

}  // namespace

bool has_watch_violation(const History& history, const VerdictClaim& claim,
                         const Members& members) {
  return ReferenceWatches(history, claim, members).are_broken();
}

}  // namespace ordeal::checkers
