#!/usr/bin/env bash
# Starts one server. Builds what is missing first.
#   start-server.sh [--daemon | --systemd] [--pid-file=FILE] [CONFIG]
#   start-server.sh --check [CONFIG]
#   start-server.sh --temporary
#   start-server.sh --prepare | --version
# CONFIG is a zoo.cfg; without it, one server on 127.0.0.1:2181 with its data under ./data,
#   and the web console on 127.0.0.1:8080 or the next free port.
# --daemon: runs in the background; returns once it serves, waits for its peers or fails, and prints its warnings. Its pid is
#   in dataDir/paddock.pid, its log in dataDir/paddock.log (or in PADDOCK_LOG_DIR).
# --systemd: for a unit with Type=notify and NotifyAccess=all; runs in the foreground, and logs to its output and that file.
# --pid-file=FILE: also writes the pid to FILE, for a service manager.
# --temporary: for tests; runs an empty server on free ports, and prints its addresses as one line of JSON when it serves. It
#   ends on a signal or with the process that has started it, and deletes its data.
# --check: starts no server, but fails if the configuration, its keys or the environment would prevent a start. Like a start,
#   it creates missing directories, so run it as the server's user.
# --prepare: starts no server, but trains the class caches of server and shell, which make starts faster. A server does so in
#   the background if it may write to the folder of the installation.
# PADDOCK_HEAP (1g) is the maximum heap. SERVER_JVMFLAGS are more JVM options, such as -Dzookeeper.*; they override
# those in conf/jvm.options, or in conf/jvm-small.options with fewer than 4 processors. java.env and zookeeper-env.sh next to
# CONFIG or in ZOOCFGDIR may set these variables, and those of ZooKeeper. Of KAFKA_OPTS and Kafka's other variables, only
# settings and security properties count.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"
. "$PADDOCK_ROOT/libexec/paddock-client.sh"

is_daemon=
is_service=
is_check=
is_temporary=
is_preparation=
is_version=
pid_file=
arguments=()
for argument in "$@"; do
  case $argument in
    --daemon) is_daemon=yes ;;
    --systemd) is_service=yes ;;
    --check) is_check=yes ;;
    --temporary) is_temporary=yes ;;
    --prepare) is_preparation=yes ;;
    --version) is_version=yes ;;
    --pid-file=?*) pid_file=${argument#*=} ;;
    --help | -h) print_usage start-server.sh; exit 0 ;;
    -*) printf 'Unknown option %s.\n' "$argument" >&2; print_usage start-server.sh >&2; exit 2 ;;
    *) arguments+=("$argument") ;;
  esac
done
if [ -n "$is_temporary" ]; then
  if [ $# -gt 1 ]; then
    printf '%s\n' '--temporary takes no configuration and no other option. Give settings in SERVER_JVMFLAGS, as -Dzookeeper.NAME=VALUE.' >&2
    exit 2
  fi
  find_java
  build_server >&2
  . "$PADDOCK_ROOT/libexec/paddock-temporary.sh"
  run_temporary_server
fi
if [ -n "$pid_file" ] && [ -z "$is_daemon$is_service" ]; then
  printf '%s\n' '--pid-file needs --daemon or --systemd.' >&2
  exit 2
fi
if [ -n "$is_service" ] && { [ -n "$is_daemon" ] || [ -z "${NOTIFY_SOCKET:-}" ]; }; then
  printf '%s\n' '--systemd needs a unit with Type=notify, and excludes --daemon.' >&2
  exit 2
fi

files_of_plan=${PADDOCK_FILES_READ:-}
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "${arguments[0]:-}"
set -- ${arguments[@]+"${arguments[@]}"}
if [ -n "$is_daemon$is_service$is_check" ]; then PADDOCK_LOG_DIR=${PADDOCK_LOG_DIR:-${ZOO_LOG_DIR:-}}; fi
check_environment
find_java
if [ -n "$is_version" ]; then
  is_server_built || build_server
  exec "$JAVA" -cp "$(server_class_path)" io.paddock.server.Main --version
fi
build_server
if [ -n "$is_preparation" ]; then exec "$PADDOCK_ROOT/libexec/paddock-train.sh" --now "$JAVA" shell server; fi
if [ -n "$is_check" ]; then check_start "$@"; exit; fi
# The caller may have asked the launcher already, but perhaps without some environment files.
if [ -n "${PADDOCK_START_PLAN:-}" ] && [ "${PADDOCK_FILES_READ:-}" = "$files_of_plan" ]; then
  eval "$PADDOCK_START_PLAN"
else
  plan=$(launcher start "$@")
  eval "$plan"
fi
unset PADDOCK_START_PLAN
data_dir=${DATA_DIR:?}
log_dir=$(cd "${PADDOCK_LOG_DIR:-$data_dir}" && pwd)
log_file=$log_dir/${PADDOCK_LOG_FILE:-paddock.log}
out_file=$log_dir/${PADDOCK_OUT_FILE:-paddock.out}

# Two starts at once must not both find that no server runs.
if command -v flock >/dev/null; then
  { exec 8>>"$data_dir/paddock.lock"; } 2>/dev/null || exec 8<"$data_dir/paddock.lock"
  flock -n 8 || { printf 'Waiting for another start that uses %s.\n' "$data_dir" >&2; flock 8; }
fi
if running=$(server_process "$data_dir"); then
  printf 'A server runs already, as process %s, with its data in %s.\n' "$running" "$data_dir" >&2
  exit 1
fi
rm -f "$data_dir/paddock.status" "$data_dir/paddock.pid"
# A rotation of logs or a failed start with sudo may have left these to root.
for file in "$log_dir"/paddock.{log,out}; do
  if [ -e "$file" ] && [ ! -w "$file" ] && mv -f "$file" "$file.unwritable"; then
    printf 'Warning: cannot write %s, so it is now %s.\n' "$file" "${file##*/}.unwritable" >&2
  fi
done

train_next_to() {
  if is_cache_due "$(server_archive)" "$(server_class_path)" || is_shell_cache_due; then
    start_training "--next-to=$1" shell server
  fi
}
[ -n "$is_daemon" ] || (train_next_to $$) || true

# Log4j merges two files. Kafka's script logs to both its output and a file.
logging=$PADDOCK_ROOT/conf/log4j2${is_daemon:+-daemon}.properties
if [ -n "$is_service" ] || [ "${PADDOCK_LAUNCH_KIND:-}" = kafka ]; then
  logging=$PADDOCK_ROOT/conf/log4j2.properties,$PADDOCK_ROOT/conf/log4j2-daemon.properties
fi
planned_command "$logging" "$data_dir" "$log_dir"

if [ -z "$is_daemon$is_service" ]; then
  printf '%s\n' "$$" >"$data_dir/paddock.pid"
  exec "${SERVER_COMMAND[@]}" "$MAIN_CLASS" "$@" 8>&-
fi

[ -z "$pid_file" ] || true >"$pid_file" || fail "Paddock cannot start: cannot write the pid file $pid_file."

# The server reports through a pipe: a full disk does not stop that. Where bash cannot open one of its own, it needs a name.
if ! { exec 7<> <(:); } 2>/dev/null; then
  mkfifo "$data_dir/paddock.pipe"
  exec 7<>"$data_dir/paddock.pipe"
  rm "$data_dir/paddock.pipe"
fi

# Runs next to the server, which has taken over the process id of this script.
notify_systemd() {
  while kill -0 "$$" 2>/dev/null; do
    read_report || continue
    case $REPORT in
      'warning: '* | 'console: '*) ;;
      'failed: '*) return ;;
      *) systemd-notify --ready; return ;;
    esac
  done
}

