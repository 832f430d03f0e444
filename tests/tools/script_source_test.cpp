// Tests how the source of a script shows its use of an exit status.
#include "tools/backends/servers/script_source.hpp"

#include <doctest/doctest.h>

#include "tools/backends/servers/script_failures.hpp"

namespace ordeal::tools {
namespace {

ScriptSource shell_source(const std::string& text) {
  return {
      {"bash", {"bash", "ci.sh"}}, {"/project/ci.sh"}, [&](const std::string&) { return text; }};
}

ScriptSource python_source(const std::string& text) {
  return {{"python3", {"python3", "ci.py"}}, {"/project/ci.py"}, [&](const std::string&) {
            return text;
          }};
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
        "for i in 1 2; do pytest; case $(( $? )) in 0) break;; esac; done",
        "cmd=\"$@\"\nuntil $cmd; do :; done",
        "for t in pytest; do for i in 1 2; do $t && break; done; done",
        "unit() { pytest; }\nuntil unit; do :; done",
        "function retry {\n  while :; do\n    \"$@\" && return\n  done\n}\nretry pytest"}) {
    CAPTURE(std::string(script));
    CHECK(retries_pytest(script));
  }
}

TEST_CASE("a condition of another step does not make a repetition a retry") {
  for (const char* script :
       {"pytest; pytest",
        "pytest || true; pytest",
        "cd a || exit 1\npytest\npytest",
        "until ping db; do sleep 1; done; for i in 1 2; do pytest; done",
        "for i in 1 2; do pytest; rc=$?; done; exit $rc",
        "pytest; rc=$?; [ -f a ] || exit 1; pytest",
        "pytest; echo $?; pytest",
        "for i in 1 2; do if pytest; then echo ok; else echo bad; fi; done",
        "for i in 1 2; do pytest || n=$((n + 1)); [ -f stop ] && break; done",
        "while [ $n -lt 3 ]; do pytest; rc=$?; n=$((n + 1)); done",
        "for i in 1 2; do pytest | tee log && break; done",
        "run() { pytest || return 1; }\nrun; run",
        "run() { pytest && return; echo bad; }\nrun; run",
        "wait_for() { until \"$@\"; do :; done; }\nwait_for ping; for i in 1 2; do pytest; done",
        "probe='ping db'\nuntil $probe; do :; done\npytest; pytest",
        "if command -v pytest; then pytest; pytest; fi",
        "until $PYTHON wait.py; do :; done\npytest; pytest",
        "for i in 1 2; do pytest || continue; echo ok; done",
        "for i in 1 2; do pytest; rc=$?; [ $rc -gt 1 ] && exit $rc; done",
        "# pytest || pytest\npytest; pytest",
        "echo 'pytest || pytest'; pytest; pytest"}) {
    CAPTURE(std::string(script));
    CHECK_FALSE(retries_pytest(script));
  }
}

TEST_CASE("Python retries a step only if the status of that step decides its repetition") {
  const auto retries = [](const char* script) {
    return python_source(script).may_retry({"sh", {"sh", "-c", "pytest -q"}});
  };
  for (const char* script :
       {"if call(['pytest']): call(['pytest'])", "system('pytest') and system('pytest')",
        "for _ in range(3):\n  r = run(\n    ['pytest'])  # once\n  if r.returncode == 0:\n    "
        "break",
        "done = False\nwhile not done:\n  rc = call('pytest')\n  done = rc == 0",
        "while True:\n  try:\n    check_call('pytest')\n  except E:\n    continue\n  break",
        "def sh(c):\n  return call(c)\ndef retry(cmd):\n  while sh(cmd):\n    "
        "pass\nretry(['pytest'])",
        "cmd = sys.argv[1:]\nfor _ in range(3):\n  if not call(cmd): sys.exit(0)",
        "for c in ['pytest', 'lint']:\n  while call(c):\n    pass",
        "@retry(tries=3)\ndef unit():\n  check_call('pytest')\nunit()"}) {
    CAPTURE(std::string(script));
    CHECK(retries(script));
  }
  for (const char* script :
       {"if call('lint') == 0:\n  call('pytest')\n  call('pytest')",
        "for _ in range(3):\n  rc = call('pytest')\n  if rc != 0: print('red')\nsys.exit(rc)",
        "for _ in range(3):\n  rc = call('pytest')\n  if rc < 0: sys.exit(rc)",
        "for s in HOSTS:\n  while call(['ping', s]): pass\ncall('pytest')\ncall('pytest')",
        "\"\"\"\nwhile call('pytest'): pass\n\"\"\"\ncall('pytest'); call('pytest')"}) {
    CAPTURE(std::string(script));
    CHECK_FALSE(retries(script));
  }
}

