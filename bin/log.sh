#!/usr/bin/env bash
# Lists who changed a subtree, from the files of a stopped server. It changes none of them.
#   log.sh PATH [--since MOMENT] [--until MOMENT] CONFIG|DATADIR
# MOMENT is an age (15m), a time (14:30, 2026-03-01T14:30:00Z) or a zxid. The default is all that the server has kept.
# It needs room for a copy of the store in TMPDIR. For a running server, use the shell's command 'log' (docs/recover/undo.md).
# Exit status: 1 if the files cannot be read, 2 for wrong arguments or settings.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

config=
for argument in "$@"; do
  case $argument in
    --help | -h) print_usage log.sh; exit 0 ;;
    *.cfg | *.properties) config=$argument ;;
  esac
done
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "$config"
check_environment
find_java
find_server_jar || build_server
export PADDOCK_LOG_LEVEL=error
TOOL_OPTIONS=(
  "-Djava.library.path=$(library_directory)"
  "-Dlog4j2.configurationFile=$PADDOCK_ROOT/conf/log4j2.properties"
  "-Djava.io.tmpdir=${TMPDIR:-/tmp}"
)
run_tool LogMain "$@"
