# shellcheck shell=bash
# Names from the cluster. The program reads the typed line, and prints one completion per line. Neither the line nor a name is
# ever expanded by the shell.

# Arguments: the shell, the program as it was typed, the text before the cursor, the text after it.
_barnabas_names() {
  local program=$2
  # shellcheck disable=SC2088 # the tilde is matched as it was typed
  case $program in '~/'*) program=$HOME/${program#'~/'} ;; esac
  printf '%s\0%s' "$3" "$4" |
    "$program" completion --names "$1" --timeout "${BARNABAS_COMPLETION_TIMEOUT:-2s}" 2>/dev/null
}

_barnabas_bash() {
  local rest
  _complete_barnabas "$@"
  [ "${#COMPREPLY[@]}" -eq 0 ] || return 0
  # Bash replaces $2, the part of the word after its last colon or equals sign, or after its open quote.
  while IFS= read -r rest; do
    COMPREPLY+=("$2$rest")
  done < <(_barnabas_names bash "$1" "${COMP_LINE:0:COMP_POINT}" "${COMP_LINE:COMP_POINT}")
  # The names are quoted already, and are not those of files.
  [ "${#COMPREPLY[@]}" -eq 0 ] || compopt +o filenames 2>/dev/null
  return 0
}

# shellcheck disable=SC2154 # zsh sets words
_barnabas_zsh() {
  local name
  local -a names
  _bash_complete -F _complete_barnabas && return 0
  while IFS= read -r name; do
    names+=("$name")
  done < <(_barnabas_names zsh "${words[1]}" "${words[1,CURRENT-1]} $QIPREFIX$PREFIX" "$QIPREFIX ${words[CURRENT+1,-1]}")
  compadd -a names || _default
}

if [ -n "${ZSH_VERSION:-}" ]; then
  compdef _barnabas_zsh barnabas
else
  complete -F _barnabas_bash -o default barnabas
fi
