#!/usr/bin/env bash
# scenarios.sh KIND: runs the bundled scenarios of one kind. Each scenario is of exactly one kind:
#
#   scripted  It has steps, and must have its expected outcome for each seed: a worked example must not depend on
#             randomness.
#   failing   It expects a violation under random faults, and must find it within its seeds. Incidents are of this
#             kind even if they have steps; incidents.sh checks their reports.
#   passing   Any other. A sweep of its seeds must have the expected outcome.
#
# Unless ORDEAL_TEST_SCALE is set, scripted and passing scenarios run only their first three seeds.
# The scenarios in real/ need servers, and belong to the optional suite `servers`.
set -euo pipefail
kind=$1
seeds_max=3
[[ -z ${ORDEAL_TEST_SCALE-} ]] || seeds_max=1000000

# Each line is "SEED FILE", with the last seed to run. The seeds of a bundled scenario start at 1.
scenarios=$(find scenarios -name '*.yaml' -not -path 'scenarios/real/*' | LC_ALL=C sort |
  awk -v wanted="$kind" -v most="$seeds_max" '{
    has_steps = fails = 0; last = 1
    while ((getline line <$0) > 0) {
      if (line ~ /^steps:/ && $0 !~ /incidents\//) has_steps = 1
      if (line ~ /^expect:.*violation/) fails = 1
      if (sub(/^seeds: 1\.\./, "", line)) last = line + 0
    }
    close($0)
    if ((has_steps ? "scripted" : fails ? "failing" : "passing") == wanted) print (last < most ? last : most), $0
  }')
count=$(wc -l <<<"$scenarios")
((count >= 100)) || { echo "only $count $kind scenarios"; exit 1; }
last_seeds=$(cut -d' ' -f1 <<<"$scenarios" | sort -nu)

flags=(--keep none --quiet --progress none --jobs 1)

# run CONDITION FLAGS...: runs the scenarios whose last seed meets the awk CONDITION, and prints only those that
# fail. Small batches keep the process small, and with it the cost of its forks.
run() {
  local files report passed
  files=$(awk "\$1 $1 { print \$2 }" <<<"$scenarios")
  if ! report=$(xargs -n 50 sim run "${flags[@]}" "${@:2}" <<<"$files" 2>&1); then
    awk '/^[^ ]/ { passed = /^✓/ } !passed && NF' <<<"$report"
    exit 1
  fi
  passed=$(awk '/^[0-9,]+ passed, 0 failed/ { gsub(/,/, ""); sum += $1 } END { print sum + 0 }' <<<"$report")
  ((passed >= $(wc -l <<<"$files"))) || { echo "only $passed runs of $(wc -l <<<"$files") scenarios passed"; exit 1; }
}

# The results mean something only if sim fails a scenario that misses its expected outcome.
code=0
sim run scenarios/raft/quiet_cluster.yaml --seed 1 --set expect=violation "${flags[@]}" >/dev/null || code=$?
((code == 1)) || { echo "sim exits with $code instead of 1 if an expected violation does not occur"; exit 1; }

case $kind in
  scripted) for seed in $(seq "${last_seeds##*$'\n'}"); do run ">= $seed" --seed "$seed"; done ;;
  failing) run '>= 1' ;;
  passing) for seed in $last_seeds; do run "== $seed" --seeds "1..$seed"; done ;;
esac
echo "$count $kind scenarios"
