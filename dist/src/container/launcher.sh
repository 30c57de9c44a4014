# Read by the scripts in this directory: how they reach the launcher, which interprets variables and volumes. Not a program.
# shellcheck shell=bash

PADDOCK_HOME=${PADDOCK_HOME:-/opt/paddock}
# shellcheck source=../../../libexec/paddock-env.sh
. "$PADDOCK_HOME/libexec/paddock-env.sh"
# shellcheck source=/dev/null
. "$PADDOCK_HOME/libexec/paddock-jvm.sh"

# The entry point also runs from a checkout.
is_in_image() {
  [ "$SCRIPTS" -ef "$PADDOCK_HOME/container" ]
}

# Relative paths start at /data, unless the operator has chosen a working directory.
enter_working_directory() {
  if [ -d /data ] && [ "$PWD" -ef "$SCRIPTS" ]; then cd /data || exit; fi
}

ask_launcher() (
  enter_working_directory
  find_java
  find_server_jar || build_server
  launcher "$@"
)

# Prints the file with the server's command line, if the server is process 1 or the child of an init process.
server_command_line() {
  local pid
  for pid in 1 $(if is_in_image; then cat /proc/1/task/1/children 2>/dev/null; fi); do
    if grep -l -s -F -- -Dpaddock.statusFile= "/proc/$pid/cmdline"; then return; fi
  done
  return 1
}
