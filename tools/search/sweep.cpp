#include "tools/search/sweep.hpp"

#include <poll.h>
#include <sys/resource.h>

#include <algorithm>
#include <map>
#include <system_error>
#include <vector>

#include "tools/search/worker.hpp"
#include "tools/support/log.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kSeedsPerWorker = 2;   // one running, one queued
constexpr std::uint64_t kSeedsAhead = 1024;  // maximum lead over the next seed to deliver
constexpr int kTickMilliseconds = 100;

// Returns the number of workers whose pipes fit in the limit on open files; at least 1.
std::uint64_t workers_max() {
  constexpr std::uint64_t kDescriptorsPerWorker = 4;  // three pipes; the rest is for other files
  constexpr std::uint64_t kReserved = 32;
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  if (limit.rlim_cur < kReserved + kDescriptorsPerWorker) return 1;
  return (limit.rlim_cur - kReserved) / kDescriptorsPerWorker;
}

// The worker pool. Assigns seeds to workers and buffers the records that arrive out of order.
class WorkerPool {
 public:
  explicit WorkerPool(const SweepOptions& seeds)
      : seeds_(seeds), next_given_(seeds.first), next_taken_(seeds.first) {
    const std::uint64_t most = std::min(seed_count({seeds.first, seeds.last}), workers_max());
    const auto processes =
        std::clamp<std::uint64_t>(static_cast<std::uint64_t>(seeds.processes), 1, most);
    for (std::uint64_t i = 0; i < processes; ++i) start_worker(workers_.emplace_back());
  }
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  ~WorkerPool() {
    for (Worker& worker : workers_) worker.terminate();
  }

  SweepEnd go() {
    while (true) {
      assign_seeds();
      wait();
      for (Worker& worker : workers_) collect(worker);
      const bool goes_on = seeds_.tick(finished_);
      if (!deliver_records()) return SweepEnd::enough;
      if (all_given_ && next_taken_ == next_given_) return SweepEnd::all;
      if (!goes_on) return SweepEnd::interrupted;
    }
  }

 private:
  void start_worker(Worker& worker) {
    std::vector<int> foreign;
    for (const Worker& other : workers_) other.add_descriptors(foreign);
    worker.start(seeds_, foreign);
  }

  bool next_seed(std::uint64_t& seed) {
    if (!again_.empty()) {
      seed = again_.back();
      again_.pop_back();
      return true;
    }
    const bool is_late = seeds_.until && std::chrono::steady_clock::now() >= *seeds_.until;
    if (is_late && next_given_ != seeds_.first) all_given_ = true;
    if (all_given_ || next_given_ - next_taken_ >= kSeedsAhead) return false;
    seed = next_given_;
    all_given_ = next_given_ == seeds_.last;
    ++next_given_;
    return true;
  }

  void assign_seeds() {
    for (std::size_t round = 0; round < kSeedsPerWorker; ++round) {
      for (Worker& worker : workers_) {
        std::uint64_t seed = 0;
        if (worker.pending().size() <= round && next_seed(seed)) worker.assign(seed);
      }
    }
  }

  void wait() {
    std::vector<pollfd> descriptors;
    for (const Worker& worker : workers_) {
      descriptors.push_back({worker.output(), POLLIN, 0});
      descriptors.push_back({worker.stderr_fd(), POLLIN, 0});
    }
    ::poll(descriptors.data(), descriptors.size(), kTickMilliseconds);
  }

  void collect(Worker& worker) {
    while (const auto record = worker.receive()) keep(*record);
    if (!worker.has_ended()) return;
    std::vector<std::uint64_t> lost = worker.pending();
    const std::string cause = worker.cause_of_death();
    log_info("replacing a worker that ", cause);
    if (!worker.reported_crash() && !lost.empty()) {
      keep(seeds_.died(lost.front(), cause));
      lost.erase(lost.begin());
    }
    again_.insert(again_.end(), lost.rbegin(), lost.rend());
    worker.terminate();
    start_worker(worker);
  }

  void keep(RunRecord record) {
    ++finished_;
    const std::uint64_t seed = record.seed;
    early_.emplace(seed, std::move(record));
  }

  bool deliver_records() {
    while (!early_.empty() && early_.begin()->first == next_taken_) {
      const RunRecord record = std::move(early_.begin()->second);
      early_.erase(early_.begin());
      if (!seeds_.take(record)) return false;
      ++next_taken_;
    }
    return true;
  }

  const SweepOptions& seeds_;
  std::vector<Worker> workers_;
  std::vector<std::uint64_t> again_;  // seeds to reassign after their worker died
  std::map<std::uint64_t, RunRecord> early_;
  std::uint64_t next_given_;
  std::uint64_t next_taken_;
  std::uint64_t finished_ = 0;
  bool all_given_ = false;
};

}  // namespace

SweepEnd run_sweep(const SweepOptions& seeds) { return WorkerPool(seeds).go(); }

}  // namespace ordeal::tools
