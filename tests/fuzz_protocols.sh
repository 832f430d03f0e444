#!/usr/bin/env bash
# fuzz_protocols.sh SEEDS: every built-in protocol must pass `sim fuzz` with these seeds.
set -euo pipefail
# `exec`, `servers` and `running` are backends for external programs.
protocols=$(sim list protocols | grep -oE '^[a-z0-9_]+' | grep -vxE 'exec|servers|running')
failed=0
for protocol in $protocols; do
  sim fuzz "$protocol" --seeds "$1" --keep none --progress none || failed=1
done
exit $failed
