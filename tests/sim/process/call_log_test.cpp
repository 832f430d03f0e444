// Tests the log of system calls.

#include "sim/process/call_log.hpp"

#include <doctest/doctest.h>

#include <sstream>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

// Collects the log while it exists, as lines "NAME: TEXT".
struct CollectedCalls {
  CollectedCalls() {
    process::call_log() = [this](const process::CallLogEntry& entry) {
      text += entry.thread_name + ": " + entry.text + '\n';
    };
  }
  ~CollectedCalls() { process::call_log() = nullptr; }

  std::string text;
};

TEST_CASE("the log shows handled, native and blocked calls, signals and exits in their order") {
  if (skips_tracing()) return;
  const CollectedCalls calls;
  TracedNode traced;
  traced.start_probe("logged_calls");
  traced.finish();
  INFO(calls.text);
  std::size_t at = 0;
  for (const std::string expected :
       {R"(logged: openat(AT_FDCWD, "/no/such\nfile", O_RDONLY|O_CLOEXEC, 0) = -1 ENOENT (No such)",
        R"(openat(AT_FDCWD, "f", O_RDWR|O_CREAT, 0640) = 3)",
        R"(write(3</data/f>, "abc\n", 4) = 4)", R"(pread64(3</data/f>, "bc\n", 100, 1) = 3)",
        ", 100) <blocked>", R"(<resumed> read(4, "late", 100) = 4)", "getpid() = 2",
        "kill(2, SIGUSR1) = 0", "logged: --- SIGUSR1 ---", "rt_sigreturn() = 0",
        R"(logged: execve("/bin/true", ["true", "x"], )",
        ") = 0\ntrue: ", "true: exit_group(0) = ?\n: +++ exit code 0 +++"}) {
    at = calls.text.find(expected, at);
    REQUIRE_MESSAGE(at != std::string::npos, expected);
  }
  CHECK(calls.text.find("+++ exit code 3 +++") != std::string::npos);
}

TEST_CASE("the log has a line for each thread pause") {
  if (skips_tracing()) return;
  process::HostOptions options;
  options.draws_pauses = true;
  std::uint64_t lines = 0;
  for (std::uint64_t seed = 1; seed <= 24 && lines == 0; ++seed) {
    const CollectedCalls calls;
    TracedNode traced(seed, options);
    traced.run({conformance_program(), "race_at_lock"});
    std::istringstream text(calls.text);
    for (std::string line; std::getline(text, line);) {
      if (line.find(": --- paused for ") != std::string::npos) ++lines;
    }
    CHECK(lines == traced.host.pauses().count);
  }
  CHECK(lines > 0);
}

TEST_CASE("the log changes neither the output of a conformance case nor its trace") {
  if (skips_tracing()) return;
  const auto run = [](const std::string& name) {
    TracedNode traced;
    traced.start_probe(name);
    const std::string output = traced.finish();
    return output + digest_text(traced.world.trace().digest()) + " at " +
           std::to_string(traced.world.now().time_since_epoch().count());
  };
  std::istringstream names("interleaving entropy " + TracedNode().run({conformance_program()}));
  for (std::string name; names >> name;) {
    CAPTURE(name);
    const std::string plain = run(name);
    const CollectedCalls calls;
    CHECK(run(name) == plain);
    CHECK(!calls.text.empty());
  }
}

}  // namespace
}  // namespace ordeal::sim::tests
