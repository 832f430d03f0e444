#include "checkers/registry/registry.hpp"

#include <algorithm>
#include <array>

#include "checkers/history/field_names.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "checkers/registry/checker_names.hpp"
#include "checkers/sessions/sessions.hpp"
#include "checkers/transactions/check_level.hpp"
#include "checkers/transactions/transaction_table.hpp"
#include "checkers/workloads/workloads.hpp"

namespace ordeal::checkers {
namespace {

// Values of CheckerSpec::options that several checkers share.
constexpr std::string_view kSetOptions = " fail failed-adds nil-read duplicates ";
constexpr std::string_view kObjectOptions =
    " initial missing fail failed-cas nil-read budget memory ";
constexpr std::string_view kSessionOptions = " initial missing fail nil-read budget memory ";
constexpr std::string_view kTransactionOptions =
    " initial missing fail sessions wfr-keys sequential-keys linearizable-keys budget memory ";
constexpr std::string_view kCausalOptions =
    " initial missing fail nil-read sessions wfr-keys sequential-keys linearizable-keys budget "
    "memory ";

// Options that only some of the built-in models read. A model that add_model() added may read any.
struct ModelOptions {
  std::string_view options;
  std::string_view models;
};
constexpr ModelOptions kModelOptions[] = {
    {" initial ", " register cas-register multi-register rw-register counter "},
    {" missing ", " register cas-register multi-register rw-register "},
    {" nil-read ", " register cas-register multi-register "},
    {" failed-cas ", " register cas-register "},
    {" sessions wfr-keys sequential-keys linearizable-keys ", " rw-register "}};

// The built-in models of the checkers that have the options above.
constexpr std::string_view kBuiltInModels =
    " register cas-register multi-register queue stack priority-queue mutex fenced-lock set "
    "counter "
    "append-list kv list-append rw-register ";

std::vector<std::string_view> names_of_linearizability_models() {
  std::vector<std::string_view> names;
  for (const ModelSpec& model : linearizability_models()) names.push_back(model.name);
  return names;
}

// Returns true for workloads that write single rows but read many at once, which no object model
// supports.
bool is_of_rows(const History& history) {
  return fits_causal_reverse(history) || fits_sequential_inserts(history);
}

bool fits_sequential_consistency(const History& history) {
  return !history.is_transactional() && !is_of_rows(history) && model_that_fits(history) != nullptr;
}

bool fits_registers(const History& history) {
  return fits_sessions(history) && !is_of_rows(history);
}

bool fits_linearizability(const History& history) {
  return history.has_real_time() && fits_sequential_consistency(history);
}

// A read of several rows spans one object per key.
bool fits_one_convergence(const History& history) {
  return fits_convergence(history) && !fits_sequential_inserts(history);
}

std::vector<std::string_view> transaction_models() { return {"list-append", "rw-register"}; }

std::vector<std::string_view> no_models() { return {}; }
std::vector<std::string_view> counter_models() { return {"no-stale-reads", "eventual"}; }
std::vector<std::string_view> set_models() { return {"eventual", "no-stale-reads"}; }

std::vector<std::string_view> lock_models() { return {"mutex", "fenced-lock"}; }
std::vector<std::string_view> register_model() { return {"register", "cas-register"}; }
std::vector<std::string_view> causal_models() {
  return {"register", "cas-register", "list-append", "rw-register"};
}
template <Level level>
bool fits_level(const History& history) {
  return history.is_transactional() && (history.has_real_time() || !needs_real_time(level));
}

template <Level level>
constexpr CheckerSpec level_row(std::string_view name, std::string_view about) {
  return {name,
          about,
          &transaction_models,
          &fits_level<level>,
          &check_level<level>,
          kTransactionOptions,
          level};
}

// Checks causal consistency of registers (Bouajjani et al. 2017). For transactions, `causal` means
// the transactional isolation level instead.
Report check_causal(const History& history, const CheckOptions& options) {
  const bool registers =
      options.model.empty() ? !history.is_transactional()
                            : options.model.ends_with("register") && options.model != "rw-register";
  return registers ? check_sessions(history, options, SessionModel::kCausal)
                   : check_level(history, options, Level::kCausal);
}

// Users request Jepsen's `sequential` workload by the name of the consistency model, so dispatch on
// the history.
Report check_sequential(const History& history, const CheckOptions& options) {
  return options.model.empty() && fits_sequential_inserts(history)
             ? check_sequential_inserts(history, options)
             : check_sessions(history, options, SessionModel::kSequential);
}

constexpr std::array kCheckers = {
    CheckerSpec{"bank", "money is moved, none is made or lost", &no_models, &fits_bank, &check_bank,
                " total negative-balance "},
    CheckerSpec{"set-full", "elements that were added stay: none is lost, stale or duplicated",
                &set_models, &fits_set, &check_set_full, kSetOptions},
    CheckerSpec{"set", "the last read has every element that was added", &no_models, &fits_set,
                &check_set, kSetOptions},
    CheckerSpec{"counter", "reads lie between what was and what may have been added",
                &counter_models, &fits_counter, &check_counter, " initial fail nil-read "},
    CheckerSpec{"unique-ids", "no id is given twice", &no_models, &fits_unique_ids,
                &check_unique_ids},
    CheckerSpec{"echo", "every response repeats its request", &no_models, &fits_echo, &check_echo},
    CheckerSpec{"write-skew", "of two inserts that exclude each other one succeeds", &no_models,
                &fits_write_skew, &check_write_skew},
    CheckerSpec{"atomic-commit", "all decide the same, and commit what all voted for", &no_models,
                &fits_atomic_commit, &check_atomic_commit},
    CheckerSpec{"kafka", "logs lose, double, reorder and skip no message", &no_models, &fits_kafka,
                &check_kafka, " fail unseen-messages "},
    CheckerSpec{"causal-reverse", "who sees a write sees all that were over before it began",
                &no_models, &fits_causal_reverse, &check_causal_reverse},
    CheckerSpec{"sequential-inserts", "who sees a row sees those that were inserted before it",
                &no_models, &fits_sequential_inserts, &check_sequential_inserts},
    CheckerSpec{"linearizable", "every operation takes effect at one moment while it runs",
                &names_of_linearizability_models, &fits_linearizability, &check_linearizable,
                kObjectOptions},
    level_row<Level::kStrictSerializable>(
        "strict-serializable", "serializable, in an order that keeps the order of real time"),
    level_row<Level::kStrongSessionSerializable>(
        "strong-session-serializable",
        "serializable, in an order that keeps the order of every process"),
    level_row<Level::kSerializable>("serializable",
                                    "some order of the transactions explains what they read"),
    level_row<Level::kStrongSnapshotIsolation>("strong-snapshot-isolation",
                                               "snapshots that include all that was over before"),
    level_row<Level::kStrongSessionSnapshotIsolation>(
        "strong-session-snapshot-isolation", "snapshots that include what the process did before"),
    level_row<Level::kSnapshotIsolation>("snapshot-isolation",
                                         "one snapshot a transaction, and no update is lost"),
    level_row<Level::kParallelSnapshotIsolation>(
        "parallel-snapshot-isolation",
        "snapshots that may disagree about independent transactions"),
    level_row<Level::kRepeatableRead>("repeatable-read", "serializable, as far as single items go"),
    level_row<Level::kPrefixConsistency>("prefix-consistency",
                                         "snapshots of all that was committed up to some moment"),
    level_row<Level::kConsistentView>("consistent-view",
                                      "every transaction sees a consistent state"),
    level_row<Level::kCausal>("transactional-causal",
                              "of every transaction all is seen, or nothing, and all before it"),
    level_row<Level::kUpdateAtomic>("update-atomic", "read atomic, and no update is lost"),
    level_row<Level::kReadAtomic>("read-atomic", "of every transaction all is seen, or nothing"),
    level_row<Level::kCursorStability>("cursor-stability", "read committed, and no update is lost"),
    level_row<Level::kMonotonicAtomicView>("monotonic-atomic-view",
                                           "once a part of a transaction is seen, all of it is"),
    level_row<Level::kReadCommitted>("read-committed",
                                     "only finished versions of committed transactions are read"),
    level_row<Level::kReadUncommitted>("read-uncommitted",
                                       "writes of transactions do not form a circle"),
    CheckerSpec{"long-fork", "of two reads of the same keys, one saw all that the other saw",
                &no_models, [](const History& history) { return history.is_transactional(); },
                &check_long_fork},
    CheckerSpec{"sequential-consistency", "one order of all, keeping that of every process",
                &names_of_linearizability_models, &fits_sequential_consistency, &check_sequential,
                kObjectOptions},
    CheckerSpec{"causal-convergence", "causal, and all see concurrent writes in one order",
                &register_model, &fits_registers, &check_sessions<SessionModel::kCausalConvergence>,
                kSessionOptions},
    CheckerSpec{"causal", "what is seen includes all that it depends on", &causal_models,
                &fits_registers, &check_causal, kCausalOptions, Level::kCausal},
    CheckerSpec{"causal-memory", "each process can order all it knows so that its reads fit",
                &register_model, &fits_registers, &check_sessions<SessionModel::kCausalMemory>,
                kSessionOptions},
    CheckerSpec{"pram", "each process sees the writes of every other in their order",
                &register_model, &fits_registers, &check_sessions<SessionModel::kPram>,
                kSessionOptions},
    CheckerSpec{"writes-follow-reads", "who sees a write sees what its writer had read",
                &register_model, &fits_registers, &check_sessions<SessionModel::kWritesFollowReads>,
                kSessionOptions},
    CheckerSpec{"monotonic-writes", "who sees a write sees what its writer wrote before",
                &register_model, &fits_registers, &check_sessions<SessionModel::kMonotonicWrites>,
                kSessionOptions},
    CheckerSpec{"monotonic-reads", "what a process has read does not become older", &register_model,
                &fits_registers, &check_sessions<SessionModel::kMonotonicReads>, kSessionOptions},
    CheckerSpec{"read-your-writes", "a process sees what it wrote", &register_model,
                &fits_registers, &check_sessions<SessionModel::kReadYourWrites>, kSessionOptions},
    CheckerSpec{"mutex", "one holder at a time; with fencing, no stale holder is let in",
                &lock_models, &fits_mutex, &check_mutex, " fail "},
    CheckerSpec{"total-queue", "all that was enqueued comes out, once", &no_models, &fits_queue,
                &check_total_queue, " fail failed-adds duplicates "},
    CheckerSpec{"queue", "what comes out was enqueued, and comes out once", &no_models, &fits_queue,
                &check_queue, " fail failed-adds "},
    CheckerSpec{"convergence", "after the last update, all read the same", &no_models,
                &fits_one_convergence, &check_convergence, " nil-read "},
};

}  // namespace

std::span<const CheckerSpec> checkers() { return kCheckers; }

const CheckerSpec* find_checker(std::string_view name) {
  const std::string_view registered = registered_name(name);
  const auto row = std::ranges::find(kCheckers, registered, &CheckerSpec::name);
  return row == kCheckers.end() ? nullptr : &*row;
}

bool reads_option(const CheckerSpec& checker, std::string_view model, std::string_view option) {
  if (option == "model") return !checker.models().empty();
  if (!is_one_of(checker.options, option)) return false;
  return !is_one_of(kBuiltInModels, model) ||
         std::ranges::all_of(kModelOptions, [&](const ModelOptions& entry) {
           return !is_one_of(entry.options, option) || is_one_of(entry.models, model);
         });
}

std::string where_option_applies(const CheckerSpec& checker, std::string_view option) {
  std::string names;
  const auto add = [&](std::string_view name) { names.append(names.empty() ? "" : ", ") += name; };
  for (const std::string_view model : checker.models()) {
    if (reads_option(checker, model, option)) add(model);
  }
  if (!names.empty()) return "it applies to the models " + names;
  for (const CheckerSpec& other : kCheckers) {
    if (reads_option(other, "", option)) add(other.name);
  }
  return "it applies to the checkers " + names;
}

const CheckerSpec* checker_that_fits(const History& history) {
  const auto row = std::find_if(kCheckers.begin(), kCheckers.end(),
                                [&](const CheckerSpec& checker) { return checker.fits(history); });
  return row == kCheckers.end() ? nullptr : &*row;
}

}  // namespace ordeal::checkers
