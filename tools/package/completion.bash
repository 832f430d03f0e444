# Bash completion for `sim`. It queries the program, so it always matches the installed version.

_sim() {
  local sim=${COMP_WORDS[0]} verb=${COMP_WORDS[1]} word=${COMP_WORDS[COMP_CWORD]}
  local before=${COMP_WORDS[COMP_CWORD - 1]} words=''
  if ((COMP_CWORD == 1)); then
    words="$("$sim" help 2>/dev/null | sed -n '/^Commands:/,/^$/s/^  \([a-z]*\) .*/\1/p') help"
  elif [[ $word == -* ]]; then
    words=$("$sim" help "$verb" 2>/dev/null | sed -n '/^Flags:/,$p' | grep -oE '^  (-., )?-[-a-z]*' |
      tr -d ,)
  else
    case $verb$before in
      *--checker) words=$(_sim_names checkers) ;;
      *--model) words=$(_sim_names models) ;;
      check--format) words=$(_sim_names formats) ;;
      listlist) words=$("$sim" help list 2>/dev/null | tr -d '\n' |
        sed -E 's/.*lists one of: ([^.]*)\..*/\1/; s/,/ /g') ;;
      list*) words=$(_sim_names "$before") ;;
      run* | lint*) words=$(_sim_names scenarios) ;;
      replay* | shrink* | explain* | open* | trace* | keep* | export*) words=@last ;;
      help*) words=$("$sim" help 2>/dev/null | sed -n '/^Commands:/,/^$/s/^  \([a-z]*\) .*/\1/p') ;;
    esac
  fi
  # shellcheck disable=SC2207  # no name holds a blank
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}

# Prints the first word of each entry of `sim list $1`.
_sim_names() { "$sim" list "$1" 2>/dev/null | sed -n 's/^\([^ ]\{1,\}\).*/\1/p'; }

complete -o default -F _sim sim
