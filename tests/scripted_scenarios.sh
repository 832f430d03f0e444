#!/usr/bin/env bash
# Checks that every scenario with scripted steps has its expected outcome for all of its seeds: a worked
# example must not depend on randomness. Incidents use random faults; see incidents.sh.
# The scenarios in real/ need servers, and belong to the optional suite `servers`.
set -euo pipefail
mapfile -t files <<<"$(grep -l '^steps:' scenarios/*/*.yaml | grep -vE '^scenarios/(incidents|real)/')"
[[ ${#files[@]} -ge 40 ]] || { echo "only ${#files[@]} scenarios with steps"; exit 1; }
for file in "${files[@]}"; do
  seeds=$(sed -n 's/^seeds: //p' "$file")
  seeds=${seeds:-1..1}
  for ((seed = ${seeds%..*}; seed <= ${seeds#*..}; ++seed)); do
    sim run "$file" --seed "$seed" --keep none --quiet >/dev/null ||
      { sim run "$file" --seed "$seed" --keep none; exit 1; }
  done
done
