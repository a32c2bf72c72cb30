# shellcheck shell=bash
# Reads and replaces the generated tables of a page of the manual. A table stands between the lines
# "<!-- NAME, written by SCRIPT -->" and "<!-- end -->".

# table_rows PAGE NAME: prints the rows of the table, without its header.
table_rows() {
  sed -n "/^<!-- $2, written by /,/^<!-- end -->/p" "$1" | sed -n '/^|/p' | tail -n +3
}

# replace_table PAGE NAME: replaces the table with the standard input.
replace_table() {
  local table text
  table=$(cat)
  grep -q "^<!-- $2, written by " "$1" || { echo "$1 has no marker for the table $2" >&2; return 1; }
  text=$(TABLE=$table awk -v begin="<!-- $2, written by " '
    $0 == "<!-- end -->" { inside = 0 }
    !inside { print }
    index($0, begin) == 1 { inside = 1; print "\n" ENVIRON["TABLE"] "\n" }' "$1")
  printf '%s\n' "$text" >"$1"
}
