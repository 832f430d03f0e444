#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/linearizability/zones.hpp"

namespace ordeal::checkers {

// What the reads of one string (put, append, get) tell about its writes.
//   put "a", append "b", append "c", read -> "ac": append "c" follows put "a" directly.
// If no written text is a prefix of another, a text splits into written texts in one way only. If
// each of these was written once, the text names its writes: a put (or nothing yet) and one append
// after another, with nothing in between. That is a chain of zones.hpp. An append that no read
// shows is a chain of its own, as a put is: no read shows what follows it before the next put.
class TextStates {
 public:
  // Returns nullopt if the texts are ambiguous: one is empty or a prefix of another. Requires: the
  // task outlives the result. Time: linear in all texts, times a logarithm.
  static std::optional<TextStates> of(const SearchTask& task);

  // A read that shows a text which was written twice is left out. What is wrong without such reads
  // is wrong with them, but an order of the others proves nothing.
  bool has_all_reads() const { return has_all_reads_; }
  // The position of a read that returned what no writes make; or those of two reads whose texts
  // differ after a common prefix, or contain a write at two places. Empty if all reads agree.
  std::span<const std::uint32_t> impossible() const { return impossible_; }
  // Requires: no read is impossible.
  std::span<const ZonePlace> places() const { return places_; }

  // The writes that the result of a read consists of, as far as writes explain it.
  struct Making {
    std::vector<std::uint32_t> writes;
    std::size_t size = 0;  // of the prefix that they make
  };
  Making making_of(std::uint32_t read) const;

 private:
  // A state of the string is 1 + the position of the write that made it.
  static constexpr std::uint32_t kNothingYet = 0;

  explicit TextStates(const SearchTask& task);
  bool sort_texts();
  bool shows_repeated(std::uint32_t read) const;
  void follow(std::uint32_t read);
  std::uint32_t write_at(std::uint32_t state, std::string_view rest) const;

  const SearchTask& task_;
  std::vector<ZonePlace> places_;
  std::vector<std::string> texts_;      // by position; empty for reads
  std::vector<bool> is_repeated_;       // by position: another write has the same text
  std::vector<std::uint32_t> by_text_;  // the writes
  std::vector<std::uint32_t> next_;     // by state: the append that reads show to follow it
  std::vector<std::uint32_t> impossible_;
  bool has_all_reads_ = true;
};

}  // namespace ordeal::checkers
