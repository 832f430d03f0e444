#!/usr/bin/env bash
# Checks that random faults reproduce every incident within its seeds, and that its report gives the
# description, the source, the violated property and the failing run.
set -euo pipefail
files=(scenarios/incidents/*.yaml)
[[ ${#files[@]} -ge 10 ]] || { echo "only ${#files[@]} incidents"; exit 1; }
for file in "${files[@]}"; do
  page=$(sim run "$file" --keep none 2>&1) || { echo "$page"; exit 1; }
  for part in 'VIOLATION, as expected' 'Reported as' '^error\[' '^  again '; do
    grep -qE -- "$part" <<<"$page" || { echo "$page"; echo "$file: no \"$part\""; exit 1; }
  done
  ! grep -E '^ +[0-9.]+ s  (slow|reorder) .*[0-9]{7}ns' <<<"$page" || { echo "$file: nobody reads that"; exit 1; }
  grep -m1 -E 'found at seed' <<<"$page" | sed "s|^ *|${file##*/}: |"
done
