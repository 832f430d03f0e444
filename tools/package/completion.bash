# Bash completion for `sim`. The program computes the candidates, so they always match its version.

_sim() {
  local first=1 words=("${COMP_WORDS[@]:0:COMP_CWORD+1}") typed=${COMP_LINE-} kept='' i
  typed=${typed:0:${COMP_POINT:-0}}
  if [[ ${typed##* } == *@* ]]; then # Bash splits raft@17 at the @, and replaces only what follows "raft".
    read -ra words <<<"$typed"
    [[ $COMP_WORDBREAKS != *@* ]] || kept=${words[-1]%@*}
  fi
  if [[ ${words[0]##*/} == dev ]]; then # in a checkout, the program is `./dev sim`
    [[ ${words[1]} == sim ]] && ((COMP_CWORD > 1)) || return 0
    first=2
  fi
  words[0]=${words[0]/#\~\//$HOME/}
  mapfile -t COMPREPLY < <("${words[@]:0:first}" --complete "${words[@]:first}" 2>/dev/null)
  for i in "${!COMPREPLY[@]}"; do printf -v "COMPREPLY[$i]" %q "${COMPREPLY[i]#"$kept"}"; done
  if [[ ${COMPREPLY[0]-} == */ ]]; then compopt -o nospace 2>/dev/null; fi
  return 0
}

complete -o default -F _sim sim
