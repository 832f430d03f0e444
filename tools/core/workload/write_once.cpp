// The write-once workload tests single-decree consensus: each key is a register that keeps the
// first value written to it. Only the first operations on a key can race, so all clients work on
// the same key and move on to a new one together. Some operations return to an earlier key.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

class WriteOnce final : public Generator {
 public:
  WriteOnce(const Workload& workload, std::size_t clients)
      : clients_(clients),
        operations_per_key_(static_cast<std::uint64_t>(workload.number("operations_per_key"))),
        read_percent_(workload.percent("read")) {}

  protocols::Operation next(const RequestContext& context) override {
    constexpr std::uint64_t kEarlierKeyPercent = 20;
    std::uint64_t key = issued_++ / operations_per_key_;
    if (context.machine.draw_below("revisit", 100) >= 100 - kEarlierKeyPercent) {
      key -= context.machine.draw_below("key", key + 1);
    }
    if (static_cast<int>(context.machine.draw_below("function", 100)) < read_percent_) {
      return {protocols::Function::read, key_name(key), 0, 0};
    }
    const std::int64_t value = unique_value(context.issued + 1, context.index, clients_);
    return {protocols::Function::write, key_name(key), value, 0};
  }

  std::vector<protocols::Operation> final_reads() const override {
    return read_all_keys((issued_ + operations_per_key_ - 1) / operations_per_key_);
  }

 private:
  std::size_t clients_;
  std::uint64_t operations_per_key_;
  int read_percent_;
  std::uint64_t issued_ = 0;  // by all clients
};

}  // namespace

WorkloadSpec write_once_workload() {
  return {.name = "write-once",
          .about = "races to write each of a series of keys first, and reads them",
          .records = "read, write",
          .functions = {protocols::Function::read, protocols::Function::write},
          .checkers = {"linearizable"},
          .numbers = {{"operations_per_key", 4, 2, 1'000'000,
                       "the number of operations before the next key"}},
          .mix = {{"read", 30}, {"write", 70}},
          .make = &make_generator<WriteOnce>};
}

}  // namespace ordeal::tools
