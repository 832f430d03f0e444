// The `unique-ids` workload requests ids, which must all be distinct.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

class UniqueIds final : public Generator {
 public:
  Operation next(const RequestContext& /*asker*/) override {
    return {Function::generate, "id", 0, 0};
  }
  std::vector<Operation> final_reads() const override { return {}; }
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

std::unique_ptr<Generator> make_unique_ids(const Workload& /*workload*/, std::size_t /*clients*/) {
  return std::make_unique<UniqueIds>();
}

}  // namespace ordeal::tools
