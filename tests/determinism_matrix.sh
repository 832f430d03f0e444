#!/usr/bin/env bash
# determinism_matrix.sh [--plain | --perturbed | --accept] [--only REGEX] [SIM...]: recomputes the digests in tests/golden/digests.txt
# with different binaries and environments. A run is a function of scenario, seed and overrides, so every
# digest must match.
#
# Without SIM, uses each of the release, clang, clang-debug and dev binaries that has been built. --plain
# does not vary the environment, and --perturbed uses only the varied one.
# --accept writes the digests of the first binary to the golden file. --only selects scenarios by their path.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
golden=$root/tests/golden/digests.txt

mode=both
case ${1-} in
  --plain | --perturbed | --accept)
    mode=${1#--}
    shift
    ;;
esac
only=''
if [[ ${1-} == --only && $mode != accept ]]; then only=$2 && shift 2; fi
binaries=("$@")
if ((${#binaries[@]} == 0)); then
  for preset in release clang clang-debug dev; do
    [[ ! -x $root/build/$preset/bin/sim ]] || binaries+=("$root/build/$preset/bin/sim")
  done
fi
if ((${#binaries[@]} == 0)); then
  echo 'nothing is built; for each of release, clang-debug, dev: ./dev build PRESET ordeal_cli'
  exit 1
fi

mapfile -t binaries <<<"$(realpath -m -- "${binaries[@]}")"  # the binaries are also run from another directory
for sim in "${binaries[@]}"; do
  [[ -x $sim ]] || { echo "error: $sim is not built"; exit 1; }
done

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
elsewhere="$work/elsewhere, with a long name and spaces"
mkdir -p "$elsewhere"
awk -v only="$only" '!/^#/ && $1 ~ only' "$golden" | LC_ALL=C sort >"$work/golden"
awk '{ print $1, $2 }' "$work/golden" >"$work/pairs"
if [[ ! -s $work/pairs ]]; then
  echo "$golden: no line says \`scenario seed digest\`"
  exit 1
fi

# digest_of SIM SCENARIO SEED: prints one line in the format of the golden file. The run may end in a
# violation. It must not be inconclusive unless that is expected or its faults had no effect (EVD010): a
# shipped scenario that checks nothing is a mistake.
cat >"$work/digest_of" <<END
#!/usr/bin/env bash
document=\$(SIM_RUNS_DIR=$work/runs "\$1" run "$root/\$2" --seed "\$3" --keep none --json 2>"$work/stderr.\$\$")
code=\$?
digest=\$(grep -o '"digest" *: *"[^"]*"' <<<"\$document" | head -n 1)
if [[ -z \$digest ]]; then
  echo "\$2 \$3: exit \$code, no digest: \$(head -n 3 "$work/stderr.\$\$")" >&2
fi
if ((code == 2)) && ! grep -q EVD010 <<<"\$document" && ! grep -q '^expect:.*violation' "$root/\$2"; then
  digest=inconclusive
fi
digest=\${digest%\\"}
echo "\$2 \$3 \${digest##*\\"}"
END
chmod +x "$work/digest_of"

# all_digests SIM [COMMAND...]: prints the digest of every scenario and seed, each run under COMMAND in the
# current directory.
all_digests() {
  xargs -P "$(nproc)" -L 1 "${@:2}" "$work/digest_of" "$1" <"$work/pairs" | LC_ALL=C sort
}

if [[ $mode == accept ]]; then
  all_digests "${binaries[0]}" >"$work/now"
  if grep -vE ' [0-9a-f]{16}$' "$work/now"; then
    echo 'error: these runs have no digest or check nothing'
    exit 1
  fi
  { grep '^#' "$golden" || true; cat "$work/now"; } >"$work/new"
  cp "$work/new" "$golden"
  exit
fi

passed=0 failed=0
# compare WHAT SIM [COMMAND...]
compare() {
  local what=$1
  shift
  all_digests "$@" >"$work/now"
  if diff "$work/golden" "$work/now" >"$work/difference"; then
    echo "same     $what"
    passed=$((passed + 1))
  else
    echo "DIFFERS  $what: $(grep -c '^>' "$work/difference") of $(wc -l <"$work/golden") digests"
    head -n 10 "$work/difference"
    failed=$((failed + 1))
  fi
}

# The German locale formats numbers differently. It is generated here if it is not installed.
other_locale() {
  if locale -a 2>/dev/null | grep -qi '^de_DE\.utf-\?8$'; then
    echo 'LC_ALL=de_DE.UTF-8'
  elif localedef -i de_DE -f UTF-8 "$work/de_DE.UTF-8" >/dev/null 2>&1; then
    echo "LOCPATH=$work LC_ALL=de_DE.UTF-8"
  else
    echo 'LC_ALL=C.UTF-8'
  fi
}

# Vary one part of the environment at a time, so that a mismatch identifies its cause.
one_by_one() {
  compare "locale ${locale[-1]}" "$sim" env "${locale[@]}"
  compare 'an environment of 50 kB' "$sim" env "$padding"
  compare 'an empty environment' "$sim" env -i PATH="$PATH"
  compare 'another folder' "$sim" env -C "$elsewhere"
  ((${#fixed[@]} == 0)) || compare 'no address space randomisation' "$sim" "${fixed[@]}"
  compare 'memory filled by malloc' "$sim" env "$filled"
  compare 'no AVX2, no FMA' "$sim" env "$old_processor"
}

cd "$root"
for sim in "${binaries[@]}"; do
  [[ $mode == perturbed ]] || compare "${sim#"$root/"}" "$sim"
done
if [[ $mode != plain ]]; then
  sim=${binaries[0]}
  read -ra locale <<<"$(other_locale)"
  padding=PADDING=$(head -c 50000 /dev/zero | tr '\0' x)
  filled=MALLOC_PERTURB_=170
  old_processor=GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2,-AVX2_Usable,-FMA,-FMA_Usable,-FMA4,-AVX512F
  fixed=(setarch -R)  # disable address randomization, if permitted
  setarch -R true 2>/dev/null || fixed=()
  compare "another folder, locale, environment, memory and processor" "$sim" \
    "${fixed[@]}" env -i -C "$elsewhere" PATH="$PATH" "${locale[@]}" "$padding" "$filled" "$old_processor"
  ((failed == 0)) || one_by_one
fi
echo "$passed passed, $failed failed"
((failed == 0))
