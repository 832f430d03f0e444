#!/usr/bin/env bash
# real_server.sh NAME [FLAGS]: checks that the script NAME in tools/examples/servers records and checks a history of
# the real system, or reports the missing server. Any verdict is accepted, because it concerns third-party
# software.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
code=0
"$root/tools/examples/servers/$1.sh" --for 1s --output "$work/recorded" "${@:2}" >"$work/page" || code=$?
((code <= 1)) || { cat "$work/page"; exit "$code"; }
tail -n 1 "$work/page" | grep -E '^[01] valid, [01] invalid, 0 unknown$'
