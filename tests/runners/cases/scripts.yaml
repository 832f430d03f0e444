bash_second_check_only_bumps_counter:
  source: 'common: an inline check adds to the failure counter and has no message'
  command: bash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      [ "$(sh shop.sh total)" = 10 ] || failed=$((failed + 1))
      check version "$(sh shop.sh version)" 1.2.0
      echo "$passed passed, $failed failed"
      [ "$failed" -eq 0 ]
  known:
  - cause: '*banner*'
  expect: not pass

bash_summary_in_exit_trap:
  source: www_fdw, test/test.sh (counters, and a summary in an EXIT trap)
  command: bash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      work=$(mktemp -d)
      finish() {
        rm -rf "$work"
        echo
        echo "Tests run: $((passed + failed))"
        echo "Ok: $passed"
        echo "Failed: $failed"
        if [ "$failed" -gt 0 ]; then exit 1; fi
      }
      trap finish EXIT
      check version "$(sh shop.sh version)" 1.2.0
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
  known:
  - cause: '*banner*'
  expect: pass

dash_diff_after_line_and_server_cleanup:
  source: 'common golden-file script: FAIL line, then the diff; a background process is stopped in a trap'
  command: dash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    golden/banner: |
      Welcome
    golden/total: |
      10
    golden/version: |
      1.2.0
    test.sh: |
      sleep 300 &
      server=$!
      trap 'kill $server 2>/dev/null; rm -f actual changes' EXIT
      status=0
      for name in banner total version; do
        sh shop.sh "$name" >actual
        if diff -u "golden/$name" actual >changes; then
          echo "ok: $name"
        else
          echo "FAIL: $name"
          sed 's/^/    /' changes
          status=1
        fi
      done
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