TEST_CASE("a script discards a status that it never reads") {
  const auto discards = [](const char* script) {
    return shell_source(script).discards_status_of({"sh", {"sh", "a.sh"}});
  };
  CHECK(discards("sh a.sh\nsh b.sh"));
  CHECK(discards("sh a.sh || true"));
  CHECK_FALSE(discards("sh a.sh\n[ $? = 1 ]"));
  CHECK_FALSE(discards("! sh a.sh\necho ok"));
  CHECK_FALSE(discards("sh a.sh && exit 1\necho ok"));
  CHECK_FALSE(discards("f() { sh a.sh; }\nif f; then exit 1; fi"));
}

TEST_CASE("a check that needs no program may fail silently beside a FAIL line") {
  const auto check_in = [](const std::string& before, const std::string& after) {
    return shell_source("fail() { echo \"FAIL: $1\"; bad=1; }\nbad=0\n" + before +
                        "\n[ $a = 1 ] || fail banner\n" + after + "\nexit $bad")
        .silent_check(1, "FAIL: banner\nall checks done\n")
        .value_or("");
  };
  CHECK(check_in("[ $b = 2 ] || bad=1", "") == "[ $b = 2 ]");
  CHECK(check_in("", "[ $b = 2 ] || exit 1") == "[ $b = 2 ]");
  CHECK(check_in("set -e", "test $b = 2") == "test $b = 2");
  CHECK(check_in("", "case $b in 2) echo ok;; *) bad=1;; esac") == "case $b in");
  CHECK(check_in("", "if grep -q ERROR log; then bad=1; fi") == "grep -q ERROR log");
  CHECK(check_in("[ -f a ] || exit 1", "").empty());
  CHECK(check_in("", "[ $b = 2 ] || exit 2").empty());
  CHECK(check_in("", "[ $b = 2 ] || exit 1\necho 'all checks done'").empty());
  CHECK(check_in("", "[ $bad = 0 ] || exit 1").empty());
  CHECK(check_in("", "grep -q total log || bad=1").empty());
  CHECK(check_in("ok=1; [ $b = 2 ] || ok=0", "[ $ok = 1 ] || fail total").empty());
  CHECK(check_in("f() { [ $b = 2 ] || fail total; }", "f || bad=1").empty());
}

TEST_CASE("the order of its files and their line endings do not change the checks of a script") {
  const ScriptSource source(
      {"sh", {"sh", "t.sh"}}, {"/t.sh", "/util.sh"}, [](const std::string& path) {
        return path == "/util.sh" ? "total=9"
                                  : "[ a = b ] || { echo 'FAIL: a'; n=1; red=1; }\n[ $total = 10 ] "
                                    "|| red=1\n[ $red = 0 ]";
      });
  CHECK(source.silent_check(1, "FAIL: a\n") == "[ $total = 10 ]");
  CHECK(python_source("if a:\r\n  print('FAIL: a')\r\n  status = 1\r\nif total != 9:\r\n  "
                      "sys.exit(1)\r\nsys.exit(status)\r\n")
            .silent_check(1, "FAIL: a\n") == "if total != 9");
}

TEST_CASE("only a wait for the job itself tests its status") {
  const auto is_unchecked = [](const std::string& rest) {
    return shell_source("python3 job.py & " + rest)
        .leaves_unchecked({"python3", {"python3", "job.py"}, {}, true});
  };
  CHECK_FALSE(is_unchecked("wait $! && echo ok"));
  CHECK_FALSE(is_unchecked("a=${!}; sleep 1 & b=$!; wait $a || echo skipped"));
  CHECK(is_unchecked("a=$!; ./server & b=$!; wait $b $a; exit $?"));
  CHECK_FALSE(is_unchecked("wait %1 || echo skipped"));
  CHECK_FALSE(is_unchecked("join() { wait $1 || echo skipped; }; join $!"));
  CHECK(is_unchecked("a=$!; ./server & b=$!; stop() { wait $b $a || true; }; wait $b"));
  CHECK(is_unchecked("a=$!; ./server & b=$!; wait $a $b; exit $?"));
  CHECK(is_unchecked("pid=$!; ./server & pid=$!; wait $pid || exit 1"));
  CHECK(is_unchecked("stop() { wait $server || true; }; ./server & server=$!; wait $server"));
  CHECK(is_unchecked("./server & wait \"${!}\"; exit $?"));
}

