#!/usr/bin/env bash
# replay.sh python|javascript|go: checks that a program with threads, timers, clocks and unseeded random
# numbers (programs/) replays under faults. Its messages carry the times and numbers into the trace.
set -euo pipefail
tests/can_trace || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp tests/tools/exec/programs/* "$work"
cd "$work"
case $1 in
  python) command='python3, gossip.py' ;;
  javascript) command='node, gossip.js' ;;
  go) command=./gossip && go build gossip.go ;;
esac
cat >gossip.yaml <<END
sim: 1
nodes: {count: 3, exec: [$command]}
workload: {kind: set, rate: 5/s, final_reads: all}
time: {run: 3s, recover: 3s}
faults: [{every: 500ms..1s, random: [partition, pause, clock], for: 200ms..500ms}]
END
digest() { sim run gossip.yaml --seed "$1" --keep all --json | grep -m 1 -E '"digest"'; }
first=$(digest 1)
sim replay @last
[[ $(digest 1) == "$first" ]] || { echo 'the same seed gave two traces'; exit 1; }
[[ $(digest 2) != "$first" ]] || { echo 'two seeds gave the same trace'; exit 1; }
