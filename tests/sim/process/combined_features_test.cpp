// Tests that /proc, files, io_uring, job control, pauses and the log of calls work together.

#include <doctest/doctest.h>

#include "sim/process/call_log.hpp"
#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

std::string probe_output(const std::string& probe, std::uint64_t seed = 1) {
  return TracedNode(seed).run({conformance_program(), probe});
}

process::HostOptions with_drawn_pauses() {
  process::HostOptions options;
  options.draws_pauses = true;
  return options;
}

TEST_CASE("/proc and stat agree on the numbers of devices and inodes") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(traced.shell("while read a b device c path d; do [ $(stat -c %D $path) = "
                     "$(printf %x $((${device%:*} * 256 + ${device#*:}))) ] || echo $path; "
                     "done </proc/self/mountinfo; stat -c %D / /usr/bin/env /data") ==
        "fe00\nfe00\nfe10\n");
  CHECK(probe_output("numbers_in_proc") == "");
}

TEST_CASE("/proc and /sys describe the processor that cpuid does") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(traced.shell("cd /sys/devices/system/cpu/cpu0/cache; for i in 0 2 3; do "
                     "echo $(($(tr -d K <index$i/size) * 1024)); cat index$i/ways*; done") ==
        traced.shell("for level in 1_D 2_ 3_; do getconf LEVEL${level}CACHE_SIZE; "
                     "getconf LEVEL${level}CACHE_ASSOC; done"));
  CHECK(traced.shell("grep -cw avx2 /proc/cpuinfo") ==
        (__builtin_cpu_supports("avx2") ? "1\n" : "0\n"));
}

TEST_CASE("AIO, io_uring, splice and sendfile read the simulated /proc and /dev/urandom") {
  if (skips_tracing()) return;
  CHECK(probe_output("every_read_of_proc") == "versi6.1.0Linux vers");
  const std::string bytes = probe_output("every_read_of_urandom");
  CHECK(bytes.size() == 25);
  CHECK(probe_output("every_read_of_urandom") == bytes);
}

TEST_CASE("a thread that spins gets completions of io_uring, and uses processor time") {
  if (skips_tracing()) return;
  CHECK(probe_output("spin_on_completions") == "completed\n");
  TracedNode traced;
  traced.start_probe("spin_until_profiled");
  traced.world.run_for(1s);
  CHECK(traced.output == "profiled\n");
}

TEST_CASE("a request of io_uring can complete in a call whose instruction has a breakpoint") {
  if (skips_tracing()) return;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    TracedNode traced(seed, with_drawn_pauses());
    traced.start_probe("completions_in_blocked_calls");
    traced.world.run_for(5s);
    CHECK(traced.output == "completed\n");
  }
}

TEST_CASE("a spinning thread counts as running, and can be stopped and continued") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start({"sh", "-c",
                "state() { sleep 1; cut -d' ' -f3 /proc/$!/stat; }; " + conformance_program() +
                    " spin & state; kill -STOP $!; state; kill -CONT $!; state; wait"});
  traced.world.run_for(1500ms);
  CHECK(traced.host.diagnose().threads.at(1).call == "stopped by a signal");
  traced.world.run_for(2s);
  CHECK(traced.output == "R\nT\nR\n");
  CHECK(traced.host.diagnose().threads.at(1).call.starts_with("spinning in conformance::"));
}

TEST_CASE("a diagnosis shows where a thread is paused") {
  if (skips_tracing()) return;
  std::string states;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    TracedNode traced(seed, with_drawn_pauses());
    traced.world.watch<process::ThreadPause>([&](const process::ThreadPause&, Node&) {
      for (const process::WaitingThreads& each : traced.host.diagnose().threads)
        states += each.call + '\n';
    });
    traced.run({conformance_program(), "no_race"});
  }
  CHECK(states.find("paused in ") != std::string::npos);
}

TEST_CASE("the log changes no run with pauses or spins") {
  if (skips_tracing()) return;
  const auto run = [](const std::string& probe, std::uint64_t seed, bool logs) {
    if (logs) process::call_log() = [](const process::CallLogEntry&) {};
    TracedNode traced(seed, with_drawn_pauses());
    const std::string output = traced.run({conformance_program(), probe});
    process::call_log() = nullptr;
    return output + digest_text(traced.world.trace().digest()) + " at " +
           std::to_string(traced.world.now().time_since_epoch().count());
  };
  for (const char* probe :
       {"race_at_lock", "race_at_call", "spin_on_flag", "spin_on_completions"}) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed)
      CHECK(run(probe, seed, true) == run(probe, seed, false));
  }
}

TEST_CASE("the watchdog ends a loop of calls that only the log stops at") {
  if (skips_tracing()) return;
  process::HostOptions options;
  options.spin_limit = 20ms;
  process::call_log() = [](const process::CallLogEntry&) {};
  TracedNode traced(1, options);
  traced.run({conformance_program(), "spin_with_calls"});
  process::call_log() = nullptr;
  REQUIRE(traced.world.failure());
  CHECK(traced.world.failure()->kind == FailureKind::spin);
}

}  // namespace
}  // namespace ordeal::sim::tests
