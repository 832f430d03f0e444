#pragma once
// Defines the entries of a scenario's `check:` list. Each kind of check has its own type.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tools/core/scenario/step.hpp"

namespace ordeal::tools {

/// Applies the checker Check::name to the history.
struct HistoryCheck {
  std::string model = {};    ///< The consistency model; empty to fit the workload.
  std::uint64_t budget = 0;  ///< The limit on search steps; 0 for the default.
  bool verify = false;       ///< Produces a certificate for the verdict, and verifies it.
  bool classify = false;     ///< Reports the strongest satisfied and weakest violated models.
};

struct AllPropertiesCheck {};  ///< `invariants`
struct PropertyCheck {};       ///< `invariant`: checks the property Check::name.
struct ProgressCheck {};
struct CostReport {};  ///< `cost` without limits

struct AvailabilityCheck {
  int at_least_percent = 0;                          ///< The minimum uptime; 0 for none.
  std::optional<sim::Duration> outage_at_most = {};  ///< The longest allowed outage.
  std::optional<sim::Duration> served_within = {};   ///< Likewise, while enough nodes are healthy.
};

/// Limits the cost figure Check::name. Only the member for that figure is set.
struct CostCheck {
  std::int64_t messages_per_op = 0;
  std::int64_t bytes_per_op = 0;
  sim::Duration latency{};
};

/// Selects the requests that a check on service under load measures; see load_checks.hpp.
struct LoadCheck {
  std::optional<sim::Duration> from, to;  ///< The requests arrive in [from, to).
  std::string function;                   ///< Empty for all functions.
  /// The latency up to which a response is good; default: the clients' timeout.
  std::optional<sim::Duration> deadline;
  bool accepts_degraded = true;  ///< Whether a fallback can be good.
};

/// A share of the requests or, if `per_minute` is not 0, a rate.
struct GoodputTarget {
  std::uint32_t share_ppm = 0;
  std::int64_t per_minute = 0;
};

struct GoodputCheck : LoadCheck {
  GoodputTarget at_least;
};

/// Limits the percentile Check::name, such as "latency.p99".
struct LatencyCheck : LoadCheck {
  sim::Duration at_most{};
};

struct AmplificationCheck : LoadCheck {
  std::string message;             ///< The type to count.
  std::vector<std::string> nodes;  ///< Its receivers; empty for all.
  std::int64_t at_most_hundredths = 0;
};

struct RecoveryTimeCheck : LoadCheck {
  sim::Duration within{};
  GoodputTarget goodput = {900'000};
  std::optional<sim::Duration> after;                ///< When the time starts.
  sim::Duration interval = std::chrono::seconds(1);  ///< The resolution.
};

/// One entry of the `check:` list. The entries `cost` and `latency` yield one check for each limit.
struct Check {
  using Kind = std::variant<HistoryCheck, AllPropertiesCheck, PropertyCheck, ProgressCheck,
                            CostReport, AvailabilityCheck, CostCheck, GoodputCheck, LatencyCheck,
                            AmplificationCheck, RecoveryTimeCheck>;

  // These are not inline, so that only one unit compiles the copying of the variant.
  Check();
  Check(std::string check_name, const Kind& options, SourceLocation source = {});
  Check(const Check& other);
  Check& operator=(const Check& other);
  ~Check();

  template <class T>
  bool is() const {
    return std::holds_alternative<T>(kind);
  }
  /// Returns null unless the check is a T.
  template <class T>
  const T* get_if() const {
    return std::get_if<T>(&kind);
  }
  template <class T>
  T* get_if() {
    return std::get_if<T>(&kind);
  }
  /// Returns null unless this is a check on service under load.
  const LoadCheck* load() const;
  LoadCheck* load() { return const_cast<LoadCheck*>(std::as_const(*this).load()); }
  /// Returns HistoryCheck::model, or an empty string for another kind.
  std::string model() const;

  std::string name;  ///< A checker ("linearizable"), property or cost figure, or else the key.
  Kind kind;
  SourceLocation location;
};

/// Describes a key of `check:` that is not the name of a checker.
struct CheckSpec {
  std::string_view name;
  Check::Kind kind;  ///< With the default options.
  std::string_view about;
  std::string_view example = {};    ///< A value of the key; empty if it needs none.
  std::string_view load_code = {};  ///< For a load check, the code of its violation.
};

/// Returns all of them, in the order in which messages list them.
std::span<const CheckSpec> check_table();
/// Returns the entry for the kind of `check`. REQUIRES: it is not a HistoryCheck or a CostReport.
const CheckSpec& check_spec_of(const Check& check);

}  // namespace ordeal::tools
