#include "checkers/core/workers.hpp"

#include <utility>

namespace ordeal::checkers {
namespace {

thread_local UseWorkers* active_workers = nullptr;

}  // namespace

UseWorkers::UseWorkers(std::size_t count, ForEach for_each)
    : count_(count), for_each_(std::move(for_each)), outer_(active_workers) {
  active_workers = this;
}

UseWorkers::~UseWorkers() { active_workers = outer_; }

std::size_t worker_count() { return active_workers == nullptr ? 1 : active_workers->count_; }

void for_each_in_parallel(std::size_t count, const std::function<void(std::size_t)>& task) {
  if (count > 1 && worker_count() > 1) return active_workers->for_each_(count, task);
  for (std::size_t index = 0; index < count; ++index) task(index);
}

}  // namespace ordeal::checkers
