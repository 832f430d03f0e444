#pragma once
// Computes "did you mean" suggestions for unknown words.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

/// Returns the number of insertions, deletions, substitutions and adjacent transpositions needed to
/// turn `a` into `b`.
std::size_t edit_distance(std::string_view a, std::string_view b);

/// If `word` is another tool's term for a candidate ("nemesis" for "faults"), returns that
/// candidate. Otherwise returns the nearest candidate whose edit distance is at most 2 and at most
/// half the length of `word`. Ignores case. Returns an empty string if nothing matches.
std::string synonym_or_nearest(std::string_view word, const std::vector<std::string>& candidates);

/// Returns the message suffix `; did you mean "faults"?`, or an empty string if `suggestion` is
/// empty.
std::string did_you_mean(const std::string& suggestion);

/// Returns a spelling suggestion for `word`: the closest candidate, or else the only candidate that
/// starts with `word`. Empty if there is none.
std::string nearest_or_completion(const std::string& word,
                                  const std::vector<std::string>& candidates);

}  // namespace ordeal::tools
