# shellcheck shell=bash disable=SC2034
# Adds local servers that stand in for object stores to cluster.bash.
# shellcheck source=cluster.bash
. "$(dirname "${BASH_SOURCE[0]}")/cluster.bash"

# No client may use the credentials of the user, or ask a metadata service for those of the machine.
unset "${!AWS_@}" "${!AZURE_@}" "${!GOOGLE_@}"
export AWS_EC2_METADATA_DISABLED=true AWS_ACCESS_KEY_ID=barnabas AWS_SECRET_ACCESS_KEY=made-up NO_GCE_CHECK=true
AZURE_STORAGE_KEY=$(printf made-up-key | base64)
export AZURE_STORAGE_KEY

request() { curl -sS --noproxy '*' -o /dev/null "$@"; }

# Each of these starts its server, creates a bucket, and sets url.
start_azurite() {
  local version=3.37.0
  local directory=$root/target/azurite@$version date signature
  local program=$directory/node_modules/.bin/azurite-blob
  [ -x "$program" ] || npm install --silent --no-fund --no-audit --ignore-scripts --prefix "$directory" "azurite@$version"
  export AZURITE_URL=http://127.0.0.1:$((port + 10))
  (cd "$work" && AZURITE_ACCOUNTS=barnabas:$AZURE_STORAGE_KEY exec "$program" --disableTelemetry --inMemoryPersistence --silent \
    "$@" --blobHost 127.0.0.1 --blobPort $((port + 10))) >"$work/azurite.log" 2>&1 &
  await request "$AZURITE_URL" 2>/dev/null || fail "Azurite has not started: $(tail "$work/azurite.log")"
  date=$(LC_ALL=C date -u '+%a, %d %b %Y %T GMT')
  signature=$(printf 'PUT\n\n\n\n\n\n\n\n\n\n\n\nx-ms-date:%s\nx-ms-version:2023-11-03\n/barnabas/barnabas/backups\nrestype:container' "$date" |
    openssl dgst -sha256 -hmac made-up-key -binary | base64)
  request -f -X PUT -H "x-ms-date: $date" -H 'x-ms-version: 2023-11-03' -H "Authorization: SharedKey barnabas:$signature" \
    "$AZURITE_URL/barnabas/backups?restype=container"
  url="azure://barnabas/backups/prefix?endpoint=$AZURITE_URL/barnabas"
}

start_seaweedfs() {
  local weed=${WEED:-$(command -v weed || echo "$root/target/seaweedfs/bin/weed")} s3=$((port + 20))
  [ -x "$weed" ] || micromamba create -y -q -p "$root/target/seaweedfs" -c conda-forge 'seaweedfs>=4.18'
  mkdir "$work/s3"
  "$weed" server -dir="$work/s3" -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none \
    -master.volumeSizeLimitMB=1024 -volume.max=100 -volume.minFreeSpace=0 -s3 -s3.port.iceberg=0 \
    -s3.port=$s3 -filer.port=$((s3 + 1)) -master.port=$((s3 + 2)) -volume.port=$((s3 + 3)) >"$work/weed.log" 2>&1 &
  await request -f -X POST "http://127.0.0.1:$((s3 + 1))/buckets/backups/" 2>/dev/null || fail "SeaweedFS has not started"
  await request "http://127.0.0.1:$s3" 2>/dev/null
  url="s3://backups/prefix?endpoint=http://127.0.0.1:$s3"
}
