#include <algorithm>
#include <array>

#include "sim/core/failure.hpp"
#include "tools/core/workload/recording.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using Name = std::string_view;
using Functions = protocols::Function;
using Parts = protocols::MicroFunction;

constexpr std::array kRegisterFunctions = {Functions::read, Functions::write, Functions::cas,
                                           Functions::remove};
constexpr std::array kWriteOnceFunctions = {Functions::read, Functions::write};
constexpr std::array kAddFunctions = {Functions::add, Functions::read};
constexpr std::array kTransactions = {Functions::transaction};
constexpr std::array kQueueFunctions = {Functions::enqueue, Functions::dequeue};
constexpr std::array kLogFunctions = {Functions::send, Functions::poll};
constexpr std::array kLogTransactionFunctions = {Functions::transaction, Functions::poll};
constexpr std::array kIdFunctions = {Functions::generate};
constexpr std::array kRecipeFunctions = {Functions::acquire, Functions::release, Functions::read,
                                         Functions::write,   Functions::remove,  Functions::other};
constexpr std::array kEchoFunctions = {Functions::other};
constexpr std::array kWatchFunctions = {Functions::other};
constexpr std::array kLockFunctions = {Functions::acquire, Functions::write, Functions::release};
constexpr std::array kBankParts = {Parts::read, Parts::write, Parts::add};
constexpr std::array kAppendParts = {Parts::read, Parts::append};
constexpr std::array kLogParts = {Parts::append};
constexpr std::array kWriteParts = {Parts::read, Parts::write};

constexpr std::array<Name, 1> kRegisterCheckers = {"linearizable"};
constexpr std::array<Name, 2> kSetCheckers = {"set-full", "linearizable"};
constexpr std::array<Name, 2> kCounterCheckers = {"counter", "linearizable"};
constexpr std::array<Name, 3> kQueueCheckers = {"total-queue", "queue", "linearizable"};
constexpr std::array<Name, 1> kLogCheckers = {"kafka"};
constexpr std::array<Name, 1> kIdCheckers = {"unique-ids"};
constexpr std::array<Name, 1> kLockCheckers = {"mutex"};
constexpr std::array<Name, 1> kWatchCheckers = {"watch"};
constexpr std::array<Name, 1> kBankCheckers = {"bank"};
constexpr std::array<Name, 2> kTransactionCheckers = {"strict-serializable", "serializable"};

