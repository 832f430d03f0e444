#!/usr/bin/env bash
# Checks that every scenario that expects a violation under random faults finds it within its stated seeds.
# Scripted scenarios, incidents and real servers have their own tests.
set -euo pipefail
mapfile -t files <<<"$(grep -l '^expect:.*violation' scenarios/*/*.yaml | grep -vE '^scenarios/(incidents|real)/' | xargs grep -L '^steps:')"
sim run "${files[@]}" --keep none --quiet --progress none
