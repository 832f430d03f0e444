#!/usr/bin/env bash
# kept.sh: checks that every regression in kept/ fails with its broken variant and is fixed without it, even if
# the fix blocks its operations for as long as the faults last. Version 0.1 wrote these files.
set -euo pipefail
kept=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)/kept
total=$(find "$kept" -name '*.yaml' | wc -l)

# expect COUNT TEXT SIM_ARGS...: TEXT must occur COUNT times in the report.
expect() {
  local report
  report=$(sim run --keep none --progress none "${@:3}" 2>&1) || true
  (($(tr -s ' \n' ' ' <<<"$report" | grep -oF "$2" | wc -l) == $1)) ||
    { echo "$report" && echo "expected $1 times \"$2\" from: sim run ${*:3}" && exit 1; }
}

expect "$total" ' FAILS' -q "$kept"
# Without its variant, quorums_intersect rarely meets its conditions.
expect 1 "$((total - 1)) passed, 0 failed, 1 not reproduced" -q "$kept" --set nodes.variant=none
# An option would make a fix doubtful, so copies of the files lose their time for recovery.
copies=$(mktemp -d)
trap 'rm -r "$copies"' EXIT
for name in abd_stale_read_2 two_phase_commit_agreement_7; do
  sed 's/recover: 2s/recover: 0s/' "$kept/$name.yaml" >"$copies/$name.yaml"
done
expect 2 ' FIXED' "$copies" --set nodes.variant=none
expect 1 ' STALE' "$kept/abd_stale_read_2.yaml" --set nodes.variant=none --set network.latency=1h --set guards.budget=5
