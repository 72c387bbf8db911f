# Completion of adn for fish, printed by 'adn completion fish'.

# Prints the words that may follow a command, or a command and an option that takes a value.
function __adn_words
  switch $argv[1]
# TABLE
    case '*'; return 1
  end
end

function __adn_complete
  set -l node adn
  set -l option ''
  set -l prefix ''
  set -l current (commandline -ct)
  for word in (commandline -opc)[2..]
    if test -n "$option"
      set option ''
    else if __adn_words "$node $word" >/dev/null
      if string match -q -- '-*' $word
        set option " $word"
      else
        set node "$node $word"
      end
    end
  end
  if test -z "$option"; and string match -q -- '--*=*' "$current"
    set -l parts (string split -m 1 -- = $current)
    set option " $parts[1]"
    set prefix "$parts[1]="
    set current $parts[2]
  end
  for word in (__adn_words "$node$option" | string split ' ')
    switch $word
      case @file
        string replace -r -- '^' "$prefix" (__fish_complete_path "$current")
      case @directory
        string replace -r -- '^' "$prefix" (__fish_complete_directories "$current")
      case @any
      case '-*'
        string match -q -- '-*' "$current"; and printf '%s\n' $word
      case '*'
        printf '%s\n' $prefix$word
    end
  end </dev/null
end

complete -c adn -f -a '(__adn_complete)'
