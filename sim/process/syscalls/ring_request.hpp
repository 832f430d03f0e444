#pragma once
// Runs the requests of io_uring(7). Most operations are system calls in another form, and run their
// ordinary handlers, so that durability and faults apply. A request that would block keeps the
// handler's state, and runs again as work of its process (nested_calls.hpp) when a file changes.

#include <memory>
#include <string>
#include <vector>

#include "sim/process/syscalls/io_ring.hpp"

namespace ordeal::sim::process {

struct RingRequest {
  enum class State : std::uint8_t {
    linked,  ///< It waits for the previous request of its chain.
    held,    ///< It is the first of a chain, and has not been started; see IOSQE_IO_DRAIN.
    started,
    finished,
  };
  /// A copy of the program's memory.
  struct Input {
    Address address;
    std::string bytes;
  };

  RingRequest(const Call& call, const std::shared_ptr<IoRing>& owner,
              const io_uring_sqe& submitted);
  RingRequest(const RingRequest&) = delete;
  RingRequest& operator=(const RingRequest&) = delete;
  ~RingRequest() { system.kernel.timers.cancel(wait.timer); }

  /// Exchanges `inputs` with the program's memory. No thread runs before they are exchanged again,
  /// so handlers and the kernel read them from their original addresses.
  void swap_inputs(const Tracee& tracee);

  System& system;
  std::weak_ptr<IoRing> ring;
  pid_t process;
  std::uint64_t completions_before;  ///< Those of the ring, except timeouts, at the submission.
  State state = State::held;
  bool is_scheduled = false;
  bool drains = false;
  Wait wait;
  std::shared_ptr<File> file;  ///< Kept from the first attempt on, unless only the kernel knows it.
  /// The structures that the entry points to, which the program may reuse after the submission.
  std::vector<Input> inputs;
  Result full_size = 0;  ///< A smaller result breaks a chain.
  std::shared_ptr<RingRequest> next;
  std::shared_ptr<RingRequest> timeout;  ///< Its IORING_OP_LINK_TIMEOUT, or null.
  std::weak_ptr<RingRequest> guarded;    ///< The request whose `timeout` this is.
  std::unique_ptr<const io_uring_sqe> entry;
};

/// Takes up to `limit` entries from the submission queue, runs them as far as they can without
/// waiting, and returns their number.
std::uint32_t submit_requests(Call& call, const std::shared_ptr<IoRing>& ring, std::uint32_t limit);
/// Ends a request with ECANCELED. Returns 0, or -EALREADY if it is waiting for the disk.
Result cancel_request(const std::shared_ptr<RingRequest>& request);

// ring_operations.cpp

/// Returns true if the operation is simulated; see IORING_REGISTER_PROBE.
bool is_simulated_operation(unsigned opcode);
/// Tries a request. Returns its result, or kBlock. `call.wait` must be that of the request.
Result attempt_request(Call& call, IoRing& ring, RingRequest& request);
/// Fills RingRequest::inputs.
void save_inputs(const Call& call, RingRequest& request);

}  // namespace ordeal::sim::process
