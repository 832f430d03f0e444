#pragma once
// Makes the named decisions of the fuzzer, all below a common prefix such as `fuzz/network`.

#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "sim/core/decision.hpp"

namespace ordeal::tools {

/// A view of sim::Decisions below one prefix. Each method makes the decision `<prefix>/<purpose>`.
/// Among listed values, each is equally likely. Make at most one decision per expression, because
/// evaluation order differs between compilers.
class Chooser {
 public:
  Chooser(sim::Decisions& decisions, std::string prefix)
      : decisions_(&decisions), prefix_(std::move(prefix)) {}

  /// Returns the view below `<prefix>/<part>`.
  Chooser operator/(const std::string& part) const { return {*decisions_, name(part)}; }

  /// Returns the index of one of `choices`, which must not be empty.
  std::size_t index(const std::string& purpose, const std::vector<std::string>& choices) const;
  /// Returns an integer in [0, count).
  std::size_t below(const std::string& purpose, std::size_t count) const;
  std::string text(const std::string& purpose, const std::vector<std::string>& choices) const {
    return choices[index(purpose, choices)];
  }
  std::int64_t number(const std::string& purpose, const std::vector<std::int64_t>& choices) const;
  sim::Duration duration(const std::string& purpose,
                         const std::vector<sim::Duration>& choices) const;
  /// Returns a duration of about `least` to `greatest`, rounded to be easy to read.
  sim::Duration between(const std::string& purpose, sim::Duration least,
                        sim::Duration greatest) const;
  bool chance(const std::string& purpose, std::uint32_t percent) const;

 private:
  std::string name(const std::string& purpose) const { return prefix_ + '/' + purpose; }

  sim::Decisions* decisions_;
  std::string prefix_;
};

}  // namespace ordeal::tools
