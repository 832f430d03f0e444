// The `unique-ids` workload requests ids, which must all be distinct.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

class UniqueIds final : public Generator {
 public:
  UniqueIds(const Workload& /*workload*/, std::size_t /*clients*/) {}
  Operation next(const RequestContext& /*asker*/) override {
    return {Function::generate, "id", 0, 0};
  }
  // parse_response() returns an id that is not a number in `error`.
  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    const bool is_text =
        outcome.type == protocols::OutcomeType::ok && !outcome.value && !outcome.error.empty();
    return is_text ? history.values().string(outcome.error)
                   : Generator::output(history, operation, outcome);
  }
};

}  // namespace

WorkloadSpec unique_ids_workload() {
  return {.name = "unique-ids",
          .about = "requests unique ids",
          .records = "generate",
          .functions = {Function::generate},
          .checkers = {"unique-ids"},
          .mix = {{"generate", 100}},
          .make = &make_generator<UniqueIds>};
}

}  // namespace ordeal::tools
