#!/usr/bin/env bash
# installed_program.sh BUILD: installs the program into a separate folder, runs it outside the source tree,
# and checks that its scenarios, guide and shell completion are available.
set -euo pipefail
build=$(cd "$1" && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cmake --install "$build" --component program --prefix "$work/usr" >/dev/null
mkdir "$work/elsewhere"
cd "$work/elsewhere"
export PATH=$work/usr/bin:$PATH XDG_DATA_DIRS=$work/nothing
unset SIM_RUNS_DIR

passed=0 failed=0
# check WHAT COMMAND...
check() {
  local expectation=$1
  shift
  if "$@" >"$work/output" 2>&1; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "failed: $expectation"
    tail -n 20 "$work/output"
  fi
}
prints() { grep -qE -- "$1" <<<"$("${@:2}" 2>&1)"; }
completes() {  # WORD... := EXPECTED: the expected completion of the last word
  local expected=${*: -1}
  COMP_WORDS=("${@:1:$#-1}") COMP_CWORD=$(($# - 2)) COMPREPLY=()
  _sim
  printf '%s\n' "${COMPREPLY[@]}" | grep -qx -- "$expected"
}

check 'runs a bundled scenario by name' sim run raft/quiet_cluster
check 'runs it by the path given in the guide' sim run scenarios/raft/quiet_cluster.yaml --keep none
check 'replays the saved run' sim replay @last
check 'lists scenarios by the names that it accepts' prints '^raft/quiet_cluster ' sim list scenarios raft
check 'prints the path of the guide' \
  test -f "$(sim | sed -n 's/^Learn *//p')"
check 'suggests a spelling' prints 'raft/quiet_cluster' sim run raft/quiet_clustr

# shellcheck source=/dev/null
source "$work/usr/share/bash-completion/completions/sim"
check 'subcommands are completed' completes sim re replay
check 'flags are completed' completes sim run --se --seeds
check 'scenarios are completed' completes sim run raft/quiet raft/quiet_cluster
check 'checkers are completed' completes sim check h.edn --checker line linearizable
check 'lists are completed' completes sim list mod models

echo "$passed passed, $failed failed"
((failed == 0))
