#!/usr/bin/env bash
# fresh_machine.sh [--working-tree] [--share-cache] [--restricted] [SUITE [COMMAND...]]: checks that each command of the
# README works by itself on a minimal installation of Debian or Ubuntu that has only GCC and CMake besides.
#
# SUITE is a release: bookworm (the default), trixie, noble. Each command gets a new root file system with
# a clean clone of the last commit (--working-tree: the files as they are) in /root/ordeal. It runs in its
# own mount and process namespaces, with /proc, /sys and /dev mounted as on a real machine, so no mount or
# process outlives it. The host's settings for apt, name resolution and proxies are copied.
# With --share-cache, the machine also gets ccache and uses the cache of this one, if this one has ccache.
# With --restricted, the commands run as in a default container: as a user with sudo, and without user namespaces.
# Requires root, debootstrap and micromamba.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)

working_tree=no cache='' restricted=''
while [[ ${1-} == --* ]]; do
  case $1 in
    --working-tree) working_tree=yes ;;
    --restricted) restricted=yes ;;
    --share-cache) ! command -v ccache >/dev/null || cache=$(ccache --get-config cache_dir) ;;
    *) echo "unknown flag $1; the flags are --working-tree, --share-cache and --restricted" && exit 64 ;;
  esac
  shift
done
suite=${1:-bookworm}
commands=("${@:2}")
if ((${#commands[@]} == 0)); then
  readme_command='s/^(\$ )?(\.\/dev (sim|test).*)/\2/p'
  mapfile -t commands < <(sed -nE "$readme_command" "$root/README.md" | head -n 2)
fi
if ((EUID != 0)) || ! command -v debootstrap >/dev/null || ! command -v micromamba >/dev/null; then
  echo 'this needs root, debootstrap and micromamba'
  exit 1
fi

work=$(mktemp -d /var/tmp/ordeal-fresh.XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT

mirror='' components=main
case $suite in
  noble) components=main,universe ;;
  *) mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' |
    head -n 1) || true ;;
esac
echo "== debootstrap $suite"
debootstrap --variant=minbase --components="$components" --include="apt${cache:+,ccache}${restricted:+,sudo}" \
  "$suite" "$work/base" ${mirror:+"$mirror"} >"$work/debootstrap.log" 2>&1 || { tail -n 20 "$work/debootstrap.log"; exit 1; }
cp -r /etc/apt/apt.conf.d/. "$work/base/etc/apt/apt.conf.d/"
cp -L /etc/resolv.conf /etc/hosts "$work/base/etc/"
"$root/.github/actions/setup-ordeal/toolchain.sh" install "$work/base"

if [[ $working_tree == yes ]]; then
  mkdir -p "$work/base/root/ordeal"
  git -C "$root" ls-files -z --cached --others --exclude-standard |
    tar -c -C "$root" --null --ignore-failed-read -T - | tar -x --no-same-owner -C "$work/base/root/ordeal"
else
  git clone --quiet --no-hardlinks "$root" "$work/base/root/ordeal"
fi

as_user=()
if [[ -n $restricted ]]; then
  # The user's home is /root too, because the compiler cache depends on the path. Only root writes to that cache.
  chroot "$work/base" sh -ec 'useradd --home-dir /root user && chown -R user: /root'
  printf '%s\n' 'Defaults env_keep += "*_proxy *_PROXY"' 'user ALL=(ALL) NOPASSWD: ALL' >"$work/base/etc/sudoers.d/user"
  as_user=(setpriv --reuid user --regid user --init-groups env CCACHE_READONLY=1 CCACHE_TEMPDIR=/tmp)
fi

# boot ROOT COMMAND...: runs in new namespaces. The kernel refuses user namespaces to a process in a chroot, so
# only --restricted uses one.
boot() {
  set -e
  mount --bind "$1" "$1"
  cd "$1"
  mount -t proc proc proc
  mount --rbind /sys sys
  mount --rbind /dev dev
  mount -t tmpfs tmpfs dev/shm
  if [[ -n $cache ]]; then
    mkdir -p "$cache" root/.cache/ccache
    mount --bind "$cache" root/.cache/ccache
  fi
  if [[ -d $histories ]]; then
    mkdir -p root/shared/data
    mount --bind -o ro "$histories" root/shared/data
  fi
  if [[ -n $restricted ]]; then
    chroot . "${@:2}"
    exit
  fi
  pivot_root . mnt
  hash -r
  umount --lazy /mnt
  "${@:2}"  # not exec: process 1 has to reap orphans
  exit
}
export -f boot
export cache restricted histories=${ORDEAL_SHARED_DATA:-$root/../shared/data}

mapfile -t proxies < <(env | grep -iE '^(https?|no|all|ftp)_proxy=' || true)
passed=0 failed=0
for command in "${commands[@]}"; do
  cp -a "$work/base" "$work/machine"
  echo "== $command"
  start=$SECONDS
  if unshare --mount --pid --fork --kill-child bash -c 'boot "$@"' boot "$work/machine" \
    env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root TERM=dumb \
    "${proxies[@]}" "${as_user[@]}" bash -c "cd /root/ordeal && $command" </dev/null; then
    passed=$((passed + 1))
  else
    echo "== exit $?"
    failed=$((failed + 1))
  fi
  echo "== $command took $((SECONDS - start)) s"
  rm -rf --one-file-system "$work/machine"
done
echo "== $passed of $((passed + failed)) commands succeeded"
((failed == 0))
