#include "checkers/linearizability/text_states.hpp"

#include <algorithm>

#include "checkers/models/key_value.hpp"

namespace ordeal::checkers {

std::optional<TextStates> TextStates::of(const SearchTask& task) {
  TextStates states(task);
  if (!states.sort_texts()) return std::nullopt;
  const bool has_repeated = std::ranges::count(states.is_repeated_, true) > 0;
  for (std::uint32_t read = 0; read < task.size() && states.impossible_.empty(); ++read) {
    if (task.operation(read).function != Function::read) continue;
    if (has_repeated && states.shows_repeated(read)) {
      states.has_all_reads_ = false;
    } else {
      states.follow(read);
    }
  }
  return states;
}

TextStates::TextStates(const SearchTask& task)
    : task_(task),
      zone_positions_(task.size()),
      texts_(task.size()),
      is_repeated_(task.size()),
      next_(task.size() + 1, kNoOperationId) {
  for (std::uint32_t write = 0; write < task.size(); ++write) {
    if (task.operation(write).function == Function::read) continue;
    texts_[write] = KeyValue{task.semantics}.text_of(task.operation(write).input);
    by_text_.push_back(write);
    if (task.participants[write].is_required()) zone_positions_[write].chain = write + 1;
  }
}

// Sorts the written strings, so that each is directly followed by its extensions. Returns false if
// a string is empty or has a proper extension.
bool TextStates::sort_texts() {
  std::ranges::sort(by_text_,
                    [&](std::uint32_t a, std::uint32_t b) { return texts_[a] < texts_[b]; });
  for (std::size_t at = 0; at < by_text_.size(); ++at) {
    const std::string& text = texts_[by_text_[at]];
    if (text.empty()) return false;
    if (at + 1 == by_text_.size() || !texts_[by_text_[at + 1]].starts_with(text)) continue;
    if (texts_[by_text_[at + 1]] != text) return false;
    is_repeated_[by_text_[at]] = is_repeated_[by_text_[at + 1]] = true;
  }
  return true;
}

bool TextStates::shows_repeated(std::uint32_t read) const {
  return std::ranges::any_of(decompose(read).writes,
                             [&](std::uint32_t write) { return is_repeated_[write]; });
}

// Splits a read's result into writes, and assigns a place to each write and to the read.
void TextStates::follow(std::uint32_t read) {
  const std::string text = KeyValue{task_.semantics}.text_of(task_.operation(read).output);
  std::uint32_t state = kNothingYet;
  ZonePosition position{ZonePosition::kInitialChain, 0, read};
  for (std::size_t at = 0; at < text.size(); at += texts_[state - 1].size()) {
    const std::uint32_t write = write_at(state, std::string_view(text).substr(at));
    const bool is_put =
        write != kNoOperationId && task_.operation(write).function == Function::write;
    if (write == kNoOperationId || (is_put && state != kNothingYet))
      return impossible_.push_back(read);
    const bool is_new = zone_positions_[write].shown_by == kNoOperationId;
    if (!is_put && next_[state] != write) {
      if (!is_new || next_[state] != kNoOperationId) {  // conflicts with this or another read
        const std::uint32_t other = zone_positions_[is_new ? next_[state] : write].shown_by;
        if (other != read) impossible_.push_back(other);
        return impossible_.push_back(read);
      }
      next_[state] = write;
    }
    if (is_put) position.chain = write + 1;
    position.block += 2;
    if (is_new) zone_positions_[write] = position;
    state = write + 1;
  }
  zone_positions_[read] = {position.chain, position.block + 1};
}

// Returns the write whose string starts `rest`, or kNoOperationId. Tries the known successor of
// `state` first, which usually matches, before a binary search.
std::uint32_t TextStates::write_at(std::uint32_t state, std::string_view rest) const {
  if (next_[state] != kNoOperationId && rest.starts_with(texts_[next_[state]])) return next_[state];
  const auto after = std::ranges::partition_point(
      by_text_, [&](std::uint32_t write) { return texts_[write] <= rest; });
  const bool fits = after != by_text_.begin() && rest.starts_with(texts_[*std::prev(after)]);
  return fits ? *std::prev(after) : kNoOperationId;
}

TextStates::Decomposition TextStates::decompose(std::uint32_t read) const {
  const std::string text = KeyValue{task_.semantics}.text_of(task_.operation(read).output);
  Decomposition decomposition;
  while (decomposition.size < text.size()) {
    const std::uint32_t write =
        write_at(kNothingYet, std::string_view(text).substr(decomposition.size));
    if (write == kNoOperationId) break;
    decomposition.writes.push_back(write);
    decomposition.size += texts_[write].size();
  }
  return decomposition;
}

}  // namespace ordeal::checkers
