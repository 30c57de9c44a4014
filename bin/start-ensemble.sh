#!/usr/bin/env bash
# Starts N servers (default: 3) on this machine, for experiments, with their data in ./data/ensemble/serverI.
#   start-ensemble.sh [N]
# They listen on 127.0.0.1, ports 2181, 2182, ... (or from PADDOCK_CLIENT_PORT on). A later start keeps the settings, the
# number of servers and the data, and starts only the servers that are down. Remove ./data/ensemble for a new ensemble.
# Each serves the web console, on the ports 8080, 8081, ...
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
case ${1:-} in --help | -h) print_usage start-ensemble.sh; exit 0 ;; esac
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

home=$PWD/data/ensemble
mkdir -p "$home"
known=$(find "$home" -mindepth 2 -maxdepth 2 -path "*/server*/zoo.cfg" | wc -l | tr -d ' ')
count=${1:-}
case $count in
  '') [ "$known" -gt 0 ] && count=$known || count=3 ;;
  *[!0-9]* | 0) fail "The number of servers must be 1 or more, not '$count'." ;;
esac
if [ "$known" -gt 0 ] && [ "$known" -ne "$count" ]; then
  fail "An ensemble of $known servers already exists in $home: start it without a number, or remove the directory."
fi

first_port=${PADDOCK_CLIENT_PORT:-2181}
require_number PADDOCK_CLIENT_PORT "$first_port"
# The usual ports of an ensemble, 2888 and 3888, from the usual client port on.
raft_offset=707
peer_offset=1707
# The web consoles: 8080 for the usual client port.
first_console=$((first_port < 59000 ? first_port + 5899 : first_port - 5899))

# Prints the first zoo.cfg of server $1.
new_config() {
  local j
  printf '# Written by start-ensemble.sh, and kept as it is from then on.\n'
  printf 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=%s/data\nclientPortAddress=127.0.0.1\nclientPort=%s\n' \
    "$home/server$1" "$((first_port + $1 - 1))"
  printf '4lw.commands.whitelist=*\n'
  printf 'paddock.httpApi=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=%s\n' "$((first_console + $1 - 1))"
  for j in $(seq "$count"); do
    printf 'server.%s=127.0.0.1:%s:%s\n' "$j" "$((first_port + raft_offset + j - 1))" "$((first_port + peer_offset + j - 1))"
  done
}

# Fails if a program listens on a port of server $1.
require_free_ports() {
  local file=$home/server$1/zoo.cfg config remedy ports port
  if [ -f "$file" ]; then
    config=$(<"$file")
    remedy="change the port in $file"
  else
    config=$(new_config "$1")
    remedy="choose other ports with PADDOCK_CLIENT_PORT"
  fi
  ports=$(sed -n -E -e 's/^(clientPort|admin\.serverPort)=([0-9]+).*/\2/p' \
    -e "s/^server\.$1=127\.0\.0\.1:([0-9]+):([0-9]+).*/\1 \2/p" <<<"$config")
  for port in $ports; do
    if (: <>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then
      fail "Started nothing: server $1 needs port $port, which is in use." \
        "If the single server runs, stop it with $(command_name stop stop-server.sh). Otherwise $remedy."
    fi
  done
}

# This comes before any file is written, because a later start would keep the ports.
for i in $(seq "$count"); do
  server_process "$home/server$i/data" >/dev/null || require_free_ports "$i"
done

hosts=
for i in $(seq "$count"); do
  dir=$home/server$i
  if [ ! -f "$dir/zoo.cfg" ]; then
    mkdir -p "$dir/data"
    printf '%s\n' "$i" >"$dir/data/myid"
    new_config "$i" >"$dir/zoo.cfg.draft"
    mv "$dir/zoo.cfg.draft" "$dir/zoo.cfg"
  fi
  hosts=$hosts,127.0.0.1:$(sed -n 's/^clientPort=//p' "$dir/zoo.cfg")
done

# Whether the server in $1 reports that it serves.
serves() {
  local status=
  [ ! -f "$1/data/paddock.status" ] || read -r status <"$1/data/paddock.status" || true
  [ "${status%% *}" = serving ]
}

find_java
build_server
pids=()
started=()
for i in $(seq "$count"); do
  if running=$(server_process "$home/server$i/data"); then
    printf 'Server %s runs already, as process %s.\n' "$i" "$running"
    continue
  fi
  "$PADDOCK_ROOT/bin/start-server.sh" --daemon "$home/server$i/zoo.cfg" &
  pids+=($!)
  started+=("$i")
done
[ "${#pids[@]}" -gt 0 ] || fail "All servers are already running."
failed=0
for pid in "${pids[@]}"; do
  wait "$pid" || failed=$((failed + 1))
done
[ "$failed" -eq 0 ] || fail "$failed of $count servers did not start."
# They find each other in a moment; until then they refuse clients.
deadline=$((SECONDS + 10))
for i in "${started[@]}"; do
  until serves "$home/server$i"; do
    server_process "$home/server$i/data" >/dev/null || fail "Server $i exited: see its log."
    if [ "$SECONDS" -ge "$deadline" ]; then
      printf 'Server %s runs but does not serve: it waits for its peers, or was removed from the ensemble.\n' "$i" >&2
      continue 2
    fi
    sleep 0.05
  done
done
printf 'Connect with %s; stop with %s.\n' "${hosts#,}" "$(command_name stop-ensemble stop-ensemble.sh)"
