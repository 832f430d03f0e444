#pragma once
// Reports the progress of a sweep on stderr once it has run for a second. On a terminal, one line
// is updated in place. Otherwise a line is printed for every 10% of progress, at most once every
// five seconds. JSON lines are available for programs.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/session/run_config.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// Returns `bar` or `plain` in place of `automatic`.
ProgressMode resolved_mode(ProgressMode mode, const Environment& env);

class Progress {
 public:
  using Clock = std::chrono::steady_clock;

  /// `label` begins the line, `planned` is the number of seeds, and `until` is the deadline, if
  /// any.
  Progress(Environment& env, ProgressMode mode, bool color, std::string label,
           std::uint64_t planned, std::optional<Clock::time_point> until);

  /// Prints the progress if an update is due. The arguments are running totals.
  void update(std::uint64_t finished, std::uint64_t failures, std::int64_t simulated_ns);
  /// Prints the progress of a search for a counterexample if an update is due. `spent` is the used
  /// part of the budget, of which `planned` is the whole. `best` describes the best result, if any.
  /// A new result is printed at once in JSON mode.
  void update_search(std::uint64_t runs, std::uint64_t spent, const std::string& best);
  /// Erases the in-place progress line.
  void finish();

 private:
  std::string line(std::uint64_t finished, std::uint64_t failures, std::int64_t simulated_ns) const;
  void print(const std::string& text);
  double seconds() const;
  double share(std::uint64_t finished) const;

  Environment& env_;
  ProgressMode mode_;
  Style style_;
  std::string label_;
  std::uint64_t planned_;
  std::optional<Clock::time_point> until_;
  Clock::time_point begin_ = Clock::now();
  double printed_at_ = 0;
  int tenths_printed_ = 0;
  bool is_live_ = false;
  std::string best_printed_;
};

}  // namespace ordeal::tools
