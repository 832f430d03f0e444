#!/usr/bin/env bash
# Checks or installs the tools that build Ordeal and the projects that link it: GCC 16 and CMake 4.4.
#
#   toolchain.sh check            fails with a message unless g++ and cmake on PATH are new enough
#   toolchain.sh install [ROOT]   installs both from conda-forge into /opt/ordeal, for the system below ROOT
#
# `install` needs root and micromamba. It adds the commands to /usr/local/bin, where any that it replaces get the suffix
# ".previous", and puts GCC's libraries first on the loader's path. That GCC uses the system's C library and headers,
# so the distribution's development packages work with it.
set -euo pipefail
readonly gcc_version=16 cmake_version=4.4 prefix=/opt/ordeal

# require PROGRAM VERSION
require() {
  local found
  found=$("$1" --version 2>/dev/null | sed -nE '1s/(.*\) |.* version )([0-9]+\.[0-9.]+).*/\2/p') || true
  [[ -z $found ]] || ! printf '%s\n' "$2" "$found" | sort --check=quiet --version-sort || return 0
  echo "Ordeal needs $1 $2 or later on PATH, but found ${found:-none}." >&2
  return 1
}

check() {
  local code=0
  require g++ $gcc_version || code=1
  require cmake $cmake_version || code=1
  return $code
}

install() {
  local root=${1-} name specs target
  local bin=$root/usr/local/bin
  command -v micromamba >/dev/null || { echo 'toolchain.sh install needs micromamba on PATH.' >&2 && exit 1; }
  create() {
    micromamba create --yes --quiet --override-channels --channel conda-forge --always-copy \
      --prefix "$root$prefix/$1" --relocate-prefix "$prefix/$1" "${@:2}"
  }
  # They are separate, so that the linker does not find CMake's copies of common libraries.
  create gcc "gxx_impl_linux-$(uname -m | sed s/x86_64/64/)=$gcc_version"
  create cmake "cmake=$cmake_version"
  # Search Debian's folders such as /usr/include/x86_64-linux-gnu, and write no path of this installation into programs.
  specs=$(echo "$root$prefix"/gcc/lib/gcc/*/*/specs)
  sed -i -E 's/%\{!static:-rpath [^}]*\}//; /^%include_noerr/d' "$specs"
  printf '*multilib:\n.:../lib:%s-linux-gnu ;\n\n' "$(uname -m)" >>"$specs"
  # Its C++ library has only weak references to threads, which would not link them into a static program.
  printf '*lib:\n+ %%{static:%s}\n\n' "$(printf -- '-u pthread_%s ' create join detach once key_create \
    {get,set}specific cond_{wait,signal,broadcast,destroy})" >>"$specs"
  for name in gcc cc g++ c++ gcov cmake ctest cpack; do
    [[ ! -e $bin/$name && ! -L $bin/$name ]] || mv --verbose --backup=numbered "$bin/$name" "$bin/$name.previous"
  done
  target=$(uname -m)-conda-linux-gnu
  for name in gcc cc g++ c++; do
    printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$prefix/gcc/bin/$target-$name" >"$bin/$name"
    chmod +x "$bin/$name"
  done
  ln -s "$prefix/gcc/bin/$target-gcov" "$bin/gcov"
  ln -s "$prefix"/cmake/bin/{cmake,ctest,cpack} "$bin"
  mkdir -p "$root$prefix/lib"
  cp -a --remove-destination "$root$prefix"/gcc/lib/lib{stdc++,gcc_s,atomic,gomp,*san}.so.* "$root$prefix/lib"
  echo "$prefix/lib" >"$root/etc/ld.so.conf.d/00-ordeal-gcc.conf"
  ldconfig -r "$root/"
}

case ${1-} in
  check | install) "$@" ;;
  *) echo 'usage: toolchain.sh check | install [ROOT]' >&2 && exit 64 ;;
esac
