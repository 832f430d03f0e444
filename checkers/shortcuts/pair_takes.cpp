#include "checkers/shortcuts/pair_takes.hpp"

#include <algorithm>
#include <functional>
#include <queue>

namespace ordeal::checkers::shortcuts {
namespace {

// A put or take, with the last gap in which it can be used.
struct Window {
  std::uint32_t end = 0;
  PointInterval span;

  bool operator>(const Window& other) const {
    return end != other.end ? end > other.end : span.id > other.span.id;
  }
};

class Pairing {
 public:
  explicit Pairing(PairingStrategy strategy) : manner_(strategy) {}

  Pairs pairs;
  // The pending puts, the pending takes, and the puts whose value is in the queue.
  std::priority_queue<Window, std::vector<Window>, std::greater<>> putters, takers, inside;

  // Makes all pairings that are due in gap `now`, given that no new operation becomes available
  // before gap `next`.
  void advance(std::uint32_t now, std::uint32_t next) {
    while (!inside.empty() && !takers.empty()) pair(inside);
    while (!putters.empty() && putters.top().end == now) {
      if (!takers.empty()) {
        pair(putters);
        continue;
      }
      owed_ > 0 ? void(--owed_) : inside.push(putters.top());
      putters.pop();
    }
    while (pairs.has_all_puts && !takers.empty() && takers.top().end < next) end_take(next);
  }

 private:
  struct Taken {
    Window take;
    PointInterval put;
    std::size_t presence = 0;
  };

  void pair(decltype(putters)& from) {
    taken_.push_back({takers.top(), from.top().span, pairs.presences.size()});
    pairs.presences.emplace_back(from.top().span, takers.top().span);
    from.pop();
    takers.pop();
  }

  // Handles the first pending take, which must complete before gap `next`. Pairs it with a pending
  // put, or with the put of the latest paired take that can still be delayed.
  void end_take(std::uint32_t next) {
    std::erase_if(taken_, [&](const Taken& taken) { return taken.take.end < next; });
    pairs.has_guessed |= !taken_.empty() && (taken_.size() > 1 || !putters.empty());
    if (taken_.empty() && putters.empty()) {
      pairs.has_all_puts = false;
    } else if (taken_.empty() || (manner_ == PairingStrategy::put_sooner && !putters.empty())) {
      pair(putters);
    } else if (manner_ == PairingStrategy::relaxed) {
      takers.pop();
      ++owed_;
    } else {
      pairs.presences[taken_.back().presence] =
          PresenceInterval(taken_.back().put, takers.top().span);
      takers.pop();
      takers.push(taken_.back().take);
      taken_.pop_back();
    }
  }

  PairingStrategy manner_;
  std::size_t owed_ = 0;  // for `relaxed`: takes that still lack their own put
  std::vector<Taken> taken_;
};

}  // namespace

Pairs pair_takes(const ContainerOperations& container, std::span<const PointInterval> puts,
                 std::span<const PointInterval> takes, CoveredGaps& cover,
                 PairingStrategy strategy) {
  const auto begin_of = [&](const PointInterval& span) {
    return cover.open_gap(gap_of(span.first));
  };
  const auto end_of = [&](const PointInterval& put) {
    return cover.open_gap(gap_of(put.last) + 1);
  };
  std::vector<std::uint32_t> gaps = {kNoOperationId};
  for (const PointInterval& put : puts) gaps.insert(gaps.end(), {begin_of(put), end_of(put)});
  for (const PointInterval& take : takes) {
    if (gaps.emplace_back(begin_of(take)) > gap_of(take.last)) return {{}, false};
  }
  std::ranges::sort(gaps);
  gaps.erase(std::unique(gaps.begin(), gaps.end()), gaps.end());
  Pairing pairing(strategy);
  for (std::size_t at = 0; gaps[at] != kNoOperationId && pairing.pairs.has_all_puts; ++at) {
    for (; !puts.empty() && begin_of(puts[0]) <= gaps[at]; puts = puts.subspan(1)) {
      pairing.putters.push({end_of(puts[0]), puts[0]});
    }
    for (; !takes.empty() && begin_of(takes[0]) <= gaps[at]; takes = takes.subspan(1)) {
      pairing.takers.push({gap_of(takes[0].last), takes[0]});
    }
    pairing.advance(gaps[at], gaps[at + 1]);
  }
  for (; !pairing.inside.empty(); pairing.inside.pop()) {
    const PointInterval& put = pairing.inside.top().span;
    if (put.last != container.never) pairing.pairs.presences.emplace_back(put, container.no_take);
  }
  return pairing.pairs;
}

}  // namespace ordeal::checkers::shortcuts
