# Sourced by the checks that .ci/packages runs.
. "$(dirname "${BASH_SOURCE[0]}")/../lib/common.bash"

# says CONTAINER PATTERN: whether the container's log has such a line.
says() { grep -q -- "$2" <(podman logs "$1" 2>&1); }

# quick_start IMAGE COMMANDS: runs the commands in a container, where /quick-start and /packages are mounted.
quick_start() {
  podman run --rm --network none -v "$PACKAGES:/packages:ro" -v "$root/.ci/containers/quick-start:/quick-start:ro" "$1" bash -ec "$2"
}
