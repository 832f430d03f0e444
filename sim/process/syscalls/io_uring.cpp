// Handles io_uring_setup(2), io_uring_enter(2) and io_uring_register(2) as Linux 6.1 does. Programs
// probe for later additions, so those fail without a warning.

#include <sys/mman.h>

#include <algorithm>
#include <bit>

#include "sim/process/kernel/special_files.hpp"
#include "sim/process/syscalls/ring_request.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint32_t kRingEntriesMax = 32768;
constexpr std::uint32_t kRegisteredMax = 16384;  // For files (as RLIMIT_NOFILE) and buffers.
constexpr std::uint32_t kKnownSetupFlags = 2 * IORING_SETUP_DEFER_TASKRUN - 1;
constexpr std::uint32_t kRingFeatures = 2 * IORING_FEAT_LINKED_FILE - 1;

// The other flags are simulated, or only tune the kernel's threads.
constexpr std::pair<std::uint32_t, const char*> kRefusedSetupFlags[] = {
    {IORING_SETUP_IOPOLL, "IORING_SETUP_IOPOLL"},
    {IORING_SETUP_R_DISABLED, "IORING_SETUP_R_DISABLED"},
    {IORING_SETUP_SQE128, "IORING_SETUP_SQE128"},
    {IORING_SETUP_CQE32, "IORING_SETUP_CQE32"},
};

std::uint32_t queue_size(std::uint32_t wanted, std::uint32_t limit, std::uint32_t flags) {
  if (wanted == 0 || (wanted > limit && (flags & IORING_SETUP_CLAMP) == 0)) throw CallError{EINVAL};
  return std::bit_ceil(std::min(wanted, limit));
}

Result sys_io_uring_setup(Call& call, unsigned entries, Pointer<io_uring_params> argument) {
  io_uring_params parameters = argument.get();
  const std::uint32_t flags = parameters.flags;
  if (flags & ~kKnownSetupFlags) return -EINVAL;
  for (const auto& [flag, name] : kRefusedSetupFlags) {
    if (flags & flag) return call.refuse(name, EINVAL);
  }
  parameters.sq_entries = queue_size(entries, kRingEntriesMax, flags);
  parameters.cq_entries = (flags & IORING_SETUP_CQSIZE) != 0
                              ? queue_size(parameters.cq_entries, 2 * kRingEntriesMax, flags)
                              : 2 * parameters.sq_entries;
  if (parameters.cq_entries < parameters.sq_entries) return -EINVAL;
  parameters.features = kRingFeatures;
  call.tracee.put(kScratchAddress, "io_uring");
  const Result descriptor =
      call.execute(SYS_memfd_create, kScratchAddress, MFD_CLOEXEC | MFD_ALLOW_SEALING);
  if (descriptor < 0) return descriptor;
  const Descriptor memory = call.borrow(static_cast<int>(descriptor));
  call.install(descriptor, std::make_shared<IoRing>(call.kernel, memory, parameters));
  argument.put(parameters);
  return descriptor;
}

