#!/usr/bin/env bash
# Checks that every scenario that expects a violation under random faults finds it within its stated seeds.
# Scripted scenarios and incidents have their own tests.
set -euo pipefail
mapfile -t files <<<"$(grep -l '^expect:.*violation' scenarios/*/*.yaml | grep -v '^scenarios/incidents/' | xargs grep -L '^steps:')"
sim run "${files[@]}" --keep none --quiet --progress none
