#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/linearizability/zones.hpp"

namespace ordeal::checkers {

/// Recovers the order of writes to one string (put, append, get) from the strings that reads
/// returned. For example, given put "a", append "b", append "c" and read -> "ac", append "c"
/// directly follows put "a".
///
/// If no written string is a prefix of another, a result splits into written strings in only one
/// way. If each of these was written once, the result identifies its writes: a put (or the initial
/// state) followed by consecutive appends. This sequence is a chain in the sense of zones.hpp. An
/// append that no read observes forms its own chain, like a put, since no read observes what
/// follows it before the next put.
class TextStates {
 public:
  /// Analyzes the task. Returns nullopt if the written strings are ambiguous, because one is empty
  /// or a proper prefix of another. Takes O(n log n) time in the total length of the strings.
  /// REQUIRES: `task` outlives the result.
  static std::optional<TextStates> of(const SearchTask& task);

  /// Returns false if a read was skipped because it observed a string that was written twice. A
  /// violation among the remaining operations is still a violation, but a legal order of them
  /// proves nothing.
  bool has_all_reads() const { return has_all_reads_; }
  /// Returns the position of a read whose result no sequence of writes produces, or the positions
  /// of two reads whose results diverge after a common prefix or contain one write at different
  /// offsets. Empty if all reads agree.
  std::span<const std::uint32_t> impossible() const { return impossible_; }
  /// Returns the chain and block of each position.
  /// REQUIRES: impossible() is empty.
  std::span<const ZonePosition> zone_positions() const { return zone_positions_; }

  /// The writes that make up the longest explainable prefix of a read's result.
  struct Decomposition {
    std::vector<std::uint32_t> writes;
    std::size_t size = 0;  ///< length of that prefix
  };
  Decomposition decompose(std::uint32_t read) const;

 private:
  // A state of the string is identified by 1 + the position of the write that produced it.
  static constexpr std::uint32_t kNothingYet = 0;

  explicit TextStates(const SearchTask& task);
  bool sort_texts();
  bool shows_repeated(std::uint32_t read) const;
  void follow(std::uint32_t read);
  std::uint32_t write_at(std::uint32_t state, std::string_view rest) const;

  const SearchTask& task_;
  std::vector<ZonePosition> zone_positions_;
  std::vector<std::string> texts_;      // per position; empty for reads
  std::vector<bool> is_repeated_;       // per position: another write has the same string
  std::vector<std::uint32_t> by_text_;  // writes, sorted by string
  std::vector<std::uint32_t> next_;     // per state: the append observed to follow it
  std::vector<std::uint32_t> impossible_;
  bool has_all_reads_ = true;
};

}  // namespace ordeal::checkers