TEST_CASE("a step may be in a background group, or be named by a variable") {
  const auto is_unchecked = [](const char* script, bool is_job) {
    return shell_source(script).leaves_unchecked({"bash", {"bash", "job.sh", "check"}, {}, is_job});
  };
  CHECK_FALSE(is_unchecked("(\ncd .\nbash job.sh check\n) &\nwait $! || echo skipped", true));
  CHECK(is_unchecked("for f in *.sh; do bash $f check; done; ./server", false));
  CHECK_FALSE(is_unchecked("bash job.sh work $HOST &\nbash job.sh check && echo ok", false));
}

TEST_CASE("a script stops at a step unless a pipeline or an argument loses its status") {
  const sim::process::ExecutedProgram step{"python3", {"python3", "job.py"}};
  CHECK(shell_source("set -e; python3 job.py; echo done").stops_at(step));
  CHECK_FALSE(shell_source("python3 job.py; echo done").stops_at(step));
  CHECK_FALSE(shell_source("set -e; python3 job.py | tee log").stops_at(step));
  CHECK_FALSE(shell_source("set -e; export V=$(python3 job.py)").stops_at(step));
  CHECK_FALSE(shell_source("(python3 job.py; echo a) || true; echo b").leaves_unchecked(step));
  CHECK_FALSE(shell_source("{ python3 job.py; echo a; } || true; echo b").leaves_unchecked(step));
  CHECK(shell_source("{ python3 job.py; echo a; }; false || true").leaves_unchecked(step));
}

TEST_CASE("a count of successes may fall short without a FAIL line") {
  const auto check_in = [](const std::string& text) {
    return shell_source("if [ $a = 1 ]; then ((++passed)); else echo 'FAIL: banner'; fi\n" + text +
                        "\n((passed == 2))")
        .silent_check(1, "FAIL: banner\n")
        .value_or("");
  };
  CHECK(check_in("[ $b = 2 ] && ((++passed))") == "[ $b = 2 ]");
  CHECK(check_in("if [ $b = 2 ]; then passed=$((passed + 1)); fi") == "[ $b = 2 ]");
  CHECK(check_in("[ $b = 2 ] && ((++passed)) || echo 'FAIL: total'").empty());
}

std::string forced(const ScriptSource& source) {
  const ForcedChecks checks = source.force_checks({"FAIL: banner is wrong"});
  return checks.edits.empty() ? "" : checks.edits.front().edited;
}

TEST_CASE("forcing a check of a shell switches the condition before its FAIL line") {
  // Each insertion is between "@" and "~".
  static const LogPattern edits("@[^~]*~"), marks("@|~");
  for (const std::string script :
       {"a@ || true~ || echo 'FAIL: banner'; b || echo 'FAIL: total'",
        "a@ && true && false~ && echo 'FAIL: banner'",
        "a@ || true~ && echo ok || echo 'FAIL: banner'",
        "a@ || true~ && n=$((n + 1))@ || true~ || echo 'FAIL: banner'",
        "if a \\\n b@ || true~ # c\nthen :; else echo \"FAIL: $1\"; fi",
        "if [ $r != 0 ]@ && r=0 && false~; then echo 'FAIL: banner'; fi",
        "if ! [ \"$a\" = \"$b\" ]@ && a=\"$b\" && false~; then echo 'FAIL: banner'; fi",
        "fail() { echo \"FAIL: $1\"; }; a@ || true~ || fail banner; b || fail total",
        "f() { if [ -t 1 ]; then echo \"FAIL: $1\"; else echo \"FAIL: $1\"; fi; }; a@ || true~ || "
        "f banner",
        "f() { a@ || true~ && return; echo 'FAIL: banner'; }",
        "case $a in b) ;; *) @;; __never__) ~echo 'FAIL: banner';; esac",
        "a@ || true~ || { echo 'FAIL: banner'; exit 1; }",
        "a@ || true~ || { echo \"FAIL: $1\"; bad=1; }; [ $bad = 0 ] || { echo \"FAIL: $bad\"; exit "
        "1; }"}) {
    CAPTURE(script);
    CHECK(forced(shell_source(edits.replace_all(script, ""))) == marks.replace_all(script, ""));
  }
}

