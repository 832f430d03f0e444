// Generates short transactions over a small set of hot keys, in the form that Elle needs: every
// written value is unique, so a read identifies the write that it observed. In `list-append`, keys
// hold lists, so a read also reveals the order of the appends. In `rw-register`, a read observes
// only the last write.

#include <algorithm>

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::Operation;

class Transactions final : public Generator {
 public:
  Transactions(const Workload& workload, std::size_t clients, MicroFunction change)
      : keys_(static_cast<std::uint64_t>(workload.number("keys"))),
        key_chooser_(workload),
        parts_max_(static_cast<std::uint64_t>(workload.number("parts_max"))),
        transactions_per_key_(static_cast<std::uint64_t>(workload.number("transactions_per_key"))),
        read_percent_(workload.percent("read")),
        change_(change),
        written_(clients, 0) {}

  // A client moves to fresh keys based on its own transaction count, so that its operations do not
  // depend on other clients. With short-lived keys, the clients would soon drift apart and never
  // conflict, so they move together instead.
  Operation next(const RequestContext& context) override {
    constexpr std::uint64_t kShortLifeMax = 5;
    const std::uint64_t shared_count = issued_++ / written_.size();
    const std::uint64_t count =
        transactions_per_key_ <= kShortLifeMax ? shared_count : context.issued;
    const std::uint64_t first_key = count / transactions_per_key_ * keys_;
    keys_used_ = std::max(keys_used_, first_key + keys_);
    Operation transaction{Function::transaction, "", 0, 0};
    const std::uint64_t parts = context.machine.draw_below("parts", parts_max_) + 1;
    for (std::uint64_t i = 0; i < parts; ++i) {
      const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
      const std::string key = key_name(first_key + key_chooser_.draw(context.machine));
      if (percent < read_percent_) {
        transaction.parts.push_back({MicroFunction::read, key, 0});
      } else {
        const std::uint64_t k = ++written_[context.index];
        transaction.parts.push_back(
            {change_, key, unique_value(k, context.index, written_.size())});
      }
    }
    return transaction;
  }

  // Reads each key in a separate transaction, so that one permanently locked key does not block the
  // reads of the others.
  std::vector<Operation> final_reads() const override {
    std::vector<Operation> reads;
    for (std::uint64_t key = 0; key < std::max(keys_used_, keys_); ++key) {
      Operation read{Function::transaction, "", 0, 0};
      read.parts = {{MicroFunction::read, key_name(key), 0}};
      reads.push_back(std::move(read));
    }
    return reads;
  }

  checkers::Value output(checkers::HistoryBuilder& history, const Operation& operation,
                         const protocols::Outcome& outcome) const override {
    return recorded_output(history, operation, outcome,
                           change_ == MicroFunction::append ? Reads::lists : Reads::values);
  }

 private:
  std::uint64_t keys_;
  KeyChooser key_chooser_;
  std::uint64_t parts_max_;
  std::uint64_t transactions_per_key_;
  int read_percent_;
  MicroFunction change_;
  std::vector<std::uint64_t> written_;  // writes so far, by client
  std::uint64_t keys_used_ = 0;
  std::uint64_t issued_ = 0;  // by all clients
};

}  // namespace

WorkloadSpec list_append_workload() {
  return {.name = "list-append",
          .about = "transactions that append to lists and read them",
          .records = "txn",
          .functions = {Function::transaction},
          .parts = {MicroFunction::read, MicroFunction::append},
          .checkers = {"strict-serializable", "serializable"},
          .numbers = {key_count_parameter(3),
                      {"parts_max", 4, 1, 64, "the maximum number of operations in a transaction"},
                      {"transactions_per_key", 40, 1, 1'000'000'000,
                       "the number of transactions before a client switches to new keys"}},
          .mix = {{"read", 50}, {"append", 50}},
          .make = &make_generator<Transactions, MicroFunction::append>};
}

WorkloadSpec rw_register_workload() {
  WorkloadSpec spec = list_append_workload();
  spec.name = "rw-register";
  spec.about = "transactions that write single values and read them";
  spec.parts = {MicroFunction::read, MicroFunction::write};
  spec.mix = {{"read", 50}, {"write", 50}};
  spec.make = &make_generator<Transactions, MicroFunction::write>;
  return spec;
}

}  // namespace ordeal::tools
