# Read by start-server.sh: runs a throwaway server for --temporary. Not a program.
# The caller may end this script in any way, or be killed itself. So a second process, the keeper, owns the server and its
# directory. It has its own process group, which a signal to the caller's group does not reach.
# shellcheck shell=bash

# Sets parent and session for the process $1. Without /proc, the process group stands for the session.
read_process() {
  local fields
  if [ -r /proc/self/stat ]; then
    read -r fields 2>/dev/null <"/proc/$1/stat" || return
    read -r _ parent _ session _ <<<"${fields##*) }"
  else
    fields=$(ps -o ppid= -o pgid= -p "$1") || return
    read -r parent session <<<"$fields"
  fi
}

# Whether the parent of the process $1 has only adopted it. A process leads its session, or has that of its real parent.
is_orphan() {
  local parent session own
  read_process "$1" || return
  own=$session
  [ "$own" != "$1" ] && { [ -r /proc/self/stat ] || [ "$parent" = 1 ]; } && read_process "$parent" && [ "$session" != "$own" ]
}

# Sets callers to this script and its ancestors, up to the one that the server is for. An ancestor that writes to the same
# pipe cannot be the reader of the addresses. It is a wrapper, which would wait for ever after its own caller was killed.
find_callers() {
  local parent session
  callers=("$$" "$PPID")
  parent=$PPID
  while { [ -p /dev/stdout ] || [ -S /dev/stdout ]; } && [ "/proc/$parent/fd/1" -ef "/proc/$$/fd/1" ] && read_process "$parent"; do
    callers+=("$parent")
  done
}

# Whether each of the processes is still a child of the next. A parent that has ended loses its children even before it is
# collected.
is_line_of_descent() {
  local parent session
  while [ $# -gt 1 ]; do
    read_process "$1" && [ "$parent" = "$2" ] || return
    shift
  done
}

# Starts the server in the directory $1, in place of this process.
become_temporary_server() {
  cd "$1" || exit
  printf '%s\n' dataDir=data dataLogDir=data clientPortAddress=127.0.0.1 clientPort=0 \
    paddock.httpApi=true admin.enableServer=true admin.serverAddress=127.0.0.1 admin.serverPort=0 >zoo.cfg
  # These variables belong to an installed server, or would leave files elsewhere or open further ports.
  unset "${!ZOO@}" "${!JMX@}" "${!KAFKA_@}" PADDOCK_LOG_DIR PADDOCK_START_PLAN
  export PADDOCK_TRAINING_DELAY=never SERVER_JVMFLAGS="-XX:-UsePerfData -Djava.io.tmpdir=. ${SERVER_JVMFLAGS:-}"
  exec "$BASH" "$PADDOCK_ROOT/bin/start-server.sh" "$1/zoo.cfg"
}

# Prints the line of JSON for the server in the directory $1. Prints nothing until it serves.
temporary_addresses() {
  local state='' address url data
  read -r state address 2>/dev/null <"$1/data/paddock.status" || true
  [ "$state" = serving ] || return 0
  url=$(sed -n 's|^The web console is at \(.*[^/]\)/*$|\1|p' "$1/paddock.log")
  [ -n "$url" ] || return 0
  data=${1//\\/\\\\}/data
  data=${data//\"/\\\"}
  printf '{"connectString":"%s","httpUrl":"%s","dataDir":"%s","pid":%s}\n' "$address" "$url" "$data" "$$"
}

# The keeper. It exits with 0 if the server was to stop, and with 1 if it has ended by itself.
keep_temporary_server() {
  local self addresses='' is_wanted=yes
  self=$(exec sh -c 'echo "$PPID"')
  trap 'is_wanted=' TERM INT HUP
  trap : PIPE
  # The trap needs these after the function has ended. The data is worthless, so the server need not stop cleanly.
  temporary_server=
  temporary_directory=$(mktemp -d "${TMPDIR:-/tmp}/paddock-temporary.XXXXXX")
  trap '{ kill -KILL -- "-$temporary_server"; wait "$temporary_server"; } 2>/dev/null || true; rm -rf "$temporary_directory"' EXIT
  temporary_directory=$(CDPATH='' cd -- "$temporary_directory" && pwd)
  set -m
  become_temporary_server "$temporary_directory" >"$temporary_directory/paddock.log" 2>&1 &
  temporary_server=$!
  set +m
  while [ -n "$is_wanted" ] && is_line_of_descent "$self" "${callers[@]}"; do
    if ! kill -0 "$temporary_server" 2>/dev/null; then
      printf 'The temporary server has ended. The end of its log:\n' >&2
      tail -n 20 "$temporary_directory/paddock.log" >&2
      exit 1
    fi
    if [ -z "$addresses" ]; then
      addresses=$(temporary_addresses "$temporary_directory")
      # This fails if the caller has ended before this script could learn who it was.
      [ -z "$addresses" ] || printf '%s\n' "$addresses" || exit 1
    fi
    sleep 0.1 || true
  done
  exit 0
}

# Exits when the server has ended and its directory is gone.
run_temporary_server() {
  local keeper callers status=0
  [[ ${TMPDIR:-} != *[[:cntrl:]]* ]] || fail 'TMPDIR has a control character.'
  find_callers
  if is_orphan "${callers[${#callers[@]} - 2]}"; then
    fail 'The process that has started the temporary server has already ended. Start it from one that stays while the server is needed.'
  fi
  set -m
  keep_temporary_server </dev/null &
  keeper=$!
  set +m
  trap 'kill "$keeper" 2>/dev/null || true; while kill -0 "$keeper" 2>/dev/null; do wait "$keeper" || true; done; exit 0' TERM INT HUP
  wait "$keeper" || status=$?
  exit "$status"
}
