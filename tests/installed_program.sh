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
# holds WHAT COMMAND...
holds() {
  local what=$1
  shift
  if "$@" >"$work/said" 2>&1; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    echo "not so: $what"
    tail -n 20 "$work/said"
  fi
}
says() { grep -qE -- "$1" <<<"$("${@:2}" 2>&1)"; }
completes() {  # WORD... := EXPECTED: the expected completion of the last word
  local expected=${*: -1}
  COMP_WORDS=("${@:1:$#-1}") COMP_CWORD=$(($# - 2)) COMPREPLY=()
  _sim
  printf '%s\n' "${COMPREPLY[@]}" | grep -qx -- "$expected"
}

holds 'it runs a scenario that came with it' sim run raft/quiet_cluster
holds 'and by the path that the guide says' sim run scenarios/raft/quiet_cluster.yaml --keep none
holds 'what it kept can be named' sim replay @last
holds 'it lists them by the names that it takes' says '^raft/quiet_cluster ' sim list scenarios raft
holds 'its first page says where the guide is' \
  test -f "$(sim | sed -n 's/^Learn *//p')"
holds 'it offers what was meant' says 'raft/quiet_cluster' sim run quiet_clustr

# shellcheck source=/dev/null
source "$work/usr/share/bash-completion/completions/sim"
holds 'verbs are completed' completes sim re replay
holds 'flags are completed' completes sim run --se --seeds
holds 'scenarios are completed' completes sim run raft/quiet raft/quiet_cluster
holds 'checkers are completed' completes sim check h.edn --checker line linearizable
holds 'lists are completed' completes sim list mod models

echo "$passed passed, $failed failed"
((failed == 0))
