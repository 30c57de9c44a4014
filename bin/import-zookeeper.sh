#!/usr/bin/env bash
# Imports the znodes of a stopped ZooKeeper server, with their ACLs, versions and times. Once Paddock serves, it moves
# ZooKeeper's version-2 aside, unless that may come from a release before 3.6.
#   import-zookeeper.sh [CONFIG]
# CONFIG is that server's zoo.cfg; without it, its data is under ./data. For an ensemble, import only the leader, or the voter
# that was stopped last. Start that one first, and then the others without data (docs/zookeeper/migrate.md).
# All sessions end; migrate.sh keeps them.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
case ${1:-} in --help | -h) print_usage import-zookeeper.sh; exit 0 ;; esac
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

case ${1:-} in
  -*) print_usage import-zookeeper.sh; exit 2 ;;
esac
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "${1:-}"
check_environment
find_java
build_server
PADDOCK_LOG_LEVEL=${PADDOCK_LOG_LEVEL:-warn}
export PADDOCK_LOG_LEVEL
# The import needs no port for JMX, and must not take that of a server.
JMXDISABLE=true reviewed_command "$PADDOCK_ROOT/conf/log4j2.properties" "${1:-}"
exec "${SERVER_COMMAND[@]}" io.paddock.server.tool.ImportMain "$@"
