#pragma once
// Makes the named decisions of the fuzzer, all below a common prefix such as `fuzz/network`.

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/decision.hpp"

namespace ordeal::tools {

/// A view of sim::Decisions below one prefix. Each method makes the decision `<prefix>/<purpose>`.
/// Among listed values, each is equally likely. Make at most one decision per expression, because
/// evaluation order differs between compilers.
class Chooser {
 public:
  Chooser(sim::Decisions& decisions, std::string prefix)
      : decisions_(&decisions), name_(sim::Name::parse(prefix)), prefix_(std::move(prefix)) {}

  /// Returns the view below `<prefix>/<part>`.
  Chooser operator/(std::string_view part) const;

  /// Returns the index of one of `choices`, which must not be empty.
  std::size_t index(std::string_view purpose, const std::vector<std::string>& choices) const;
  /// Returns an integer in [0, count).
  std::size_t below(std::string_view purpose, std::size_t count) const;
  std::string text(std::string_view purpose, const std::vector<std::string>& choices) const {
    return choices[index(purpose, choices)];
  }
  std::int64_t number(std::string_view purpose, const std::vector<std::int64_t>& choices) const;
  sim::Duration duration(std::string_view purpose, const std::vector<sim::Duration>& choices) const;
  /// Returns a duration of about `least` to `greatest`, rounded to be easy to read.
  sim::Duration between(std::string_view purpose, sim::Duration least,
                        sim::Duration greatest) const;
  bool chance(std::string_view purpose, std::uint32_t percent) const;

 private:
  sim::Name name(std::string_view purpose) const;
  std::string path(std::string_view purpose) const { return prefix_ + '/' + std::string(purpose); }

  sim::Decisions* decisions_;
  sim::Name name_;
  std::string prefix_;  // Not extended if no decision is listed or overridden.
};

}  // namespace ordeal::tools
