# Completion of adn for bash, printed by 'adn completion bash'.

# Sets REPLY to the words that may follow a command, or a command and an option that takes a value.
_adn_words() {
  case $1 in
# TABLE
    *) return 1 ;;
  esac
}

_adn() {
  local REPLY node=adn option='' current=${COMP_WORDS[COMP_CWORD]} word choice
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [ -n "$option" ]; then
      # bash splits --home=DIR into three words.
      [ "$word" = "=" ] || option=''
    elif _adn_words "$node $word"; then
      case $word in
        -*) option=" $word" ;;
        *) node="$node $word" ;;
      esac
    fi
  done
  [ "$current" != "=" ] || current=''
  _adn_words "$node$option"
  COMPREPLY=()
  local -a choices
  IFS=' ' read -r -a choices <<<"$REPLY"
  for choice in "${choices[@]}"; do
    case $choice in
      @file) compopt -o default 2>/dev/null ;;
      @directory) compopt -o dirnames 2>/dev/null ;;
      @any) ;;
      -*) [[ $current != -* || $choice != "$current"* ]] || COMPREPLY+=("$choice") ;;
      "$current"*) COMPREPLY+=("$choice") ;;
    esac
  done
  return 0
}

complete -F _adn adn
