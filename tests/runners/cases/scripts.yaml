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
    Makefile: "check: banner total\n\t@echo done\nbanner:\n\t@grep -q Welcome data\ntotal: banner\n\t@grep -q 10 data\n"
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
