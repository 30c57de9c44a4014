#!/usr/bin/env bash
# Starts a Paddock server with the arguments and variables of Kafka's script for ZooKeeper.
#   zookeeper-server-start.sh [-daemon] CONFIG
# docs/zookeeper/scripts.md lists the variables.

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
mode=
if [ "${1:-}" = -daemon ]; then
  mode=--daemon
  shift
fi
if [ $# -eq 0 ] || [[ $1 == -* || -z $1 ]]; then
  echo "USAGE: $0 [-daemon] zookeeper.properties"
  exit 1
fi
if [ $# -gt 1 ]; then
  echo "Expected only the configuration file, but found $# arguments. Put all settings into that file;" \
    "--override is an option of Kafka's brokers." >&2
  exit 2
fi
paddock_config=$1
called_directory=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "$paddock_config"
set -euo pipefail

name=zookeeper
logs_gc=
previous=
read -r -d '' -a words <<<"${EXTRA_ARGS--loggc}" || true
for word in ${words[@]+"${words[@]}"}; do
  case $previous:$word in
    -name:*) name=$word ;;
    *:-loggc) logs_gc=yes ;;
    *:-daemon) mode=--daemon ;;
  esac
  previous=$word
done

PADDOCK_LOG_DIR=${PADDOCK_LOG_DIR:-${LOG_DIR:-${ZOO_LOG_DIR:-$(default_log_directory)}}}
PADDOCK_LOG_FILE=${PADDOCK_LOG_FILE:-server.log}
PADDOCK_OUT_FILE=${PADDOCK_OUT_FILE:-$name.out}
# Like Kafka's, the server starts without its default directory, or one that another user has created.
if [ -n "$PADDOCK_LOG_DIR" ] && ! { mkdir -p "$PADDOCK_LOG_DIR" 2>/dev/null && [ -w "$PADDOCK_LOG_DIR" ]; }; then
  printf 'Warning: cannot write to %s, so the logs go to dataDir.\n' "$PADDOCK_LOG_DIR" >&2
  PADDOCK_LOG_DIR='' ZOO_LOG_DIR=''
fi
export PADDOCK_LAUNCH_GC_LOG=${logs_gc:+${PADDOCK_LOG_DIR:+$PADDOCK_LOG_DIR/$name-gc.log}}
export PADDOCK_LAUNCH_KIND=kafka PADDOCK_LAUNCH_CALLED_IN=$called_directory ZK_SERVER_HEAP=${ZK_SERVER_HEAP:-512}
replace_old_java ''
export_server_variables
exec "$PADDOCK_ROOT/bin/start-server.sh" ${mode:+"$mode"} "$paddock_config"