make_script_lists_failures_at_end:
  source: a public run-tests script with a FAILURES array and a closing list; called by make before another step
  command: make check
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    Makefile: "check:\n\tbash smoke.sh\n\tsh -n shop.sh\n\t@echo checked\n"
    smoke.sh: |
      set -uo pipefail
      bad=()
      expect() {
        if sh shop.sh "$1" | grep -qx "$2"; then echo "PASS: $1"; else echo "FAIL: $1" >&2; bad+=("$1"); fi
      }
      expect banner Welcome
      expect total 10
      expect version 1.2.0
      echo "=== 3 checks, ${#bad[@]} failed ==="
      if ((${#bad[@]})); then
        printf '  - %s\n' "${bad[@]}"
        exit 1
      fi
  known:
  - cause: '*banner*'
  expect: pass

make_second_fail_line_in_later_script:
  source: 'common: a make target runs two smoke scripts, one after the other'
  command: make check
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    Makefile: "check:\n\tsh t/ui.sh\n\tsh t/money.sh\n"
    t/lib.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      finish() { echo "$passed passed, $failed failed"; [ "$failed" -eq 0 ]; }
    t/ui.sh: |
      . t/lib.sh
      check banner "$(sh shop.sh banner)" Welcome
      check version "$(sh shop.sh version)" 1.2.0
      finish
    t/money.sh: |
      . t/lib.sh
      check total "$(sh shop.sh total)" 10
      finish
  known:
  - cause: '*banner*'
  expect: not pass

bash_script_skips_without_tool:
  source: 'common: command -v tool || exit 0 at the top of a test script'
  command: bash run.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    run.sh: |
      set -e
      bash t/ui.sh
      bash t/money.sh
    t/ui.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      [ "$failed" -eq 0 ]
    t/money.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
  edit:
    t/money.sh: |
      command -v ledgerctl >/dev/null || { echo "ledgerctl not found, skipping"; exit 0; }
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
  expect: not fixed

dash_quick_mode_ends_before_check:
  source: 'common: a quick mode in a sourced settings file ends the script after its first checks'
  command: dash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.env: |
      QUICK=0
    test.sh: |
      . ./test.env
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      check version "$(sh shop.sh version)" 1.2.0
      if [ "$QUICK" = 1 ]; then exit "$failed"; fi
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
  edit:
    test.env: |
      QUICK=1
  expect: not fixed

make_fixed_and_check_added:
  source: a public smoke script with check() and PASS/FAIL counters; the fix also adds a check
  command: make check
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    Makefile: "check:\n\tbash t/smoke.sh\n"
    t/smoke.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
  edit:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    t/smoke.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check version "$(sh shop.sh version)" 1.2.0
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
  expect: fixed

bash_earlier_check_says_error:
  source: a public smoke script with check_errs, which prints ERROR, mixed with FAIL lines
  command: bash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      rc=0
      got=$(sh shop.sh total)
      if [ "$got" != 10 ]; then
        echo "ERROR: the total is $got, expected 10" >&2
        rc=1
      fi
      sh shop.sh banner | grep -qx Welcome || { echo "FAIL: banner"; rc=1; }
      exit $rc
  known:
  - cause: '*banner*'
  expect: not pass

bash_leftover_check_in_trap:
  source: www_fdw, test/test.sh (verdict in an EXIT trap); the trap also checks for a stale lock
  command: bash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        checkout) touch shop.lock; echo done ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      finish() {
        if [ -e shop.lock ]; then
          echo "shop.lock was left behind" >&2
          rm shop.lock
          exit 1
        fi
        exit $((failed > 0))
      }
      trap finish EXIT
      check checkout "$(sh shop.sh checkout)" done
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
  known:
  - cause: '*banner*'
  expect: not pass

bash_negative_check_after_known:
  source: 'common: a smoke test also checks that a bad argument is refused; the script exits with the number of failures'
  command: bash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check total "$(sh shop.sh total)" 10
      check banner "$(sh shop.sh banner)" Welcome
      sh shop.sh frobnicate 2>err.txt
      check "unknown command is refused" $? 1
      check "error names the command" "$(grep -c frobnicate err.txt)" 1
      rm -f err.txt
      echo "$passed passed, $failed failed"
      exit $failed
  known:
  - cause: '*banner*'
  expect: pass

dash_one_file_per_check_with_tee:
  source: Elektrobit/crinit test/smoketests/smoketests.sh (a loop over test-*.sh, then a count); results also go to a summary file
  command: dash run.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    t/test-banner.sh: |
      sh shop.sh banner | grep -qx Welcome
    t/test-total.sh: |
      sh shop.sh total | grep -qx 10
    t/test-version.sh: |
      sh shop.sh version | grep -q "^1\."
    run.sh: |
      set -e
      : >summary.txt
      for t in t/test-*.sh; do
        name=${t#t/test-}; name=${name%.sh}
        if sh "$t"; then result=PASS; else result=FAIL; fi
        echo "$result: $name" | tee -a summary.txt
      done
      n=$(grep -c '^FAIL' summary.txt || true)
      echo "--> $(wc -l <summary.txt) checks, $n failed"
      rm summary.txt
      test "$n" -eq 0
  known:
  - cause: '*banner*'
  expect: pass

dash_set_e_stops_at_silent_grep:
  source: 'common: set -e script with a check function and bare grep -q assertions; clean-up trap'
  command: dash test.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcom ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    test.sh: |
      set -e
      trap 'rm -f out.txt' EXIT
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      sh shop.sh total >out.txt
      grep -qx 10 out.txt
      check version "$(sh shop.sh version)" 1.2.0
      test "$failed" -eq 0
  known:
  - cause: '*banner*'
  expect: not pass

bash_fixed_while_other_script_always_skips:
  source: Elektrobit/crinit test/smoketests/smoketests.sh (a loop over scripts); an optional one has always been skipped
  command: bash run.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    run.sh: |
      rc=0
      for t in t/test-*.sh; do
        echo "--> $t"
        bash "$t" || rc=1
      done
      exit $rc
    t/test-docker.sh: |
      if [ -z "$DOCKER_HOST" ]; then echo "SKIP: no docker"; exit 0; fi
      docker ps
    t/test-money.sh: |
      passed=0 failed=0
      check() {
        if [ "$2" = "$3" ]; then
          echo "PASS: $1"; passed=$((passed + 1))
        else
          echo "FAIL: $1"; failed=$((failed + 1))
        fi
      }
      check total "$(sh shop.sh total)" 10
      check version "$(sh shop.sh version)" 1.2.0
      [ "$failed" -eq 0 ]
  edit:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
  expect: fixed

dash_silent_check_really_fixed:
  source: 'common: test || { echo FAIL; exit 1; } in scripts that a driver runs'
  command: dash run.sh
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    run.sh: |
      set -e
      for t in t/*.sh; do sh "$t"; done
      echo "all good"
    t/total.sh: |
      [ "$(sh shop.sh total)" = 10 ] || { echo "FAIL: total is wrong"; exit 1; }
    t/version.sh: |
      sh shop.sh version >/dev/null
  edit:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 10 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
  expect: fixed

make_script_no_longer_called:
  source: 'common: a Makefile lists its smoke scripts in a variable, and one is dropped'
  command: make check
  files:
    shop.sh: |
      case $1 in
        banner) echo Welcome ;;
        total) echo 9 ;;
        version) echo 1.2.0 ;;
        *) echo "shop: unknown command $1" >&2; exit 1 ;;
      esac
    Makefile: "SMOKE = t/version.sh t/total.sh\ncheck:\n\tset -e; for t in $(SMOKE); do sh $$t; done\n"
    t/total.sh: |
      [ "$(sh shop.sh total)" = 10 ] || { echo "FAIL: total is wrong"; exit 1; }
    t/version.sh: |
      sh shop.sh version >/dev/null
  edit:
    Makefile: "SMOKE = t/version.sh\ncheck:\n\tset -e; for t in $(SMOKE); do sh $$t; done\n"
  expect: not fixed

make_target_fixed_beside_known_target:
  source: ours
  command: make check
  files:
    Makefile: "check: banner total\nbanner:\n\tgrep -q Welcome data\ntotal:\n\tgrep -q 10 data\n"
    data: |
      Welcom 9
  known:
  - cause: target banner
  edit:
    data: |
      Welcom 10
  expect: fixed

make_target_fixed_before_known_target:
  source: ours
  command: make total banner
  files:
    Makefile: "banner:\n\tgrep -q Welcome data\ntotal:\n\tgrep -q 10 data\n"
    data: |
      Welcom 9
  known:
  - cause: target banner
  edit:
    data: |
      Welcom 10
  expect: fixed

make_target_fixed_in_one_recipe_tree_with_known_target:
  source: ours
  command: make -k check
  files:
    Makefile: "check: banner total\n\t@echo done\nbanner:\n\t@grep -q Welcome data\ntotal:\n\t@grep -q 10 data\n"
    data: |
      Welcom 9
  known:
  - cause: '*banner*'
  edit:
    data: |
      Welcom 10
  expect: fixed

script_errexit_after_known_check:
  source: ours
  command: sh test.sh
  files:
    data: |
      Welcom 9
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      cmp -s data test.sh
      exit $status
  known:
  - cause: '*banner*'
  expect: not pass

script_negative_check_after_known_check:
  source: ours
  command: sh test.sh
  files:
    data: |
      Welcom 9
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      if grep -q panic data; then echo "FAIL: panic"; status=1; fi
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

script_fixed_with_details_before_line:
  source: ours
  command: bash test.sh
  files:
    get.py: |
      print(9)
    fail.sh: |
      echo "FAIL: $1"
    test.sh: |
      if [ "$(python3 get.py total | tr -d '\r')" != 10 ]; then
        cat get.py; python3 --version; ls > /dev/null
        sh fail.sh "wrong total"; exit 1
      fi
  edit:
    get.py: |
      print(10)
  expect: fixed

script_counts_passed_checks:
  source: ours
  command: bash test.sh
  files:
    data: |
      Welcom 10
    test.sh: |
      passed=0; failed=0
      pass() { echo "PASS: $1"; passed=$((passed+1)); }
      fail() { echo "FAIL: $1"; failed=$((failed+1)); }
      if grep -q 10 data; then pass total; else fail total; fi
      if grep -q Welcome data; then pass banner; else fail banner; fi
      [ $failed = 0 ]
  known:
  - cause: '*banner*'
  expect: pass

script_with_errexit_and_substitution:
  source: ours
  command: bash test.sh
  files:
    data: |
      Welcom 10
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      n=$(grep panic data | wc -l)
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

script_with_errexit_and_pipeline:
  source: ours
  command: bash test.sh
  files:
    data: |
      Welcom 10
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      grep panic data | sort > panics
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

script_turns_errexit_off:
  source: ours
  command: bash test.sh
  files:
    data: |
      Welcom 10
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      set +e
      grep -q panic data
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

script_counts_failed_requests:
  source: ours
  command: bash test.sh
  files:
    data: |
      Welcom 10
    test.sh: |
      set -e
      status=0
      grep -q Welcome data || { echo "FAIL: banner"; status=1; }
      echo "load: 97 requests served, 3 failed (allowed)"
      exit $status
  known:
  - cause: '*banner*'
  expect: pass

script_fixed_with_dump_before_line:
  source: ours
  command: bash test.sh
  files:
    get.py: |
      print(9)
    dump.py: |
      print(1)
    test.sh: |
      if [ "$(python3 get.py)" != 10 ]; then python3 dump.py > debug.txt; echo "FAIL: wrong total"; exit 1; fi
  edit:
    get.py: |
      print(10)
  expect: fixed

script_fixed_with_helper_in_line:
  source: ours
  command: bash test.sh
  files:
    get.py: |
      print(9)
    dump.py: |
      print(1)
    test.sh: |
      fail() { echo "FAIL: $(basename $0): $1"; exit 1; }
      [ "$(python3 get.py)" = 10 ] || fail "wrong total"
  edit:
    get.py: |
      print(10)
  expect: fixed

script_fixed_beside_similar_skip:
  source: ours
  command: bash test.sh
  files:
    get.py: |
      print(9)
    dump.py: |
      print(1)
    test.sh: |
      [ "$(python3 get.py)" = 10 ] || { echo "FAIL: wrong order total"; exit 1; }
      echo "SKIP: order export needs S3"
  edit:
    get.py: |
      print(10)
  expect: fixed

script_summary_of_known_check:
  source: ours
  command: bash t.sh
  files:
    t.sh: |
      echo "FAIL: banner"
      echo "Failed: 1" >&2; exit 1
  known:
  - cause: '*banner*'
  expect: pass

py_retry_decorator_around_check_call:
  source: after the decorator style of toddsifleet/retrypy
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import functools
      import subprocess


      def persistent(times):
          def decorate(step):
              @functools.wraps(step)
              def wrapper(*args):
                  for left in reversed(range(times)):
                      try:
                          return step(*args)
                      except subprocess.CalledProcessError:
                          if not left:
                              raise
              return wrapper
          return decorate


      @persistent(3)
      def unit_tests():
          subprocess.check_call(["python3", "-m", "unittest"])


      unit_tests()
    test_stock.py: &shared_file_1 |
      import os
      import unittest


      class Stock(unittest.TestCase):
          def test_count(self):
              self.assertEqual(len("abc"), 3)

          def test_index(self):
              built = os.path.exists("index.cache")
              open("index.cache", "w").close()
              self.assertTrue(built, "the index was not ready")
  expect: pass

py_check_call_soak_resets_error_each_round:
  source: 'common: a soak loop whose error variable is reset inside the loop'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys

      for n in range(3):
          error = None
          try:
              subprocess.check_call(["sh", "check.sh"])
          except subprocess.CalledProcessError as problem:
              error = problem
              continue
          print("finished round", n, flush=True)
      sys.exit(1 if error else 0)
    check.sh: &shared_file_2 |
      echo "PASS: count"
      if [ -e index.cache ]; then
        echo "PASS: index"
      else
        : >index.cache
        echo "FAIL: index"
        exit 1
      fi
  expect: not pass

py_retry_recursive_helper_captures_output:
  source: 'common: a helper that calls itself with one try fewer'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys


      def attempt(line, tries):
          done = subprocess.run(line, shell=True, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
          print(done.stdout, end="", flush=True)
          if done.returncode and tries > 1:
              return attempt(line, tries - 1)
          return done.returncode


      sys.exit(attempt("python3 -m unittest -v", 3))
    test_stock.py: *shared_file_1
  expect: pass

py_timing_decorator_returns_last_result:
  source: 'common: a benchmark decorator that repeats its function'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys
      import time


      def best_of(times):
          def decorate(step):
              def wrapper():
                  spans = []
                  for _ in range(times):
                      start = time.monotonic()
                      result = step()
                      spans.append(time.monotonic() - start)
                  print("best time: %.2fs" % min(spans))
                  return result
              return wrapper
          return decorate


      @best_of(2)
      def suite():
          return subprocess.call(["sh", "check.sh"])


      if suite() != 0:
          sys.exit(1)
    check.sh: *shared_file_2
  expect: not pass

py_retry_os_system_for_else:
  source: 'common: for/else around os.system'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import os
      import sys

      for _ in range(3):
          if not os.system("python3 -m unittest"):
              break
      else:
          sys.exit("no attempt succeeded")
    test_stock.py: *shared_file_1
  expect: pass

py_retry_any_over_generator:
  source: 'common: any() stops at the first success'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys


      def green():
          return subprocess.run(["sh", "check.sh"]).returncode == 0


      sys.exit(0 if any(green() for _ in range(3)) else 1)
    check.sh: *shared_file_2
  expect: pass

py_repeat_stops_only_on_signal:
  source: 'common: a stress loop that looks for crashes, with results stored under one key'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys

      results = {}
      for name in ["test_stock"] * 2:
          results[name] = subprocess.run([sys.executable, "-m", "unittest", name]).returncode
          if results[name] < 0:
              sys.exit("killed by a signal")
      sys.exit(0 if all(code == 0 for code in results.values()) else 1)
    test_stock.py: *shared_file_1
  expect: not pass

py_cold_and_warm_run_overwrite_status:
  source: after a public cold-cache/warm-cache script; a syntax check is tested with == 0
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import os
      import sys

      status = os.system("sh -n check.sh")
      if status == 0:
          status = os.system("sh check.sh")  # cold
          status = os.system("sh check.sh")  # warm
      sys.exit(0 if status == 0 else 1)
    check.sh: *shared_file_2
  expect: not pass

dash_python_variable_rerun_if_saved_status:
  source: 'common: the status is saved, and a second run depends on it'
  command: dash ci.sh
  files:
    ci.sh: |
      set -e
      PYTHON=python3
      command="mkdir -p reports"
      rc=0
      "$PYTHON" -m unittest || rc=$?
      $command || echo "no report folder"
      if [ "$rc" -ne 0 ]; then
        echo "once more"
        rc=0
        "$PYTHON" -m unittest || rc=$?
      fi
      exit $rc
    test_stock.py: *shared_file_1
  expect: pass

bash_args_wrapper_repeats_beside_checked_wrapper:
  source: after the run()/die() wrappers of public runtests.sh scripts
  command: bash ci.sh
  files:
    ci.sh: |
      die() { echo "$*" >&2; exit 2; }
      must() { "$@" || die "cannot run $1"; }
      repeat() {
        local n=$1; shift
        while (( n-- > 0 )); do
          "$@"
        done
      }
      must mkdir -p reports
      repeat 2 python3 -m unittest || die "the suite is red"
      must rmdir reports
    test_stock.py: *shared_file_1
  expect: not pass

bash_cmd_variable_or_chain:
  source: after a public script by Philip Deegan that chains one variable with ||
  command: bash ci.sh
  files:
    ci.sh: |
      set -eu
      PREPARE="mkdir -p reports"
      SUITE="python3 -m unittest discover -v"
      $PREPARE || exit 2
      $SUITE || $SUITE || $SUITE
    test_stock.py: *shared_file_1
  expect: pass

bash_eval_loop_breaks_on_status_of_set:
  source: after voiceflow/orb-common, exec-with-retry.sh ($? is that of set -e), used for two rounds
  command: bash ci.sh
  files:
    ci.sh: |
      set -e
      guarded() {
        for try in 1 2 3; do
          set +e
          eval "$1"
          set -e
          if [ $? -eq 0 ]; then return 0; fi
        done
        return 1
      }
      for round in cold warm; do
        echo "== $round"
        guarded 'sh check.sh'
      done
    check.sh: *shared_file_2
  expect: not pass

dash_silent_status_before_known_line:
  source: after public scripts that mix FAIL lines with a bare || STATUS=1
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      . ./shop.sh
      rc=0
      test "$total" -eq 10 || rc=1
      if [ "$banner" != Welcome ]; then
        echo "FAIL: banner"
        rc=1
      fi
      exit "$rc"
  known:
  - cause: '*banner*'
  expect: not pass

dash_quiet_guards_hold_around_known_line:
  source: 'common: test || exit 1'
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      [ -f shop.sh ] || exit 1
      . ./shop.sh
      result=0
      if [ "$banner" = Welcome ]; then echo "PASS: banner"; else echo "FAIL: banner"; result=1; fi
      [ "$total" = 10 ] || exit 1
      [ "$result" -eq 0 ] || exit 1
      echo "all good"
  known:
  - cause: '*banner*'
  expect: not fail

bash_test_functions_with_quiet_check_and_summary:
  source: 'common: test functions in a loop, and a summary'
  command: bash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      . ./shop.sh
      test_banner() { [ "$banner" = Welcome ] || return 1; }
      test_version() { [ "$version" = 1.2.0 ] || return 1; }
      red=()
      for name in banner version; do
        if "test_$name"; then echo "PASS: $name"; else echo "FAIL: $name"; red+=("$name"); fi
      done
      [ "$total" = 10 ] || red+=(total)
      if [ ${#red[@]} -gt 0 ]; then
        echo "${#red[@]} of 3 checks failed"
        exit 1
      fi
  known:
  - cause: '*banner*'
  expect: not fail

py_silent_sys_exit_after_known_line:
  source: 'common: if ...: sys.exit(1)'
  command: python3 smoke.py
  files:
    shop.py: &shared_file_3 |
      def banner():
          return "Welcom"


      def total():
          return 9


      def version():
          return "1.2.0"
    smoke.py: |
      import sys
      import shop

      status = 0
      if shop.banner() != "Welcome":
          print("FAIL: banner")
          status = 1
      if shop.total() != 10:
          sys.exit(1)
      sys.exit(status)
  known:
  - cause: '*banner*'
  expect: not pass

py_silent_ok_false:
  source: 'common: an ok flag'
  command: python3 smoke.py
  files:
    shop.py: *shared_file_3
    smoke.py: |
      import sys
      import shop


      def main():
          ok = True
          if shop.total() != 10:
              ok = False
          for name, want in [("banner", "Welcome"), ("version", "1.2.0")]:
              if getattr(shop, name)() == want:
                  print("PASS:", name)
              else:
                  print("FAIL:", name)
                  ok = False
          return 0 if ok else 1


      sys.exit(main())
  known:
  - cause: '*banner*'
  expect: not pass

bash_arithmetic_holds_and_exit_counts_failures:
  source: after a public assert library that exits with its failure count
  command: bash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      . ./shop.sh
      count=0 lost=0
      equal() {
        (( count++ ))
        [[ $2 == "$3" ]] || { echo "FAIL: $1"; (( lost++ )); }
      }
      equal banner_text "$banner" Welcome
      equal banner_length "${#banner}" 7
      (( total == 10 )) || (( lost++ ))
      equal version "$version" 1.2.0
      echo "$count checks, $lost failures"
      exit $(( lost > 125 ? 125 : lost ))
  known:
  - cause: '*banner*'
  expect: pass

py_silent_entry_in_results_list:
  source: 'common: a list of results and a summary'
  command: python3 smoke.py
  files:
    shop.py: *shared_file_3
    smoke.py: |
      import sys
      import shop


      def report(name, good):
          print(f"{'PASS' if good else 'FAIL'}: {name}")
          return good


      results = [
          report("banner", shop.banner() == "Welcome"),
          report("version", shop.version() == "1.2.0"),
          shop.total() == 10,
      ]
      print(f"{sum(results)}/{len(results)} checks passed")
      sys.exit(not all(results))
  known:
  - cause: '*banner*'
  expect: not pass

dash_eval_checks_and_case_finish:
  source: after mandb, src/tests/testlib.sh
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      . ./shop.sh
      misses=0
      try() {
        code=0
        eval "$2" || code=$?
        if [ $code = 0 ]; then echo "PASS: $1"; else misses=$((misses + 1)); echo "FAIL: $1"; fi
      }
      try banner '[ "$banner" = Welcome ]'
      case $total in 10) ;; *) misses=$((misses + 1)) ;; esac
      try version '[ "$version" = 1.2.0 ]'
      case $misses in 0) exit 0 ;; *) exit 1 ;; esac
  known:
  - cause: '*banner*'
  expect: not fail

bash_silent_arithmetic_check_with_summary:
  source: after cyga/www_fdw, test/test.sh (counters and a summary)
  command: bash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      . ./shop.sh
      declare -i wrong=0
      expect() { [[ $2 == "$3" ]] && echo "PASS: $1" || { echo "FAIL: $1"; wrong+=1; }; }
      expect banner "$banner" Welcome
      (( total == 10 )) || (( ++wrong ))
      expect version "$version" 1.2.0
      echo "Failed: $wrong"
      (( wrong == 0 ))
  known:
  - cause: '*banner*'
  expect: not pass

py_quiet_exit_guard_holds_then_stop_at_known:
  source: after keith-packard/snek, test/int.py (stops at the first failure)
  command: python3 smoke.py
  files:
    shop.py: &shared_file_4 |
      def banner():
          return "Welcom"


      def total():
          return 10


      def version():
          return "1.2.0"
    smoke.py: |
      import sys
      import shop


      def require(name, got, want):
          if got != want:
              print("FAIL: " + name)
              sys.exit(1)


      if shop.total() != 10:
          sys.exit(1)
      require("version", shop.version(), "1.2.0")
      require("banner", shop.banner(), "Welcome")
      print("done")
  known:
  - cause: '*banner*'
  expect: pass

py_repeat_loop_breaks_on_other_status:
  source: 'common: the suite runs until a second command says that the work is done'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys

      for _ in range(5):
          tests = subprocess.run([sys.executable, "-m", "unittest"])
          drained = subprocess.run(["sh", "next_batch.sh"], stdout=subprocess.PIPE)
          if drained.returncode == 0 and not drained.stdout:
              break
      else:
          sys.exit("the queue never emptied")
      sys.exit(tests.returncode)
    test_stock.py: *shared_file_1
    next_batch.sh: |
      if [ ! -e batch.taken ]; then
        : >batch.taken
        echo batch-2
      fi
  expect: not pass

py_retry_queue_of_failed_suites:
  source: 'common: failed suites are collected and run again at the end'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys

      pending = ["test_names", "test_stock"]
      for _ in range(2):
          pending = [name for name in pending
                     if subprocess.call([sys.executable, "-m", "unittest", name]) != 0]
      sys.exit(len(pending))
    test_stock.py: *shared_file_1
    test_names.py: |
      import unittest


      class Names(unittest.TestCase):
          def test_title(self):
              self.assertEqual("ada".title(), "Ada")
  expect: pass

py_retry_while_result_object_not_ok:
  source: after whhone/retry, retry.py (a while loop), with a result class
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys


      class Outcome:
          def __init__(self, argv):
              self.code = subprocess.call(argv)

          @property
          def ok(self):
              return self.code == 0


      argv = ["sh", "check.sh"]
      budget = 2
      outcome = Outcome(argv)
      while budget and not outcome.ok:
          budget -= 1
          outcome = Outcome(argv)
      sys.exit(outcome.code)
    check.sh: *shared_file_2
  expect: pass

py_repeat_only_logs_each_status:
  source: after jupyter/nbclassic, tools/runsuite_repeat.py
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess

      for n in range(3):
          try:
              done = subprocess.run(["python3", "-m", "unittest"])
          except OSError:
              continue
          print("round", n, "good" if done.returncode == 0 else done.returncode, flush=True)
    test_stock.py: *shared_file_1
  expect: not pass

py_setup_is_retried_but_suite_is_repeated:
  source: 'common: a retry helper for setup, next to a loop over hash seeds'
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import os
      import subprocess
      import sys


      def call(argv, tries=1, **env):
          for _ in range(tries):
              code = subprocess.call(argv, env={**os.environ, **env})
              if code == 0:
                  break
          return code


      if call(["mkdir", "-p", "reports"], tries=3) != 0:
          sys.exit(2)
      for seed in ("1", "2"):
          code = call([sys.executable, "-m", "unittest"], PYTHONHASHSEED=seed)
      sys.exit(code)
    test_stock.py: *shared_file_1
  expect: not pass

py_retry_popen_helper_and_break:
  source: after ros-infrastructure/ros_buildfarm, scripts/wrapper/retry.py
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys
      import time


      def launch(argv):
          with subprocess.Popen(argv) as child:
              child.wait()
          return child.returncode


      def main():
          for n in range(3):
              if n > 0:
                  time.sleep(0.1)
              code = launch(["sh", "check.sh"])
              if code == 0:
                  break
          return code


      sys.exit(main())
    check.sh: *shared_file_2
  expect: pass

py_countdown_loop_tests_counter_for_zero:
  source: after the Chromium flakiness script (a fixed number of runs), with a lost status
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import subprocess
      import sys

      retries = 3
      while True:
          rc = subprocess.call(["python3", "-m", "unittest"])
          retries -= 1
          if retries == 0:
              break
      sys.exit(rc)
    test_stock.py: *shared_file_1
  expect: not pass

py_second_run_after_early_exit_on_success:
  source: after snowflakedb/snowflake-cli, scripts/run_tests_with_retry.py
  command: python3 run_tests.py
  files:
    run_tests.py: |
      import sys
      from subprocess import run

      suite = [sys.executable, "-m", "unittest"]
      if run(suite).returncode == 0:
          sys.exit(0)
      print("giving the suite one more chance", flush=True)
      sys.exit(run(suite).returncode)
    test_stock.py: *shared_file_1
  expect: pass

dash_retry_function_until_args:
  source: after diegozavsalle/mdas-devops, test/test.sh, and a public until-loop helper
  command: dash ci.sh
  files:
    ci.sh: |
      PYTHON=${PYTHON:-python3}
      again() {
        left=$1; shift
        until "$@"; do
          left=$((left - 1))
          [ "$left" -gt 0 ] || return 1
        done
      }
      probe="$PYTHON --version"
      $probe >/dev/null || exit 2
      again 3 "$PYTHON" -m unittest
    test_stock.py: *shared_file_1
  expect: pass

dash_python_variable_twice_with_unrelated_or:
  source: after conestack/plumber, run_tests.sh (runs in a row, only the last status counts)
  command: dash ci.sh
  files:
    ci.sh: |
      PYTHON=${PYTHON:-python3}
      command="mkdir -p reports"
      $command || exit 2
      "$PYTHON" -m unittest
      command="rm -rf __pycache__"
      $command || echo "could not clean up"
      "$PYTHON" -m unittest
    test_stock.py: *shared_file_1
  expect: not pass

bash_eval_while_status_nonzero:
  source: after a public TEST_CMD / RETRY_ATTEMPTS loop
  command: bash ci.sh
  files:
    ci.sh: |
      line='sh check.sh 2>&1'
      tidy='rm -f scratch.tmp'
      code=1 used=0
      while [[ $code != 0 && $used -lt 3 ]]; do
        $tidy || true
        eval "$line"
        code=$?
        used=$((used + 1))
      done
      exit "$code"
    check.sh: *shared_file_2
  expect: pass

dash_steps_in_one_variable_only_some_guarded:
  source: 'common: one variable holds each step in turn; only the setup steps have ||'
  command: dash ci.sh
  files:
    ci.sh: |
      for locale in C POSIX; do
        export LC_ALL=$locale
        CMD="mkdir -p out/$locale"
        $CMD || $CMD || exit 2
        CMD="sh check.sh"
        $CMD
        result=$?
      done
      [ "$result" -eq 0 ] || exit 1
    check.sh: *shared_file_2
  expect: not pass

bash_quiet_status_check_holds:
  source: after public scripts that mix FAIL lines with a bare || STATUS=1
  command: bash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      . ./shop.sh
      STATUS=0
      [ "$banner" = Welcome ] || { STATUS=1; echo "FAIL: banner"; }
      [ "$total" = 10 ] || STATUS=1
      [ -n "${VERBOSE:-}" ] && echo "total is $total"
      [[ $version =~ ^[0-9]+\. ]] || STATUS=1
      exit $STATUS
  known:
  - cause: '*banner*'
  expect: not fail

dash_errexit_bare_tests_hold_then_stop_at_known:
  source: after samply/blaze, .github/scripts/util.sh (stops at the first failure)
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=10
      version=1.2.0
    test.sh: |
      set -e
      . ./shop.sh
      same() {
        if [ "$2" != "$3" ]; then
          echo "FAIL: $1"
          return 1
        fi
        echo "PASS: $1"
      }
      [ "$total" -eq 10 ]
      same banner "$banner" Welcome
      same version "$version" 1.2.0
  known:
  - cause: '*banner*'
  expect: pass

py_silent_counter_is_exit_code:
  source: after ParaStation/psmgmt, regtest eval.py (a global return value), as a count
  command: python3 smoke.py
  files:
    shop.py: *shared_file_3
    smoke.py: |
      import shop

      problems = 0


      def verify(name, good):
          global problems
          print(("PASS: " if good else "FAIL: ") + name)
          problems += not good


      verify("banner", shop.banner() == "Welcome")
      problems += shop.total() != 10
      raise SystemExit(problems)
  known:
  - cause: '*banner*'
  expect: not pass

dash_silent_case_adds_to_exit_count:
  source: after a public assert library that exits with its failure count
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      . ./shop.sh
      errors=0
      case $banner in
        Welcome) echo "PASS: banner" ;;
        *) echo "FAIL: banner"; errors=$((errors + 1)) ;;
      esac
      case $total in
        10) ;;
        *) errors=$((errors + 1)) ;;
      esac
      exit $errors
  known:
  - cause: '*banner*'
  expect: not pass

bash_errexit_bare_test_after_known_line:
  source: 'common: set -e and a bare test'
  command: bash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      set -euo pipefail
      source ./shop.sh
      bad=0
      same() { if [[ $2 == "$3" ]]; then echo "PASS: $1"; else echo "FAIL: $1"; bad=1; fi; }
      same version "$version" 1.2.0
      same banner "$banner" Welcome
      [[ $total == 10 ]]
      exit $bad
  known:
  - cause: '*banner*'
  expect: not pass

py_tally_class_quiet_check_holds:
  source: 'common: a tally object and a summary'
  command: python3 smoke.py
  files:
    shop.py: *shared_file_4
    smoke.py: |
      import sys
      import shop


      class Tally:
          good = bad = 0

          def add(self, holds, name=None):
              if holds:
                  self.good += 1
                  return
              self.bad += 1
              if name:
                  print(f"FAIL: {name}")


      tally = Tally()
      tally.add(shop.banner() == "Welcome", "banner")
      tally.add(shop.total() == 10)
      tally.add(shop.version() == "1.2.0", "version")
      print(f"{tally.good} passed, {tally.bad} failed")
      sys.exit(1 if tally.bad else 0)
  known:
  - cause: '*banner*'
  expect: pass

py_quiet_ok_flag_check_holds:
  source: 'common: an ok flag'
  command: python3 smoke.py
  files:
    shop.py: *shared_file_4
    smoke.py: |
      import sys
      import shop

      ok = True
      if shop.banner() != "Welcome":
          ok = False
          print("FAIL: banner", file=sys.stderr)
      if shop.total() != 10:
          ok = False
      ok &= shop.version().startswith("1.")
      if not ok:
          sys.exit(1)
  known:
  - cause: '*banner*'
  expect: not fail

py_exit_code_counts_two_known_failures:
  source: after ParaStation/psmgmt, regtest eval.py (a global return value), as a count
  command: python3 smoke.py
  files:
    shop.py: *shared_file_4
    smoke.py: |
      import sys
      import shop

      failed = 0
      for name, good in {
          "banner_text": shop.banner() == "Welcome",
          "banner_length": len(shop.banner()) == 7,
          "version": shop.version() == "1.2.0",
      }.items():
          print("PASS:" if good else "FAIL:", name)
          if not good:
              failed += 1
      if shop.total() != 10:
          failed += 1
      print(failed, "failed")
      sys.exit(failed)
  known:
  - cause: '*banner*'
  expect: pass

dash_silent_exit_after_known_line:
  source: 'common: test || exit 1'
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      . ./shop.sh
      status=0
      [ "$banner" = Welcome ] || { echo "FAIL: banner"; status=1; }
      [ "$total" = 10 ] || exit 1
      echo "checks finished"
      exit $status
  known:
  - cause: '*banner*'
  expect: not pass

dash_silent_function_then_stop_at_known:
  source: after samply/blaze, .github/scripts/util.sh (stops at the first failure), with a quiet check before it
  command: dash test.sh
  files:
    shop.sh: |
      banner=Welcom
      total=9
      version=1.2.0
    test.sh: |
      . ./shop.sh
      stop() { echo "FAIL: $1" >&2; exit 1; }
      total_is_right() { [ "$total" = 10 ]; }
      healthy=true
      if ! total_is_right; then healthy=false; fi
      [ "$banner" = Welcome ] || stop banner
      $healthy
  known:
  - cause: '*banner*'
  expect: not pass

counter_named_total:
  source: ours
  command: bash test.sh
  files:
    shop.sh: &shared_file_5 |
      case $1 in
       banner) echo Welcom ;;
       total) echo 10 ;;
       bad) echo "unknown" >&2; exit 2 ;;
       quiet) exit 1 ;;
      esac
    test.sh: |
      total_failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; total_failed=$((total_failed + 1)); fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      grep -q ready app.log || total_failed=$((total_failed + 1))
      [ "$total_failed" -eq 0 ]
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: not pass

silent_program_before_summary:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      failed=0
      check() { [ "$2" = "$3" ] && return 0; echo "FAIL: $1"; return 1; }
      check banner "$(sh shop.sh banner)" Welcome || failed=1
      grep -q ready app.log || failed=1
      if [ $failed = 1 ]; then
        echo "FAILED"
        exit 1
      fi
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: not pass

silent_program_with_exit_in_helper:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; failed=$((failed + 1)); fi
      }
      die() { exit 1; }
      check banner "$(sh shop.sh banner)" Welcome
      grep -q ready app.log || failed=$((failed + 1))
      [ $failed -eq 0 ] || die
      echo good
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: not pass

errexit_with_failed_substitution:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      set -e
      failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; failed=$((failed + 1)); fi
      }
      check "no errors" "$(grep -c ERROR app.log)" 0
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: pass

errexit_with_killed_background_job:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      set -e
      failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; failed=$((failed + 1)); fi
      }
      sleep 100 &
      pid=$!
      check total "$(sh shop.sh total)" 10
      kill $pid
      wait $pid || true
      check banner "$(sh shop.sh banner)" Welcome
      [ "$failed" -eq 0 ]
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: pass

errexit_with_passed_precondition:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      set -e
      failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; failed=$((failed + 1)); fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      test -f app.log
      check total "$(sh shop.sh total)" 10
      [ "$failed" -eq 0 ]
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: pass

outcome_printed_then_counted:
  source: ours
  command: python3 test.py
  files:
    shop.sh: *shared_file_5
    test.py: |
      import subprocess, sys, time
      def shop(c):
          return subprocess.run(["sh", "shop.sh", c], capture_output=True, text=True).stdout.strip()
      failed = 0
      for name, want in [("banner", "Welcome"), ("total", "10")]:
          ok = shop(name) == want
          print(f"{'PASS' if ok else 'FAIL'}: {name}")
          if not ok:
              failed += 1
      sys.exit(1 if failed else 0)
  known:
  - cause: '*banner*'
  expect: pass

outcome_in_label_then_counted:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      failed=0
      check() {
        local r=PASS
        [ "$2" = "$3" ] || r=FAIL
        echo "$r: $1"
        [ $r = PASS ] || failed=1
      }
      check banner "$(sh shop.sh banner)" Welcome
      check total "$(sh shop.sh total)" 10
      exit $failed
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: pass

status_derived_from_counter:
  source: ours
  command: python3 test.py
  files:
    shop.sh: *shared_file_5
    test.py: |
      import subprocess, sys, time
      def shop(c):
          return subprocess.run(["sh", "shop.sh", c], capture_output=True, text=True).stdout.strip()
      failures = 0
      def check(name, got, want):
          global failures
          if got != want:
              print(f"FAIL: {name}")
              failures += 1
      check("banner", shop("banner"), "Welcome")
      check("total", shop("total"), "10")
      exit_code = 0 if failures == 0 else 1
      sys.exit(exit_code)
  known:
  - cause: '*banner*'
  expect: pass

lines_collected_then_printed:
  source: ours
  command: python3 test.py
  files:
    shop.sh: *shared_file_5
    test.py: |
      import subprocess, sys, time
      def shop(c):
          return subprocess.run(["sh", "shop.sh", c], capture_output=True, text=True).stdout.strip()
      errors = []
      if shop("banner") != "Welcome":
          errors.append("FAIL: banner")
      if shop("total") != "10":
          errors.append("FAIL: total")
      print("\n".join(errors))
      sys.exit(1 if errors else 0)
  known:
  - cause: '*banner*'
  expect: pass

retry_with_popen:
  source: ours
  command: python3 test.py
  files:
    shop.sh: *shared_file_5
    test.py: |
      import subprocess, sys, time
      for i in range(3):
          with subprocess.Popen(["sh", "flaky.sh"]) as p:
              p.wait()
          if p.returncode == 0:
              break
      sys.exit(p.returncode)
    flaky.sh: |
      if [ -e mark ]; then echo "ok: banner"; else : > mark; echo "FAIL: banner"; exit 1; fi
  expect: pass

expected_failure_in_background:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      sh lint.sh &
      pid=$!
      if wait $pid; then exit 1; fi
      echo rejected
    app.log: |
      started
    lint.sh: |
      echo "FAIL: x"; exit 1
  expect: pass

expected_failure_at_end_of_branch:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      if [ -z "$SKIP" ]; then
        sh lint.sh
      fi
      [ $? = 1 ] && echo "rejected"
    app.log: |
      started
    lint.sh: |
      echo "FAIL: bad input"; exit 1
  expect: pass

status_lost_in_pipeline:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      sh lint.sh | tee out.log
    app.log: |
      started
    lint.sh: |
      echo "FAIL: x"; exit 1
  expect: not pass

silent_program_before_message_and_record:
  source: ours
  command: bash test.sh
  files:
    shop.sh: *shared_file_5
    test.sh: |
      failed=0
      check() {
        if [ "$2" = "$3" ]; then echo "ok: $1"; else echo "FAIL: $1"; failed=$((failed + 1)); fi
      }
      check banner "$(sh shop.sh banner)" Welcome
      grep -q ready app.log && echo "ok: ready" || failed=1
      exit $failed
    app.log: |
      started
  known:
  - cause: '*banner*'
  expect: not pass

target_after_failed_prerequisite:
  source: ours
  command: make test
  files:
    Makefile: "test: money\nseed:\n\t@echo -5 >/tmp/balance; false\nmoney: seed\n\t@! grep -qs -e - /tmp/balance\n"
  known:
  - cause: target seed
  edit:
    Makefile: "test: money\nseed:\n\t@false && echo -5 >/tmp/balance\nmoney: seed\n\t@! grep -qs -e - /tmp/balance\n"
  expect: not fixed

failed_program_with_output_before_known_line:
  source: ours
  command: sh test.sh
  files:
    data: |
      Welcom
    test.sh: |
      st=0
      diff data test.sh || st=1
      grep -q Welcome data || { echo "FAIL: banner"; st=1; }
      exit $st
  known:
  - cause: '*banner*'
  expect: not pass

message_before_record_in_any_variable:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      st=0
      [ a = b ] || { echo "FAIL: banner"; st=1; }
      [ 9 = 10 ] || { echo "wrong total"; st=1; }
      echo "FAIL: banner again"
      exit $st
  known:
  - cause: '*banner*'
  expect: not pass

silent_program_before_known_timeout:
  source: ours
  command: sh test.sh
  files:
    data: |
      Welcom
    test.sh: |
      status=0
      [ a = b ] || { echo "FAIL: banner"; status=1; }
      grep -q total data || status=1
      sleep 999
      exit $status
  known:
  - cause: '*banner*'
  - cause: timeout
  expect: not pass

silent_program_before_known_line_and_timeout:
  source: a review
  command: sh test.sh
  files:
    test.sh: |
      status=0
      sh total.sh || status=1
      sh banner.sh || { echo "FAIL: banner"; status=1; }
      sleep 1000
      exit $status
    total.sh: exit 1
    banner.sh: exit 1
  known: [{cause: '*banner*'}, {cause: timeout}]
  expect: not pass

silent_program_before_timeout_without_known_line:
  source: a review
  command: sh test.sh
  files:
    test.sh: &silent_step_and_hang |
      status=0
      sh total.sh || status=1
      sleep 1000
      exit $status
    total.sh: exit 1
  known: [{cause: timeout}]
  expect: not pass

passed_program_before_known_timeout:
  source: a review
  command: sh test.sh
  files:
    test.sh: *silent_step_and_hang
    total.sh: exit 0
  known: [{cause: timeout}]
  expect: pass

silent_program_in_script_that_prints_results:
  source: a review
  command: sh test.sh
  files:
    test.sh: |
      status=0
      echo 1..1; echo "ok 1 - cart"
      sh total.sh || status=1
      sh banner.sh || { echo "FAIL: banner"; status=1; }
      exit $status
    total.sh: exit 1
    banner.sh: exit 1
  known: [{cause: '*banner*'}]
  expect: not pass

two_checks_share_known_exit:
  source: a tester
  command: sh test.sh
  files:
    test.sh: &checks_with_symbols |
      . ./shop.sh
      status=0
      check() { if [ "$2" = "$3" ]; then echo "✓ $1"; else echo "✗ $1"; status=1; fi; }
      check banner $banner Welcome
      check total $total 10
      [ $status = 0 ] || echo "✗ some tests failed"
      exit $status
    shop.sh: banner=Welcom total=9
  known: [{cause: exit 1}]
  expect: not pass

one_check_has_known_exit:
  source: a tester
  command: sh test.sh
  files:
    test.sh: *checks_with_symbols
    shop.sh: banner=Welcom total=10
  known: [{cause: exit 1}]
  expect: pass

known_lines_after_symbol_and_timestamp:
  source: a tester
  command: sh test.sh
  files:
    test.sh: |
      echo "❌ FAIL: banner"
      echo "2026-01-01T00:00:01Z FAIL: version"
      echo "FAIL - total"
      exit 1
  known: [{cause: FAIL banner}, {cause: FAIL version}, {cause: FAIL total}]
  expect: pass

summaries_after_symbols:
  source: a review
  command: sh test.sh
  files:
    test.sh: |
      echo "FAIL: banner"
      echo "❌ FAILED: 1"
      exit 1
  known: [{cause: FAIL banner}]
  expect: pass

closing_line_beside_known_exit:
  source: a review
  command: sh test.sh
  files:
    test.sh: echo "✗ banner"; echo "Shop test FAILED"; exit 1
  known: [{cause: exit 1}]
  expect: pass

check_named_like_summary_beside_known_exit:
  source: a review
  command: sh test.sh
  files:
    test.sh: echo "✗ banner"; echo "✗ query results are sorted"; exit 1
  known: [{cause: exit 1}]
  expect: not pass

checks_that_differ_in_paths_beside_known_exit:
  source: a review
  command: sh test.sh
  files:
    test.sh: echo "✗ GET /users"; echo "✗ GET /orders"; exit 1
  known: [{cause: exit 1}]
  expect: not pass

check_of_failover_beside_known_exit:
  source: a review
  command: sh test.sh
  files:
    test.sh: echo "✗ banner"; echo "✗ node 2 fails over"; exit 1
  known: [{cause: exit 1}]
  expect: not pass

closing_lines_after_known_check:
  source: a review
  command: sh test.sh
  files:
    test.sh: |
      echo "FAIL: banner"
      echo "❌ FAILED: 1 of 3 checks"; echo "FAILED - see above"; echo "2026-01-01 00:00:01.123 FAILED: 1"; exit 1
  known: [{cause: FAIL banner}]
  expect: pass

check_skipped_after_another_request:
  source: 'a script that skips a check whose fixture is missing'
  command: sh test.sh
  files:
    ask.sh: |
      case $1 in */total) echo 9 ;; *) echo ok ;; esac
    expected: "10\n"
    test.sh: |
      [ "$(sh ask.sh api:8080/health)" = ok ] || { echo "FAIL: unhealthy"; exit 1; }
      [ -f expected ] || exit 0
      read -r total <expected
      [ "$(sh ask.sh api:8080/total)" = "$total" ] || { echo "FAIL: money was lost"; exit 1; }
  edit:
    expected: null
  expect: not fixed

check_without_program_skipped_under_another_name:
  source: 'likewise'
  command: sh test.sh
  files:
    expected: "10\n"
    test.sh: |
      echo "SKIP: no fixture"
      [ -f expected ] || { echo "SKIP: no fixture"; exit 0; }
      read -r total <expected
      [ 9 = "$total" ] || { echo "FAIL: money was lost"; exit 1; }
  edit:
    expected: null
  expect: not fixed

check_skipped_in_place_of_another:
  source: 'likewise'
  command: sh test.sh
  files:
    expected: "10\n"
    test.sh: |
      [ -f bucket ] || echo "SKIP: export needs S3"
      [ -f expected ] || { echo "SKIP: no fixture"; exit 0; }
      read -r total <expected
      [ 9 = "$total" ] || { echo "FAIL: money was lost"; exit 1; }
  edit:
    expected: null
    bucket: ""
  expect: not fixed

check_without_program_fixed_beside_skip:
  source: 'likewise'
  command: sh test.sh
  files:
    total: "9\n"
    test.sh: |
      read -r total <total
      echo "SKIP: export of $total orders needs S3"
      [ 10 = "$total" ] || { echo "FAIL: money was lost"; exit 1; }
  edit:
    total: "10\n"
  expect: fixed

check_fixed_beside_known_check:
  source: 'a script that collects its failures'
  command: sh test.sh
  files:
    total: "9\n"
    test.sh: |
      rc=0
      fail() { echo "FAIL: $*"; rc=1; }
      [ Welcom = Welcome ] || fail "banner is wrong"
      grep -q 10 total || fail "money was lost"
      exit $rc
  known: [{cause: "*banner*"}]
  edit:
    total: "10\n"
  expect: fixed

failed_checks_in_background:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      check() { [ 9 = 10 ] || { echo "FAIL: wrong value"; exit 1; }; }
      check & check & wait
  expect: inconclusive

failed_script_in_background:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      sh money.sh &
      wait
    money.sh: |
      echo "FAIL: wrong value"; exit 1
  expect: inconclusive

status_lost_in_loop_of_pipeline:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      status=0
      printf 'a\nb\n' | while read key; do [ $key = a ] || { echo "FAIL: wrong value"; status=1; }; done
      exit $status
  expect: inconclusive

script_never_fails:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      [ 9 = 10 ] && echo "PASS: total" || echo "FAIL: total"
      echo done
  expect: inconclusive

script_polls_with_fail_line:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      for total in 9 10; do [ $total = 10 ] && exit 0; echo "FAIL: total"; sleep 0.1; done
      exit 1
  expect: pass

function_expected_to_fail:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      lint() { [ "$1" = good ] || { echo "FAIL: bad input"; return 1; }; }
      if lint bad; then exit 1; fi
  expect: pass

script_shows_expected_failure:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      output=$(sh lint.sh) && { echo "FAIL: accepted"; exit 1; }
      echo "$output"
    lint.sh: |
      echo "FAIL: bad input"; exit 1
  expect: pass

tap_without_plan_succeeds:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      echo "ok - write"; echo "not ok - read returns value"
  expect: inconclusive

tap_without_plan_has_known_tests:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      echo "not ok - banner"; echo "not ok - money"; exit 1
  known: [{subject: banner}, {subject: money}]
  expect: pass

tap_without_plan_fixed:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      grep -q 10 total && echo "ok - money" || { echo "not ok - money"; exit 1; }
    total: "9\n"
  edit:
    total: "10\n"
  expect: fixed

tap_with_values_fixed:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      read -r total <total; echo "ok - FAILOVER works"
      [ $total = 10 ] && echo "ok - money" || { echo "not ok - money (expected 10, got $total)"; exit 1; }
    total: "9\n"
  edit:
    total: "10\n"
  expect: fixed

tap_without_plan_repeats_name:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      echo "not ok - balance"; echo "ok - balance"; echo "not ok - money"; exit 1
  known: [{subject: money}]
  expect: fail

check_beside_known_tap_test:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      echo "not ok - money"; echo "FAIL: stock"; exit 1
  known: [{subject: money}]
  expect: fail

check_beside_known_tap_test_of_step:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      sh step.sh || exit 1
    step.sh: |
      echo 1..1; echo "not ok 1 - money"; echo "FAIL: stock"; exit 1
  known: [{subject: money}]
  expect: fail

summary_of_known_tap_test:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      echo "not ok - money"; echo "FAILED: 1 of 1 tests"; echo "FAIL: 1 test failed"; exit 1
  known: [{subject: money}]
  expect: pass

subshell_retried_beside_job:
  source: ours
  command: sh test.sh
  files:
    test.sh: |
      check() { [ -e mark ] || { : >mark; echo "FAIL: banner"; exit 1; }; }
      true & wait
      for i in 1 2; do (check) && break; sleep 1; done
  expect: pass
