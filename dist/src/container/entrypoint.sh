#!/usr/bin/env bash
# Starts a server in a container, with the variables and volumes of the official, Bitnami's or Confluent's ZooKeeper image.
#   entrypoint.sh [start]        runs the server
#   entrypoint.sh start-daemon   runs it in the background, for zkServer.sh start
#   entrypoint.sh import         imports the data that ZooKeeper has left in the volume
#   entrypoint.sh migrate STEP   runs a step of the migration from ZooKeeper: check, prepare, switch or back
#   entrypoint.sh recover ...    compares the data of all servers, and continues from one copy
# Any other command runs in place of the server. docs/containers.md describes the variables.
set -euo pipefail
action=${1:-start}
[[ $action =~ ^(start|start-daemon|import|migrate|recover)$ ]] || exec "$@"
if [[ $action == migrate && ! ${*:2} =~ ^(check|prepare|switch|back|back\ --without-data)$ ]]; then
  printf 'Usage: migrate check|prepare|switch|back [--without-data]\n' >&2
  exit 2
fi

# Process 1 ignores signals for which it has no handler.
trap 'exit 143' TERM
trap 'exit 130' INT
SCRIPTS=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$SCRIPTS/environment.sh"
. "$SCRIPTS/folders.sh"
. "$SCRIPTS/settings.sh"
. "$SCRIPTS/logins.sh"
. "$SCRIPTS/java.sh"
. "$SCRIPTS/migration.sh"

# As in the official image.
run_hooks() {
  local file
  for file in /docker-entrypoint.d/*.{envsh,sh}; do
    [ -f "$file" ] || continue
    if [ ! -x "$file" ]; then
      warn "skipping $file: it is not executable."
    elif [[ $file == *.sh ]]; then
      "$file" || refuse "$file has failed with status $?."
    else
      set +u -a
      # shellcheck disable=SC1090 # The operator's file.
      . "$file"
      set -u +a
    fi
  done
}

if [ -d /data ] && [ "$PWD" -ef "$SCRIPTS" ]; then cd /data; fi
read_environment
read_secret_files
refuse_unknown_variables
find_folders
if [ "$action" = migrate ]; then choose_zookeepers_user; fi
leave_root "$SCRIPTS/entrypoint.sh" "$action" "${@:2}"
if [ -d /docker-entrypoint.d ]; then
  run_hooks
  read_secret_files
  refuse_unknown_variables
  find_folders
fi
if [ -n "${UNUSED_VOLUME:-}" ]; then warn "the data is in $DATA_DIR, not in the volume for $UNUSED_VOLUME. ZOO_DATA_DIR chooses the folder."; fi
require_writable "$DATA_DIR"
require_writable "$DATA_LOG_DIR"

add_kafka_options
find_scratch_folders
choose_log_level
choose_heap
find_server_id
collect_settings
configure_logins
write_config
write_server_id
# java.env may replace SERVER_JVMFLAGS, and must not drop the options for a login with it.
export PADDOCK_BASE_JVMFLAGS=$SERVER_JVMFLAGS
unset SERVER_JVMFLAGS
# The scripts read java.env there, also if zoo.cfg is in the data folder.
export ZOOCFGDIR=$CONF_DIR
# Messages then name the command on the PATH, which knows the port and the login.
if is_in_image; then export PADDOCK_COMMAND=paddock; fi

if [ "$action" = import ]; then exec "$PADDOCK_HOME/bin/import-zookeeper.sh" "$CONFIG"; fi
if [ "$action" = recover ]; then
  [[ $# -gt 1 && -f ${!#} ]] || set -- "$@" "$CONFIG"
  exec "$PADDOCK_HOME/bin/recover.sh" "${@:2}"
fi
if [ "$action" = migrate ]; then run_migration_step "${@:2}"; fi
if is_yes PADDOCK_MIGRATE && { is_migrating || has_only_zookeepers_data; }; then
  if [ "$action" = start ]; then run_migration_step switch; fi
  is_migrating || require_zookeepers_log
  exec "$PADDOCK_HOME/bin/migrate.sh" switch "$CONFIG"
fi
if has_only_zookeepers_data; then import_if_alone; fi
if [ "$action" = start-daemon ]; then exec "$PADDOCK_HOME/bin/zkServer.sh" start "$CONFIG"; fi
exec "$PADDOCK_HOME/bin/start-server.sh" "$CONFIG"
