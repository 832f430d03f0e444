#!/usr/bin/env bash
# The steps of action.yml. Ordeal's Dockerfile uses `install` too.
#
#   setup.sh locate PACKAGE REPOSITORY REF   finds a package, or else fetches the source and sets cache-key
#   setup.sh build                           builds the package from the fetched source
#   setup.sh install LIBRARY [FILE]          installs the package; LIBRARY is true or false
set -euo pipefail
shopt -s nullglob
work=$HOME/.cache/setup-ordeal

fail() {
  echo "::error title=setup-ordeal::$*" >&2
  exit 1
}

as_root() { if ((EUID == 0)); then "$@"; else sudo "$@"; fi; }

apt_install() {
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0)
  as_root "${apt[@]}" update || true  # one unreachable source need not prevent the installation
  as_root "${apt[@]}" install --no-install-recommends "$@"
}

install_toolchain() {
  local script=${BASH_SOURCE[0]%/*}/toolchain.sh
  ! bash "$script" check || return 0
  apt_install ca-certificates
  as_root env PATH="$PATH" bash "$script" install
}

# Prints this machine's distribution release as the name of its container image, such as debian:12.
image() {
  # shellcheck source=/dev/null
  (source /etc/os-release && echo "$ID:${VERSION_ID-}")
}

locate() {
  local pattern=$1 url=$2 ref=$3 files platform asset
  rm -rf "$work"
  mkdir -p "$work/package"
  mapfile -t files <<<"$(compgen -G "$pattern" || true)"
  ((${#files[@]} == 1)) || fail "$pattern matches ${files[*]}. Keep only one package."
  if [[ -n ${files[0]} ]]; then
    cp "${files[0]}" "$work/package/ordeal.deb"
    return
  fi
  [[ -n $url ]] || fail "There is no source for Ordeal. Either commit the package that ./dev package" \
    "builds in Ordeal's source tree as ${pattern:-the file named by the input package}, or set the" \
    "repository variable ORDEAL_REPOSITORY (the input repository) to a repository that holds Ordeal."
  [[ -n $ref ]] || fail "The input ref is empty. Set it to a tag, branch or commit of $url."
  [[ $url == *:* ]] || url=$GITHUB_SERVER_URL/$url
  { command -v curl && command -v git; } >/dev/null || apt_install ca-certificates curl git

  platform=$(image | tr -d :)_$(dpkg --print-architecture)
  asset=${url%.git}/releases/download/$ref/ordeal_${ref#v}_$platform.deb
  if curl --fail --silent --location --retry 3 --output "$work/download" "$asset"; then
    mv "$work/download" "$work/package/ordeal.deb"
    return
  fi
  echo "Cannot download $asset; using the source instead."
  git init --quiet "$work/source"
  GIT_TERMINAL_PROMPT=0 git -C "$work/source" fetch --quiet --depth 1 -- "$url" "$ref" ||
    fail "Cannot fetch $ref from $url. The repository must be public. To use another tag, branch or" \
      "commit, set the repository variable ORDEAL_REF (the input ref)."
  git -C "$work/source" checkout --quiet FETCH_HEAD
  echo "cache-key=ordeal-$platform-$(git -C "$work/source" rev-parse HEAD)" >>"$GITHUB_OUTPUT"
}

build() {
  local package
  install_toolchain
  package=$(CI='' "$work/source/dev" package)  # with CI set, a new compiler's warnings would be errors
  cp "$package" "$work/package/ordeal.deb"
}

install() {
  local library=$1 package=${2:-$(echo "$work"/package/*.deb)} built_on needed=()
  [[ $library == true || $library == false ]] || fail "The input library is true or false, not $library."
  if [[ $library == true ]]; then
    built_on=$(dpkg-deb --fsys-tarfile "$package" | tar -xO ./usr/share/ordeal/origin |
      sed -n 's/^ORDEAL_IMAGE=//p')
    [[ $built_on == "$(image)" ]] || fail "This package was built on $built_on, and its libraries cannot" \
      "be linked on $(image). Run the job with container: $built_on, or build the package on $(image)."
    IFS=', ' read -ra needed <<<"$(dpkg-deb --field "$package" Suggests)"
    install_toolchain
  fi
  apt_install "$(realpath "$package")" "${needed[@]}"
  sim version
}

case ${1-} in
  locate | build | install) "$@" ;;
  *) fail "usage: setup.sh locate|build|install" ;;
esac
