# Read by the scripts in this folder: how the server's Java is started. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-options.sh"

# ZooKeeper's variables for JMX. Unlike there, JMX is off unless one of the first two is set.
jmx_flags() {
  if [ "${JMXDISABLE:-false}" != false ]; then return; fi
  if [ -n "${JMXPORT:-}" ]; then
    printf -- '-Dcom.sun.management.jmxremote.%s\n' "port=$JMXPORT" "authenticate=${JMXAUTH:-false}" "ssl=${JMXSSL:-false}"
    local_jmx_flags
    if [ -n "${JMXHOSTNAME:-}" ]; then printf '%s\n' "-Djava.rmi.server.hostname=$JMXHOSTNAME"; fi
  elif [ -n "${JMXLOCALONLY:-}" ]; then
    printf '%s\n' -Dcom.sun.management.jmxremote "-Dcom.sun.management.jmxremote.local.only=$JMXLOCALONLY"
    case "${SERVER_JVMFLAGS:-} ${JVMFLAGS:-}" in *-Dcom.sun.management.jmxremote.port=*) local_jmx_flags ;; esac
  fi
}

# Java's own local.only does not restrict the port.
local_jmx_flags() {
  case ${JMXLOCALONLY:-} in
    [tT][rR][uU][eE]) printf '%s=127.0.0.1\n' -Dcom.sun.management.jmxremote.host -Djava.rmi.server.hostname ;;
  esac
}

# Fails if a variable of the environment has a value that Java or its log would not understand.
check_environment() {
  if [ -n "${PADDOCK_FILE_FAULT:-}" ]; then
    printf '%s Paddock does not start without this file, which may restrict access.\n' "$PADDOCK_FILE_FAULT" >&2
    exit 2
  fi
  read_heap
  case $(printf '%s' "${PADDOCK_LOG_LEVEL:-info}" | tr '[:upper:]' '[:lower:]') in
    off | fatal | error | warn | info | debug | trace | all) ;;
    *) fail "PADDOCK_LOG_LEVEL is '$PADDOCK_LOG_LEVEL': expected error, warn, info, debug or trace." ;;
  esac
  case ${JMXLOCALONLY:-false} in
    [tT][rR][uU][eE] | [fF][aA][lL][sS][eE]) ;;
    *) fail "JMXLOCALONLY is '$JMXLOCALONLY': expected true or false." ;;
  esac
}

# Sets HEAP to what Java understands of PADDOCK_HEAP: 512m, but also 512MB or 512 MB. ZK_SERVER_HEAP is in MB.
read_heap() {
  if [ -z "${PADDOCK_HEAP:-}" ] && [ -n "${ZK_SERVER_HEAP:-}" ]; then
    require_number ZK_SERVER_HEAP "$ZK_SERVER_HEAP"
    HEAP=${ZK_SERVER_HEAP}m
    return
  fi
  HEAP=${PADDOCK_HEAP:-1g}
  HEAP=${HEAP//[[:space:]]/}
  HEAP=${HEAP%[bB]}
  case $HEAP in
    *[!0-9]*[!0-9]* | [!0-9]* | *[!0-9kKmMgG]) ;;
    *[kKmMgG] | ???????*) return ;;
  esac
  fail "PADDOCK_HEAP is '$PADDOCK_HEAP': expected a number followed by m or g, as in 512m or 2g."
}

# Prints the number of processors that Java will use with the flags $1. A container's quota counts; $2 is the folder of its
# control group.
processor_count() {
  local count quota='' period='' group=${2:-/sys/fs/cgroup}
  if [[ $1 =~ .*-XX:ActiveProcessorCount=([1-9][0-9]*) ]]; then
    printf '%s\n' "${BASH_REMATCH[1]}"
    return
  fi
  count=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1)
  if [ -r "$group/cpu.max" ]; then
    read -r quota period <"$group/cpu.max" || true
  elif [ -r "$group/cpu/cpu.cfs_quota_us" ]; then
    quota=$(<"$group/cpu/cpu.cfs_quota_us")
    period=$(<"$group/cpu/cpu.cfs_period_us")
  fi
  # Without a limit, the quota is "max" or -1.
  if [[ $quota =~ ^[0-9]+$ ]] && ((quota < count * period)); then count=$(((quota + period - 1) / period)); fi
  printf '%s\n' "$count"
}

