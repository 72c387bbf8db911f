#compdef adn
# Completion of adn for zsh, printed by 'adn completion zsh'.

# Sets REPLY to the words that may follow a command, or a command and an option that takes a value.
_adn_words() {
  case $1 in
# TABLE
    *) return 1 ;;
  esac
}

_adn() {
  local REPLY node=adn option='' word before=$compstate[nmatches]
  for word in "${(@)words[2,CURRENT-1]}"; do
    if [[ -n $option ]]; then
      option=''
    elif _adn_words "$node $word"; then
      case $word in
        -*) option=" $word" ;;
        *) node="$node $word" ;;
      esac
    fi
  done
  if [[ -z $option && $PREFIX == --*=* ]]; then
    option=" ${PREFIX%%=*}"
    compset -P 1 '*='
  fi
  _adn_words "$node$option" || return 1
  local -a choices=(${=REPLY})
  for word in $choices; do
    case $word in
      @file) _files ;;
      @directory) _files -/ ;;
      @any) ;;
      -*) [[ $PREFIX != -* ]] || compadd -- $word ;;
      *) compadd -- $word ;;
    esac
  done
  (( compstate[nmatches] > before ))
}

# The first case is a file named _adn in $fpath, and the second a script that was sourced.
if [[ $funcstack[1] == _adn ]]; then
  _adn "$@"
else
  compdef _adn adn
fi
