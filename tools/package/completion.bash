# Bash completion for `sim`. The program computes the candidates, so they always match its version.

_sim() {
  local first=1
  if [[ ${COMP_WORDS[0]##*/} == dev ]]; then # in a checkout, the program is `./dev sim`
    [[ ${COMP_WORDS[1]} == sim ]] && ((COMP_CWORD > 1)) || return 0
    first=2
  fi
  mapfile -t COMPREPLY < <("${COMP_WORDS[@]:0:first}" --complete \
    "${COMP_WORDS[@]:first:COMP_CWORD-first+1}" 2>/dev/null)
  COMPREPLY=("${COMPREPLY[@]// /\\ }")
  if [[ ${COMPREPLY[0]-} == */ ]]; then compopt -o nospace 2>/dev/null; fi
  return 0
}

complete -o default -F _sim sim
