# Read by init.sh and cert.sh, which share one tool. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-jvm.sh"

#   run_setup init|cert ARGUMENT...
run_setup() {
  local argument
  for argument in "$@"; do
    case $argument in
      --help | -h) print_usage "$1.sh"; return ;;
    esac
  done
  find_java
  find_server_jar || build_server
  export PADDOCK_LOG_LEVEL=error
  # shellcheck disable=SC2034 # run_tool reads it.
  TOOL_OPTIONS=(
    "-Dlog4j2.configurationFile=$PADDOCK_ROOT/conf/log4j2.properties"
    "-Dpaddock.launcher.paddock=${PADDOCK_COMMAND:-$PADDOCK_ROOT/bin/paddock}"
  )
  # These are meant for a server, and this machine need not have one.
  CLASSPATH='' SERVER_JVMFLAGS='' JVMFLAGS='' run_tool SetupMain "$@"
}
