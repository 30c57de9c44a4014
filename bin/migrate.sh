#!/usr/bin/env bash
# Takes over from a running ZooKeeper with all its sessions, or goes back. Run each step on every machine, as ZooKeeper's user.
#   migrate.sh check CONFIG
#   migrate.sh prepare [--foreground] CONFIG
#   migrate.sh switch [--stop COMMAND | --foreground] CONFIG
#   migrate.sh back [--without-data] CONFIG
# CONFIG is ZooKeeper's zoo.cfg. docs/migrate.md has the whole procedure.
# check: reports what would prevent or change the move, and changes nothing.
# prepare: copies ZooKeeper's data while it serves. Returns once it has caught up, and keeps following in the background.
# switch: waits until ZooKeeper stops here, keeps it from starting again, and returns when Paddock serves. That needs a
#   majority of the machines. It prepares first if necessary.
# --stop COMMAND: runs COMMAND to stop ZooKeeper, such as 'systemctl stop zookeeper'.
# --foreground: becomes the server instead of returning, for containers.
# back: stops Paddock and gives its data to ZooKeeper, which you then start. Before the switch, it ends the migration.
# --without-data: leaves ZooKeeper empty, for a server whose data is lost.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/paddock-env.sh"
. "$PADDOCK_ROOT/bin/paddock-build.sh"
. "$PADDOCK_ROOT/bin/paddock-jvm.sh"

refuse() {
  printf '%s\n' "$1" >&2
  print_usage migrate.sh >&2
  exit 2
}

step=
config=
stop_command=
is_foreground=
back=back
while [ $# -gt 0 ]; do
  case $step:$1 in
    *:--help | *:-h) print_usage migrate.sh; exit 0 ;;
    :check | :prepare | :switch | :back) step=$1 ;;
    :*) refuse "Unknown step '$1'." ;;
    switch:--stop=?*) stop_command=${1#*=} ;;
    switch:--stop) [ -n "${2:-}" ] || refuse '--stop needs a command.'; stop_command=$2; shift ;;
    prepare:--foreground | switch:--foreground) is_foreground=yes ;;
    back:--without-data) back='back-without-data' ;;
    *:-*) refuse "Unknown option $1 for $step." ;;
    *) [ -z "$config" ] || refuse 'Expected one configuration file.'; config=$1 ;;
  esac
  shift
done
[ -n "$config" ] || refuse "Expected a step and ZooKeeper's configuration file."
[ -z "$stop_command" ] || [ -z "$is_foreground" ] || refuse '--stop and --foreground exclude each other.'

# Runs a function with the variables of ZooKeeper's files. The other scripts run these files themselves.
with_environment() (
  . "$PADDOCK_ROOT/bin/paddock-java-env.sh" "$config"
  check_environment
  find_java
  find_server_jar || build_server
  "$@"
)

run_step() {
  build_server
  export PADDOCK_LOG_LEVEL=${PADDOCK_LOG_LEVEL:-error}
  PADDOCK_NEXT_TO_ZOOKEEPER=yes server_command "$PADDOCK_ROOT/conf/log4j2.properties"
  "${SERVER_COMMAND[@]}" io.paddock.server.MigrateMain "$1" "$config"
}

has_switched() {
  [ -e "$data_dir/taken-over" ]
}

begin() {
  has_switched || [ -d "$data_dir/takeover" ] || with_environment run_step begin
}

start() {
  pid=$(server_process "$data_dir") && return
  "$PADDOCK_ROOT/bin/start-server.sh" --daemon "$config"
  pid=$(server_process "$data_dir") || fail "Paddock has stopped: $(cat "$data_dir/paddock.status")"
}

# Prints the progress until the state matches the pattern $1, or the server serves.
await() {
  local is_running
  while :; do
    is_running=yes
    kill -0 "$pid" 2>/dev/null || is_running=
    state=
    if [ -f "$data_dir/paddock.status" ]; then read -r state <"$data_dir/paddock.status" || true; fi
    case $state in
      failed:*) fail "Paddock has stopped: ${state#failed: }" ;;
      'taking-over stuck: '*) fail "Paddock cannot follow ZooKeeper's files until they change: ${state#*: }" ;;
    esac
    [ -n "$is_running" ] || fail "Process $pid has ended. Run this command again to continue."
    if [ "$state" != "$shown" ] && [[ $state == taking-over* && $step$state != 'switchtaking-over caught-up'* ]]; then
      printf '%s\n' "${state#*: }"
    fi
    shown=$state
    # Another run of this script may have withdrawn the request.
    if [[ $step$state == 'switchtaking-over caught-up'* ]]; then request; fi
    if [[ $state =~ ^(serving|$1) ]]; then return; fi
    sleep 0.1
  done
}

request() {
  has_switched || : >"$data_dir/takeover/switch"
}

# Once ZooKeeper has stopped, the switch continues without the request.
withdraw() {
  rm -f "$data_dir/takeover/switch"
}

if [ "$step" = check ]; then
  with_environment run_step check
  exit
fi
data_dir=$(with_environment data_directory "$config") || exit $?
shown=
case $step in
  prepare)
    if [ -n "$is_foreground" ]; then
      begin
      withdraw
      exec "$PADDOCK_ROOT/bin/start-server.sh" "$config"
    fi
    if has_switched; then fail "Paddock has already taken over in $data_dir."; fi
    begin
    start
    await 'taking-over (caught-up|ready|agreeing)'
    [[ $state != 'taking-over agreeing'* ]] || exit 0
    printf "Paddock keeps following. When all machines are prepared, run '%s switch' on each.\n" "$(command_name migrate migrate.sh)"
    ;;
  switch)
    begin
    if [ -n "$is_foreground" ]; then
      request
      exec "$PADDOCK_ROOT/bin/start-server.sh" "$config"
    fi
    trap withdraw EXIT
    again='If ZooKeeper stops here or has stopped, run this command again.'
    trap 'fail "Interrupted. $again"' INT TERM HUP
    request
    start
    await 'taking-over (ready|agreeing)|waiting-for-peers'
    if [ -n "$stop_command" ] && [[ $state == 'taking-over ready'* ]]; then
      bash -c "$stop_command" || fail "The command to stop ZooKeeper has failed with status $?. $again"
    fi
    await serving
    printf 'Paddock serves on %s (process %s).\n' "${state#serving }" "$pid"
    ;;
  back)
    if server_process "$data_dir" >/dev/null; then "$PADDOCK_ROOT/bin/stop-server.sh" "$config"; fi
    with_environment run_step "$back"
    printf 'Nothing of Paddock keeps ZooKeeper from running on this machine.\n'
    ;;
esac
