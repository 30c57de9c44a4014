# Read by the scripts in this folder: how the server's Java is started. Not a program.
# shellcheck shell=bash

# SERVER_JVMFLAGS and JVMFLAGS are as in ZooKeeper's scripts: split at blanks, also those between lines.
jvm_flags() {
  local IFS=$' \t\r\n'
  set -f
  # shellcheck disable=SC2086
  printf '%s\n' ${SERVER_JVMFLAGS:-} ${JVMFLAGS:-}
  set +f
}

# ZooKeeper's variables for JMX. Unlike there, JMX is off unless one of the first two is set.
jmx_flags() {
  if [ "${JMXDISABLE:-false}" != false ]; then return; fi
  if [ -n "${JMXPORT:-}" ]; then
    printf -- '-Dcom.sun.management.jmxremote.%s\n' "port=$JMXPORT" "authenticate=${JMXAUTH:-false}" "ssl=${JMXSSL:-false}"
    # Java's own local.only does not restrict the port.
    case ${JMXLOCALONLY:-} in
      [tT][rR][uU][eE]) printf '%s=127.0.0.1\n' -Dcom.sun.management.jmxremote.host -Djava.rmi.server.hostname ;;
    esac
    if [ -n "${JMXHOSTNAME:-}" ]; then printf '%s\n' "-Djava.rmi.server.hostname=$JMXHOSTNAME"; fi
  elif [ -n "${JMXLOCALONLY:-}" ]; then
    printf '%s\n' -Dcom.sun.management.jmxremote "-Dcom.sun.management.jmxremote.local.only=$JMXLOCALONLY"
  fi
}

# Fails if a variable of the environment has a value that Java or its log would not understand.
check_environment() {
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

# Sets HEAP to what Java understands of PADDOCK_HEAP: 512m, but also 512MB or 512 MB.
read_heap() {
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

# Sets SERVER_COMMAND, an array: everything up to the main class, which callers append.
#   server_command LOGGING [DATA_DIR LOG_DIR]
server_command() {
  local flag file flags=() given heap collector='' archive=$PADDOCK_TARGET/server.jsa
  while read -r flag; do if [ -n "$flag" ]; then flags+=("$flag"); fi; done < <(jmx_flags; jvm_flags)
  given=" ${flags[*]-} "
  file=$PADDOCK_ROOT/conf/jvm.options
  if [ "$(processor_count "$given")" -lt 4 ]; then file=$PADDOCK_ROOT/conf/jvm-small.options; fi
  SERVER_COMMAND=("$JAVA")

  # A heap that has its full size from the start is not collected whole before each growth.
  read_heap
  heap=("-Xmx$HEAP" "-Xms$HEAP")
  case $given in
    *RAMPercentage=*) heap=() ;;
    *-Xm[xs]* | *HeapSize=*) heap=("-Xmx$HEAP") ;;
  esac
  SERVER_COMMAND+=(${heap[@]+"${heap[@]}"})

  # Java refuses to start with two collectors: the one in SERVER_JVMFLAGS replaces that of the file.
  case $given in *" -XX:+Use"*GC" "*) collector=given ;; esac
  while read -r flag || [ -n "$flag" ]; do
    # An editor on Windows adds a mark before the first line, and a character to each.
    flag=${flag#$'\xef\xbb\xbf'}
    flag=${flag%$'\r'}
    case $flag in
      '' | '#'*) ;;
      -XX:+Use*GC) [ -n "$collector" ] || SERVER_COMMAND+=("$flag") ;;
      *) SERVER_COMMAND+=("$flag") ;;
    esac
  done <"$file"

  if [ -s "$archive" ]; then
    SERVER_COMMAND+=(-Xshare:auto "-XX:SharedArchiveFile=$archive" -Xlog:cds=off -Xlog:cds+dynamic=off)
  fi
  if [ -d "$(library_directory)" ]; then SERVER_COMMAND+=("-Djava.library.path=$(library_directory)"); fi
  # Later releases of Java warn of what Netty and RocksDB do unless it is allowed.
  if [ "$JAVA_RELEASE" -ge 22 ]; then SERVER_COMMAND+=(--enable-native-access=ALL-UNNAMED); fi
  if [ "$JAVA_RELEASE" -ge 23 ]; then SERVER_COMMAND+=(--sun-misc-unsafe-memory-access=allow); fi
  SERVER_COMMAND+=("-Dlog4j2.configurationFile=$1")
  # server_process finds the data directory of a process by its status file.
  if [ $# -gt 1 ]; then SERVER_COMMAND+=("-Dpaddock.statusFile=$2/paddock.status" "-Dpaddock.logFile=$3/paddock.log"); fi
  SERVER_COMMAND+=(${flags[@]+"${flags[@]}"} -cp "$(server_class_path)")
}

# Prints the server's data directory, or fails with its status and the reason.
#   data_directory [--prepare LOG_DIR] [CONFIG]
data_directory() {
  local flag flags=() archive=$PADDOCK_TARGET/server.jsa
  while read -r flag; do
    case $flag in
      # The running server has this port.
      -Dcom.sun.management.*) ;;
      -D*) flags+=("$flag") ;;
    esac
  done < <(jvm_flags)
  if [ -s "$archive" ]; then flags+=("-XX:SharedArchiveFile=$archive" -Xlog:cds=off -Xlog:cds+dynamic=off); fi
  "$JAVA" -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${flags[@]+"${flags[@]}"} \
    -cp "$(server_class_path)" io.paddock.server.DataDirectoryMain "$@"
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
    printf ': no memory for a heap of %s; lower PADDOCK_HEAP' "${PADDOCK_HEAP:-1g}"
  elif grep -q -F OutOfMemoryError "$2"; then
    printf ': the heap of %s is too small; raise PADDOCK_HEAP' "${PADDOCK_HEAP:-1g}"
  fi
}
