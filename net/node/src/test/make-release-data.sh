#!/usr/bin/env bash
# Makes the data directory of a release that ReleaseDataTest reads; run it once for each release and keep what it made:
#   net/node/src/test/make-release-data.sh DISTRIBUTION net/node/src/test/resources/io/barnabas/net/node/VERSION.zip
# The ports 19092 to 19095 have to be free, or as many from PORT on.
set -euo pipefail
distribution=$(realpath "$1")
archive=$(realpath "$2")
here=$(CDPATH='' cd "$(dirname "$0")" && pwd)
port=${PORT:-19092}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat > "$work/node.properties" <<END
node.id=1
log.dirs=data
listeners=PLAINTEXT://127.0.0.1:$port
quorum.voters=1@127.0.0.1:$((port + 1))
partition.raft.listener=127.0.0.1:$((port + 2))
http.listener=127.0.0.1:$((port + 3))
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
log.retention.ms=-1
log.cleaner.backoff.ms=100
group.initial.rebalance.delay.ms=0
END
"$distribution/bin/barnabas" quorum format --config "$work/node.properties"
"$distribution/bin/barnabas" node start --config "$work/node.properties" > "$work/node.log" 2>&1 &
node=$!
trap 'kill $node; cat "$work/node.log"; rm -rf "$work"' EXIT
until (: < "/dev/tcp/127.0.0.1/$port") 2> /dev/null; do
  kill -0 $node
  sleep 0.2
done
java "-Dlogback.configurationFile=$distribution/conf/cli-logback.xml" -cp "$distribution/lib/*" "$here/java/io/barnabas/net/node/ReleaseData.java" "127.0.0.1:$port"
kill $node
wait $node || true
trap 'rm -rf "$work"' EXIT
jar --create --no-manifest --file "$archive" -C "$work" data
