# Read by the scripts in bin: how the server's Java is started. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-build.sh"
. "${BASH_SOURCE[0]%/*}/paddock-options.sh"

# Paddock's messages are English, and it recognizes the system's errors by their English texts.
export LANGUAGE=C

# Fails if an environment file could not run.
check_environment() {
  if [ -n "${PADDOCK_FILE_FAULT:-}" ]; then
    printf '%s Paddock does not start without this file, which may restrict access: correct it, or remove it.\n' "$PADDOCK_FILE_FAULT" >&2
    exit 2
  fi
}

# Prints the answer of the launcher, or fails with its status and the reason. LaunchMain.java lists the questions.
launcher() (
  options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable -XX:+DisplayVMOutputToStderr)
  cache_options "$(server_archive)" "$(server_class_path)" launcher.aot
  options+=("${CACHE_OPTIONS[@]}")
  export_server_variables
  # Java reads these by itself, but they are for the server. Unless they are exported, Java does not see them.
  for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    export "PADDOCK_LAUNCH_$name="
    if [ -n "${!name:-}" ] && [[ $'\n'$(compgen -e)$'\n' == *$'\n'$name$'\n'* ]]; then export "PADDOCK_LAUNCH_$name=${!name}"; fi
    unset "$name"
  done
  # The launcher names the JAVA of an environment file, unless that is the one in use.
  if [ "${PADDOCK_FILE_JAVA:-}" -ef "$JAVA" ]; then PADDOCK_FILE_JAVA=; fi
  exec env "JAVA=${PADDOCK_FILE_JAVA:-}" "$JAVA" "${options[@]}" -cp "$(server_class_path)" io.paddock.server.launch.LaunchMain "$@"
)

