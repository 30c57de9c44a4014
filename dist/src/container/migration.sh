# Read by entrypoint.sh: what happens to the data that ZooKeeper has left in the volume. Not a program.
# shellcheck shell=bash

is_migrating() {
  [ -d "$DATA_DIR/takeover" ]
}

has_only_zookeepers_data() {
  ! is_migrating && [ ! -e "$DATA_DIR/taken-over" ] && ! compgen -G "$DATA_DIR/store-*" >/dev/null &&
    { compgen -G "$DATA_DIR/version-2/snapshot.*" || compgen -G "$DATA_LOG_DIR/version-2/log.*"; } >/dev/null
}

# A snapshot alone can be arbitrarily old.
require_zookeepers_log() {
  compgen -G "$DATA_LOG_DIR/version-2/log.*" >/dev/null ||
    refuse "$DATA_DIR holds snapshots of ZooKeeper, but $DATA_LOG_DIR lacks its transaction log, which has the newest writes." \
      "Mount that volume too, or run the container once with the command 'import' to use the snapshots alone."
}

# An import compares no histories, so in an ensemble only the operator knows which server has the newest data.
import_if_alone() {
  if [ "$(grep -c -i -E '^\s*server\.' "$CONFIG")" -gt 1 ] || [ -n "$(value_in_config dynamicConfigFile)" ]; then
    refuse "$DATA_DIR holds the data of a ZooKeeper ensemble. Set PADDOCK_MIGRATE=yes in all containers to continue with its data" \
      "and sessions. Or run the last leader's container once with the command 'import', and move version-2 out of the volumes" \
      'of the other servers (docs/containers.md#data-of-zookeeper).'
  fi
  require_zookeepers_log
  printf 'Importing the data of ZooKeeper in %s. Its files stay unchanged.\n' "$DATA_DIR"
  "$PADDOCK_HOME/bin/import-zookeeper.sh" "$CONFIG"
}

# ZooKeeper may still run during a step, so its files must keep their owner.
# shellcheck disable=SC2034 # leave_root reads it.
choose_zookeepers_user() {
  if [ -d "$DATA_DIR/version-2" ]; then PADDOCK_USER=$(stat -L -c %u:%g "$DATA_DIR/version-2"); fi
}

# Whether the server is process 1, or the child of an init process.
is_container_of_server() {
  local pid
  for pid in 1 $(if is_in_image; then cat /proc/1/task/1/children 2>/dev/null; fi); do
    if grep -q -s -F -- -Dpaddock.statusFile= "/proc/$pid/cmdline"; then return 0; fi
  done
  return 1
}

# run_migration_step STEP [OPTION...]. A container ends with its command, so a step that starts the server must become that server.
run_migration_step() {
  local options=()
  if has_only_zookeepers_data; then require_zookeepers_log; fi
  if ! is_container_of_server; then
    if [[ $1 =~ ^(prepare|switch)$ ]]; then options=(--foreground); fi
  elif [ "$1" = back ]; then
    printf '%s\n' "Going back stops the server, which would end this container before ZooKeeper has its data." \
      "Stop the container, and run a new one with the same volumes and the command 'migrate back'." >&2
    exit 2
  fi
  exec "$PADDOCK_HOME/bin/migrate.sh" "$@" "${options[@]}" "$CONFIG"
}
