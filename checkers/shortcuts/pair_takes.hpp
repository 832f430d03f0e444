#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/shortcuts/stays.hpp"

namespace ordeal::checkers::shortcuts {

// What to do if a take must end and finds no value inside: use a put that can come now, use the
// value of an earlier take that can still wait, or let both have that value.
enum class Manner : std::uint8_t { kPutSooner, kTakeLater, kGenerous };

struct Pairs {
  std::vector<Stay> stays;
  bool has_all_puts = true;  // false: a take has no possible put
  bool has_guessed = false;  // there was a choice that may matter
};

// Pairs the puts and takes of one value of a priority queue so that it stays as briefly as
// possible. `cover` has the smaller values: a take can come only in an open gap.
//   Puts a and b, then takes c and d, one after the other: c takes a, d takes b.
// A put waits until its end, and is taken at once if a take is waiting then. A take gets a value
// that is inside, or waits for the end of a put or its own. Of those that wait, the first to end
// goes first. With kGenerous no value stays longer than in any possible order, so what is invalid
// then is invalid. Requires: the spans are in order of invocation. O(n log n).
Pairs pair_takes(const Traffic& traffic, std::span<const Span> puts, std::span<const Span> takes,
                 Cover& cover, Manner manner);

}  // namespace ordeal::checkers::shortcuts