# Prints the data directory. If the configuration has become unreadable, a server that was started with it still knows.
#   data_directory [CONFIG]
data_directory() {
  local reason status pid word last='' status_file=''
  { reason=$(launcher data-directory "$@" 2>&1 >&3) && return; status=$?; } 3>&1
  for pid in $(processes_with_prefix -Dpaddock.statusFile=); do
    while IFS= read -r -d '' word; do
      case $word in -Dpaddock.statusFile=*) status_file=${word#*=} ;; esac
      last=$word
    done 2>/dev/null <"/proc/$pid/cmdline" || continue
    case $last in /*) last=/proc/$pid/root$last ;; *) last=/proc/$pid/cwd/$last ;; esac
    if [ "$last" -ef "${1:-}" ]; then
      printf '%s\n' "${status_file%/*}"
      return
    fi
  done
  printf '%s\n' "$reason" >&2
  return "$status"
}

# Sets SERVER_COMMAND, an array: everything up to the main class, which callers append. With PADDOCK_NEXT_TO_ZOOKEEPER, or
# during a migration in DATA_DIR, the command leaves ZooKeeper's ports, memory and files alone.
#   server_command LOGGING [DATA_DIR LOG_DIR CONFIG]
server_command() {
  local plan
  plan=$(launcher jvm ${2:+"$2" "$4"}) || exit
  eval "$plan"
  planned_command "$@"
}

# Like server_command, for an import or a migration. As a start does, it fails if a variable that restricts access or locates
# data would have no effect.
#   reviewed_command LOGGING [CONFIG]
reviewed_command() {
  local plan
  plan=$(launcher tool ${2:+"$2"}) || exit
  eval "$plan"
  planned_command "$1"
}

# Fails if the server could not start. A server may still run, so this Java loads no Java agent, and only reserves the heap.
#   check_start [CONFIG]
check_start() {
  local plan status=0
  plan=$(launcher check "$@") || exit
  eval "$plan"
  planned_command "$PADDOCK_ROOT/conf/log4j2.properties"
  PADDOCK_LOG_LEVEL=error "${SERVER_COMMAND[@]}" "${START_OPTIONS[@]}" -XX:TieredStopAtLevel=1 \
    io.paddock.server.tool.CheckMain "$@" || status=$?
  # These options stay, and may open a port of the running server, so a failure of Java itself proves nothing.
  if [[ $status -eq 1 && " ${SERVER_COMMAND[*]} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" =~ \ (@|-agent|-Xrun|-XX:(Flags|VMOptionsFile)=|-Dcom.sun.management.config.file=) ]]; then
    return 0
  fi
  return "$status"
}

# Like server_command, for a caller that has evaluated the launcher's plan. It adds the paths of this installation.
planned_command() {
  local origin=inherited
  cache_options "$(server_archive)" "$(server_class_path)" "${JVM_TAKES_AOT_CACHE:+aot}"
  SERVER_COMMAND=("$JAVA" ${JVM_DEFAULTS[@]+"${JVM_DEFAULTS[@]}"} "${CACHE_OPTIONS[@]}")
  if [ -d "$(library_directory)" ]; then SERVER_COMMAND+=("-Djava.library.path=$(library_directory)"); fi
  SERVER_COMMAND+=("-Dlog4j2.configurationFile=$1")
  # server_process finds the data directory of a process by its status file.
  if [ $# -gt 1 ]; then
    SERVER_COMMAND+=("-Dpaddock.statusFile=$2/paddock.status" "-Dpaddock.logFile=$3/${PADDOCK_LOG_FILE:-paddock.log}")
    # zookeeper-server-stop.sh finds its servers by these.
    SERVER_COMMAND+=("-Dpaddock.launcher.root=$PADDOCK_ROOT" ${PADDOCK_LAUNCH_CALLED_IN:+"-Dpaddock.launcher.calledIn=$PADDOCK_LAUNCH_CALLED_IN"})
    SERVER_COMMAND+=(${JVM_LABELS[@]+"${JVM_LABELS[@]}"})
  fi
  SERVER_COMMAND+=(${JVM_GIVEN[@]+"${JVM_GIVEN[@]}"})

  # The server uses these in its messages.
  SERVER_COMMAND+=("-Dpaddock.launcher.shell=$(command_name shell shell.sh)")
  SERVER_COMMAND+=("-Dpaddock.launcher.import=$(command_name import import-zookeeper.sh)")
  SERVER_COMMAND+=("-Dpaddock.launcher.migrate=$(command_name migrate migrate.sh)")
  if [ -n "${JAVA_HOME:-}" ] && [ -z "${PADDOCK_JAVA_HOME:-}" ] && [ ! "$JAVA_HOME/bin/java" -ef "$JAVA" ]; then
    if [ -n "${PADDOCK_FILE_HAS_HOME:-}" ]; then origin=configured; fi
    SERVER_COMMAND+=("-Dpaddock.launcher.${origin}JavaHome=$JAVA_HOME")
  fi
  class_path_options "$(server_class_path)${EXTRA_CLASS_PATH:-}" "${SERVER_COMMAND[*]}"
  SERVER_COMMAND+=(${JVM_REPORTS[@]+"${JVM_REPORTS[@]}"} "${CLASS_PATH_OPTIONS[@]}")
}

# Sets CLASS_PATH_OPTIONS, an array, for the class path $1 and the other options $2. Linux limits an argument to 128 KB, so
# Java reads a longer one through descriptor 6, whose content is CLASS_PATH_TEXT.
class_path_options() {
  CLASS_PATH_OPTIONS=(-cp "$1")
  CLASS_PATH_TEXT=
  # A character may have several bytes.
  [ "${#1}" -gt 30000 ] && [ "$(printf '%s' "$1" | wc -c)" -ge 131072 ] || return 0
  # shellcheck disable=SC2001 # Bash takes quadratic time for that.
  CLASS_PATH_TEXT=-Djava.class.path=\"$(sed -e "s/\"/\"'\"'\"/g" -e 's/\\/"&"/g' <<<"$1")\"
  exec 6<<<"$CLASS_PATH_TEXT"
  # Java may run itself again, with the words of an @FILE as arguments. But it accepts only one file of the other kind.
  CLASS_PATH_OPTIONS=(-XX:VMOptionsFile=/dev/fd/6)
  if [[ ${2:-} == *-XX:VMOptionsFile=* ]]; then CLASS_PATH_OPTIONS=(@/dev/fd/6); fi
}

# Runs a short program of the server's jar, which sees the same settings as the server. The array TOOL_OPTIONS adds options.
#   run_tool CLASS [ARGUMENT...]
run_tool() {
  local class=$1 extra=
  shift
  if [ -n "${CLASSPATH:-}" ]; then extra=$(launcher class-path) || exit; fi
  split_properties "${JAVA_TOOL_OPTIONS:-}" "${JDK_JAVA_OPTIONS:-}" "${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}"
  cache_options "$(server_archive)" "$(server_class_path)"
  class_path_options "$(server_class_path)$extra"
  GIVEN_OPTIONS+=("${ACCESS_OPTIONS[@]}" "${CACHE_OPTIONS[@]}")
  # Java reads these variables by itself. They may name another collector, or print into the output.
  # The tool gets them under other names, to find the settings in argument files.
  PADDOCK_LAUNCH_JAVA_TOOL_OPTIONS=${JAVA_TOOL_OPTIONS:-} PADDOCK_LAUNCH_JDK_JAVA_OPTIONS=${JDK_JAVA_OPTIONS:-} \
    SERVER_JVMFLAGS=${SERVER_JVMFLAGS:-} JVMFLAGS=${JVMFLAGS:-} \
    env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS "$JAVA" -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"} \
    ${TOOL_OPTIONS[@]+"${TOOL_OPTIONS[@]}"} "${CLASS_PATH_OPTIONS[@]}" "io.paddock.server.tool.$class" "$@"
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
