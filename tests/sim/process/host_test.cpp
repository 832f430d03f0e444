// Tests the clocks, scheduling, diagnostics and isolation of traced programs.

#include <doctest/doctest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/process/descriptor.hpp"
#include "sim/stream.hpp"
#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

// Returns a pidfd for each descendant of a process whose threads have not forked.
void open_descendants(pid_t parent, std::vector<process::Descriptor>& descendants) {
  const std::string id = std::to_string(parent);
  std::ifstream children("/proc/" + id + "/task/" + id + "/children");
  for (pid_t child = 0; children >> child;) {
    descendants.emplace_back(::syscall(SYS_pidfd_open, child, 0));
    open_descendants(child, descendants);
  }
}

TEST_CASE("a seed determines the interleaving of threads and the random bytes") {
  if (skips_tracing()) return;
  const auto run = [](const std::string& probe, std::uint64_t seed) {
    TracedNode traced(seed);
    traced.start_probe(probe);
    traced.finish();
    return std::pair(traced.output, traced.world.trace().digest());
  };
  for (const std::string probe : {"interleaving", "entropy"}) {
    std::set<std::string> outputs;
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
      const auto first = run(probe, seed);
      CHECK(run(probe, seed) == first);
      outputs.insert(first.first);
    }
    CHECK(outputs.size() >= 4);
  }
}

TEST_CASE("a step of the wall clock does not affect a relative sleep") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("sleep");
  traced.world.run_for(5s);
  traced.world.step_wall(traced.node.id(), 100s);
  CHECK(traced.finish() == "10 110");
}

TEST_CASE("a step of the wall clock moves deadlines on that clock") {
  if (skips_tracing()) return;
  for (const std::string probe : {"wall_deadline", "wall_timer"}) {
    for (const Duration step : {60s, -60s}) {
      CAPTURE(probe);
      TracedNode traced;
      traced.start_probe(probe);
      traced.world.run_for(5s);
      traced.world.step_wall(traced.node.id(), step);
      traced.finish();
      CHECK(traced.world.now().time_since_epoch() / 1s == (100s - step) / 1s);
    }
  }
}

TEST_CASE("a fast clock shortens the sleep of a traced program") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.world.set_drift(traced.node.id(), 250'000);
  traced.start_probe("sleep");
  CHECK(traced.finish() == "10 10");
  CHECK(traced.world.now().time_since_epoch() / 1s == 8);
}

TEST_CASE("a paused program does not run, and sees the pause unless its clocks froze") {
  if (skips_tracing()) return;
  for (const ClocksInPause clocks : {ClocksInPause::run, ClocksInPause::freeze}) {
    TracedNode traced;
    traced.start_probe("sleep");
    traced.world.run_for(5s);
    traced.world.pause(traced.node.id(), clocks);
    traced.world.run_for(20'500ms);
    CHECK(traced.output == "");
    traced.world.resume(traced.node.id());
    CHECK(traced.finish() == (clocks == ClocksInPause::run ? "25 25" : "10 10"));
  }
}

TEST_CASE("node names resolve, and the node has an interface with its address") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("node_names");
  CHECK(traced.finish() ==
        "n1 10.0.0.1\nn2 10.0.0.2\nexample.org is unknown\n"
        "eth0 10.0.0.1\nmask 255.0.0.0\neth0 10.0.0.1\n");
}

TEST_CASE("a killed server closes its connections and resets those not yet accepted") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("echo_server");
  traced.world.run_for(1s);
  CHECK(traced.host.is_listening(7000));
  bool has_finished = false;
  traced.other.spawn("client", [&] {
    Stream accepted(traced.other, traced.node.id(), 7000);
    accepted.write("ping", 1s);
    CHECK(accepted.read(9, 1s) == "ping");
    Stream pending(traced.other, traced.node.id(), 7000);
    traced.other.sleep(1s);
    traced.world.kill(traced.node.id());
    CHECK(accepted.read(9, 1s) == "");
    CHECK_FALSE(pending.read(9, 1s));
    CHECK(pending.error() == StreamError::reset);
    has_finished = true;
  });
  traced.world.run_for(10s);
  CHECK(has_finished);
  CHECK_FALSE(traced.status);
}

TEST_CASE("a host reports how a program ended") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("exit 3");
  CHECK(traced.status.value().code == 3);
  traced.shell("kill -SEGV $$");
  CHECK(traced.status.value().is_crash());
  const process::JobId job = traced.start({"sleep", "100"});
  traced.world.run_for(1s);
  traced.host.send_signal(job, SIGTERM);
  traced.finish();
  CHECK(traced.status.value().signal == SIGTERM);
  CHECK_THROWS_AS(traced.start({"no-such-program"}), std::system_error);
}

TEST_CASE("an unknown system call and an unknown socket option are refused and reported") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("unsupported");
  CHECK(traced.finish().starts_with("syscall(499): ENOSYS\n"));
  CHECK(traced.output.ends_with("ENOPROTOOPT\n"));
  CHECK(traced.host.unsupported() == std::set<std::string>{"socket option 18 at level 1 (refused)",
                                                           "system call number 499 (refused)"});
}

TEST_CASE("a process that traps its own time stamp counter still reads the clock and forks") {
  if (skips_tracing()) return;
  process::HostOptions options;
  options.owns_process = true;
  TracedNode traced(1, options);
  for (int round = 0; round < 2; ++round) {
    CHECK(traced.shell("echo ran") == "ran\n");
    const pid_t child = ::fork();
    if (child == 0) ::_exit(::execl("/bin/true", "true", nullptr));
    int status = -1;
    ::waitpid(child, &status, 0);
    CHECK(status == 0);
    CHECK(std::chrono::steady_clock::now().time_since_epoch().count() > 0);
  }
}

