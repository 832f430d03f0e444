#include "tools/core/sweep/sweep.hpp"

#include <poll.h>
#include <sys/resource.h>

#include <algorithm>
#include <map>
#include <set>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/sweep/worker.hpp"

namespace ordeal::tools {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint64_t kSeedsAhead = 16'384;  // maximum lead over the next seed to deliver
// Waking up for each record would cost this process more than handling it. In a long sweep of short
// runs, it therefore sleeps for this long, and gives each worker enough seeds to stay busy.
constexpr std::chrono::milliseconds kBatchTime(20);
constexpr std::int64_t kBatchSeedsMax = 32;
constexpr sim::Duration kRunawayTimeMin = std::chrono::seconds(4);
constexpr int kTickMilliseconds = 100;

// Returns the number of workers whose descriptors fit in the limit on open files; at least 1.
std::uint64_t workers_max() {
  constexpr std::uint64_t kDescriptorsPerWorker = 3;  // two, and one for other files
  constexpr std::uint64_t kReserved = 32;
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  if (limit.rlim_cur < kReserved + kDescriptorsPerWorker) return 1;
  return (limit.rlim_cur - kReserved) / kDescriptorsPerWorker;
}

// Returns the number of seeds to run, minus one.
std::uint64_t last_index_of(const SweepOptions& seeds) {
  const std::uint64_t span = seeds.last - seeds.first, period = seeds.stride * seeds.block_size;
  return seeds.earlier.size() + span / period * seeds.block_size +
         std::min(span % period, seeds.block_size - 1);
}

// The worker pool. Assigns seeds to workers and buffers the records that arrive out of order.
class WorkerPool {
 public:
  explicit WorkerPool(const SweepOptions& seeds)
      : seeds_(seeds), last_index_(last_index_of(seeds)) {
    const std::uint64_t most = std::min(seed_count({0, last_index_}), workers_max());
    workers_.resize(
        std::clamp<std::uint64_t>(static_cast<std::uint64_t>(seeds.processes), 1, most));
    claims_.resize(workers_.size());
    for (Worker& worker : workers_) start_worker(worker, false);
  }
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  ~WorkerPool() {
    for (Worker& worker : workers_) worker.terminate();
  }

  SweepEnd go() {
    while (true) {
      assign_seeds();
      collect_records();
      give_up_earlier_runaways();
      const bool goes_on = seeds_.tick(finished_);
      if (!deliver_records()) return SweepEnd::enough;
      if (all_given_ && taken_ == given_) return SweepEnd::all;
      if (goes_on) continue;
      if (seeds_.runaway) give_up_running_seeds();
      return SweepEnd::interrupted;
    }
  }

 private:
  // The indices of the seeds that are reserved for a worker.
  struct Claim {
    std::uint64_t next = 0;
    std::uint64_t end = 0;
  };

  std::uint64_t seed_at(std::uint64_t index) const {
    if (index < seeds_.earlier.size()) return seeds_.earlier[index];
    index -= seeds_.earlier.size();
    const std::uint64_t offset = index % seeds_.block_size;
    return seeds_.first + (index - offset) * seeds_.stride + offset;
  }

  void start_worker(Worker& worker, bool probes_first) {
    std::vector<int> foreign;
    for (const Worker& other : workers_) {
      if (other.socket() >= 0) foreign.insert(foreign.end(), {other.socket(), other.stderr_fd()});
    }
    worker.start(seeds_, foreign, probes_first);
  }

  // Reserves the next seeds, up to the end of their group or to a worker's share of all seeds.
  void extend(Claim& claim) {
    const std::uint64_t share = last_index_ / workers_.size() + 1;
    const auto group_of = [this](std::uint64_t index) {
      return (seed_at(index) - 1) / seeds_.group_size;
    };
    claim = {given_, given_};
    do {
      all_given_ = given_ == last_index_;
      claim.end = ++given_;
    } while (!all_given_ && given_ - claim.next < share &&
             group_of(given_) == group_of(claim.next));
  }

  // Returns the worker's next seed that must be run, if it may be started now.
  std::optional<std::uint64_t> next_seed(Claim& claim) {
    if (seeds_.until && Clock::now() >= *seeds_.until && has_begun_) {
      all_given_ = true;
      while (claim.next != claim.end) skipped_.insert(claim.next++);
    }
    while (claim.next != claim.end || (!all_given_ && given_ - taken_ < kSeedsAhead)) {
      if (claim.next == claim.end) extend(claim);
      const std::uint64_t seed = seed_at(claim.next++);
      has_begun_ |= seed >= seeds_.first;
      std::optional<RunRecord> record = seeds_.known ? seeds_.known(seed) : std::nullopt;
      if (!record) return seed;
      keep(*std::move(record));
    }
    return std::nullopt;
  }

  // Returns the mean time that a worker takes for a seed, or nullopt if too few have finished.
  std::optional<Clock::duration> seed_time() const {
    if (received_ < 2 * kBatchSeedsMax * std::ssize(workers_) || all_given_) return std::nullopt;
    return (Clock::now() - begin_) * std::ssize(workers_) / received_;
  }

  // Returns the number of seeds that a worker finishes while this process sleeps; possibly none.
  std::int64_t batch_size() const {
    const auto time = seed_time();
    return time ? std::min(kBatchTime / *time, kBatchSeedsMax) : 0;
  }

  void assign_seeds() {
    const auto queued = static_cast<std::size_t>(2 + 3 * batch_size());
    for (std::size_t round = 0; round < queued; ++round) {
      for (std::size_t i = 0; i < workers_.size(); ++i) {
        if (workers_[i].pending().size() > round) continue;
        if (const auto seed = next_seed(claims_[i])) workers_[i].assign(*seed);
      }
    }
  }