// Wait::transferred counts the submitted entries, and Wait::result is IoRing::timeouts at the
// start, because a timeout that completes ends the wait.
Result sys_io_uring_enter(Call& call, Fd descriptor, unsigned submissions, unsigned completions,
                          Flags flag_bits, Pointer<> argument, std::size_t argument_size) {
  const auto flags = static_cast<std::uint32_t>(flag_bits);
  if (flags >= IORING_ENTER_REGISTERED_RING) return -EINVAL;
  const auto ring = call.awaited_file_as<IoRing>(descriptor, EOPNOTSUPP);
  Wait& wait = call.wait;
  if (!std::exchange(wait.has_started, true)) {
    const bool is_polled = (ring->setup_flags & IORING_SETUP_SQPOLL) != 0;
    const std::uint32_t limit =
        std::min(is_polled ? kRingEntriesMax : submissions, kRingEntriesMax);
    const std::uint32_t taken = submit_requests(call, ring, limit);
    wait.transferred = is_polled ? submissions : taken;
    wait.result = static_cast<Result>(ring->timeouts);
    wait.files = {ring};
  }
  const auto submitted = static_cast<Result>(wait.transferred);
  if ((flags & IORING_ENTER_GETEVENTS) == 0 || submitted != submissions) return submitted;
  io_uring_getevents_arg options{argument.address(), 0, 0, 0};
  if (flags & IORING_ENTER_EXT_ARG) {
    if (argument_size != sizeof options) return -EINVAL;
    options = argument.as<io_uring_getevents_arg>().get();
  }
  const bool is_empty = !ring->has_completions(1);
  if (is_empty && completions == 0 && submitted == 0) return call.block(Duration::zero(), 0);
  const bool has_timed_out = wait.result != static_cast<Result>(ring->timeouts);
  if (ring->has_completions(completions) || has_timed_out) return submitted;
  wait.signal_mask = options.sigmask;
  return call.block(timeout_at({call.tracee, options.ts}),
                    submitted == 0 && is_empty ? -ETIME : submitted);
}

// Registering

// The arguments of io_uring_register(2).
struct Registration {
  Call& call;
  IoRing& ring;
  Pointer<> argument;
  std::uint32_t count;
};

// The buffers are not pinned, so they must stay mapped.
Result register_buffers(const Registration& given) {
  if (!given.ring.buffers.empty()) return -EBUSY;
  if (given.count == 0 || given.count > kRegisteredMax) return -EINVAL;
  std::vector<iovec> buffers(given.count);
  given.argument.read(buffers.data(), buffers.size() * sizeof(iovec));
  given.ring.buffers = std::move(buffers);
  return 0;
}

// Without an argument, all slots are empty.
Result register_files(const Registration& given) {
  IoRing& ring = given.ring;
  if (!ring.files.empty()) return -EBUSY;
  if (given.count == 0 || given.count > kRegisteredMax) return given.count == 0 ? -EINVAL : -EMFILE;
  ring.files.resize(given.count);
  try {
    for (std::size_t slot = 0; given.argument && slot < given.count; ++slot)
      ring.set_file(given.call, slot, given.argument.as<int>().at(slot).get());
  } catch (...) {
    ring.files.clear();
    throw;
  }
  return 0;
}

Result update_files(const Registration& given) {
  const auto update = given.argument.as<io_uring_rsrc_update>().get();
  if (given.ring.files.empty()) return -ENXIO;
  if (std::size_t{update.offset} + given.count > given.ring.files.size()) return -EINVAL;
  for (std::size_t i = 0; i < given.count; ++i) {
    const int descriptor = Pointer<int>(given.call.tracee, update.data).at(i).get();
    if (descriptor != IORING_REGISTER_FILES_SKIP)
      given.ring.set_file(given.call, update.offset + i, descriptor);
  }
  return given.count;
}

// Adapts the second version of a registration, which can have tags, to the first.
template <Result (*kRegister)(const Registration&)>
Result register_untagged(const Registration& given) {
  const auto details = given.argument.as<io_uring_rsrc_register>().get();
  if (details.tags != 0) return given.call.refuse("resource tags of io_uring", EINVAL);
  if (details.data == 0 && kRegister == register_buffers)
    return given.call.refuse("sparse buffers of io_uring", EINVAL);
  return kRegister({given.call, given.ring, {given.call.tracee, details.data}, details.nr});
}

template <auto kMember>
Result unregister(const Registration& given) {
  const auto registered = std::exchange(given.ring.*kMember, {});
  return registered.empty() ? -ENXIO : 0;
}

Result register_eventfd(const Registration& given) {
  if (given.ring.event_counter) return -EBUSY;
  given.ring.event_counter = given.call.file_as<EventFile>(given.argument.as<int>().get(), EINVAL);
  return 0;
}

