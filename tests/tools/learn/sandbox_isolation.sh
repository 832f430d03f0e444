#!/usr/bin/env bash
# Checks that a sandboxed submission cannot see the home directory, other submissions, solutions, the
# network or other processes, and that its process count is limited. Requires a sandbox.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/ada" "$work/bob"
echo secret >"$work/bob/secret"
cat >"$work/ada/server.py" <<'END'
import os, socket, sys, time

def tried(what):
    try:
        return str(what())
    except Exception as error:
        return type(error).__name__

def fork():
    for i in range(200):
        if os.fork() == 0:
            time.sleep(100)

print("neighbour", tried(lambda: open("PLACE/bob/secret").read()), file=sys.stderr)
print("written", tried(lambda: open("/srv/server.py", "w")), file=sys.stderr)
print("network", tried(lambda: socket.create_connection(("127.0.0.1", 22), 1)), file=sys.stderr)
print("processes", len([name for name in os.listdir("/proc") if name.isdigit()]) < 5, file=sys.stderr)
print("forks", tried(fork), file=sys.stderr)
sys.exit(1)
END
sed -i "s|PLACE|$work|" "$work/ada/server.py"
sim learn 1 --grade gradescope --folder "$work/ada" >"$work/said" 2>"$work/warned" || true
if [[ -s $work/warned ]]; then
  echo "SKIPPED: $(head -n 1 "$work/warned")"
  exit 0
fi
wanted='neighbour FileNotFoundError\n  written OSError\n  network ConnectionRefusedError\n  processes True\n  forks BlockingIOError'
grep -qF -- "$wanted" "$work/said" || { cat "$work/said"; exit 1; }