  void collect_records() {
    std::vector<pollfd> descriptors;
    for (const Worker& worker : workers_) {
      descriptors.push_back({worker.socket(), POLLIN, 0});
      descriptors.push_back({worker.stderr_fd(), POLLIN, 0});
    }
    const bool can_deliver = early_.contains(seed_at(taken_));
    if (const std::int64_t batch = batch_size(); batch > 1 && !can_deliver) {
      std::this_thread::sleep_for(batch * *seed_time());
    }
    ::poll(descriptors.data(), descriptors.size(), can_deliver ? 0 : kTickMilliseconds);
    for (std::size_t i = 0; i < workers_.size(); ++i) {
      Worker& worker = workers_[i];
      if (descriptors[2 * i + 1].revents != 0) worker.forward_stderr();
      if (descriptors[2 * i].revents == 0) continue;
      sim::Duration time = worker.running_time();
      for (RunRecord& record : worker.receive()) {
        working_time_ += std::exchange(time, {});
        ++received_;
        keep(std::move(record));
      }
      if (worker.has_ended()) replace(worker);
    }
  }

  void replace(Worker& worker) {
    std::vector<std::uint64_t> lost = worker.pending();
    const WorkerDeath death = worker.cause_of_death();
    log_info("replacing a worker that ", death.text);
    const bool repeats = !lost.empty() && !seeds_.probes && deaths_.emplace(lost[0], death).second;
    if (!lost.empty() && !repeats) {
      deaths_.erase(lost[0]);
      keep(seeds_.died(lost[0], death.text));
      lost.erase(lost.begin());
    }
    worker.terminate();
    if (repeats) load_symbols();
    start_worker(worker, repeats);
    for (const std::uint64_t seed : lost) worker.assign(seed);
  }

  void keep(RunRecord record) {
    ++finished_;
    const std::uint64_t seed = record.seed;
    early_.emplace(seed, std::move(record));
  }

  void give_up_earlier_runaways() {
    if (!seeds_.runaway || !seeds_.until) return;
    for (Worker& worker : workers_) {
      if (worker.pending().empty() || !seeds_.earlier_runaways.contains(worker.pending()[0]) ||
          worker.running_time() <
              std::max<sim::Duration>(*seeds_.until - Clock::now(), kRunawayTimeMin))
        continue;
      const std::vector<std::uint64_t> lost = worker.pending();
      keep(seeds_.runaway(lost[0], worker.running_time()));
      worker.terminate();
      start_worker(worker, false);
      for (std::size_t i = 1; i < lost.size(); ++i) worker.assign(lost[i]);
    }
  }

  // Without a finished seed to compare with, only the time limit shows that a seed takes too long.
  void give_up_running_seeds() {
    bool delivers = Watchdog::interrupted() == Watchdog::kTimeIsUp;
    if (received_ == 0 && !delivers) return;
    const sim::Duration limit = received_ == 0
                                    ? sim::Duration{}
                                    : std::max(kRunawayTimeMin, working_time_ / received_ * 10);
    for (const Worker& worker : workers_) {
      // A seed that is being repeated has crashed or stalled already.
      const auto death =
          worker.pending().empty() ? deaths_.end() : deaths_.find(worker.pending()[0]);
      if (death != deaths_.end()) {
        keep(seeds_.died(death->first, death->second.text));
        deaths_.erase(death);
      } else if (worker.running_time() > limit) {
        keep(seeds_.runaway(worker.pending()[0], worker.running_time()));
        delivers = true;
      }
    }
    while (delivers && deliver_records() && !early_.empty()) ++taken_;
  }

  bool deliver_records() {
    while (true) {
      while (skipped_.erase(taken_) != 0) ++taken_;
      auto next = early_.extract(seed_at(taken_));
      if (!next) return true;
      const auto death = deaths_.extract(next.key());
      if (death && seeds_.repeated) seeds_.repeated(next.mapped(), death.mapped());
      if (!seeds_.take(std::move(next.mapped()))) return false;
      ++taken_;
    }
  }

  const SweepOptions& seeds_;
  const std::uint64_t last_index_;
  std::vector<Worker> workers_;
  std::vector<Claim> claims_;
  std::set<std::uint64_t> skipped_;              // indices that were reserved at the deadline
  std::map<std::uint64_t, WorkerDeath> deaths_;  // by seed, for the seeds that are being repeated
  std::map<std::uint64_t, RunRecord> early_;
  std::uint64_t given_ = 0;  // This and the next two are numbers of seeds.
  std::uint64_t taken_ = 0;
  std::uint64_t finished_ = 0;
  bool all_given_ = false;
  bool has_begun_ = false;        // with a seed other than the earlier ones
  sim::Duration working_time_{};  // for the records from the workers
  std::int64_t received_ = 0;     // records from the workers
  const Clock::time_point begin_ = Clock::now();
};

}  // namespace

SweepEnd run_sweep(const SweepOptions& seeds) { return WorkerPool(seeds).go(); }

std::optional<RunRecord> run_alone(const SweepOptions& seeds, std::uint64_t seed) {
  std::optional<RunRecord> result;
  SweepOptions single;
  single.first = single.last = seed;
  single.stall_seconds = seeds.stall_seconds;
  single.probes = true;
  single.run = seeds.run;
  single.died = seeds.died;
  single.take = [&](const RunRecord& record) {
    result = record;
    return true;
  };
  single.tick = [](std::uint64_t) { return Watchdog::interrupted() == 0; };
  run_sweep(single);
  return result;
}

}  // namespace ordeal::tools
