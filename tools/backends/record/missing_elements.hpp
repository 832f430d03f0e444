#pragma once
// Decides how long the final reads of a set, queue or log wait for acknowledged elements. A correct
// system may show them late: replicas lag, and queues have delivery delays and visibility timeouts.

#include <map>
#include <optional>
#include <string>
#include <unordered_set>

#include "protocols/api/operation.hpp"
#include "sim/core/time.hpp"

namespace ordeal::tools {

class MissingElements {
 public:
  /// A key's missing elements count as lost once none of them has appeared for `settle`. `is_set`
  /// is true if `add` adds an element, and not a number.
  MissingElements(sim::Duration settle, bool is_set) : settle_(settle), is_set_(is_set) {}

  /// Takes note of a successful operation.
  void add(const protocols::Operation& operation, const protocols::Outcome& outcome, sim::Time now);
  void start_final_reads(sim::Time now) { last_progress_ = now; }
  /// Returns the pause before `key` should be read again, or nullopt if it need not be.
  std::optional<sim::Duration> after_final_read(const std::string& key, sim::Time now);

  /// Returns the last time that a final read found a missing element or came to the end of a key.
  sim::Time last_progress() const { return *last_progress_; }
  /// Returns the number of elements that did not appear in time.
  std::uint64_t lost() const { return lost_; }

 private:
  struct Elements {
    std::unordered_set<std::int64_t> expected;
    std::unordered_set<std::int64_t> dequeued;  // before their acknowledgment
    std::size_t missing = 0;                    // from the latest final read
    std::size_t fewest_missing = SIZE_MAX;
    sim::Time found_at{};  // when `fewest_missing` last fell
  };

  sim::Duration settle_;
  bool is_set_;
  std::map<std::string, Elements> keys_;
  std::optional<sim::Time> last_progress_;  // unset before the final reads
  std::uint64_t lost_ = 0;
};

}  // namespace ordeal::tools