constexpr WorkloadParameterSpec kKeys = {"keys", 3, 1, 10'000, "the number of keys"};
constexpr WorkloadParameterSpec kFewKeys = {"keys", 1, 1, 10'000, "the number of keys"};
constexpr std::array kKeyNumbers = {kKeys};
constexpr std::array kFewKeyNumbers = {kFewKeys};
constexpr std::array kRequestNumbers = {
    WorkloadParameterSpec{"keys", 100, 1, 1'000'000, "the number of keys"}};
constexpr std::array kWriteOnceNumbers = {WorkloadParameterSpec{
    "operations_per_key", 4, 2, 1'000'000, "the number of operations before the next key"}};
constexpr std::array kCounterNumbers = {
    kFewKeys, WorkloadParameterSpec{"add_max", 5, 1, 1'000'000, "the maximum increment"},
    WorkloadParameterSpec{"subtract_max", 0, 0, 1'000'000, "the maximum decrement"}};
constexpr std::array kBankNumbers = {
    WorkloadParameterSpec{"accounts", 5, 2, 10'000, "the number of accounts"},
    WorkloadParameterSpec{"balance", 100, 0, 1'000'000'000, "the initial balance of each account"},
    WorkloadParameterSpec{"transfer_max", 5, 1, 1'000'000, "the maximum amount of a transfer"}};
constexpr std::array kTransactionNumbers = {
    kKeys,
    WorkloadParameterSpec{"parts_max", 4, 1, 64,
                          "the maximum number of operations in a transaction"},
    WorkloadParameterSpec{"transactions_per_key", 40, 1, 1'000'000'000,
                          "the number of transactions before a client switches to new keys"}};

constexpr std::array kRegisterMix = {MixSpec{"read", 50}, MixSpec{"write", 25}, MixSpec{"cas", 25},
                                     MixSpec{"delete", 0}};
constexpr std::array kWriteOnceMix = {MixSpec{"read", 30}, MixSpec{"write", 70}};
constexpr std::array kAddMix = {MixSpec{"read", 50}, MixSpec{"add", 50}};
constexpr std::array kQueueMix = {MixSpec{"enqueue", 50}, MixSpec{"dequeue", 50}};
constexpr std::array kLogMix = {MixSpec{"send", 50}, MixSpec{"poll", 50}};
constexpr std::array kLogTransactionMix = {MixSpec{"txn", 50}, MixSpec{"poll", 50}};
constexpr std::array kIdMix = {MixSpec{"generate", 100}};
constexpr std::array kEchoMix = {MixSpec{"echo", 100}};
constexpr std::array kCommandMix = {MixSpec{"command", 100}};
constexpr std::array kHolderMix = {MixSpec{"release", 50}, MixSpec{"write", 50}};
constexpr std::array kRecipeMix = {
    MixSpec{"acquire", 20}, MixSpec{"share", 25}, MixSpec{"join", 5}, MixSpec{"members", 10},
    MixSpec{"enter", 20},   MixSpec{"write", 15}, MixSpec{"watch", 5}};
constexpr std::array kWatchMix = {MixSpec{"watch", 40}, MixSpec{"put", 45}, MixSpec{"del", 15}};
constexpr std::array kBankMix = {MixSpec{"read", 40}, MixSpec{"transfer", 60}};
constexpr std::array kAppendMix = {MixSpec{"read", 50}, MixSpec{"append", 50}};
constexpr std::array kWriteMix = {MixSpec{"read", 50}, MixSpec{"write", 50}};

constexpr std::array kWorkloads = {
    WorkloadSpec{"register",
                 "reads, writes, compare-and-sets and deletes of single values",
                 "read, write, cas",
                 kRegisterFunctions,
                 {},
                 kRegisterCheckers,
                 kKeyNumbers,
                 kRegisterMix,
                 &make_register,
                 true},
    WorkloadSpec{"write-once",
                 "races to write each of a series of keys first, and reads them",
                 "read, write",
                 kWriteOnceFunctions,
                 {},
                 kRegisterCheckers,
                 kWriteOnceNumbers,
                 kWriteOnceMix,
                 &make_write_once},
    WorkloadSpec{"set",
                 "adds unique elements and reads whole sets",
                 "add, read",
                 kAddFunctions,
                 {},
                 kSetCheckers,
                 kFewKeyNumbers,
                 kAddMix,
                 &make_set},
    WorkloadSpec{"broadcast",
                 "broadcasts values through one node and reads them from each",
                 "add, read",
                 kAddFunctions,
                 {},
                 kSetCheckers,
                 kFewKeyNumbers,
                 kAddMix,
                 &make_set},
    WorkloadSpec{"counter",
                 "adds to counters and reads them",
                 "add, read",
                 kAddFunctions,
                 {},
                 kCounterCheckers,
                 kCounterNumbers,
                 kAddMix,
                 &make_counter},
    WorkloadSpec{"queue",
                 "enqueues unique values and dequeues them",
                 "enqueue, dequeue",
                 kQueueFunctions,
                 {},
                 kQueueCheckers,
                 kFewKeyNumbers,
                 kQueueMix,
                 &make_queue},
    WorkloadSpec{"log",
                 "sends unique messages to logs and polls them",
                 "send, poll",
                 kLogFunctions,
                 {},
                 kLogCheckers,
                 kKeyNumbers,
                 kLogMix,
                 &make_log},
    WorkloadSpec{"log-transactions", "sends messages to several logs atomically, and polls them",
                 "txn, poll", kLogTransactionFunctions, kLogParts, kLogCheckers, kKeyNumbers,
                 kLogTransactionMix, &make_log_transactions},
    WorkloadSpec{"unique-ids",
                 "requests unique ids",
                 "generate",
                 kIdFunctions,
                 {},
                 kIdCheckers,
                 {},
                 kIdMix,
                 &make_unique_ids},
    WorkloadSpec{"echo",
                 "sends a value and expects the same value back",
                 "echo",
                 kEchoFunctions,
                 {},
                 {},
                 {},
                 kEchoMix,
                 &make_echo},
    WorkloadSpec{"requests",
                 "sends requests of the scenario's classes to a graph of services",
                 "the request classes",
                 kEchoFunctions,
                 {},
                 {},
                 kRequestNumbers,
                 {},
                 &make_requests},
    WorkloadSpec{"lock",
                 "acquires a lock, writes the guarded value, and releases the lock",
                 "acquire, write, release",
                 kLockFunctions,
                 {},
                 kLockCheckers,
                 kFewKeyNumbers,
                 kHolderMix,
                 &make_lock},
    WorkloadSpec{"recipes",
                 "uses shared and exclusive locks, groups, barriers and watches",
                 "acquire, share, join, members, enter, release, write, watch",
                 kRecipeFunctions,
                 {},
                 {},
                 {},
                 kRecipeMix,
                 &make_recipes},
    WorkloadSpec{"watch",
                 "changes keys, and watches the changes from a revision",
                 "update, watch",
                 kWatchFunctions,
                 {},
                 kWatchCheckers,
                 kKeyNumbers,
                 kWatchMix,
                 &make_watch},
    WorkloadSpec{"bank", "moves money between accounts, and reads all of them at once",
                 "transfer, read", kTransactions, kBankParts, kBankCheckers, kBankNumbers, kBankMix,
                 &make_bank},
    WorkloadSpec{"list-append", "transactions that append to lists and read them", "txn",
                 kTransactions, kAppendParts, kTransactionCheckers, kTransactionNumbers, kAppendMix,
                 &make_list_append},
    WorkloadSpec{"rw-register", "transactions that write single values and read them", "txn",
                 kTransactions, kWriteParts, kTransactionCheckers, kTransactionNumbers, kWriteMix,
                 &make_rw_register},
    WorkloadSpec{"commands",
                 "sends the scenario's own commands to unmodified servers",
                 "command",
                 kEchoFunctions,
                 {},
                 {},
                 kKeyNumbers,
                 kCommandMix,
                 &make_commands},
};

// Returns the built-in workloads followed by those registered with add_workload().
std::vector<WorkloadSpec>& all_workloads() {
  static std::vector<WorkloadSpec> specs(kWorkloads.begin(), kWorkloads.end());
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

std::optional<protocols::Operation> Generator::setup_operation(int /*attempt*/) {
  return std::nullopt;
}

bool Generator::is_read_before_setup(const protocols::Operation& /*operation*/,
                                     const protocols::Outcome& /*outcome*/) const {
  return false;
}

protocols::Operation Generator::with_client_state(const RequestContext& /*asker*/,
                                                  protocols::Operation operation) const {
  return operation;
}

void Generator::on_new_process(std::size_t /*client*/) {}

bool Generator::has_more_to_read(const protocols::Outcome& /*outcome*/) const { return false; }

void Generator::on_completion(const RequestContext& /*asker*/,
                              const protocols::Operation& /*operation*/,
                              const protocols::Outcome& /*outcome*/) {}

checkers::Invocation Generator::invocation(checkers::HistoryBuilder& history,
                                           const protocols::Operation& operation) const {
  return recorded_invocation(history, operation);
}

checkers::Value Generator::output(checkers::HistoryBuilder& history,
                                  const protocols::Operation& operation,
                                  const protocols::Outcome& outcome) const {
  return recorded_output(history, operation, outcome);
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
