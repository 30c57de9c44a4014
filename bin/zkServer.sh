#!/usr/bin/env bash
# Controls a Paddock server with the arguments, variables, output and exit statuses of ZooKeeper's script.
#   zkServer.sh [--config FOLDER] {start|start-foreground|stop|restart|status|version|print-cmd} [CONFIG]

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
if [ "${1:-}" = --config ]; then paddock_config=${4:-}; else paddock_config=${2:-}; fi
# A name without a folder is a file in ZOOCFGDIR.
if [[ $paddock_config != */* ]]; then paddock_config=; fi
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/zkEnv.sh"
set -euo pipefail
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

STATUS_SECONDS=5

announce_jmx() {
  if [ "${JMXDISABLE:-false}" != false ]; then
    echo 'JMX disabled by user request'
    return
  fi
  echo 'ZooKeeper JMX enabled by default'
  if [ -n "${JMXPORT:-}" ]; then
    printf 'ZooKeeper remote JMX %s set to %s\n' Port "$JMXPORT" authenticate "${JMXAUTH:-false}" ssl "${JMXSSL:-false}" \
      log4j "${JMXLOG4J:-true}" ${JMXHOSTNAME:+Hostname "$JMXHOSTNAME"}
  fi
}

# Exports the variables for start-server.sh, which does not run the files again that have set them.
export_environment() {
  local name
  name=zookeeper-${USER:-}-server-$HOSTNAME
  PADDOCK_LOG_FILE=${PADDOCK_LOG_FILE:-${ZOO_LOG_FILE:-$name.log}}
  PADDOCK_OUT_FILE=${PADDOCK_OUT_FILE:-$name.out}
  # As in ZooKeeper, local programs such as jconsole can read the beans.
  if [ "${JMXDISABLE:-false}" = false ]; then SERVER_JVMFLAGS+=' -Dcom.sun.management.jmxremote'; fi
  PADDOCK_LAUNCH_KIND=${PADDOCK_LAUNCH_KIND:-zkserver}
  export_server_variables
  # Options for Java may name files there. The start reports the error if the server needs this folder.
  if [ -n "${ZOO_LOG_DIR:-}" ]; then mkdir -p "$ZOO_LOG_DIR" 2>/dev/null || true; fi
}

# Sets data_dir and pid_file. If the configuration names no folder, data_dir is empty, and the start reports why. If a start
# with the log directory $1 follows, one answer of the launcher serves this script and start-server.sh.
find_files() {
  local plan
  # The plan for a start creates the data directory.
  if [[ $# -gt 0 && -z ${PADDOCK_FILE_FAULT:-}${ZOO_DATADIR_AUTOCREATE_DISABLE:-} ]] &&
    plan=$(export_environment && PADDOCK_LOG_DIR=${PADDOCK_LOG_DIR:-$1} launcher start "$ZOOCFG" 2>/dev/null); then
    data_dir=$(eval "$plan" && printf '%s\n' "${DATA_DIR:?}")
    # Linux limits a variable to 128 KB.
    [ "${#plan}" -gt 30000 ] || export PADDOCK_START_PLAN=$plan
  else
    data_dir=$(data_directory "$ZOOCFG" 2>/dev/null) || data_dir=
  fi
  pid_file=${ZOOPIDFILE:-$data_dir/zookeeper_server.pid}
}

require_data_directory() {
  if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ] && [ ! -d "$data_dir/version-2" ] && [ ! -d "$data_dir/checkpoints" ]; then
    echo "ZooKeeper data directory is missing at $data_dir fix the path or run initialize"
    exit 1
  fi
}

# Prints the process in the pid file if it is this server, or the ZooKeeper server that it replaces. After a crash of the
# machine, the number may belong to any other process.
recorded_server() {
  local pid line
  pid=$(tr -d -c 0-9 2>/dev/null <"$pid_file") && [ -n "$pid" ] || return 1
  line=$(command_line "$pid")
  line=${line% }
  case $line in
    *' io.paddock.server.Main '* | *' io.paddock.server.QuorumPeerMain '*)
      [ "${line##* io.paddock.server.*Main }" -ef "$ZOOCFG" ] || [ "$(server_process "$data_dir")" = "$pid" ] || return 1 ;;
    *' org.apache.zookeeper.server.'*) ;;
    *) return 1 ;;
  esac
  printf '%s\n' "$pid"
}

start_daemon() {
  local pid remarks
  require_data_directory
  printf 'Starting zookeeper ... '
  if pid=$(recorded_server || server_process "$data_dir"); then
    echo "already running as process $pid."
    exit 1
  fi
  if [ -n "${ZOOPIDFILE:-}" ] && ! remarks=$({ mkdir -p "$(dirname "$pid_file")" && true >"$pid_file"; } 2>&1); then
    echo 'FAILED TO WRITE PID'
    fail "$remarks"
  fi
  export_environment
  # The remarks come last, so that they do not split the line that automation looks for.
  if ! remarks=$("$PADDOCK_ROOT/bin/start-server.sh" --daemon "--pid-file=$pid_file" "$ZOOCFG" 2>&1); then
    if [ ! -s "$pid_file" ]; then rm -f "$pid_file" 2>/dev/null || true; fi
    echo 'FAILED TO START'
    fail "$remarks"
  fi
  echo STARTED
  printf '%s\n' "$remarks" >&2
}

# A mistake in the configuration or the environment must not turn a restart into a stop.
check_before_restart() {
  local pid remarks
  pid=$(recorded_server) || return 0
  require_data_directory
  if ! remarks=$(export_environment && "$PADDOCK_ROOT/bin/start-server.sh" --check "$ZOOCFG" 2>&1); then
    echo 'Restarting zookeeper ... FAILED TO START'
    fail "$remarks"$'\n'"Process $pid is left running. Correct that, or stop it with '$(own_name) stop'."
  fi
}

start_in_foreground() {
  require_data_directory
  export_environment
  if [ -z "${ZOO_NOEXEC:-}" ]; then exec "$PADDOCK_ROOT/bin/start-server.sh" "$ZOOCFG"; fi
  "$PADDOCK_ROOT/bin/start-server.sh" "$ZOOCFG"
}

# Unlike ZooKeeper's script, it waits until the server has ended, and fails if it has not.
stop_daemon() {
  local pid
  printf 'Stopping zookeeper ... '
  if [ ! -f "$pid_file" ]; then
    echo "no zookeeper to stop (could not find file $pid_file)"
  else
    if pid=$(recorded_server); then end_process "$pid"; await_end_of_training "$pid"; fi
    rm -f "$pid_file"
    echo STOPPED
  fi
  if pid=$(server_process "$data_dir"); then
    printf "Process %s has no pid file there, and still runs: '%s %q' stops it.\n" \
      "$pid" "$(command_name stop stop-server.sh)" "$ZOOCFG" >&2
  elif [ -n "$data_dir" ]; then
    rm -f "$data_dir/paddock.pid" "$data_dir/paddock.status" 2>/dev/null || true
  fi
}

end_process() {
  local seconds=${PADDOCK_STOP_SECONDS:-60} start=$SECONDS
  require_number PADDOCK_STOP_SECONDS "$seconds"
  if ! kill -TERM "$1" 2>/dev/null && [ -n "$(command_line "$1")" ]; then
    echo 'FAILED TO STOP'
    fail "$(id -un) may not stop process $1: stop it as the user it runs as, or as root."
  fi
  while [ -n "$(command_line "$1")" ]; do
    if ((SECONDS - start >= seconds)); then
      echo 'FAILED TO STOP'
      fail "Process $1 did not stop within $seconds seconds; it is left running."
    fi
    sleep 0.1
  done
}

# Prints the reply to srvr.
#   ask_server HOST PORT IS_TLS
ask_server() {
  local line
  if [ "$3" = true ]; then
    . "$PADDOCK_ROOT/libexec/paddock-client.sh"
    build_shell
    split_properties "${CLIENT_JVMFLAGS:-}" "${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}"
    shell_command ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"}
    "${SHELL_COMMAND[@]}" org.apache.zookeeper.client.FourLetterWordMain "$1" "$2" srvr true
  else
    exec 3<>"/dev/tcp/$1/$2" || return
    printf srvr >&3
    while IFS= read -r -t "$STATUS_SECONDS" line <&3; do printf '%s\n' "$line"; done
  fi
}

print_status() {
  local address host port is_tls reply
  if ! address=$(launcher address "$ZOOCFG"); then
    echo 'Unable to find either secure or unsecure client port in any configs. Terminating.'
    exit 1
  fi
  read -r host port is_tls <<<"$address"
  echo "Client port found: $port. Client address: $host. Client SSL: $is_tls."
  reply=$(ask_server "$host" "$port" "$is_tls" 2>&1) || true
  if grep '^Mode: ' <<<"$reply"; then return; fi
  reply=${reply%%$'\n'*}
  printf '%s:%s: %s\n' "$host" "$port" "$(sed 's/^.*: connect: //;s/^Exception in thread [^:]*: //;s/^$/no reply/' <<<"$reply")" >&2
  if [ "$is_tls" = true ] && [[ $reply != *'Connection refused'* ]]; then
    echo 'This port needs TLS: name the stores in CLIENT_JVMFLAGS, as in -Dzookeeper.ssl.trustStore.location=FILE.' >&2
  fi
  echo 'Error contacting service. It is probably not running.'
  exit 1
}

print_command() {
  export_environment
  check_environment
  server_command "$PADDOCK_ROOT/conf/log4j2.properties" "$data_dir" "${ZOO_LOG_DIR:-$data_dir}" "$ZOOCFG"
  printf '%q ' "${SERVER_COMMAND[@]}" "${MAIN_CLASS:?}"
  printf '%q' "$ZOOCFG"
  if [ -n "$CLASS_PATH_TEXT" ]; then printf ' 6<<<%q' "$CLASS_PATH_TEXT"; fi
  echo
}

case ${2:-} in
  '') ;;
  */*) ZOOCFG=$2 ;;
  *) ZOOCFG=$ZOOCFGDIR/$2 ;;
esac
announce_jmx >&2
echo "Using config: $ZOOCFG" >&2
# A line that somebody has added to zkEnv.sh may set JAVA_HOME.
replace_old_java ''
case ${1:-} in
  start | start-foreground | restart) find_java && build_server ;;
  # A running server has its jars.
  stop | status | version | print-cmd) find_java && { find_server_jar || build_server; } ;;
esac
case ${1:-} in
  start) find_files "$ZOO_LOG_DIR"; start_daemon ;;
  start-foreground) find_files ''; start_in_foreground ;;
  stop) find_files; stop_daemon ;;
  restart) find_files; check_before_restart; stop_daemon; start_daemon ;;
  status) print_status ;;
  version) echo "Apache ZooKeeper, version $(launcher version | sed 's/, built on//')" ;;
  print-cmd) find_files; print_command ;;
  # ZooKeeper's script exits with status 0 here.
  *) echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2 ;;
esac
