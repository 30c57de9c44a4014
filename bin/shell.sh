#!/usr/bin/env bash
# The shell. bin/shell.sh --help explains its use.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-client.sh"

find_java
build_shell
choose_compiler "$@"
shell_command "${CLIENT_JVMFLAGS:-}" "${PADDOCK_SHELL_JAVA_OPTS:-}"
name=${PADDOCK_COMMAND:+$PADDOCK_COMMAND shell}
names=("-Dpaddock.launcher.shell=${name:-$(own_name)}" "-Dpaddock.launcher.import=$(command_name import import-zookeeper.sh)")
# Programs that the shell starts may call other scripts.
unset PADDOCK_COMMAND
exec "${SHELL_COMMAND[@]}" "${names[@]}" io.paddock.shell.Shell "$@"
