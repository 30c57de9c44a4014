#!/usr/bin/env bash
# Kills a server that has not answered 36 requests in a row, which it sends every 10 seconds.
#   watchdog.sh PID URL [SECONDS_BETWEEN_REQUESTS]
# Kubernetes ends the probes of a pod that terminates, and a server's pod has a grace period of weeks, so that it can wait
# while the quorum needs it. A frozen server is of no use to the quorum, and would block a rollout for that time.
# The limit is longer than those of the probes. It counts requests, so that a pause of the whole container does not count.
set -euo pipefail
pid=$1 url=$2 seconds=${3:-10}
failures=0 has_answered=false
while kill -0 "$pid" 2>/dev/null; do
  sleep "$seconds" &
  status=0
  curl --disable --silent --noproxy '*' --max-time "$seconds" --output /dev/null "$url" || status=$?
  # A frozen server gives no answer in time (28). A refused connection (7) counts only after an answer, because the port
  # may be open at another address. Other failures, such as a missing curl, say nothing about the server.
  case $status,$has_answered in
    28,* | 7,true) failures=$((failures + 1)) ;;
    0,*) failures=0 has_answered=true ;;
    *) failures=0 ;;
  esac
  if [ "$failures" -ge 36 ]; then
    printf 'Killing the server, which has not answered %s requests for %s.\n' "$failures" "$url" >&2
    kill -KILL "$pid"
    exit
  fi
  wait
done