TEST_CASE("a forked child gets the earlier handler of SIGSEGV back") {
  if (skips_tracing()) return;
  const auto fault_handler = [] {
    struct sigaction action {};
    ::sigaction(SIGSEGV, nullptr, &action);
    return action.sa_handler;
  };
  const auto earlier = fault_handler();
  process::HostOptions options;
  options.owns_process = true;
  const TracedNode traced(1, options);
  const pid_t child = ::fork();
  if (child == 0) ::_exit(fault_handler() == earlier ? 0 : 1);
  int status = -1;
  ::waitpid(child, &status, 0);
  CHECK(status == 0);
}

TEST_CASE("a process that has blocked SIGSEGV still reads the clock") {
  if (skips_tracing()) return;
  sigset_t fault, earlier;
  ::sigemptyset(&fault);
  ::sigaddset(&fault, SIGSEGV);
  ::pthread_sigmask(SIG_BLOCK, &fault, &earlier);
  process::HostOptions options;
  options.owns_process = true;
  TracedNode traced(1, options);
  CHECK(traced.shell("echo ran") == "ran\n");
  CHECK(std::chrono::steady_clock::now().time_since_epoch().count() > 0);
  ::pthread_sigmask(SIG_SETMASK, &earlier, nullptr);
}

TEST_CASE("a traced program cannot write to the host's files") {
  if (skips_tracing()) return;
  TracedNode traced;
  const std::string visible = conformance_program("escaped");
  const std::string scratch = "/tmp/ordeal_escaped_" + std::to_string(::getpid());
  for (const std::string& path : {visible, "/proc/self/root" + visible, std::string("/escaped"),
                                  std::string("/var/lib/escaped"), std::string("/etc/hosts")}) {
    CAPTURE(path);
    CHECK(traced.shell("true >>'" + path + "'").starts_with("sh: "));
    CHECK(traced.shell("mkdir '" + path + ".d'").ends_with("Read-only file system\n"));
  }
  CHECK(traced.shell("touch " + scratch) == "");
  CHECK_FALSE(std::filesystem::exists(scratch));
}

TEST_CASE("a traced program cannot reach the host's network") {
  if (skips_tracing()) return;
  const process::Descriptor listener(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in name{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof name;
  REQUIRE(::bind(listener.number(), reinterpret_cast<sockaddr*>(&name), size) == 0);
  REQUIRE(::listen(listener.number(), 1) == 0);
  ::getsockname(listener.number(), reinterpret_cast<sockaddr*>(&name), &size);
  TracedNode traced;
  const std::string port = "PORT=" + std::to_string(ntohs(name.sin_port));
  CHECK(traced.run({"env", port, conformance_program(), "reach_out"}) ==
        "loopback: ECONNREFUSED\noutside: ENETUNREACH\n");
}

TEST_CASE("the result of a masked function is 0 whenever the callback says so") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.world.start(traced.node.id());
  int calls = 0;
  traced.host.start(
      {.arguments = {"/bin/sh", "-c", "echo $$; sh -c 'echo $$'; sh -c 'echo $$'"},
       .environment = {"PATH=/usr/bin:/bin"},
       .on_output = [&](int, std::string_view bytes) { traced.output += bytes; },
       .on_exit = [&](process::ExitStatus ended) { traced.status = ended; },
       .masked_results = {{"absent"}, {"getpid"}},
       .masks_result = [&](std::size_t, const auto&, const auto&, int) { return ++calls == 2; }});
  std::istringstream output(traced.finish());
  int first = 0, second = 1, third = 0;
  output >> first >> second >> third;
  CHECK(first > 0);
  CHECK(second == 0);
  CHECK(third > first);
}

TEST_CASE("a command learns that it has used the network") {
  if (skips_tracing()) return;
  const auto count_uses = [](std::vector<std::string> arguments) {
    TracedNode traced;
    traced.world.start(traced.node.id());
    int uses = 0;
    traced.host.start({.arguments = std::move(arguments),
                       .environment = {"PORT=9"},
                       .on_exit = [&](process::ExitStatus ended) { traced.status = ended; },
                       .on_network_use = [&](int) { ++uses; }});
    traced.finish();
    return uses;
  };
  CHECK(count_uses({conformance_program(), "reach_out"}) > 0);
  CHECK(count_uses({"/bin/sh", "-c", "echo a | /bin/cat"}) == 0);
}

TEST_CASE("no process outlives a tracer that is killed") {
  if (skips_tracing()) return;
  const pid_t tracer = ::fork();
  REQUIRE(tracer >= 0);
  if (tracer == 0) {
    TracedNode traced;
    traced.start({"sh", "-c", "(sleep 1000 &); trap '' TERM HUP; sleep 1000"});
    traced.world.run_for(1s);
    ::raise(SIGSTOP);
    ::_exit(1);
  }
  ::waitpid(tracer, nullptr, WUNTRACED);
  std::vector<process::Descriptor> descendants;
  open_descendants(tracer, descendants);
  ::kill(tracer, SIGKILL);
  ::waitpid(tracer, nullptr, 0);
  CHECK(descendants.size() >= 3);
  for (const process::Descriptor& descendant : descendants) {
    pollfd ended{descendant.number(), POLLIN, 0};
    CHECK(::poll(&ended, 1, 60'000) == 1);
  }
}

}  // namespace
}  // namespace ordeal::sim::tests
