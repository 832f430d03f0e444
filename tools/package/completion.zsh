#compdef sim
# Zsh completion for `sim`. The program computes the candidates, so they always match its version.

_sim() {
  local -i first=2
  if [[ ${words[1]:t} == dev ]]; then  # in a checkout, the program is `./dev sim`
    [[ ${words[2]} == sim ]] && (( CURRENT > 2 )) || { _files; return }
    first=3
  fi
  local -a found
  found=(${(f)"$("${(@)words[1,first-1]}" --complete "${(@Q)words[first,CURRENT]}" 2>/dev/null)"})
  (( $#found )) || { _files; return }
  compadd -S '' -- ${(M)found:#*/}
  compadd -- ${found:#*/}
  return 0
}

# Zsh runs the installed file as the function _sim. The output of `sim completion zsh` is sourced.
if [[ ${funcstack[1]} == _sim ]]; then _sim "$@"; else compdef _sim sim; fi
