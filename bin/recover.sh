#!/usr/bin/env bash
# Shows the data that each server still has, and proposes how to go on. Run it on a server's machine, as its user or root.
#   recover.sh [CONFIG]
#   recover.sh --from N [--yes] [CONFIG]
# CONFIG is that server's zoo.cfg. Without --from, nothing changes. docs/recover/servers.md has the procedures.
# --from N: on server N, continues from its copy with the members that answer. On another server, gives up the local copy
#   for the ensemble of server N. A stopped server does so at its next start.
# --yes: does not ask for confirmation.
# Exit status: 0 after a report or a recovery, 1 if it fails or rejects the order, 2 for wrong arguments or settings.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

config=
previous=
for argument in "$@"; do
  case $argument in
    --help | -h) print_usage recover.sh; exit 0 ;;
    -*) ;;
    *) [ "$previous" = --from ] || config=$argument ;;
  esac
  previous=$argument
done
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "$config"
check_environment
find_java
find_server_jar || build_server
export PADDOCK_LOG_LEVEL=error
TOOL_OPTIONS=(
  "-Djava.library.path=$(library_directory)"
  "-Dlog4j2.configurationFile=$PADDOCK_ROOT/conf/log4j2.properties"
  "-Dpaddock.launcher.recover=$(command_name recover recover.sh)"
)
run_tool RecoverMain "$@"
