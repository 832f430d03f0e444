// Tests the evidence with which a host explains a failed start.

#include <doctest/doctest.h>

#include <algorithm>
#include <cstring>
#include <system_error>

#include "tests/sim/process/traced_node.hpp"

namespace ordeal::sim::tests {
namespace {

TEST_CASE("a diagnosis lists the unusable paths, most recent first, without those of searches") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("unusable_paths");
  traced.finish();
  std::string paths;
  for (const process::PathProblem& problem : traced.host.diagnose().paths) {
    paths += problem.path + ' ' + ::strerrorname_np(problem.error) + ' ' +
             std::to_string(problem.other_folders) + '\n';
  }
  CHECK(paths ==
        "/usr/settings ENOENT 0\n/tmp/no.sock ENOENT 0\n/proc/no-such-file ENOENT 0\n"
        "/etc/no-such-file EROFS 0\n/etc/no/plugin.so ENOENT 1\n/usr/no-such-folder EROFS 0\n"
        "/sys/no/such/setting ENOENT 0\n");
}

TEST_CASE("a diagnosis forgets the paths of earlier incarnations") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("read line </sys/no-such-file");
  CHECK(traced.host.diagnose().paths.size() == 1);
  traced.world.kill(traced.node.id());
  traced.shell(":");
  CHECK(traced.host.diagnose().paths.empty());
}

TEST_CASE("a diagnosis names refused calls, and merges threads that wait alike") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.start_probe("stuck_threads");
  traced.world.run_for(1s);
  const process::Diagnosis diagnosis = traced.host.diagnose();
  REQUIRE(diagnosis.refused_calls.size() >= 2);
  CHECK(std::ranges::count(diagnosis.refused_calls, "number 499") == 1);
  CHECK(std::ranges::count(diagnosis.refused_calls, "perf_event_open") == 1);
  CHECK(std::ranges::count(diagnosis.refused_calls, "rseq") == 0);
  CHECK(std::ranges::count(diagnosis.refused_calls, "clone3") == 0);
  REQUIRE(diagnosis.threads.size() == 2);
  CHECK(diagnosis.threads[0].name == "main");
  CHECK(diagnosis.threads[0].call == "poll([3], 1, -1)");
  CHECK(diagnosis.threads[1].ids.size() == 3);
  CHECK(diagnosis.threads[1].name == "worker");
  CHECK(diagnosis.threads[1].call == "futex(0x..., FUTEX_WAIT, 7, NULL)");
}

TEST_CASE("a failed start names the missing interpreter of a script") {
  if (skips_tracing()) return;
  TracedNode traced;
  CHECK(traced.shell(R"(echo '#!/no/sh -e' >a; printf '#! /bin/sh\r\n' >b; chmod +x a b)") == "");
  const auto error_of = [&](const std::string& program) -> std::string {
    try {
      traced.start({program});
    } catch (const std::system_error& error) {
      return error.what();
    }
    return "";
  };
  CHECK(error_of("./a").starts_with("cannot run the interpreter /no/sh of ./a: "));
  CHECK(error_of("./b").starts_with("cannot run the interpreter /bin/sh\\r of ./b: "));
  CHECK(error_of("./c").starts_with("cannot run ./c: "));
}

TEST_CASE("a diagnosis names a folder that could not be entered") {
  if (skips_tracing()) return;
  TracedNode traced;
  traced.shell("cd /usr; cd /no/folder");
  const process::Diagnosis diagnosis = traced.host.diagnose();
  REQUIRE(diagnosis.paths.size() == 1);
  CHECK(diagnosis.paths[0].path == "/no/folder");
}

}  // namespace
}  // namespace ordeal::sim::tests
