#include "sim/process/kernel/guest_kernel.hpp"

#include <sys/mman.h>

namespace ordeal::sim::process {
namespace {

std::shared_ptr<SharedClock> map_clock_page(const Sandbox& sandbox) {
  const Descriptor file = sandbox.open(kClockFile, O_RDWR);
  void* page = ::mmap(nullptr, kPageBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file.number(), 0);
  checked(page == MAP_FAILED ? -1 : 0, "map the clock of a node");
  return {static_cast<SharedClock*>(page), [](void* mapped) { ::munmap(mapped, kPageBytes); }};
}

}  // namespace

GuestKernel::GuestKernel(Node& own_node, HostOptions host_options, SandboxOptions sandbox_options)
    : node(own_node),
      options(std::move(host_options)),
      sandbox(std::move(sandbox_options)),
      clock_page(map_clock_page(sandbox)) {
  TracerThread::set_spin_limit(options.spin_limit);
  if (options.owns_process) TracerThread::trap_own_counter();
}

// Coarse timers make a run faster, but hide short races, so one incarnation in four has fine ones.
void GuestKernel::boot() {
  const bool has_fine_timers = node.draw_below("timer_slack", 4) == 3;
  timers.set_slack(std::chrono::microseconds(has_fine_timers ? 50 : 1000));
  const Machine& machine = node.kernel().machine(node.id());
  random.seed(fold(fold(machine.root.key(), machine.incarnation),
                   node.draw_below("entropy", std::uint64_t{1} << 62)));
  scheduler.start();
}

}  // namespace ordeal::sim::process
