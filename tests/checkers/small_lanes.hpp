#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ordeal::checkers::testing {

// Enumerates all small register histories in the `lanes` format, up to renaming of processes,
// registers and values. Each value is written once. Omits histories with parts that affect no
// model:
// - a register that is never read or never written, unless several transactions write it;
// - a process that begins with only reads of initial values, or ends with writes that are never
//   read.
//
// Also omits histories in which a read depends on itself through reads-from and process order.
class SmallLanes {
 public:
  // If `transactions` is true, also enumerates every grouping of the operations into transactions.
  SmallLanes(std::size_t operations, bool transactions)
      : transactions_(transactions), steps_(operations) {}

  // Calls `on_history` with the text of each history.
  void for_each(const std::function<void(const std::string& lanes)>& on_history);

 private:
  struct Step {
    bool is_read = false;
    bool begins_lane = false;
    bool begins_transaction = false;
    std::size_t key = 0;
    std::size_t value = 0;  // 1-based position of the write; 0 for the initial value
  };

  void choose_step(std::size_t at);
  void choose_values(std::size_t at);
  bool are_lanes_in_order() const;
  bool is_every_key_used() const;
  bool depends_on_itself() const;
  bool has_idle_end() const;
  bool is_read(std::size_t writer) const;
  std::string text() const;

  bool transactions_;
  std::vector<Step> steps_;
  const std::function<void(const std::string&)>* on_history_ = nullptr;
};

}  // namespace ordeal::checkers::testing
