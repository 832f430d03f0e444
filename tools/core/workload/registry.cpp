#include <algorithm>

#include "sim/core/failure.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

// Returns the built-in workloads followed by those registered with add_workload().
std::vector<WorkloadSpec>& all_workloads() {
  static std::vector<WorkloadSpec> specs = {register_workload(),    write_once_workload(),
                                            set_workload(),         broadcast_workload(),
                                            counter_workload(),     queue_workload(),
                                            log_workload(),         log_transactions_workload(),
                                            unique_ids_workload(),  echo_workload(),
                                            requests_workload(),    lock_workload(),
                                            recipes_workload(),     watch_workload(),
                                            lease_workload(),       bank_workload(),
                                            list_append_workload(), rw_register_workload(),
                                            commands_workload()};
  return specs;
}

}  // namespace

std::span<const WorkloadSpec> workload_table() { return all_workloads(); }

const WorkloadSpec* find_workload(std::string_view name) {
  const auto found = std::ranges::find(all_workloads(), name, &WorkloadSpec::name);
  return found == all_workloads().end() ? nullptr : &*found;
}

bool add_workload(const WorkloadSpec& spec) {
  if (find_workload(spec.name) != nullptr) return false;
  all_workloads().push_back(spec);
  return true;
}

bool issues_operation(const WorkloadSpec& spec, const protocols::Operation& operation) {
  if (operation.function == protocols::Function::other) {
    return std::ranges::find(spec.mix, operation.name, &MixSpec::name) != spec.mix.end();
  }
  return std::ranges::find(spec.functions, operation.function) != spec.functions.end() &&
         std::ranges::all_of(operation.parts, [&](const protocols::MicroOperation& part) {
           return std::ranges::find(spec.parts, part.function) != spec.parts.end();
         });
}

Workload Workload::with_defaults(std::string_view kind) {
  const WorkloadSpec* spec = find_workload(kind);
  sim::require(spec != nullptr, "a workload must be registered");
  Workload workload;
  workload.kind = kind;
  for (const WorkloadParameterSpec& number : spec->numbers) {
    workload.numbers[std::string(number.name)] = number.default_value;
  }
  for (const MixSpec& part : spec->mix) workload.mix[std::string(part.name)] = part.percent;
  return workload;
}

checkers::Invocation Generator::invocation(checkers::HistoryBuilder& history,
                                           const protocols::Operation& operation) const {
  return recorded_invocation(history, operation);
}

checkers::Value Generator::output(checkers::HistoryBuilder& history,
                                  const protocols::Operation& operation,
                                  const protocols::Outcome& outcome) const {
  return recorded_output(history, operation, outcome);
}

std::string Generator::function_name(const protocols::Operation& operation) const {
  if (operation.function == protocols::Function::transaction) return "txn";
  return std::string(protocols::function_spec(operation).name);
}

std::string Generator::text(const protocols::Operation& operation) const {
  return format_request(operation);
}

std::string key_name(std::size_t key) {
  static constexpr std::string_view first = "xyz";
  return key < first.size() ? std::string(1, first[key]) : "k" + std::to_string(key + 1);
}

std::vector<protocols::Operation> read_all_keys(std::size_t keys) {
  std::vector<protocols::Operation> reads;
  for (std::size_t key = 0; key < keys; ++key) {
    reads.push_back({protocols::Function::read, key_name(key), 0, 0});
  }
  return reads;
}

std::string text_value(std::int64_t number) { return 'v' + std::to_string(number); }

std::int64_t unique_value(std::uint64_t k, std::size_t client, std::size_t clients) {
  const std::int64_t stride = clients < 100 ? 100 : 1'000'000;
  return static_cast<std::int64_t>(k) * stride + static_cast<std::int64_t>(client) + 1;
}

}  // namespace ordeal::tools
