#!/usr/bin/env bash
# Takes over from a running ZooKeeper with all its sessions, or goes back. Run each step on every machine, as ZooKeeper's user.
#   migrate.sh check CONFIG
#   migrate.sh prepare [--foreground] CONFIG
#   migrate.sh switch [--stop COMMAND | --foreground] [--zookeeper-is-disabled] CONFIG
#   migrate.sh back [--without-data] [--without-rules] [--zookeeper-user USER] [--zookeeper-flags FLAGS] CONFIG
#   migrate.sh finalize [--zookeeper-is-disabled] CONFIG
# CONFIG is ZooKeeper's zoo.cfg. docs/zookeeper/migrate.md has the whole procedure.
# check: reports what would prevent or change the move, and changes nothing.
# prepare: copies ZooKeeper's data while it serves. Returns once the copy is proved, and keeps following in the background.
# switch: waits until ZooKeeper stops here, keeps it from starting again, and returns when Paddock serves. That needs a
#   majority of the machines. It prepares first if necessary. The server then moves ZooKeeper's version-2 aside.
# --stop COMMAND: runs COMMAND to stop ZooKeeper, such as 'systemctl stop zookeeper'.
# --foreground: becomes the server instead of returning, for containers.
# back: checks that ZooKeeper can load Paddock's data, then stops Paddock and writes it. You then start ZooKeeper. Before the
#   switch, it ends the migration. Run it as root if Paddock has another user.
# --without-data: leaves ZooKeeper empty if this server's data is lost.
# --without-rules: accepts that ZooKeeper enforces no access rules, and knows no tenants.
# --zookeeper-user USER, --zookeeper-flags FLAGS: ZooKeeper's user, and its -Djute.maxbuffer or -Xmx, if they have changed.
# finalize: moves version-2 aside where the server has not, so that a backup job that copies it fails, or names the obstacle.
#   It deletes nothing. Run it as Paddock's user or as root, while Paddock runs.
# --zookeeper-is-disabled: confirms that nothing starts a ZooKeeper before 3.6, which would then serve an empty tree.
set -euo pipefail
# Java passes these to the other scripts, which run ZooKeeper's environment files themselves.
PADDOCK_CALLER_VARIABLES=$(export -p)
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

config=
previous=
is_foreground=
for argument in "$@"; do
  case $previous:$argument in
    --stop:* | --zookeeper-user:* | --zookeeper-flags:*) ;;
    *:--help | *:-h) print_usage migrate.sh; exit 0 ;;
    *:--foreground) is_foreground=yes ;;
    :* | *:-*) ;;
    *) config=$argument ;;
  esac
  previous=$argument
done

become_step() {
  . "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "$config"
  check_environment
  find_java
  build_server
  export PADDOCK_CALLER_VARIABLES PADDOCK_SCRIPTS=$PADDOCK_ROOT/bin PADDOCK_LOG_LEVEL=${PADDOCK_LOG_LEVEL:-error}
  # A leftover variable must not prevent a rollback.
  if [[ ${1:-} =~ ^(check|prepare|switch)$ && -n $config ]]; then
    PADDOCK_NEXT_TO_ZOOKEEPER=yes reviewed_command "$PADDOCK_ROOT/conf/log4j2.properties" "$config"
  else
    PADDOCK_NEXT_TO_ZOOKEEPER=yes server_command "$PADDOCK_ROOT/conf/log4j2.properties"
  fi
  # The optimizing compiler would take CPU time from the server during the pause.
  exec "${SERVER_COMMAND[@]}" -XX:TieredStopAtLevel=1 io.paddock.server.tool.MigrateMain "$@"
}

[ -n "$is_foreground" ] || become_step "$@"
(become_step "$@")
exec "$PADDOCK_ROOT/bin/start-server.sh" "$config"
