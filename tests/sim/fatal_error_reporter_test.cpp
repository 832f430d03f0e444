#include "sim/core/fatal_error_reporter.hpp"

#include <doctest/doctest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <functional>

#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

struct Ended {
  int code = 0;        ///< Exit code, or the negated signal number.
  std::string output;  ///< Output on stderr.
};

// Runs `child` in a child process and waits for it to exit.
Ended in_a_process(const std::function<void()>& child) {
  int ends[2];
  REQUIRE(pipe(ends) == 0);
  const pid_t pid = fork();
  REQUIRE(pid >= 0);
  if (pid == 0) {
    close(ends[0]);
    dup2(ends[1], STDERR_FILENO);
    for (const int signal : {SIGSEGV, SIGBUS, SIGABRT}) {
      std::signal(signal, SIG_DFL);  // Remove the test runner's handlers.
    }
    child();
    _exit(0);
  }
  close(ends[1]);
  Ended ended;
  char buffer[4096];
  for (ssize_t got = 0; (got = read(ends[0], buffer, sizeof buffer)) > 0;) {
    ended.output.append(buffer, static_cast<std::size_t>(got));
  }
  close(ends[0]);
  int status = 0;
  REQUIRE(waitpid(pid, &status, 0) == pid);
  ended.code = WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
  return ended;
}

// Overflows the stack. Frames are smaller than a page, so they cannot skip the guard page.
__attribute__((noinline)) int recurse(int depth) {
  volatile char frame[256];
  frame[0] = static_cast<char>(depth);
  if (depth == 1'000'000) return 0;
  return recurse(depth + 1) + frame[0];  // Using `frame` prevents a tail call.
}

void overflow_on_n2(bool handled, std::size_t stack_size = StackPool::kDefaultSize) {
  WorldOptions options = constant_latency(1ms, 4711);
  options.stack_size = stack_size;
  World world(options);
  std::optional<FatalErrorReporter> handler;
  if (handled) handler.emplace(world.kernel());
  add_machine(world, "n1").spawn("innocent", [] {});
  Node& n2 = add_machine(world, "n2");
  n2.spawn("recurses", [&n2] {
    n2.sleep(12'019ms);
    recurse(0);
  });
  world.run_for(1h);
}

TEST_CASE("a fiber stack overflow ends the process and reports its location") {
  for (const std::size_t stack_size : {16U * 1024U, 64U * 1024U, 1024U * 1024U}) {
    const Ended ended = in_a_process([&] { overflow_on_n2(true, stack_size); });
    CAPTURE(ended.output);
    CHECK(ended.code == FatalErrorReporter::kExitCode);
    CHECK(ended.output.find("fiber stack overflow: ") == 0);
    CHECK(ended.output.find("(node n2, fiber recurses #1, event ") != std::string::npos);
    CHECK(ended.output.ends_with(", 12.019 s, seed 4711)\n"));
  }
}

TEST_CASE("without a handler, the fault keeps its default behavior") {
  const Ended ended = in_a_process([] { overflow_on_n2(false); });
  CHECK(ended.code != FatalErrorReporter::kExitCode);
  CHECK(ended.code != 0);
}

TEST_CASE("other faults go to the previous handler and are not reported as overflows") {
  const Ended ended = in_a_process([] {
    std::signal(SIGSEGV, [](int) {
      constexpr char output[] = "mine";
      static_cast<void>(!write(STDERR_FILENO, output, sizeof output - 1));
      _exit(9);
    });
    World world(constant_latency(1ms));
    const FatalErrorReporter handler(world.kernel());
    Node& n1 = add_machine(world, "n1");
    n1.spawn("faults", [] { raise(SIGSEGV); });
    world.run_for(1s);
  });
  CHECK(ended.code == 9);
  CHECK(ended.output == "mine");
}

TEST_CASE("after a handler is removed, another can be installed for another world") {
  const Ended ended = in_a_process([] {
    for (int i = 0; i < 3; ++i) {
      World world(constant_latency(1ms));
      const FatalErrorReporter handler(world.kernel());
      add_machine(world, "n1").spawn("fine", [] {});
      world.run_for(1s);
    }
    overflow_on_n2(true);
  });
  CHECK(ended.code == FatalErrorReporter::kExitCode);
  CHECK(ended.output.find("node n2") != std::string::npos);
}

struct Waits {
  Node& node;
  ~Waits() { node.sleep(1h); }
};

TEST_CASE("a destructor that waits during a crash cannot be unwound and is reported") {
  const Ended ended = in_a_process([] {
    World world(constant_latency(1ms, 5));
    const FatalErrorReporter handler(world.kernel());
    Node& n1 = add_machine(world, "n1");
    n1.spawn("leaves a scope", [&n1] { const Waits waits{n1}; });
    world.run_for(1s);
    world.crash(n1.id());
  });
  CAPTURE(ended.output);
  CHECK(ended.code == FatalErrorReporter::kExitCode);
  CHECK(ended.output.find(
            "uncaught exception: a destructor that waited when its incarnation ended") == 0);
  CHECK(ended.output.find("(node n1, fiber leaves a scope #1, event ") != std::string::npos);
  CHECK(ended.output.find("seed 5)\n") != std::string::npos);
}

TEST_CASE("the printed line matches Failure::text") {
  std::string expected;
  const auto run = [&](bool write) {
    World world(constant_latency(1ms, 5));
    Node& n1 = add_machine(world, "n1");
    n1.spawn("reports", [&] {
      n1.sleep(7ms);
      const Kernel& kernel = world.kernel();
      expected = kernel.describe_failure(FailureKind::livelock, "words").text() + "\n";
      if (write) FatalErrorReporter::write_failure(kernel, FailureKind::livelock, "words");
    });
    world.run_for(1s);
  };
  const Ended ended = in_a_process([&] { run(true); });
  run(false);
  CHECK(ended.output == expected);
}

}  // namespace
}  // namespace ordeal::sim::tests
