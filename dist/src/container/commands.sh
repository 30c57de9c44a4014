#!/usr/bin/env bash
# The commands that health checks and operators call in the other ZooKeeper images. Links give this script their names. It
# passes on where the container's configuration is, and which port and login its server has.
set -euo pipefail
SCRIPTS=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$SCRIPTS/launcher.sh"

# Sets CONF_DIR, CONFIG, DATA_DIR, and ADDRESS for clients without TLS. A running server has them on its command line.
locate_server() {
  local file word
  ADDRESS='' CONF_DIR=''
  if is_in_image && file=$(server_command_line); then
    while IFS= read -r -d '' word; do
      case $word in
        -Dpaddock.launcher.address=*) ADDRESS=${word#*=} ;;
        -Dpaddock.launcher.confDir=*) CONF_DIR=${word#*=} ;;
        -Dpaddock.statusFile=*) DATA_DIR=$(dirname "${word#*=}") ;;
      esac
      CONFIG=$word
    done <"$file"
  fi
  if [ -z "$CONF_DIR" ]; then locate_configuration; fi
}

locate_configuration() {
  local places
  places=$(ask_launcher locate) || exit
  eval "$places"
}

# Lets the shell reach this container's server, and log in as ZOO_CLIENT_USER.
prepare_shell() {
  locate_server
  local file=$DATA_DIR/jaas.generated
  export PADDOCK_SERVERS=${PADDOCK_SERVERS:-$ADDRESS}
  if grep -q -s '^Client ' "$file"; then
    export CLIENT_JVMFLAGS="-Djava.security.auth.login.config=$file ${CLIENT_JVMFLAGS:-}"
  fi
}

# Confluent's tools take their login and their TLS settings from KAFKA_OPTS. Its agents are for the server.
add_kafka_properties() {
  local options option
  if [[ ${ZOOKEEPER_SASL_ENABLED:-} == [fF][aA][lL][sS][eE] || -z ${KAFKA_OPTS:-} ]]; then return; fi
  read -r -a options <<<"${KAFKA_OPTS//[[:space:]]/ }"
  for option in "${options[@]}"; do
    if [[ $option == -D* && $option != -Dcom.sun.management.* ]]; then export CLIENT_JVMFLAGS="${CLIENT_JVMFLAGS:-} $option"; fi
  done
}

zk_server() {
  local count=$#
  if [[ ${1:-} == --config && $# -gt 1 ]]; then
    export ZOO_CONF_DIR=$2
    shift 2
  fi
  if [ -n "${2:-}" ]; then export ZOOCFG=$2; fi
  case ${1:-} in
    start-foreground) exec "$SCRIPTS/entrypoint.sh" start ;;
    start) exec "$SCRIPTS/entrypoint.sh" start-daemon ;;
    restart) "$0" stop && exec "$SCRIPTS/entrypoint.sh" start-daemon ;;
  esac
  if [ "$count" -gt 1 ]; then locate_configuration; else locate_server; fi
  ZOOCFGDIR=$CONF_DIR ZOOCFG=$CONFIG exec "$PADDOCK_HOME/bin/zkServer.sh" "$@"
}

# Without a file of their own, the subcommands for a server mean the container's.
paddock() {
  case $* in
    server) exec "$SCRIPTS/entrypoint.sh" start ;;
    'server --daemon') exec "$SCRIPTS/entrypoint.sh" start-daemon ;;
    import) exec "$SCRIPTS/entrypoint.sh" import ;;
    'migrate check' | 'migrate prepare' | 'migrate switch' | 'migrate back' | 'migrate back --without-data') exec "$SCRIPTS/entrypoint.sh" "$@" ;;
    'migrate back --without-rules' | 'migrate back --without-data --without-rules' | 'migrate back --without-rules --without-data') exec "$SCRIPTS/entrypoint.sh" "$@" ;;
    'migrate finalize' | 'migrate finalize --zookeeper-is-disabled' | 'migrate switch --zookeeper-is-disabled') exec "$SCRIPTS/entrypoint.sh" "$@" ;;
    recover | 'recover '*) exec "$SCRIPTS/entrypoint.sh" "$@" ;;
  esac
  prepare_shell
  if [ "$*" = stop ]; then set -- stop "$CONFIG"; fi
  PATH=$PADDOCK_HOME/bin:$PATH exec "$PADDOCK_HOME/bin/paddock" "$@"
}

zk_cli() {
  prepare_shell
  if [[ " $* " != *' -server '* ]]; then set -- -server "$PADDOCK_SERVERS" "$@"; fi
  ZOOCFGDIR=$CONF_DIR exec "$PADDOCK_HOME/bin/zkCli.sh" "$@"
}

zookeeper_shell() {
  if [ $# -eq 0 ]; then usage 'zookeeper-shell HOST:PORT[/PATH] [-zk-tls-config-file FILE] [COMMAND]'; fi
  if [[ ${ZOOKEEPER_SASL_ENABLED:-} == [fF][aA][lL][sS][eE] ]]; then unset KAFKA_OPTS; fi
  prepare_shell
  ZOOCFGDIR=$CONF_DIR exec "$PADDOCK_HOME/bin/zookeeper-shell.sh" "$@"
}

# Confluent's image runs this with /etc/kafka/zookeeper.properties, and manifests with a file of their own.
zookeeper_server_start() {
  local action=start
  if [ "${1:-}" = -daemon ]; then
    action=start-daemon
    shift
  fi
  if [[ $# -ne 1 || -z $1 || $1 == -* ]]; then usage 'zookeeper-server-start [-daemon] FILE'; fi
  ZOOCFG=$(realpath --no-symlinks --canonicalize-missing -- "$1") exec "$SCRIPTS/entrypoint.sh" "$action"
}

# A server that refuses the shell's login (status 4) serves clients too.
cub() {
  local status=0
  if [[ $# -ne 3 || $1 != zk-ready || ! $3 =~ ^[1-9][0-9]*$ ]]; then usage 'cub zk-ready HOST:PORT[,HOST:PORT...] SECONDS'; fi
  prepare_shell
  add_kafka_properties
  "$PADDOCK_HOME/bin/shell.sh" -s "${2%%/*}" --connect-timeout "${3}000" stat /zookeeper >/dev/null || status=$?
  [[ $status -eq 0 || $status -eq 4 ]]
}

# Like Bitnami's, it also succeeds while the server waits for its peers. srvr needs no entry in the whitelist.
health_check() {
  locate_server
  local address=${ADDRESS//[][]/}
  if [ -n "$(printf srvr | nc -w "${ZOO_HC_TIMEOUT:-5}" "${address%:*}" "${address##*:}")" ]; then return; fi
  printf 'No server answers at %s.\n' "$address" >&2
  return 1
}

usage() {
  printf 'Usage: %s\n' "$1" >&2
  exit 1
}

case ${0##*/} in
  zkServer.sh) zk_server "$@" ;;
  zkCli.sh) zk_cli "$@" ;;
  zkCleanup.sh) locate_server && ZOOCFGDIR=$CONF_DIR ZOOCFG=$CONFIG exec "$PADDOCK_HOME/bin/zkCleanup.sh" "$@" ;;
  zookeeper-shell) zookeeper_shell "$@" ;;
  zookeeper-server-start) zookeeper_server_start "$@" ;;
  zookeeper-server-stop) exec "$PADDOCK_HOME/bin/zookeeper-server-stop.sh" "$@" ;;
  cub) cub "$@" ;;
  healthcheck.sh) health_check ;;
  paddock) paddock "$@" ;;
  *) prepare_shell && exec "$PADDOCK_HOME/bin/shell.sh" "$@" ;;
esac
