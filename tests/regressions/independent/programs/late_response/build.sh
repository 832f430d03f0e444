#!/bin/sh
set -e
cd "$(dirname "$0")"
for source in *.c; do cc -g -o "${source%.c}" "$source"; done
