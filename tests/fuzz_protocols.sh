#!/usr/bin/env bash
# fuzz_protocols.sh SEEDS: every built-in protocol must pass `sim fuzz` with these seeds.
set -euo pipefail
protocols=$(cd "$(dirname "$0")/../protocols" && ls -- */fuzz_spec.cpp systems/*/fuzz_spec.cpp | sed -E 's,^systems/,,; s,/.*,,' | grep -vx api)
failed=0
for protocol in $protocols; do
  sim fuzz "$protocol" --seeds "$1" --keep none --progress none || failed=1
done
exit $failed
