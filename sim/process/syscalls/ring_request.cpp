#include "sim/process/syscalls/ring_request.hpp"

#include <algorithm>

#include "sim/process/syscalls/nested_calls.hpp"

namespace ordeal::sim::process {
namespace {

using SharedRequest = std::shared_ptr<RingRequest>;

void run_request(Call& call, const SharedRequest& request);

// A file calls this while it changes, so it must not close any file.
void schedule_request(const std::weak_ptr<RingRequest>& weak) {
  const SharedRequest request = weak.lock();
  if (!request || std::exchange(request->is_scheduled, true)) return;
  Process* process = request->system.kernel.tasks.find_process(request->process);
  if (process == nullptr) {
    return request->system.kernel.scheduler.defer([weak] {
      if (const SharedRequest orphan = weak.lock()) cancel_request(orphan);
    });
  }
  add_work(request->system, *process, [weak](Call& call) {
    if (const SharedRequest scheduled = weak.lock()) run_request(call, scheduled);
  });
}

void start_request(const SharedRequest& request) {
  request->state = RingRequest::State::started;
  schedule_request(request);
}

// A request with IOSQE_IO_DRAIN runs after all earlier ones and before all later ones. The others
// may run in any order, so syncs come first, where they cover none of the writes.
void start_held_requests(const IoRing& ring) {
  std::vector<SharedRequest> syncs, others;
  for (const SharedRequest& request : ring.requests) {
    if (request->drains && request != ring.requests.front()) break;
    if (request->state == RingRequest::State::held)
      (request->entry->opcode == IORING_OP_FSYNC ? syncs : others).push_back(request);
    if (request->drains) break;
  }
  std::ranges::for_each(syncs, start_request);
  std::ranges::for_each(others, start_request);
}

bool has_request_failed(const RingRequest& request, Result result) {
  const io_uring_sqe& entry = *request.entry;
  const bool may_expire = entry.opcode == IORING_OP_TIMEOUT &&
                          (entry.timeout_flags & IORING_TIMEOUT_ETIME_SUCCESS) != 0;
  return result < request.full_size && !(result == -ETIME && may_expire);
}

// Posts the completion of one request, and then that of its timeout.
void retire_request(IoRing& ring, const SharedRequest& request, Result result) {
  if (request->state == RingRequest::State::finished) return;
  request->state = RingRequest::State::finished;
  ring.requests.erase(std::ranges::find(ring.requests, request));
  const io_uring_sqe& entry = *request->entry;
  if ((entry.flags & IOSQE_CQE_SKIP_SUCCESS) == 0 || has_request_failed(*request, result)) {
    if (entry.opcode == IORING_OP_TIMEOUT) ++ring.timeouts;
    ring.post({entry.user_data, static_cast<std::int32_t>(result)});
  }
  if (request->timeout) retire_request(ring, request->timeout, -ECANCELED);
}

void finish_request(IoRing& ring, const SharedRequest& request, Result result) {
  retire_request(ring, request, result);
  const bool breaks_chain =
      has_request_failed(*request, result) && (request->entry->flags & IOSQE_IO_HARDLINK) == 0;
  SharedRequest next = std::move(request->next);
  for (; next && breaks_chain; next = std::move(next->next)) retire_request(ring, next, -ECANCELED);
  if (next) start_request(next);
  if (ring.uses_drain) start_held_requests(ring);
}

// Arranges that a blocked request runs again when a blocked thread would.
void await_progress(IoRing& ring, const SharedRequest& request) {
  const auto retry = [weak = std::weak_ptr(request)] { schedule_request(weak); };
  Wait& wait = request->wait;
  for (const std::shared_ptr<File>& file : wait.files) file->on_next_change(retry);
  const io_uring_sqe& entry = *request->entry;
  if (entry.opcode == IORING_OP_TIMEOUT && entry.off != 0) ring.on_next_change(retry);
  request->system.kernel.timers.cancel(wait.timer);
  if (wait.deadline) wait.timer = request->system.kernel.timers.add(*wait.deadline, retry);
  if (request->timeout && request->timeout->state == RingRequest::State::linked)
    start_request(request->timeout);
}

void run_request(Call& call, const SharedRequest& request) {
  request->is_scheduled = false;
  const std::shared_ptr<IoRing> ring = request->ring.lock();
  if (!ring || request->state != RingRequest::State::started) return;
  Call own{call.system, call.thread, call.process, call.tracee, request->wait};
  const Result result = attempt_request(own, *ring, *request);
  if (result == kBlock) return await_progress(*ring, request);
  finish_request(*ring, request, result);
  if (const SharedRequest guarded = request->guarded.lock(); guarded && result == -ETIME)
    cancel_request(guarded);
}

// Adds the submitted entries to the ring's requests, and returns them.
std::vector<SharedRequest> take_requests(Call& call, const std::shared_ptr<IoRing>& ring,
                                         std::uint32_t limit) {
  std::vector<SharedRequest> taken;
  SharedRequest first, last;  // The ends of the chain that the next entry continues.
  while (taken.size() < limit) {
    const std::optional<io_uring_sqe> entry = ring->take_submission();
    if (!entry) break;
    const SharedRequest request = std::make_shared<RingRequest>(call, ring, *entry);
    taken.push_back(ring->requests.emplace_back(request));
    if (!first) first = request;
    if (entry->flags & IOSQE_IO_DRAIN) request->drains = first->drains = ring->uses_drain = true;
    if (last) request->state = RingRequest::State::linked;
    if (last && !last->timeout && entry->opcode == IORING_OP_LINK_TIMEOUT) {
      last->timeout = request;
      request->guarded = last;
    } else {
      if (last) last->next = request;
      last = request;
    }
    if ((entry->flags & (IOSQE_IO_LINK | IOSQE_IO_HARDLINK)) == 0) first = last = nullptr;
  }
  return taken;
}

}  // namespace

RingRequest::RingRequest(const Call& call, const std::shared_ptr<IoRing>& owner,
                         const io_uring_sqe& submitted)
    : system(call.system),
      ring(owner),
      process(call.process.id),
      completions_before(owner->posted - owner->timeouts),
      entry(std::make_unique<io_uring_sqe>(submitted)) {}

void RingRequest::swap_inputs(const Tracee& tracee) {
  for (auto& [address, bytes] : inputs) {
    std::string present(bytes.size(), '\0');
    tracee.read(address, present.data(), present.size());
    if (present != bytes) tracee.write(address, std::exchange(bytes, present));
  }
  std::ranges::reverse(inputs);  // They may overlap.
}

std::uint32_t submit_requests(Call& call, const std::shared_ptr<IoRing>& ring,
                              std::uint32_t limit) {
  const std::vector<SharedRequest> taken = take_requests(call, ring, limit);
  if (taken.empty()) return 0;
  call.process.work.emplace_back([&](Call&) { start_held_requests(*ring); });
  run_work(call);
  for (const SharedRequest& request : taken) {
    if (request->state != RingRequest::State::finished) save_inputs(call, *request);
  }
  return static_cast<std::uint32_t>(taken.size());
}

Result cancel_request(const std::shared_ptr<RingRequest>& request) {
  const std::shared_ptr<IoRing> ring = request->ring.lock();
  if (!ring || request->state != RingRequest::State::started) return -ENOENT;
  if (request->wait.is_syncing &&
      request->system.kernel.tasks.find_process(request->process) != nullptr)
    return -EALREADY;
  finish_request(*ring, request, -ECANCELED);
  return 0;
}

}  // namespace ordeal::sim::process
