# common.sh: helpers for the scripts in this folder. Each cluster runs in the temporary folder $work
# and is stopped when the script exits. Nothing else on the machine is changed. Needs `sim` on PATH.
# shellcheck shell=bash

clients=$(cd "$(dirname "${BASH_SOURCE[0]}")/clients" && pwd -P)
here=$PWD
python=$(python3 -c 'import sys; print(sys.executable)')  # bypasses slow wrapper scripts
work=$(mktemp -d)

# drop_root USER: for servers that refuse to run as root. If the caller is root, sets the command
# prefix "${as[@]}" to run as USER and makes USER the owner of $work.
as=()
drop_root() {
  ((EUID == 0)) || return 0
  as=(setpriv --reuid="$1" --regid="$1" --clear-groups)
  chown "$1" "$work"
}

# start COMMAND...: starts a server in the background and appends its output to $work/log.
start() {
  "$@" >>"$work/log" 2>&1 &
  disown  # keeps the shell from reporting that the job was killed
}

# Kills every process whose working directory is in $work, including servers that were restarted.
clean_up() {
  cd /
  for process in /proc/[0-9]*; do
    [[ $(readlink "$process/cwd") != "$work"* ]] || kill -KILL "${process#/proc/}" || true
  done 2>/dev/null
  rm -rf "$work"
}
trap clean_up EXIT

# need PROGRAM DEBIAN_PACKAGE CONDA_PACKAGE: if PROGRAM is missing, prints how to install it and
# exits with code 77 (skipped).
need() {
  command -v "$1" >/dev/null && return
  echo "SKIPPED: $1 is not installed: apt install $2, or micromamba create -p DIR -c conda-forge $3" >&2
  exit 77
}

# retry_for SECONDS COMMAND...: retries COMMAND until it succeeds. Exits with code 1 after SECONDS.
retry_for() {
  local end=$((SECONDS + $1))
  shift
  until "$@" >"$work/tried" 2>&1; do
    ((SECONDS < end)) || { tail -n 40 "$work/log" "$work/tried" >&2; echo "timed out: $*" >&2; exit 1; }
    sleep 0.1
  done
}
