// The register workload issues reads, writes of unique values, compare-and-sets and deletes. A
// compare-and-set expects the last value that the process saw. Because values never repeat, this is
// equivalent to a write conditional on the version.

#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;
using protocols::OutcomeType;

class Register final : public Generator {
 public:
  Register(const Workload& workload, std::size_t clients)
      : keys_(static_cast<std::size_t>(workload.number("keys"))),
        key_chooser_(workload),
        read_percent_(workload.percent("read")),
        write_percent_(workload.percent("write")),
        cas_percent_(workload.percent("cas")),
        writes_text_(workload.values == Workload::Values::text),
        last_seen_(clients) {}

  Operation next(const RequestContext& context) override {
    const auto percent = static_cast<int>(context.machine.draw_below("function", 100));
    const std::uint64_t key = key_chooser_.draw(context.machine);
    const std::int64_t value = unique_value(context.issued + 1, context.index, last_seen_.size());
    if (percent < read_percent_) return {Function::read, key_name(key), 0, 0};
    const bool deletes = percent >= read_percent_ + write_percent_ + cas_percent_;
    if (deletes) return {Function::remove, key_name(key), 0, 0};
    Operation update{Function::write, key_name(key), value, 0};
    if (writes_text_) update.set_value(text_value(value));
    const protocols::Value& expected = last_seen(context, update.key);
    // Write instead if no value has been seen yet: the cas would almost always fail and test
    // nothing.
    if (percent < read_percent_ + write_percent_ || expected == 0) return update;
    update.function = Function::cas;
    update.set_expected(expected);
    return update;
  }

  void on_completion(const RequestContext& context, const Operation& operation,
                     const protocols::Outcome& outcome) override {
    if (outcome.type != OutcomeType::ok) return;
    const bool reads = operation.function == Function::read;
    last_seen(context, operation.key) = !reads ? operation.any_value()
                                        : outcome.result.is_nil()
                                            ? protocols::Value(outcome.value.value_or(0))
                                            : outcome.result;
  }

  std::vector<Operation> final_reads() const override { return read_all_keys(keys_); }

 private:
  // Returns the value that the client has seen last, or 0 if there is none.
  protocols::Value& last_seen(const RequestContext& context, const std::string& key) {
    return last_seen_[context.index].try_emplace(key, 0).first->second;
  }

  std::size_t keys_;
  KeyChooser key_chooser_;
  int read_percent_;
  int write_percent_;
  int cas_percent_;
  bool writes_text_;
  std::vector<std::map<std::string, protocols::Value>> last_seen_;  // by client and key
};

}  // namespace

WorkloadSpec register_workload() {
  return {.name = "register",
          .about = "reads, writes, compare-and-sets and deletes of single values",
          .records = "read, write, cas",
          .functions = {Function::read, Function::write, Function::cas, Function::remove},
          .checkers = {"linearizable"},
          .numbers = {key_count_parameter(3)},
          .mix = {{"read", 50}, {"write", 25}, {"cas", 25}, {"delete", 0}},
          .make = &make_generator<Register>,
          .accepts_text_values = true};
}

}  // namespace ordeal::tools
