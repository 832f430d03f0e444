#!/usr/bin/env bash
# installed_program.sh BUILD: installs the program into a separate folder, runs it outside the source tree,
# and checks that its scenarios, guide, course and shell completion are available.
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
  grep -qx -- "$expected" <<<"$(printf '%s\n' "${COMPREPLY[@]}")"
}

check 'runs a bundled scenario by name' sim run raft/quiet_cluster
check 'runs it by the path given in the guide' sim run scenarios/raft/quiet_cluster.yaml --keep none
check 'replays the saved run' sim replay @last
check 'lists scenarios by the names that it accepts' prints '^raft/quiet_cluster ' sim list scenarios raft
check 'prints the path of the guide' \
  test -f "$(sim | sed -n 's/^Learn *//p')"
check 'suggests a spelling' prints 'raft/quiet_cluster' sim run raft/quiet_clustr

exercises=$work/usr/share/ordeal/exercises
check 'students get no solutions' test -z "$(find "$exercises" -name solution -o -name wrong)"
check 'nor starter code that is a solution' test ! -e "$exercises/09_raft_disk/start"
check 'nor any Raft log' test -z "$(grep -rl leader_commit "$exercises"/*/start)"
check 'an exercise can be started' sim learn 7
check 'a withheld starter is explained' prints 'solution of exercise 8.*ordeal-solutions' sim learn 9
check 'own code is carried forward' prints 'copy of your 07_raft_election/server.py' sim learn 8
check 'a course names its missing handouts' \
  prints 'no handouts for exercises 8, 9, 10.*ordeal-solutions' sim teach spring --due 2027-01-18
mkdir -p handed_in/ada
check 'grading names the missing package' prints 'no likely mistakes.*ordeal-solutions' sim teach 17 handed_in
cmake --install "$build" --component solutions --prefix "$work/usr" >/dev/null
check 'the solutions complete the course' diff -r "$exercises" "$build/share/ordeal/exercises/"

# shellcheck source=/dev/null
source "$work/usr/share/bash-completion/completions/sim"
check 'subcommands are completed' completes sim re replay
check 'flags are completed' completes sim run --se --seeds
check 'scenarios are completed' completes sim run raft/quiet raft/quiet_cluster
check 'checkers are completed' completes sim check h.edn --checker line linearizable
check 'lists are completed' completes sim list mod models
sim completion zsh >_sim
check 'zsh has the script that sim prints' cmp "$work/usr/share/zsh/vendor-completions/_sim" _sim

echo "$passed passed, $failed failed"
((failed == 0))
