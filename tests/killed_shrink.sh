#!/usr/bin/env bash
# killed_shrink.sh KILLS: sends SIGKILL to a running `sim shrink`. The smallest counterexample found so
# far must be intact on disk and still fail, and the next search must start from it.
set -euo pipefail
kills=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
scenario=$PWD/scenarios/lww_quorum/intersecting_quorums_are_not_linearizable.yaml
cd "$work"
sim run "$scenario" --set expect=pass --quiet >/dev/null 2>&1 || true
counterexample=runs/latest/minimal.yaml

size_of() { sed -nE 's/^# .*ounterexample with ([0-9]+) faults?.*/\1/p' "$1"; }

before=
for ((i = 1; i <= kills; ++i)); do
  setsid sim shrink @last >/dev/null 2>&1 &
  until [[ -e $counterexample ]]; do sleep 0.1; done  # immediately, except the first time
  sleep "$((i * 37 % 40 / 10)).$((i * 37 % 10))"
  kill -9 -- "-$!" 2>/dev/null || true
  wait "$!" 2>/dev/null || true
  code=0
  sim run "$counterexample" --keep none --quiet >output 2>&1 || code=$?
  ((code == 1)) || { echo "the counterexample does not fail: exit $code"; cat output "$counterexample"; exit 1; }
  now=$(size_of "$counterexample")
  [[ -z $before ]] || ((now <= before)) || { echo "$before faults became $now"; exit 1; }
  before=$now
done
echo "killed $kills times; a counterexample existed each time, the last with $before faults"
