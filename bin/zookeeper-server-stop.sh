#!/usr/bin/env bash
# Stops the servers of this installation, with the variable, output and exit statuses of Kafka's script for ZooKeeper.
#   zookeeper-server-stop.sh
# SIGNAL (TERM) is the signal. Unlike Kafka's script, it waits until they have ended, for PADDOCK_STOP_SECONDS (60).

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-cache.sh"
case ${1:-} in --help | -h) print_usage zookeeper-server-stop.sh; exit 0 ;; esac

# After an upgrade, a link may lead to this installation while the server of the previous one still runs.
own_servers() {
  {
    processes_with -Dpaddock.launcher.root= "$PADDOCK_ROOT"
    processes_with -Dpaddock.launcher.calledIn= "$(dirname -- "$0")"
  } | sort -u
}

seconds=${PADDOCK_STOP_SECONDS:-60}
require_number PADDOCK_STOP_SECONDS "$seconds"
signal=$(LC_ALL=C tr '[:lower:]' '[:upper:]' <<<"${SIGNAL:-TERM}")
pids=$(own_servers)
if [ -z "$pids" ]; then
  echo 'No zookeeper server to stop'
  exit 1
fi
status=0
stopping=
for pid in $pids; do
  if kill -s "$signal" "$pid"; then stopping+=" $pid"; else status=1; fi
done
# Other signals pause the server, or make it print its threads.
case ${signal#SIG} in TERM | INT | KILL | 15 | 2 | 9) ;; *) exit "$status" ;; esac
for pid in $stopping; do
  while [ -n "$(command_line "$pid")" ]; do
    ((SECONDS < seconds)) || fail "Process $pid did not stop within $seconds seconds; it is left running."
    sleep 0.1
  done
  await_end_of_training "$pid"
done
exit "$status"
