#!/usr/bin/env bash
# Tests the scripts through which `./dev test` runs the other tests.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

fail() {
  echo "$*"
  exit 1
}

if command -v dpkg-query >/dev/null; then
  "$here/restricted_path" bare
  "$here/restricted_path" declared gcc clang git
  for program in bash sed awk; do
    [[ -x bare/$program ]] || fail "$program of a required package is not on the restricted PATH"
  done
  for program in git cc ld; do  # a package's own program, an alternative, a dependency's program
    [[ ! -e bare/$program ]] || fail "$program is on the restricted PATH without being declared"
    [[ -x declared/$program ]] || fail "$program is not on the restricted PATH of its package"
  done
  [[ $(readlink declared/cc) == */gcc ]] || fail "cc is not the alternative with the highest priority"
fi

# The check of the toolchain compares versions as numbers, and rejects a program that prints none.
mkdir versions
for case in '16.2.0 4.4.4 0' '100.1.0 4.10.0 0' '15.3.0 4.4.4 1' '16.1.0 4.3.4 1' 'unknown 4.4.0 1'; do
  read -r gcc cmake expected <<<"$case"
  printf '#!/bin/sh\necho "g++ (Debian 17.0-1) %s"\n' "$gcc" | sed 's/(.*) unknown//' >versions/g++
  printf '#!/bin/sh\necho cmake version %s\n' "$cmake" >versions/cmake
  chmod +x versions/*
  code=0
  PATH=$work/versions:$PATH "$here/../.github/actions/setup-ordeal/toolchain.sh" check 2>/dev/null || code=$?
  ((code == expected)) || fail "the check of g++ $gcc and cmake $cmake ends with $code"
done

cat >CTestTestfile.cmake <<END
add_test(passes true)
add_test(fails false)
add_test(cannot_start no-such-program)
add_test(first "$here/optional_suite" servers false)
add_test(second "$here/optional_suite" servers false)
add_test(long "$here/long_test" false)
set_tests_properties(first second long PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED: ")
END
# summary OPTIONAL_TESTS TEST_SCALE
summary() {
  ORDEAL_LONG_TESTS= ORDEAL_OPTIONAL_TESTS=$1 ORDEAL_TEST_SCALE=$2 ctest --output-junit tests.xml >/dev/null 2>&1 || true
  "$here/summarize" tests.xml
}
[[ $(summary yes 1) == '1 passed, 5 failed' ]] || fail "optional or long tests did not run: $(summary yes 1)"
summary '' '' >actual
diff -u - actual <<END
Skipped: first second
  the suite "servers" is optional; install and run it with: ./dev test all
Skipped: long
  these tests are long; run them with: ./dev test long
1 passed, 2 failed, 3 skipped
END

# scenarios.sh rejects a sim that runs nothing, one that passes everything, and one that dies.
mkdir fake
honest='case "$*" in *expect=violation*) exit 1 ;; esac'
for body in "$honest" 'echo 50 passed, 0 failed' "$honest; echo 50 passed, 0 failed; kill -KILL \$\$"; do
  printf '#!/bin/sh\n%s\n' "$body" >fake/sim
  chmod +x fake/sim
  ! (cd "$here/.." && PATH=$work/fake:$PATH tests/scenarios.sh failing >/dev/null 2>&1) ||
    fail "scenarios.sh accepts this sim: $body"
done
