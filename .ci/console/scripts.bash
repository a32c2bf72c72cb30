# Sourced after cluster.bash by the scripts that run browser tests. ONLY names the tests to run, such as ONLY="topics walk".

# is_wanted NAME...: whether any of these tests is to run.
is_wanted() {
  local name
  for name; do
    [[ " ${ONLY:-$name} " != *" $name "* ]] || return 0
  done
  return 1
}

# Installs the tests with their libraries in $work/js, and `barnabas` in $work/bin for the commands that the pages show.
# shellcheck disable=SC2154 # cluster.bash sets the variables
install_tests() {
  npm install --silent --no-fund --no-audit --prefix "$work/js" playwright-core@1.66.1 kafkajs@2.2.4 axe-core@4.14.2 >/dev/null
  cp "$here"/*.js "$work/js/"
  mkdir "$work/bin"
  printf '#!/bin/sh\nexec "%s" "$@"\n' "$BARNABAS" >"$work/bin/barnabas"
  chmod +x "$work/bin/barnabas"
}

# run_tests NAME...: runs those that are wanted against the cluster, one after the other.
# shellcheck disable=SC2154 # cluster.bash sets the variables
run_tests() {
  local name
  for name; do
    ! is_wanted "$name" || (cd "$work/js" && PATH=$work/bin:$PATH CONSOLE=$console LC_ALL=C.UTF-8 node "$name.js")
  done
}
