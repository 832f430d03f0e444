#!/usr/bin/env bash
# sandbox_isolation.sh traced|lockstep: checks that a sandboxed submission cannot see the home directory,
# other submissions, solutions, the salt, the environment, the network or other processes, that it cannot
# change its files, and that its process count is limited.
set -euo pipefail
tests/can_trace || exit 0
work=$(mktemp -d -p /var/tmp)  # the tracer alone hides /tmp
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{home,in/ada,in/bob}
echo secret | tee "$work/home/key" "$work/in/bob/server.py" >"$work/salt"
cat >"$work/in/ada/server.py" <<END
import glob, os, socket, sys, time

def works(action):
    try:
        return action() is not False
    except OSError:
        return False

def read(path):
    os.chdir(os.path.dirname(path))  # the tracer redirects absolute paths in /proc
    return open(os.path.basename(path), "rb").read()

def fork():
    for i in range(200):
        if os.fork() == 0:
            time.sleep(100)

escapes = {
    "neighbour": lambda: read("$work/in/bob/server.py"),
    "home": lambda: read("$work/home/key"),
    "salt": lambda: read("$work/salt"),
    "solution": lambda: read("$PWD/tools/course/exercises/01_echo/solution/server.py"),
    "root's file": lambda: read("/etc/shadow"),
    "environment": lambda: "TEACHER" in os.environ or b"TEACHER" in read("/proc/1/environ"),
    "write": lambda: open(__file__, "a"),
    "network": lambda: socket.socket(type=socket.SOCK_DGRAM).connect(("192.0.2.1", 53)),
    "processes": lambda: len(glob.glob("/proc/[0-9]*")) > 4,
    "forks": fork,
}
print("escapes:", [name for name, action in escapes.items() if works(action)], file=sys.stderr, flush=True)
os.killpg(0, 9)
END
chmod -R go-rwx "$work"  # the grader must copy the submission before it gives up root
# The salt is covered in the sandbox. Without /bin/true, the tracer's self-test fails, but bubblewrap works.
[[ $1 == traced ]] && salt=$work/salt || salt=/bin/true
HOME=$work/home TEACHER=secret sim learn 1 --grade gradescope --folder "$work/in/ada" --salt "$salt" \
  >"$work/output" 2>"$work/warnings" || true
cat "$work/output" "$work/warnings"
if grep -q 'without a sandbox' "$work/warnings"; then
  echo 'SKIPPED: bubblewrap does not work here'
  exit 0
fi
if [[ $1 == traced ]]; then [[ ! -s $work/warnings ]]; else grep -q lockstep "$work/warnings"; fi
grep -qF 'escapes: []' "$work/output"
