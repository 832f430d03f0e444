#include "tests/checkers/small_lanes.hpp"

#include <algorithm>

namespace ordeal::checkers::testing {

void SmallLanes::for_each(const std::function<void(const std::string&)>& on_history) {
  on_history_ = &on_history;
  choose_step(0);
}

void SmallLanes::choose_step(std::size_t at) {
  if (at == steps_.size()) {
    if (are_lanes_in_order() && is_every_key_used()) choose_values(0);
    return;
  }
  std::size_t keys = 0;
  for (std::size_t i = 0; i < at; ++i) keys = std::max(keys, steps_[i].key + 1);
  for (const bool begins_lane : {true, false}) {
    if (at == 0 && !begins_lane) continue;
    for (const bool begins_transaction : {true, false}) {
      if (!begins_transaction && (begins_lane || !transactions_)) continue;
      for (std::size_t key = 0; key <= keys; ++key) {
        for (const bool is_read : {true, false}) {
          steps_[at] = {is_read, begins_lane, begins_transaction, key, is_read ? 0 : at + 1};
          choose_step(at + 1);
        }
      }
    }
  }
}

// Breaks symmetry: longer lanes must come first, and lanes of equal length are sorted by their
// pattern of reads. Permutations of the same lanes are therefore rarely repeated.
bool SmallLanes::are_lanes_in_order() const {
  std::string last(steps_.size() + 1, '~');
  std::string lane;
  for (std::size_t i = 0; i <= steps_.size(); ++i) {
    if (i == steps_.size() || (i > 0 && steps_[i].begins_lane)) {
      if (lane.size() > last.size() || (lane.size() == last.size() && lane > last)) return false;
      last = lane;
      lane.clear();
    }
    if (i == steps_.size()) break;
    lane += static_cast<char>('0' + (steps_[i].is_read ? 1 : 0) +
                              (steps_[i].begins_transaction ? 2 : 0));
  }
  return true;
}

bool SmallLanes::is_every_key_used() const {
  return std::ranges::all_of(steps_, [&](const Step& step) {
    return std::ranges::any_of(steps_, [&](const Step& other) {
      const bool are_in_conflict = transactions_ && !step.is_read && &other != &step;
      return other.key == step.key && (other.is_read != step.is_read || are_in_conflict);
    });
  });
}

void SmallLanes::choose_values(std::size_t at) {
  if (at == steps_.size()) {
    if (!depends_on_itself() && !has_idle_end()) (*on_history_)(text());
    return;
  }
  choose_values(at + 1);
  if (!steps_[at].is_read) return;
  for (std::size_t writer = 0; writer < steps_.size(); ++writer) {
    if (steps_[writer].is_read || steps_[writer].key != steps_[at].key) continue;
    steps_[at].value = writer + 1;
    choose_values(at + 1);
  }
  steps_[at].value = 0;
}

// Detects a cycle by repeatedly removing the steps that have no remaining dependencies.
bool SmallLanes::depends_on_itself() const {
  std::vector<bool> is_gone(steps_.size());
  for (std::size_t round = 0; round < steps_.size(); ++round) {
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      const bool has_former = !steps_[i].begins_lane && !is_gone[i - 1];
      const bool has_writer =
          steps_[i].is_read && steps_[i].value > 0 && !is_gone[steps_[i].value - 1];
      if (!has_former && !has_writer) is_gone[i] = true;
    }
  }
  return std::ranges::find(is_gone, false) != is_gone.end();
}

bool SmallLanes::is_read(std::size_t writer) const {
  return std::ranges::any_of(
      steps_, [&](const Step& step) { return step.is_read && step.value == writer + 1; });
}

// Returns true if a lane starts or ends with a transaction that can be ordered before or after all
// others.
bool SmallLanes::has_idle_end() const {
  bool reads_nothing = true;  // so far in the current transaction
  bool has_unread_writes = true;
  std::size_t begin = 0;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    if (steps_[i].begins_transaction) {
      begin = i;
      reads_nothing = has_unread_writes = true;
    }
    reads_nothing &= steps_[i].is_read && steps_[i].value == 0;
    has_unread_writes &= !steps_[i].is_read && !is_read(i);
    const bool ends_lane = i + 1 == steps_.size() || steps_[i + 1].begins_lane;
    const bool ends_transaction = ends_lane || steps_[i + 1].begins_transaction;
    if (ends_transaction && reads_nothing && steps_[begin].begins_lane) return true;
    if (ends_lane && has_unread_writes) return true;
  }
  return false;
}

std::string SmallLanes::text() const {
  std::string text;
  for (std::size_t i = 0; i < steps_.size(); ++i) {
    const Step& step = steps_[i];
    if (transactions_ && i > 0 && step.begins_transaction) text += ']';
    if (i > 0) text += step.begins_lane ? " | " : " ";
    if (transactions_ && step.begins_transaction) text += '[';
    text += step.is_read ? 'r' : 'w';
    text += static_cast<char>('x' + step.key % 3);
    if (step.key > 2) text += static_cast<char>('a' + step.key / 3);
    text += std::to_string(step.value);
  }
  return text + (transactions_ ? "]" : "");
}

}  // namespace ordeal::checkers::testing