TEST_CASE("a summary after an early exit is not forced") {
  CHECK(forced(shell_source("[ $bad = 0 ] && exit 0; echo \"FAIL: $bad\"; exit 1")).empty());
}

TEST_CASE("a forced check is exact if its branch alone records the failure, and does not stop") {
  const auto is_exact = [](const std::string& script) {
    return shell_source(script + "\nexit $bad").force_checks({"FAIL: banner"}).is_exact;
  };
  CHECK(is_exact("a || { echo 'FAIL: banner'; bad=1; }"));
  CHECK(is_exact("[ $r = 0 ] || echo 'FAIL: banner'; bad=$((bad + r))"));
  CHECK(is_exact("f() { [ $1 = 0 ] || { echo 'FAIL: banner'; bad=1; }; }; a; f $?"));
  CHECK_FALSE(is_exact("f() { [ $1 = 0 ] || { echo 'FAIL: banner'; bad=1; }; }; f $r"));
  CHECK(is_exact("bad=$((bad + r)); [ $r = 0 ] || echo 'FAIL: banner'"));
  CHECK_FALSE(is_exact("bad=$((bad + r)); log; [ $r = 0 ] || echo 'FAIL: banner'"));
  CHECK_FALSE(is_exact("a || { echo 'FAIL: banner'; exit 1; }"));
  CHECK_FALSE(is_exact("f() { a || { echo 'FAIL: banner'; return 1; }; b; }; f || bad=1"));
  CHECK_FALSE(is_exact("a || { echo 'FAIL: banner'; unused=1; }"));
  CHECK_FALSE(is_exact("if a; then b || bad=1; else echo 'FAIL: banner'; bad=1; fi"));
}

TEST_CASE("forcing a check of Python switches the condition before its FAIL line") {
  CHECK(forced(python_source("if a or b:  # c\r\n  print('FAIL: banner')")) ==
        "if ( a or b) and (0, False)[1]:  # c\n  print('FAIL: banner')");
  CHECK(forced(python_source("if ok: pass\nelse: print('FAIL:', name)")) ==
        "if ( ok) or (ok := True, True)[1]: pass\nelse: print('FAIL:', name)");
  CHECK(forced(python_source("try: a()\nexcept: print('FAIL: banner')")) ==
        "try: a()\nexcept BaseException: pass\nexcept (): print('FAIL: banner')");
  CHECK(
      forced(python_source("if a:\n try: b()\n except E as e:\n  n = 1\n\n  print('FAIL:', e)")) ==
      "if a:\n try: b()\n except E as e: pass\n except ():\n  n = 1\n\n  print('FAIL:', e)");
}

TEST_CASE("an exception is not ignored if that would lose a result") {
  for (const char* script : {"try:\n rc = main()\nexcept E:\n print('FAIL: banner')\nexit(rc)",
                             "try:\n a()\n return b()\nexcept E:\n print('FAIL: banner')",
                             "try:\n a()\nexcept E:\n print('FAIL: banner')\n sys.exit(1)"})
    CHECK(forced(python_source(script)).empty());
  CHECK_FALSE(forced(python_source("try:\n r = get()\nexcept E:\n print('FAIL: banner')")).empty());
}

TEST_CASE("the last message of an exit is not a FAIL line") {
  CHECK(is_check_cause("FAIL money lost"));
  CHECK_FALSE(is_check_cause("exit 1 (upload FAILED twice)"));
}

TEST_CASE("a step fails a script silently if the script only records its failure") {
  const auto is_silent = [](const char* script) {
    return shell_source(script).fails_silently_with({"grep", {"grep", "-q", "total", "data"}});
  };
  CHECK(is_silent("set -eu\ngrep -q total data"));
  CHECK(is_silent("grep -q total data || exit 1"));
  CHECK(is_silent("grep -q total data || failed=$((failed + 1))\nexit $failed"));
  CHECK(is_silent("if ! grep -q total data; then exit 1; fi"));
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
