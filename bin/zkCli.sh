#!/usr/bin/env bash
# Starts the command line of ZooKeeper's own client library, for scripts that depend on its exact output.
#   zkCli.sh [--config FOLDER] [-server HOST:PORT] [COMMAND...]
# Paddock's shell has more commands: see shell.sh.

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/zkEnv.sh"
set -euo pipefail
. "$PADDOCK_ROOT/libexec/paddock-client.sh"

# Whether the JAAS file in the options $1 has a user for DIGEST-MD5.
logs_in_with_password() {
  [[ $1 =~ .*-Djava\.security\.auth\.login\.config==?([^[:space:]]+) ]] && grep -q -s -w username "${BASH_REMATCH[1]}"
}

if [ -n "${PADDOCK_FILE_FAULT:-}" ]; then printf 'Warning: %s\n' "$PADDOCK_FILE_FAULT" >&2; fi
replace_old_java ''
find_java
build_shell
# JVMFLAGS is also for the server, whose agents and log files are not for a client.
split_properties "${JVMFLAGS:-}"
flags="-Xmx${ZK_CLIENT_HEAP:-256}m ${CLIENT_JVMFLAGS:-} ${GIVEN_OPTIONS[*]-}"
# The client of ZooKeeper 3.9.5 refuses DIGEST-MD5 in this mode, which is its default.
if logs_in_with_password "$flags"; then flags="-Dzookeeper.fips-mode=false $flags"; fi
# As in Paddock's shell, JLine uses its quickest provider, and sends no questions to the terminal.
flags="-Dorg.jline.terminal.providers=jni,ffm,exec -Dorg.jline.terminal.graphemeCluster=false $flags"
# The server's log reports an old JAVA_HOME; scripts read this output.
PADDOCK_IGNORED_JAVA='' shell_command "$flags"
if [ -n "${PADDOCK_WITHOUT_JLINE:-}" ]; then
  # The last class path counts.
  SHELL_COMMAND+=(-cp "$(printf '%s\n' "$JAR" "$SHELL_TARGET"/lib/*.jar | grep -v '/jline[^/]*$' | paste -s -d : -)")
fi
exec "${SHELL_COMMAND[@]}" org.apache.zookeeper.ZooKeeperMain "$@"