Result unregister_eventfd(const Registration& given) {
  return std::exchange(given.ring.event_counter, nullptr) ? 0 : -ENXIO;
}

Result probe_operations(const Registration& given) {
  const std::uint32_t count = std::min<std::uint32_t>(given.count, IORING_OP_SENDMSG_ZC + 1);
  std::string bytes{char{IORING_OP_SENDMSG_ZC}, static_cast<char>(count)};
  bytes.resize(sizeof(io_uring_probe));
  for (std::uint8_t opcode = 0; opcode < count; ++opcode) {
    const std::uint16_t flags = is_simulated_operation(opcode) ? IO_URING_OP_SUPPORTED : 0;
    bytes += bytes_of(io_uring_probe_op{opcode, 0, flags, 0});
  }
  given.argument.write(bytes);
  return 0;
}

Result tune_workers(const Registration&) { return 0; }
// Registered rings only save time, and programs go on without them.
Result decline_registration(const Registration&) { return -EINVAL; }

// The operations of Linux 6.1, by their number. Those without a function are refused.
constexpr std::pair<const char*, Result (*)(const Registration&)> kRegistrations[] = {
    {"REGISTER_BUFFERS", register_buffers},
    {"UNREGISTER_BUFFERS", unregister<&IoRing::buffers>},
    {"REGISTER_FILES", register_files},
    {"UNREGISTER_FILES", unregister<&IoRing::files>},
    {"REGISTER_EVENTFD", register_eventfd},
    {"UNREGISTER_EVENTFD", unregister_eventfd},
    {"REGISTER_FILES_UPDATE", update_files},
    {"REGISTER_EVENTFD_ASYNC", register_eventfd},
    {"REGISTER_PROBE", probe_operations},
    {"REGISTER_PERSONALITY", nullptr},
    {"UNREGISTER_PERSONALITY", nullptr},
    {"REGISTER_RESTRICTIONS", nullptr},
    {"REGISTER_ENABLE_RINGS", nullptr},
    {"REGISTER_FILES2", register_untagged<register_files>},
    {"REGISTER_FILES_UPDATE2", nullptr},
    {"REGISTER_BUFFERS2", register_untagged<register_buffers>},
    {"REGISTER_BUFFERS_UPDATE", nullptr},
    {"REGISTER_IOWQ_AFF", tune_workers},
    {"UNREGISTER_IOWQ_AFF", tune_workers},
    {"REGISTER_IOWQ_MAX_WORKERS", tune_workers},
    {"REGISTER_RING_FDS", decline_registration},
    {"UNREGISTER_RING_FDS", decline_registration},
    {"REGISTER_PBUF_RING", nullptr},
    {"UNREGISTER_PBUF_RING", nullptr},
    {"REGISTER_SYNC_CANCEL", nullptr},
    {"REGISTER_FILE_ALLOC_RANGE", nullptr},
};
static_assert(std::size(kRegistrations) == IORING_REGISTER_FILE_ALLOC_RANGE + 1);

Result sys_io_uring_register(Call& call, Fd descriptor, unsigned operation, Pointer<> argument,
                             unsigned count) {
  if (operation >= std::size(kRegistrations)) return -EINVAL;
  const auto ring = call.file_as<IoRing>(descriptor, EOPNOTSUPP);
  const auto& [name, run] = kRegistrations[operation];
  return run != nullptr ? run({call, *ring, argument, count})
                        : call.refuse(std::string("IORING_") + name, EINVAL);
}

constexpr CallSpec kIoUringCalls[] = {
    handled<sys_io_uring_enter>(SYS_io_uring_enter),
    handled<sys_io_uring_register>(SYS_io_uring_register),
    handled<sys_io_uring_setup>(SYS_io_uring_setup),
};

}  // namespace

std::span<const CallSpec> io_uring_calls() { return kIoUringCalls; }

}  // namespace ordeal::sim::process
