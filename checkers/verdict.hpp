#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/history/operation.hpp"

namespace ordeal::checkers {

// In order of strength: one invalid key makes the history invalid; otherwise one unknown key makes
// it unknown.
enum class Verdict : std::uint8_t { kValid, kUnknown, kInvalid };

std::string_view verdict_name(Verdict verdict);
constexpr Verdict worse(Verdict a, Verdict b) { return a < b ? b : a; }

// The verdict on one key, or on the whole object if it has no keys.
struct KeyReport {
  std::string key;  // "" for the nil key
  Verdict verdict = Verdict::kValid;
  std::string method;  // "search", "pattern", ...
  std::uint64_t operations = 0;
  std::uint64_t in_doubt = 0;  // info or pending: these make a search slow
  std::uint64_t steps = 0;
  std::uint64_t configurations = 0;
  // If valid and asked for: an order in which the operations can have taken effect. Omits those
  // that never did (failed, some in doubt) and reads without a result.
  std::vector<OperationId> order;
};

// Why a verdict is unknown: which budget ran out, and which setting to raise.
struct BudgetReport {
  std::string key;
  std::uint64_t operations = 0;
  std::uint64_t in_doubt = 0;
  std::string budget;  // "steps", "bytes of memory", "time"
  std::uint64_t limit = 0;
  std::string setting;  // "budget", "memory", "time"
  std::string advice;   // one sentence
};

// Something that readers of a verdict should know, but no violation: EVD001, too little evidence.
struct Warning {
  std::string code;
  std::string text;
};

// Why `from` comes before `to`.
enum class Dependency : std::uint8_t {
  kWw,        // `to` replaced what `from` wrote
  kWr,        // `to` read what `from` wrote
  kRw,        // `from` did not see what `to` wrote
  kProcess,   // `from` precedes `to` in their process
  kRealtime,  // `from` completed before `to` was invoked
};
std::string_view dependency_name(Dependency kind);  // "ww", ..., "realtime"
struct DependencyStep {
  OperationId from = 0;
  OperationId to = 0;
  Dependency kind = Dependency::kWw;
};

// The step of a cycle that a numbered reason describes, so that no program has to parse the reason.
struct ReasonStep {
  std::size_t reason = 0;  // its index among the reasons of the same report
  DependencyStep step;
  std::string key;  // of the dependency; "" if the reason names none
};

// One kind of anomaly, with its shortest occurrence that was found.
struct AnomalyReport {
  std::string name;  // "G-single-item", as the field calls it
  std::string code;  // "TXN003"
  std::string title;
  std::uint64_t count = 0;
  bool is_forbidden = false;            // by the level that was checked
  std::vector<OperationId> operations;  // T1, T2, ... in the reasons
  std::vector<std::string> reasons;
  std::vector<ReasonStep> steps;  // of a cycle, in the order of the reasons
};

struct Certificate;  // verify/certificate.hpp

// What a checker found. It depends on the history and the options alone: equal inputs give equal
// reports on every platform.
struct Report {
  std::string checker;
  std::string model;
  Verdict verdict = Verdict::kValid;
  // Not empty: the question makes no sense, as the model is unknown or lacks a function. Then the
  // verdict is unknown, and nothing else is filled in.
  std::string refusal;

  std::vector<KeyReport> keys;                                  // in order of first appearance
  std::vector<std::pair<std::string, std::uint64_t>> evidence;  // "reads ok" -> 640, ...
  std::vector<std::pair<std::string, std::string>> switches;    // semantics in force, by name
  std::vector<Warning> warnings;

  // If invalid: the first invalid key, and why.
  std::string code;   // "LIN001"
  std::string title;  // "stale read: a read returned a value that had already been overwritten"
  std::string key;
  // Operations that are invalid by themselves, in order of invocation, and the one to mark as
  // impossible. They include every write that could explain what they saw, so they prove that the
  // whole history is invalid.
  std::vector<OperationId> witness;
  std::optional<OperationId> culprit;
  // Whether the rest becomes valid without any one member, other than the writer of an observed
  // value. False if the budget ran out while shrinking.
  bool witness_is_minimal = false;
  std::vector<std::string> reasons;  // "why it is impossible", one sentence each, to be numbered
  // The operations that the reasons call T1, T2, ...; and the steps of a cycle. Each step begins
  // where the one before ends, and the last closes the cycle.
  std::vector<OperationId> named;
  std::vector<ReasonStep> steps;

  // Transaction checkers list every anomaly found here, including those that the level allows.
  std::vector<AnomalyReport> anomalies;
  // Where the history stands in the lattice, as far as this check or complete_border() found out:
  // the weakest violated models, the strongest satisfied ones, and the undecided ones.
  std::vector<std::string> models_violated;
  std::vector<std::string> models_satisfied;
  std::vector<std::string> models_undecided;

  std::optional<BudgetReport> exhausted;  // if unknown: the first key without a verdict

  // With CheckOptions::keep_order: the proof of the verdict, or null if none was found.
  std::shared_ptr<const Certificate> proof;
};

}  // namespace ordeal::checkers
