#!/usr/bin/env bash
# Stops the servers that start-ensemble.sh started from this directory. Their data stays.
#   stop-ensemble.sh
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
case ${1:-} in --help | -h) print_usage stop-ensemble.sh; exit 0 ;; esac

home=$PWD/data/ensemble
pids=()
for config in "$home"/server*/zoo.cfg; do
  [ -f "$config" ] || fail "There is no ensemble in $home."
  "$PADDOCK_ROOT/bin/stop-server.sh" "$config" &
  pids+=($!)
done
stopped=0
for pid in "${pids[@]}"; do
  if wait "$pid"; then stopped=$((stopped + 1)); fi
done
left=0
for config in "$home"/server*/zoo.cfg; do
  if server_process "${config%/*}/data" >/dev/null; then left=$((left + 1)); fi
done
# A server that is already down is no error.
[ "$left" -eq 0 ] || fail "$left of ${#pids[@]} servers are still running."
[ "$stopped" -gt 0 ] || fail "No server of the ensemble was running."
