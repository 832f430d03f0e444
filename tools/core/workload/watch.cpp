// In the watch workload, clients change keys and follow the changes. The operations are:
// - `put x 7`, which returns the revision of the change;
// - `del x`, which returns the revision, or 0 if the key did not exist;
// - `watch x 5`, which returns events from revision 5 on. The key `all` stands for every key.
//   Outcome::result is a list of events [revision key value] and progress notifications [revision].
//   A refusal has in Outcome::value the oldest revision that has not been compacted.
// A watch without a revision resumes where the client's last watch of that key ended, even if that
// was in an earlier process. docs/reference/watches.md describes the history.

#include <algorithm>
#include <map>

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::Outcome;

constexpr const char* kAllKeys = "all";

// Returns the items that a watch delivered.
std::span<const protocols::Value> stream_of(const Outcome& outcome) {
  const auto* items = outcome.result.get_if<protocols::Value::List>();
  return items != nullptr ? std::span(*items) : std::span<const protocols::Value>();
}

std::span<const protocols::Value> fields_of(const protocols::Value& item) {
  const auto* fields = item.get_if<protocols::Value::List>();
  sim::require(fields != nullptr && !fields->empty() && fields->front().get_if<std::int64_t>(),
               "a watch must return a list of [revision key value] and [revision]");
  return *fields;
}

class Watches final : public Generator {
 public:
  Watches(const Workload& workload, std::size_t clients)
      : key_chooser_(workload),
        put_percent_(workload.percent("put")),
        delete_percent_(workload.percent("del")),
        next_revision_(clients) {}

  Operation next(const RequestContext& context) override {
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    const std::string key = key_name(key_chooser_.draw(context.machine));
    if (percent < put_percent_) {
      return named("put", key,
                   unique_value(context.issued + 1, context.index, next_revision_.size()));
    }
    if (percent < put_percent_ + delete_percent_) return named("del", key);
    return named("watch", context.machine.draw_below("scope", 4) == 0 ? key : kAllKeys);
  }

  Operation with_client_state(const RequestContext& context, Operation operation) const override {
    if (operation.name != "watch" || operation.value != 0) return operation;
    const auto next = next_revision_[context.index].find(operation.key);
    operation.value = next != next_revision_[context.index].end() ? next->second : 1;
    return operation;
  }

  void on_completion(const RequestContext& context, const Operation& operation,
                     const Outcome& outcome) override {
    if (operation.name != "watch") return;
    std::int64_t& next = next_revision_[context.index][operation.key];
    next = outcome.is_refusal ? outcome.value.value_or(operation.value) : operation.value;
    for (const protocols::Value& item : stream_of(outcome))
      next = std::max(next, *fields_of(item).front().get_if<std::int64_t>() + 1);
  }

  std::vector<Operation> final_reads() const override { return {named("watch", kAllKeys)}; }
  bool has_more_to_read(const Outcome& outcome) const override {
    return std::ranges::any_of(stream_of(outcome),
                               [](const auto& item) { return fields_of(item).size() > 1; });
  }

  checkers::Invocation invocation(checkers::HistoryBuilder& history,
                                  const Operation& operation) const override {
    checkers::Invocation invocation = recorded_invocation(history, operation);
    if (operation.name != "watch") invocation.function = history.function("update");
    if (operation.name == "del") invocation.input = {};
    if (operation.name == "put" && invocation.input.is_nil())
      invocation.input = checkers::Value::integer(0);
    if (operation.name == "watch" && operation.key == kAllKeys) invocation.key = {};
    return invocation;
  }

 private:
  static Operation named(const char* name, const std::string& key, std::int64_t value = 0) {
    return {.function = Function::other, .key = key, .value = value, .name = name};
  }

  KeyChooser key_chooser_;
  int put_percent_;
  int delete_percent_;
  std::vector<std::map<std::string, std::int64_t>> next_revision_;  // by client and watched key
};

}  // namespace

WorkloadSpec watch_workload() {
  return {.name = "watch",
          .about = "changes keys, and watches the changes from a revision",
          .records = "update, watch",
          .functions = {Function::other},
          .checkers = {"watch"},
          .numbers = {key_count_parameter(3)},
          .mix = {{"watch", 40}, {"put", 45}, {"del", 15}},
          .make = &make_generator<Watches>};
}

}  // namespace ordeal::tools
