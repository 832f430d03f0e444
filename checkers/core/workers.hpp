#pragma once

#include <cstddef>
#include <functional>

namespace ordeal::checkers {

/// Lets readers and checkers on the current thread spread independent work over other threads,
/// while this object exists. The caller supplies the threads. Results do not depend on their
/// number.
/// REQUIRES: instances are destroyed in reverse order of construction.
class UseWorkers {
 public:
  /// Implements for_each_in_parallel().
  using ForEach = std::function<void(std::size_t count, const std::function<void(std::size_t)>&)>;

  UseWorkers(std::size_t count, ForEach for_each);
  ~UseWorkers();
  UseWorkers(const UseWorkers&) = delete;
  UseWorkers& operator=(const UseWorkers&) = delete;

 private:
  friend std::size_t worker_count();
  friend void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& task);
  std::size_t count_;
  ForEach for_each_;
  UseWorkers* outer_;
};

/// Returns the number of workers of the innermost UseWorkers, or 1 if there is none.
std::size_t worker_count();

/// Calls task(0), ..., task(count - 1), in any order and possibly at the same time.
/// REQUIRES: the tasks write to different data, and do not call this function.
void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& task);

}  // namespace ordeal::checkers