# Sets HEAP_OPTIONS, an array, to go with the options $1 of the user, which override it.
choose_heap() {
  local initial=0
  read_heap
  # The server would not start with a maximum below the initial size.
  if [[ $1 =~ .*\ -Xms([0-9]+[kKmMgG]?)\  ]]; then initial=${BASH_REMATCH[1]}; fi
  if (($(bytes_of "$initial") > $(bytes_of "$HEAP"))); then HEAP=$initial; fi
  # A heap that has its full size from the start is not collected whole before each growth.
  HEAP_OPTIONS=("-Xmx$HEAP" "-Xms$HEAP")
  case $1 in
    *RAMPercentage=*) HEAP_OPTIONS=() ;;
    *-Xm[xs]* | *HeapSize=*) HEAP_OPTIONS=("-Xmx$HEAP") ;;
  esac
  # ZooKeeper's variable is only a limit, which may exceed the free memory.
  if [ -z "${PADDOCK_HEAP:-}" ] && [ -n "${ZK_SERVER_HEAP:-}" ]; then HEAP_OPTIONS=("-Xmx$HEAP"); fi
}

bytes_of() {
  case $1 in
    *[kK]) printf '%s\n' $((10#${1%?} << 10)) ;;
    *[mM]) printf '%s\n' $((10#${1%?} << 20)) ;;
    *[gG]) printf '%s\n' $((10#${1%?} << 30)) ;;
    *) printf '%s\n' "$((10#$1))" ;;
  esac
}

# Sets DEFAULT_OPTIONS to the lines of the file $1.
read_options_file() {
  local option
  DEFAULT_OPTIONS=()
  while read -r option || [ -n "$option" ]; do
    # An editor on Windows adds a mark before the first line, and a character to each.
    option=${option#$'\xef\xbb\xbf'}
    option=${option%$'\r'}
    case $option in
      '' | '#'*) ;;
      *) DEFAULT_OPTIONS+=("$option") ;;
    esac
  done <"$1"
}

# Moves the options that open ports from GIVEN_OPTIONS to POSTPONED_OPTIONS. Java would fail while ZooKeeper has these ports.
postpone_ports() {
  local option kept=()
  for option in ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"}; do
    case $option in
      -Dcom.sun.management.jmxremote*.port=* | -javaagent:* | -agentlib:jdwp=*)
        POSTPONED_OPTIONS+=${POSTPONED_OPTIONS:+ }${option%%=*}
        ;;
      *) kept+=("$option") ;;
    esac
  done
  GIVEN_OPTIONS=(${kept[@]+"${kept[@]}"})
}

