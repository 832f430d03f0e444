#!/usr/bin/env bash
# modules.sh BUILD: tests the program sim-modular in the folder BUILD, whose modules have all been built.
set -euo pipefail
build=$(cd "$1" && pwd -P)
root=$PWD
sim=$build/bin/sim-modular
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

fail() {
  echo "$*"
  exit 1
}

# A module that loads alone has declared everything that it needs.
while read -r name _; do
  LD_BIND_NOW=1 LD_PRELOAD=$build/modules/${name//\//_}.so "$sim" version >/dev/null 2>errors && [[ ! -s errors ]] ||
    fail "the module $name lacks a dependency: $(c++filt <errors)"
done <"$build/modules/list"

printf '#!/bin/sh\necho "$2" >>%s/built\nprintf %%s "$3" >>%s/notices\n' "$work" "$work" >builder
chmod +x builder

# builds 'MODULE...' EXIT ARGS...: checks the exit code of a command, and the modules that it asks for.
builds() {
  local code=0
  : >built
  SIM_BUILD_MODULE=$work/builder "$sim" "${@:3}" >output 2>&1 || code=$?
  ((code == $2)) || fail "sim ${*:3} exited with $code: $(<output)"
  [[ $(sort -u built | paste -sd ' ') == "$1" ]] || fail "sim ${*:3} builds: $(sort -u built | paste -sd ' ')"
}
builds '' 0 help
builds '' 0 fuzz --help
builds '' 0 help LIN001
builds '' 64 fuzz --no-such-flag
builds '' 64 check history.edn --fail maybe
for topic in protocols scenarios checkers faults workloads; do builds '' 0 list "$topic"; done
builds '' 65 run "$root/tools/examples/templates/python/broadcast.yaml" --no-exec
builds algorithms/raft 0 run raft/deposed_leader_cannot_commit
builds algorithms/raft 0 run raft/quiet_cluster --seeds 1..4 -j 2
builds 'algorithms/raft analysis/failure checkers/classification checkers/sessions checkers/workloads' 1 \
  run "$root/tools/examples/templates/stale_read.yaml" --seed 2
grep -q VIOLATION notices || fail 'the verdict is not shown before the analysis is built'

# SIGTERM ends sim and its builder, both before a run and after it.
for module in algorithms/raft analysis/failure; do
  printf '#!/bin/sh\n[ "$2" = %s ] || exit 0\nkill $PPID\nexec sleep 100\n' "$module" >builder
  # The pipe stays open as long as the builder lives.
  { SIM_BUILD_MODULE=$work/builder "$sim" run "$root/tools/examples/templates/stale_read.yaml" --seed 2 ||
    echo "exit $?"; } 2>&1 | timeout 60 cat >output || fail "the build of $module continues after SIGTERM"
  grep -qx 'exit 143' output || fail "SIGTERM during the build of $module: $(<output)"
done

# The first scenario of each protocol has its golden digest.
awk -F/ '/^scenarios/ && !seen[$2]++' "$root/tests/golden/digests.txt" >golden
while read -r scenario seed digest; do
  "$sim" run "$root/$scenario" --seed "$seed" --keep none --json >output 2>&1 || true
  grep -q "\"digest\": \"$digest\"" output || fail "$scenario has another digest: $(head -n 5 output)"
done <golden

# refuses MESSAGE [VARIABLE=VALUE]: checks that a copy of the program cannot run Raft.
refuses() {
  local code=0
  env "${@:2}" copy/bin/sim-modular run "$root/scenarios/raft/quiet_cluster.yaml" >output 2>&1 || code=$?
  ((code == 69)) && grep -q "SIM003.* algorithms/raft $1" output || fail "exit $code instead of \"$1\": $(<output)"
}
mkdir -p copy/bin copy/modules
cp "$sim" copy/bin
refuses 'is missing .*: ./dev module algorithms/raft'
refuses 'was not built' SIM_BUILD_MODULE=/bin/false
refuses 'was not built' SIM_BUILD_MODULE=/no/such/builder
echo 'not a shared object' >copy/modules/algorithms_raft.so
refuses 'cannot be loaded'
cp "$build/modules/algorithms_raft.so" copy/modules
touch -d '1 hour ago' copy/modules/algorithms_raft.so
refuses 'is older than sim'
printf '#!/bin/sh\ntouch -d tomorrow copy/bin/sim-modular copy/modules/*\n' >builder
refuses 'is for a newer build' "SIM_BUILD_MODULE=$work/builder"
