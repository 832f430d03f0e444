// The `unique-ids` workload requests ids, which must all be distinct.

#include "tools/workload/workloads.hpp"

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
};

}  // namespace

std::unique_ptr<Generator> make_unique_ids(const Workload& /*workload*/, std::size_t /*clients*/) {
  return std::make_unique<UniqueIds>();
}

}  // namespace ordeal::tools