# Sets SERVER_COMMAND, an array: everything up to the main class, which callers append.
#   server_command LOGGING [DATA_DIR LOG_DIR]
server_command() {
  local given file=$PADDOCK_ROOT/conf/jvm.options archive=$PADDOCK_TARGET/server.jsa
  split_options "$(jmx_flags)" "${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}"
  POSTPONED_OPTIONS=
  if [ -n "${PADDOCK_NEXT_TO_ZOOKEEPER:-}" ] || { [ $# -gt 1 ] && [ -d "$2/takeover" ]; }; then postpone_ports; fi
  given=" ${GIVEN_OPTIONS[*]-} "
  if [ "$(processor_count "$given")" -lt 4 ]; then file=$PADDOCK_ROOT/conf/jvm-small.options; fi
  read_options_file "$file"
  choose_heap "$given"

  if [ -s "$archive" ]; then
    DEFAULT_OPTIONS+=(-Xshare:auto "-XX:SharedArchiveFile=$archive" -Xlog:cds=off -Xlog:cds+dynamic=off)
  fi
  if [ -d "$(library_directory)" ]; then DEFAULT_OPTIONS+=("-Djava.library.path=$(library_directory)"); fi
  DEFAULT_OPTIONS+=("-Dlog4j2.configurationFile=$1")
  # server_process finds the data directory of a process by its status file.
  if [ $# -gt 1 ]; then
    DEFAULT_OPTIONS+=("-Dpaddock.statusFile=$2/paddock.status" "-Dpaddock.logFile=$3/${PADDOCK_LOG_FILE:-paddock.log}")
  fi
  choose_options
  SERVER_COMMAND=("$JAVA" ${HEAP_OPTIONS[@]+"${HEAP_OPTIONS[@]}"} "${JAVA_OPTIONS[@]}")

  # The server uses these in its messages.
  SERVER_COMMAND+=("-Dpaddock.launcher.shell=$(command_name shell shell.sh)")
  SERVER_COMMAND+=("-Dpaddock.launcher.import=$(command_name import import-zookeeper.sh)")
  SERVER_COMMAND+=("-Dpaddock.launcher.migrate=$(command_name migrate migrate.sh)")
  if [ -n "$POSTPONED_OPTIONS" ]; then SERVER_COMMAND+=("-Dpaddock.launcher.postponed=$POSTPONED_OPTIONS"); fi
  if [ -n "${PADDOCK_FILES_READ:-}" ]; then SERVER_COMMAND+=("-Dpaddock.launcher.files=${PADDOCK_FILES_READ//$'\n'/, }"); fi
  if [ -n "$IGNORED_OPTIONS" ]; then SERVER_COMMAND+=("-Dpaddock.launcher.ignored=$IGNORED_OPTIONS"); fi
  SERVER_COMMAND+=(-cp "$(server_class_path)")
}

# Runs a short program of the server's jar, which sees the same settings as the server. The array TOOL_OPTIONS adds options.
#   run_tool CLASS [ARGUMENT...]
run_tool() {
  local class=$1 archive=$PADDOCK_TARGET/server.jsa
  shift
  split_properties "${JAVA_TOOL_OPTIONS:-}" "${JDK_JAVA_OPTIONS:-}" "${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}"
  if [ -s "$archive" ]; then GIVEN_OPTIONS+=("-XX:SharedArchiveFile=$archive" -Xlog:cds=off -Xlog:cds+dynamic=off); fi
  # Java reads these variables by itself. They may name another collector, or print into the output.
  env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS "$JAVA" -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"} \
    ${TOOL_OPTIONS[@]+"${TOOL_OPTIONS[@]}"} -cp "$(server_class_path)" "io.paddock.server.$class" "$@"
}

# Prints the server's data directory, or fails with its status and the reason.
#   data_directory [--prepare LOG_DIR] [CONFIG]
data_directory() {
  run_tool DataDirectoryMain "$@"
}

# Sets REPORT to the next line that the server reports through descriptor 7, or fails after a second without a whole line. On a
# busy machine, the second may end within a line: its beginning is kept for the next call.
read_report() {
  local part=
  if IFS= read -r -t 1 -u 7 part; then
    # shellcheck disable=SC2034 # The caller reads it.
    REPORT=${REPORT_BEGIN:-}$part
    REPORT_BEGIN=
  else
    REPORT_BEGIN=${REPORT_BEGIN:-}$part
    return 1
  fi
}

# Explains why Java ended with status $1 before the server could report a reason. $2 is its output.
death() {
  if [ "$1" -eq 137 ]; then
    printf ', killed: unless somebody killed it, the machine ran out of memory (see dmesg); lower PADDOCK_HEAP'
  elif grep -q -F -e 'Could not reserve enough space' -e 'Cannot allocate memory' -e 'insufficient memory' "$2"; then
    printf ': no memory for a heap of %s; lower PADDOCK_HEAP' "$HEAP"
  elif grep -q -F OutOfMemoryError "$2"; then
    printf ': the heap of %s is too small; raise PADDOCK_HEAP' "$HEAP"
  fi
}
