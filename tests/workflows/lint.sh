#!/usr/bin/env bash
# Checks with actionlint the repository's workflows, those that `sim new` writes, and those in
# docs/how_to/ci.md. If shellcheck is installed, their shell steps and the action's script are checked too.
set -euo pipefail
if ! command -v actionlint >/dev/null; then
  echo 'SKIPPED: actionlint is not installed; conda-forge has it'
  exit 0
fi
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

sim new cpp >/dev/null
sim new copy --from abd >/dev/null
sim new python --language python >/dev/null
mkdir own
cp -r "$root/.github" own
awk '/^```/ { file = "" } /^name: / { file = "own/.github/workflows/documented_" ++count ".yml" }
  file != "" { print >file }' "$root/docs/how_to/ci.md"
test -s own/.github/workflows/documented_2.yml
for project in cpp copy python own; do
  git init --quiet "$project"  # actionlint finds local actions from the root of the repository
  (cd "$project" && actionlint)
done
if grep -r '@ORDEAL_' cpp copy python; then exit 1; fi
if command -v shellcheck >/dev/null; then shellcheck "$root/.github/actions/setup-ordeal"/*.sh; fi
