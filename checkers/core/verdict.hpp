#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/operation.hpp"

namespace ordeal::checkers {

/// The result of a check, in increasing severity. One invalid key makes the history invalid.
/// Otherwise, one unknown key makes it unknown.
enum class Verdict : std::uint8_t { valid, unknown, invalid };

std::string_view verdict_name(Verdict verdict);
constexpr Verdict worse(Verdict a, Verdict b) { return a < b ? b : a; }

/// The verdict for one key, or for the entire object if it has no keys.
struct KeyReport {
  std::string key;  ///< "" for the nil key
  Verdict verdict = Verdict::valid;
  std::string method;  ///< "search", "pattern", ...
  std::uint64_t operations = 0;
  std::uint64_t in_doubt = 0;  ///< info or pending operations, which slow the search
  std::uint64_t steps = 0;
  std::uint64_t configurations = 0;
  /// If the key is valid and an order was requested, a legal order of its operations. Omits
  /// operations that had no effect (failed and some indeterminate ones) and reads without a result.
  std::vector<OperationId> order;
};

/// Explains an unknown verdict: which budget ran out and which setting to raise.
struct BudgetReport {
  std::string key;
  std::uint64_t operations = 0;
  std::uint64_t in_doubt = 0;
  std::string budget;  ///< "steps", "bytes of memory", "time"
  std::uint64_t limit = 0;
  std::string setting;  ///< "budget", "memory", "time"
  std::string advice;   ///< one sentence
};

/// A caveat to the verdict that is not a violation, such as EVD001 (too little evidence).
struct Warning {
  /// Returns a warning with the text "`reason`: `details`", or `reason` if there are no details.
  static Warning of(std::string_view warning_code, const std::string& reason,
                    const std::string& details);

  std::string code;
  std::string text;
  std::string short_text = text;  ///< without the details, for a report of one line
};

/// The reason that `from` precedes `to` in a DependencyStep.
enum class Dependency : std::uint8_t {
  ww,        ///< write dependency: `to` overwrote a write of `from`
  wr,        ///< read dependency: `to` read a write of `from`
  rw,        ///< anti-dependency: `from` did not observe a write of `to`
  process,   ///< `from` precedes `to` in the same process
  realtime,  ///< `from` completed before `to` was invoked
};
std::string_view dependency_name(Dependency kind);  ///< "ww", ..., "realtime"
struct DependencyStep {
  OperationId from = 0;
  OperationId to = 0;
  Dependency kind = Dependency::ww;
};

/// The cycle edge that one reason describes, in structured form so that tools need not parse the
/// text.
struct ReasonStep {
  std::size_t reason = 0;  ///< index into the reasons of the same report
  DependencyStep step;
  std::string key;  ///< the dependency's key; "" if the reason names none
};

/// An operation that a reason names, or whose time of invocation or completion it gives.
struct Mention {
  enum class At : std::uint8_t { operation, invocation, completion };
  std::size_t reason = 0;  ///< index into the reasons of the same report
  OperationId id = 0;
  At at = At::operation;
  auto operator<=>(const Mention&) const = default;
};

/// One type of anomaly, with the shortest occurrence found.
struct AnomalyReport {
  std::string name;  ///< the standard name, e.g. "G-single-item"
  std::string code;  ///< "TXN003"
  std::string title;
  std::uint64_t count = 0;
  bool is_forbidden = false;            ///< forbidden by the checked level
  std::vector<OperationId> operations;  ///< T1, T2, ... in the reasons
  std::vector<std::string> reasons;
  std::vector<ReasonStep> steps;  ///< cycle edges, in the order of the reasons
};

struct Certificate;  // verify/certificate.hpp

/// The result of a checker. It depends only on the history and the options, so equal inputs give
/// equal reports on every platform.
struct Report {
  /// Sets `code`, `title` and `short_title`.
  /// REQUIRES: `anomaly_code` is one of violation_codes().
  void set_anomaly(std::string_view anomaly_code);
  /// Returns e.g. "LIN001 stale read".
  std::string anomaly_name() const;

  std::string checker;
  std::string model;
  Verdict verdict = Verdict::valid;
  /// If not empty, explains why the check could not run, e.g. the model is unknown or lacks a
  /// function. The verdict is then unknown and the remaining fields are unset.
  std::string refusal;

  std::vector<KeyReport> keys;                                  ///< in order of first appearance
  std::vector<std::pair<std::string, std::uint64_t>> evidence;  ///< "reads ok" -> 640, ...
  std::vector<std::pair<std::string, std::string>> switches;    ///< semantics in effect, by name
  std::vector<Warning> warnings;

  /// For an invalid history, the anomaly and the first invalid key.
  std::string code;   ///< "LIN001"
  std::string title;  ///< "stale read: a read returned a value that had already been overwritten"
  std::string short_title;  ///< "stale read"; empty if `title` has no shorter form
  std::string key;
  /// `witness` is a subhistory, in invocation order, that is invalid on its own. It includes every
  /// write that could explain the values its members observed, so it proves that the full history
  /// is invalid. `culprit` is the member to highlight as impossible.
  std::vector<OperationId> witness;
  std::optional<OperationId> culprit;
  /// True if removing any one member, other than the writer of an observed value or a likely cause,
  /// makes the witness valid. False if the budget ran out while shrinking.
  bool witness_is_minimal = false;
  std::vector<std::string> reasons;  ///< the explanation, one sentence each; numbered when shown
  /// The operations called T1, T2, ... in the reasons, and the edges of a cycle. Each edge starts
  /// where the previous one ends, and the last closes the cycle.
  std::vector<OperationId> named;
  std::vector<ReasonStep> steps;
  std::vector<Mention> mentions;  ///< may repeat, and may include operations outside the witness

  /// Transaction checkers list every anomaly found, including those that the checked level allows.
  std::vector<AnomalyReport> anomalies;
  /// The history's position in the lattice, as far as this check or find_model_bounds() determined
  /// it: the weakest violated, the strongest satisfied and the undecided models.
  std::vector<std::string> models_violated;
  std::vector<std::string> models_satisfied;
  std::vector<std::string> models_undecided;

  std::optional<BudgetReport> exhausted;  ///< if unknown, the first key without a verdict

  /// The certificate for the verdict if CheckOptions::keep_order was set. Null if none was found.
  std::shared_ptr<const Certificate> proof;
};

}  // namespace ordeal::checkers
