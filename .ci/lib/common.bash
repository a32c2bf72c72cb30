# Sourced by the scripts of .ci: strict mode, the checkout's paths, a JDK 25, and functions to report and to wait.
set -euo pipefail

root=$(CDPATH='' cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# The directory of the script that runs.
# shellcheck disable=SC2034 # used by that script
here=$(CDPATH='' cd "$(dirname "$0")" && pwd)
# shellcheck disable=SC2034 # used by the scripts that check the console
console_sources=$root/net/features/src/main/resources/io/barnabas/net/feature/console
export BARNABAS=${BARNABAS:-$root/barnabas}

say() { printf -- '-- %s (%s)\n' "$*" "$(date +%T)"; }

fail() {
  echo "$0: $*" >&2
  exit 1
}

# await COMMAND...: repeats the command until it succeeds, for at most AWAIT_SECONDS (120).
await() {
  local deadline=$((SECONDS + ${AWAIT_SECONDS:-120}))
  until "$@"; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "timed out waiting for: $*" >&2; return 1; }
    sleep 0.2
  done
}

find_jdk25() {
  local home
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/*; do
    if [ -x "$home/bin/javac" ] && grep -qs '^JAVA_VERSION="25[."]' "$home/release"; then
      echo "$home"
      return
    fi
  done
  fail "no JDK 25 found in JAVA_HOME or /usr/lib/jvm"
}
JDK25=${JDK25:-$(find_jdk25)}
export JDK25
