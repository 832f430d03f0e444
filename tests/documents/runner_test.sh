#!/usr/bin/env bash
# Tests run_document with one document that must pass and one that must fail, and with the cases of numbers.tsv.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$here"/cases/* "$work"
cd "$work"

fail() {
  echo "run_document: $*"
  exit 1
}

CI=true "$here/run_document" good.md || fail "a document that holds was refused"
if "$here/run_document" bad.md >bad.actual; then fail "a document that lies was accepted"; fi
if grep -q 'tests/documents/run_document --accept' bad.actual; then
  sed -i '$d' bad.actual
else
  fail "the report does not say how to accept what was printed"
fi
diff -u bad.expected bad.actual || fail "the report is not the expected one"

"$here/run_document" --accept bad.md
"$here/run_document" bad.md || fail "an accepted document does not hold"
cp good.md accepted.md
"$here/run_document" --accept accepted.md
diff -u good.md accepted.md || fail "--accept changed a document that holds"

mkdir docs tests
while IFS=$'\t' read -r verdict folder expected printed prose; do
  printf '%b\n```\n$ echo "%s"\n%s\n```\n' "$prose" "$printed" "$expected" >"$folder/case.md"
  "$here/run_document" "$folder/case.md" >/dev/null && actual=pass || actual=fail
  [[ $actual == "$verdict" ]] || fail "in $folder/, '$printed' must $verdict where '$expected' is expected"
done <<<"$(grep -v '^#' numbers.tsv)"
printf '```\n$ echo "  trace 22222222"\n  trace 11111111\n```\n' >docs/case.md
"$here/run_document" --accept docs/case.md
grep -qx '  trace 22222222' docs/case.md || fail "--accept did not update an incidental number"

printf 'Only prose.\n' >prose.md
if "$here/run_document" prose.md >/dev/null; then fail "a document without commands passed"; fi
printf '```\n$ true\n' >unclosed.md
if "$here/run_document" unclosed.md >/dev/null; then fail "an unclosed block passed"; fi

# A command that waits for a missing program in the background.
printf '```\n$ (no-such-server &); until [ -e ready ]; do sleep 0.1; done\n```\n' >missing.md
if DOCUMENT_TIMEOUT=60 "$here/run_document" missing.md >report 2>&1; then fail "a missing program passed"; fi
grep -q 'the program no-such-server is not on PATH' report || fail "the missing program is not named"

printf '```\n$ setsid sleep 1000 & echo $! >%s/pid; wait\n```\n' "$work" >hangs.md
if DOCUMENT_TIMEOUT=5 "$here/run_document" hangs.md >report 2>&1; then fail "a hanging command passed"; fi
grep -q 'timed out after 5 s' report || fail "the timeout is not reported"
for ((tries = 0; tries < 100; ++tries)); do
  grep -qsa sleep "/proc/$(<pid)/cmdline" || exit 0
  sleep 0.1
done
fail "a background process outlived its document"
