#!/usr/bin/env bash
# Stops the server that start-server.sh started with the same CONFIG, cleanly.
#   stop-server.sh [CONFIG]
# PADDOCK_STOP_SECONDS (60) is how long it may take.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
case ${1:-} in --help | -h) print_usage stop-server.sh; exit 0 ;; esac
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "${1:-}"

stop_seconds=${PADDOCK_STOP_SECONDS:-60}
require_number PADDOCK_STOP_SECONDS "$stop_seconds"
find_java
# A running server has its jars, so stopping it needs no build.
find_server_jar || build_server
data_dir=$(data_directory "$@") || exit $?
pid_file=$data_dir/paddock.pid
if ! pid=$(server_process "$data_dir"); then
  printf 'No server runs with its data in %s.\n' "$data_dir" >&2
  rm -f "$pid_file"
  exit 1
fi

kill -TERM "$pid" 2>/dev/null ||
  fail "Process $pid serves $data_dir, but $(id -un) may not stop it: stop it as the user it runs as, or as root."
deadline=$((SECONDS + stop_seconds))
while [ "$(server_process "$data_dir")" = "$pid" ]; do
  if [ "$SECONDS" -ge "$deadline" ]; then
    printf 'Process %s did not stop within %s seconds; it is left running.\n' "$pid" "$stop_seconds" >&2
    exit 1
  fi
  sleep 0.1
done
await_end_of_training "$pid"
rm -f "$pid_file" "$data_dir/paddock.status"
printf 'Stopped process %s.\n' "$pid"
