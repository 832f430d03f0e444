#pragma once

#include <cstdint>
#include <functional>

namespace ordeal::checkers {

/// Cancels checks cooperatively, for example at a deadline. While this object exists, long
/// computations on the current thread poll is_over(). Soon after it returns true they stop as if
/// their budget had run out, so the verdict is unknown or the witness is larger than necessary.
///
/// Without a StopWhen, a report depends only on the history and the options. This class reads no
/// clock.
/// REQUIRES: instances are destroyed in reverse order of construction.
class StopWhen {
 public:
  explicit StopWhen(std::function<bool()> is_over);
  ~StopWhen();
  StopWhen(const StopWhen&) = delete;
  StopWhen& operator=(const StopWhen&) = delete;

 private:
  friend bool is_stopped();
  std::function<bool()> is_over_;
  bool was_over_ = false;
  StopWhen* outer_;
};

/// Returns true if the current check should stop. The result stays true for the lifetime of the
/// StopWhen that triggered it. Calls is_over() every time, so tight loops should use StopPoll.
bool is_stopped();

/// Calls is_stopped() only on every 256th poll. Always false if there is no StopWhen.
class StopPoll {
 public:
  bool is_over() { return (++times_ & 0xff) == 0 && is_stopped(); }

 private:
  std::uint32_t times_ = 0;
};

}  // namespace ordeal::checkers
