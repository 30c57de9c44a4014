#!/usr/bin/env bash
# Starts ZooKeeper's command line with the arguments of Kafka's script, and with the login and key stores in KAFKA_OPTS.
#   zookeeper-shell.sh HOST:PORT[/PATH] [-zk-tls-config-file FILE] [COMMAND...]

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-options.sh"

if [ $# -eq 0 ]; then
  echo "USAGE: $0 zookeeper_host:port[/path] [-zk-tls-config-file file] [args...]"
  exit 1
fi
# Agents and ports in that variable are for a server.
split_properties "${KAFKA_OPTS:-}"
export CLIENT_JVMFLAGS="${CLIENT_JVMFLAGS:-} ${GIVEN_OPTIONS[*]-}"
if [ "${2:-}" = -zk-tls-config-file ]; then set -- "$1" -client-configuration "${@:3}"; fi
# Kafka has no JLine, so scripts expect the answer in the last line, and no prompts.
if [ ! -t 0 ]; then export PADDOCK_WITHOUT_JLINE=yes; fi
exec "$PADDOCK_ROOT/bin/zkCli.sh" -server "$@"
