#!/usr/bin/env bash
# For every built-in protocol, `sim new --from` renames the protocol, and its copy includes only its own
# headers and installed ones. Compiling every copy would take minutes; two documents compile one each.
set -euo pipefail
root=$PWD
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cmake -DSOURCE="$root" -DFOLDER="$folder/include" -P "$root/tools/package/install_headers.cmake"

failed=0
fail() { echo "sim new --from $protocol: $1"; failed=1; }
for spec in "$root"/protocols/*/*/spec.cpp; do
  protocol=$(basename "$(dirname "$spec")")
  sim new copy --from "$protocol" >/dev/null
  for header in $(grep -rhoP '^#include "\K[^"]+' copy/src | sort -u); do
    [[ -e copy/src/$header || -e include/$header ]] || fail "$header is neither copied nor installed"
  done
  grep -q '"copy"' copy/src/spec.cpp || fail 'the copy is not renamed'
  if grep -rqE "run: $protocol\\b" copy/scenarios; then fail 'a scenario runs the original'; fi
  rm -r copy
done
exit $failed