if [ -n "$is_service" ]; then
  printf '%s\n' "$$" >"$data_dir/paddock.pid"
  if [ -n "$pid_file" ]; then printf '%s' "$$" >"$pid_file"; fi
  exec 8>&-
  # Detached, because Java would not collect its exit status.
  (notify_systemd &)
  exec "${SERVER_COMMAND[@]}" -Dpaddock.startPipe=/dev/fd/7 "$MAIN_CLASS" "$@"
fi

# The server runs on when the terminal is closed: it inherits that this signal is ignored.
trap '' HUP
setsid=$(command -v setsid || true)
(
  # With Type=forking and no PIDFile=, systemd supervises the server only if that is the unit's single orphan.
  [ -z "${INVOCATION_ID:-}" ] || train_next_to "$(exec sh -c 'echo "$PPID"')" || true
  exec ${setsid:+"$setsid"} "${SERVER_COMMAND[@]}" -Dpaddock.startPipe=/dev/fd/7 "$MAIN_CLASS" "$@"
) </dev/null >"$out_file" 2>&1 8>&- &
pid=$!
trap - HUP
[ -n "${INVOCATION_ID:-}" ] || (train_next_to "$pid") || true
trap 'fail "Process $pid is still starting, see $log_file; $(command_name stop stop-server.sh) stops it."' INT
printf '%s\n' "$pid" >"$data_dir/paddock.pid"
if [ -n "$pid_file" ]; then printf '%s' "$pid" >"$pid_file"; fi

status=
ended=
console=
while [ -z "$status" ]; do
  if read_report; then
    case $REPORT in
      'warning: '*) printf 'Warning: %s\n' "${REPORT#warning: }" >&2 ;;
      'console: '*) console=${REPORT#console: } ;;
      *) status=$REPORT ;;
    esac
  elif [ -n "$ended" ]; then
    break
  elif ! kill -0 "$pid" 2>/dev/null; then
    # Its last report may have arrived after the last check.
    ended=yes
  fi
done
case $status in
  serving*) state="serves on ${status#serving }" ;;
  taking-over*) state="follows ZooKeeper's files" console= ;;
  waiting-for-peers) state='runs and waits for its peers' ;;
  *) state= ;;
esac
if [ -n "$state" ]; then
  printf 'Paddock %s (process %s, log %s).\n' "$state" "$pid" "$log_file"
  [ -z "$console" ] || printf 'The web console is at %s\nTo log in there as an operator, open %s\n' "${console%% *}" "${console#* }"
  exit
fi

code=0
wait "$pid" || code=$?
rm -f "$data_dir/paddock.pid" ${pid_file:+"$pid_file"}
if [[ ($code -eq 2 && -n $status) || $status == 'failed: Paddock cannot start: '* ]]; then
  # The place of a wrong configuration comes first.
  printf '%s\n' "${status#failed: }" >&2
elif [ -n "$status" ]; then
  printf 'Paddock did not start: %s\n' "${status#failed: }" >&2
else
  printf 'Paddock did not start (status %s%s). The end of %s:\n' "$code" "$(death "$code" "$out_file")" "$out_file" >&2
  tail -n 20 "$out_file" >&2
fi
[ "$code" -ne 0 ] || code=1
exit "$code"
