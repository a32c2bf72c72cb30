# Sourced by the scripts that start nodes. It sets these variables:
#
#   work   a temporary directory; the cluster is in $work/cluster
#   port   the first node's client port: PORT, or a free one. The ports from port + 10 to port + 39 are for the script's own servers.
#
# When the script ends, its nodes and background jobs are stopped by pid and the directory is removed. If it fails, the ends of the
# nodes' logs are printed first. An internal error in a node's log fails the script.
. "$(dirname "${BASH_SOURCE[0]}")/common.bash"

# Prints a client port around which the ports of a cluster are unused. Consoles are just below it, and schema registries 1,011 below.
# The nodes find their Raft ports themselves, 10,000 above. All of these are below the ports of outgoing connections.
free_port() {
  local -A used=()
  local address try first candidate
  while read -r _ address _; do
    [[ $address != *:* ]] || used[$((16#${address##*:}))]=1
  done < <(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null)
  # Scripts that start at the same time begin at different places.
  for ((try = 0; try < 100; try++)); do
    first=$((12000 + ($$ + try) % 100 * 100))
    for candidate in $(seq $((first - 1011)) $((first - 1003))) $(seq $((first - 10)) $((first + 39))); do
      [ -z "${used[$candidate]:-}" ] || continue 2
    done
    echo "$first"
    return
  done
  fail "found no free ports; set PORT"
}

# start_cluster [--nodes N] [--secure] [KEY=VALUE...]: starts three nodes, or N, with these settings and waits until they serve.
# Sets servers and BARNABAS_BOOTSTRAP to their addresses, and console and registry to the first node's URLs.
# shellcheck disable=SC2034,SC2120 # the scripts use the variables; all arguments are optional
start_cluster() {
  local nodes=3 secure=() settings=()
  while [ $# -gt 0 ]; do
    case $1 in
      --nodes) nodes=$2 && shift ;;
      # Commands remember the administrator's login in the user's configuration directory.
      --secure) secure=(--secure) && export XDG_CONFIG_HOME=$work/config ;;
      *) settings+=("$1") ;;
    esac
    shift
  done
  bootstrap=(--local "$nodes" --dir "$work/cluster" --port "$port" "${secure[@]}")
  start_stopped_nodes
  [ ${#settings[@]} = 0 ] || restart_cluster "${settings[@]}"
  servers=$(sed -n 's/^bootstrap servers: *//p' "$work/bootstrap.out")
  console=$(sed -n 's/^console: *//p' "$work/bootstrap.out")
  registry=$(sed -n 's/^schema registry: *//p' "$work/bootstrap.out")
  export BARNABAS_BOOTSTRAP=$servers
}

start_stopped_nodes() { "$BARNABAS" quorum bootstrap "${bootstrap[@]}" >"$work/bootstrap.out"; }

stop_cluster() { "$BARNABAS" quorum stop --dir "$work/cluster" >/dev/null; }

# restart_cluster [KEY=VALUE...]: stops all nodes, adds these settings to each, and starts them again.
# shellcheck disable=SC2120 # the arguments are optional
restart_cluster() {
  stop_cluster
  printf '%s\n' "$@" | tee -a "$work"/cluster/node-*/node.properties >/dev/null
  start_stopped_nodes
}

# node_pid ID
node_pid() { cat "$work/cluster/node-$1/node.pid"; }

# start_single_node NAME [OPTION OF quorum format...]: for listeners that `quorum bootstrap` does not offer. Formats and starts a node
# in $work/NAME with the settings on standard input, and does not wait for it. LATE_SETTINGS is added after the formatting.
start_single_node() {
  local file=$work/$1/node.properties
  mkdir "$work/$1"
  cat >"$file"
  {
    "$BARNABAS" quorum format --config "$file" "${@:2}"
    echo "${LATE_SETTINGS:-}" >>"$file"
    exec "$BARNABAS" node start --config "$file"
  } >"$work/$1/node.log" 2>&1 &
}

# clean_up [EXIT_CODE]
# shellcheck disable=SC2120 # only a script with a trap of its own passes the code
clean_up() {
  local status=${1:-$?} log job errors
  if [ "$status" != 0 ]; then
    for log in "$work"/cluster/node-*/node.log "$work"/*/node.log; do
      [ -e "$log" ] || continue
      printf '\n== last lines of %s\n' "${log#"$work"/}"
      sed -E '/^[[:space:]]+at /d' "$log" | tail -n 20 | cut -c 1-300
    done >&2
  fi
  for job in $(jobs -p); do
    { kill -9 "$job" && wait "$job"; } 2>/dev/null || true
  done
  [ ! -d "$work/cluster" ] || stop_cluster || true
  errors=$(grep -rsa -A 20 -m 3 --include='node.log*' 'Internal error in ' "$work" || true)
  rm -rf "$work"
  [ -z "$errors" ] || fail "a node has had an internal error:"$'\n'"$errors"
}

# The launcher builds the distribution now if it has to, and not within a step that has a timeout.
"$BARNABAS" --version
port=${PORT:-$(free_port)}
work=$(mktemp -d)
trap clean_up EXIT
