// Tests how the source of a script shows its use of an exit status.
#include "tools/backends/servers/script_source.hpp"

#include <doctest/doctest.h>

namespace ordeal::tools {
namespace {

ScriptSource shell_source(const std::string& text) {
  return {
      {"bash", {"bash", "ci.sh"}}, {"/project/ci.sh"}, [&](const std::string&) { return text; }};
}

bool retries_pytest(const std::string& script) {
  return shell_source(script).may_retry({"python3", {"/usr/bin/python3", "/usr/bin/pytest", "-q"}});
}

TEST_CASE("the name of a step has no interpreter, options or values") {
  CHECK(step_name({"sh", {"sh", "t/01_money.sh"}}) == "01_money.sh");
  CHECK(step_name({"curl", {"curl", "-sf", "http://web/total", "-o", "/tmp/tmp.Xy"}}) ==
        "curl total");
  CHECK(step_name({"redis-cli", {"redis-cli", "-p", "6379", "get", "key7"}}) == "redis-cli get");
  CHECK(step_name({"env", {"/usr/bin/env", "node", "/usr/bin/npm", "test"}}) == "npm test");
  CHECK(step_name({"sh", {"sh", "-c", "exit 1"}}) == "sh");
}

TEST_CASE("a script retries a step if the status of that step decides its repetition") {
  for (const char* script :
       {"pytest || pytest",
        "pytest || { sleep 1; pytest; }",
        "pytest || (sleep 1; pytest)",
        "pytest ||\n  pytest",
        "pytest && exit 0\npytest",
        "if ! pytest; then\n  pytest\nfi",
        "if pytest; then echo ok; else pytest; fi",
        "pytest\nif [ $? != 0 ]; then pytest; fi",
        "pytest; rc=$?; echo $rc; [ $rc = 0 ] || pytest",
        "pytest || rc=$?\n[ -z $rc ] || pytest",
        "for i in 1 2; do pytest && break || sleep 1; done",
        "for i in 1 2; do\n  if pytest; then\n    echo ok\n    exit 0\n  fi\ndone",
        "for i in 1 2; do pytest; rc=$?; if [ $rc = 0 ]; then break; fi; done",
        "set -o pipefail\nuntil pytest | tee log; do :; done",
        "for i in 1 2; do pytest | tee log; [ ${PIPESTATUS[0]} = 0 ] && break; done",
        "for i in 1 2; do pytest || continue; break; done",
        "while [ $n -lt 3 ] && [ $rc != 0 ]; do pytest; rc=$?; done",
        "until [ $n = 3 ] || pytest; do n=$((n + 1)); done",
        "for i in 1 2; do pytest; case $? in 0) exit 0;; esac; done",
        "while [ $ok = 0 ]; do if pytest; then echo passed; ok=1; fi; done",
        "cmd='pytest -q'\nrun() { $cmd; }\nrun || run",
        "unit() { pytest; }\nuntil unit; do :; done",
        "function retry {\n  while :; do\n    \"$@\" && return\n  done\n}\nretry pytest"}) {
    CAPTURE(script);
    CHECK(retries_pytest(script));
  }
}

TEST_CASE("a condition of another step does not make a repetition a retry") {
  for (const char* script :
       {"pytest; pytest", "pytest || true; pytest", "cd a || exit 1\npytest\npytest",
        "until ping db; do sleep 1; done; for i in 1 2; do pytest; done",
        "for i in 1 2; do pytest; rc=$?; done; exit $rc",
        "pytest; rc=$?; [ -f a ] || exit 1; pytest", "pytest; echo $?; pytest",
        "for i in 1 2; do if pytest; then echo ok; else echo bad; fi; done",
        "for i in 1 2; do pytest || n=$((n + 1)); [ -f stop ] && break; done",
        "while [ $n -lt 3 ]; do pytest; rc=$?; n=$((n + 1)); done",
        "for i in 1 2; do pytest | tee log && break; done",
        "run() { pytest || return 1; }\nrun; run",
        "run() { pytest && return; echo bad; }\nrun; run",
        "wait_for() { until \"$@\"; do :; done; }\nwait_for ping; for i in 1 2; do pytest; done",
        "# pytest || pytest\npytest; pytest", "echo 'pytest || pytest'; pytest; pytest"}) {
    CAPTURE(script);
    CHECK_FALSE(retries_pytest(script));
  }
}

TEST_CASE("a step fails a script silently if the script only records its failure") {
  const auto is_silent = [](const char* script) {
    return shell_source(script).fails_silently_with({"grep", {"grep", "-q", "total", "data"}});
  };
  CHECK(is_silent("set -eu\ngrep -q total data"));
  CHECK(is_silent("grep -q total data || exit 1"));
  CHECK(is_silent("grep -q total data || failed=$((failed + 1))"));
  CHECK_FALSE(is_silent("grep -q total data"));
  CHECK_FALSE(is_silent("set -e\n! grep -q total data"));
  CHECK_FALSE(is_silent("set -e\nif grep -q total data; then exit 1; fi"));
  CHECK_FALSE(is_silent("set -e\ngrep -q total data || true"));
  CHECK_FALSE(is_silent("grep -q total data || exit 0"));
}

TEST_CASE("a message before a recorded failure is a check, unless its branch has a FAIL line") {
  const auto is_check = [](const char* branch) {
    return shell_source(std::string("if [ $n != 1 ]; then ") + branch + "; fi")
        .has_unmarked_failure("wrong total 9\n");
  };
  CHECK(is_check("echo \"wrong total $n\" >&2; failed=1"));
  CHECK_FALSE(is_check("echo \"wrong price $n\"; failed=1"));
  CHECK_FALSE(is_check("echo 'FAIL: total'; echo \"wrong total $n\"; failed=1"));
  CHECK_FALSE(is_check("echo \"wrong total $n\""));
}

}  // namespace
}  // namespace ordeal::tools
