#!/usr/bin/env bash
# Checks that random faults reproduce every incident within its seeds, and that its report gives the
# description, the source, the violated property and the failing run.
set -euo pipefail
files=(scenarios/incidents/*.yaml)
[[ ${#files[@]} -ge 10 ]] || { echo "only ${#files[@]} incidents"; exit 1; }
for file in "${files[@]}"; do
  report=$(sim run "$file" --keep none 2>&1) || { echo "$report"; exit 1; }
  for part in 'VIOLATION, as expected' 'Reported as' '^error\[' '^  again '; do
    grep -qE -- "$part" <<<"$report" || { echo "$report"; echo "$file: no \"$part\""; exit 1; }
  done
  ! grep -E '^ +[0-9.]+ s  (slow|reorder) .*[0-9]{7}ns' <<<"$report" || { echo "$file: the report has an unreadable duration in nanoseconds"; exit 1; }
  grep -m1 -E 'found at seed' <<<"$report" | sed "s|^ *|${file##*/}: |"
done
