#!/usr/bin/env bash
# Starts a server in a container, with the variables and volumes of the official, Bitnami's or Confluent's ZooKeeper image.
#   entrypoint.sh [start]        runs the server
#   entrypoint.sh start-daemon   runs it in the background, for zkServer.sh start
#   entrypoint.sh import         imports the data that ZooKeeper has left in the volume
#   entrypoint.sh migrate STEP   runs a step of the migration from ZooKeeper: check, prepare, switch, back or finalize
#   entrypoint.sh recover ...    compares the data of all servers, and continues from one copy
# Any other command runs in place of the server. docs/deploy/containers.md describes the variables.
set -euo pipefail
action=${1:-start}
[[ $action =~ ^(start|start-daemon|import|migrate|recover)$ ]] || exec "$@"
if [[ $action == migrate && ! ${*:2} =~ ^(check|prepare|(switch|back|finalize)(\ --.*)?)$ ]]; then
  printf 'Usage: migrate check|prepare|switch|back|finalize [OPTION...]\n' >&2
  exit 2
fi

# Process 1 ignores signals for which it has no handler.
trap 'exit 143' TERM
trap 'exit 130' INT
SCRIPTS=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
. "$SCRIPTS/launcher.sh"

warn() {
  printf 'Warning: %s\n' "$*" >&2
}

# Exits with the server's status for an invalid configuration.
refuse() {
  printf 'Paddock cannot start: %s\n' "$*" >&2
  exit 2
}

# Gives the directories to the server's user, and runs the command as that user, with the same plan.
leave_root() {
  local directory groups as_user uid=${SERVER_USER%:*} gid=${SERVER_USER#*:}
  groups=$(id -G | tr ' ' '\n' | { grep -v -x 0 || true; } | paste -s -d ,)
  as_user=(setpriv "--reuid=$uid" "--regid=$gid" "--groups=${groups:-$gid}")
  if ! "${as_user[@]}" true 2>/dev/null; then
    warn "the server runs as root, because the container may not change to user $SERVER_USER. Start the container as that user."
    return
  fi
  for directory in "${OWNED[@]}"; do
    # Some files may be read-only mounts. require_writable reports a directory that the user cannot use.
    { mkdir -p "$directory" && find -H "$directory" -xdev ! -uid "$uid" -exec chown -h "$SERVER_USER" {} +; } 2>/dev/null || true
  done
  PADDOCK_CONTAINER_PLAN=$plan HOME=$DATA_DIR exec "${as_user[@]}" "$@"
}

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

require_writable() {
  if mkdir -p "$1" 2>/dev/null && [ -w "$1" ]; then return; fi
  if [ "$EUID" -eq 0 ] && [ -d "$1" ] && [ ! -O "$1" ]; then
    fail "Paddock cannot start: root cannot write to $1 here. If the container has no capabilities," \
      "start it as the owner of that folder: --user $(stat -c %u "$1")."
  fi
  fail "Paddock cannot start: user $EUID cannot write to $1. Mount a volume there that belongs to this user" \
    "(chown -R $EUID, or fsGroup in Kubernetes), or start the container as root, which then changes the owner."
}

# write_files [PATH IS_SECRET TEXT]...
write_files() {
  while [ $# -gt 0 ]; do
    if [ -z "$3" ]; then
      rm -f "$1"
    else
      rm -f "$1.$$"
      (if [ -n "$2" ]; then umask 077; fi && printf '%s' "$3" >"$1.$$")
      mv -f "$1.$$" "$1"
    fi
    shift 3
  done
}

# run_migration_step STEP [OPTION...]. A container ends with its command, so a step that starts the server must become that server.
run_migration_step() {
  local options=()
  if ! server_command_line >/dev/null; then
    if [[ $1 =~ ^(prepare|switch)$ ]]; then options=(--foreground); fi
  elif [ "$1" = back ]; then
    printf '%s\n' "Going back stops the server, which would end this container before ZooKeeper has its data." \
      "Stop the container, and run a new one with the same volumes and the command 'migrate back'." >&2
    exit 2
  fi
  exec "$PADDOCK_HOME/bin/migrate.sh" "$@" "${options[@]}" "$CONFIG"
}

# The plan sets the variables in capitals; ContainerPlan.java describes them.
enter_working_directory
plan=${PADDOCK_CONTAINER_PLAN:-}
unset PADDOCK_CONTAINER_PLAN
if [ -z "$plan" ]; then
  plan=$(
    if [ "$EUID" -eq 0 ] && is_in_image; then export PADDOCK_LAUNCH_LEAVES_ROOT=yes; fi
    if [ -d /docker-entrypoint.d ]; then export PADDOCK_LAUNCH_HAS_HOOKS=yes; fi
    ask_launcher container "$action"
  )
fi
eval "$plan"
if [ "$EUID" -eq 0 ] && [ -n "$SERVER_USER" ]; then leave_root "$SCRIPTS/entrypoint.sh" "$action" "${@:2}"; fi
if [ "$STEP" = ASK_AGAIN ]; then
  run_hooks
  plan=$(ask_launcher container "$action")
  eval "$plan"
fi
for directory in "${DIRECTORIES[@]}"; do require_writable "$directory"; done
write_files "${FILES[@]}"
# Messages then name the command on the PATH, which knows the port and the login.
if is_in_image; then export PADDOCK_COMMAND=paddock; fi

if [ "$action" = import ]; then exec "$PADDOCK_HOME/bin/import-zookeeper.sh" "$CONFIG"; fi
if [ "$action" = recover ]; then
  [[ $# -gt 1 && -f ${!#} ]] || set -- "$@" "$CONFIG"
  exec "$PADDOCK_HOME/bin/recover.sh" "${@:2}"
fi
if [ "$action" = migrate ]; then run_migration_step "${@:2}"; fi
if [ "$STEP" = SWITCH ]; then
  # This container has replaced ZooKeeper's.
  if [ "$action" = start ]; then run_migration_step switch --zookeeper-is-disabled; fi
  exec "$PADDOCK_HOME/bin/migrate.sh" switch --zookeeper-is-disabled "$CONFIG"
fi
if [ "$STEP" = IMPORT ]; then
  printf 'Importing the data of ZooKeeper in %s.\n' "$DATA_DIR"
  "$PADDOCK_HOME/bin/import-zookeeper.sh" "$CONFIG"
fi
if [ "$action" = start-daemon ]; then exec "$PADDOCK_HOME/bin/zkServer.sh" start "$CONFIG"; fi
PADDOCK_START_PLAN=$START_PLAN exec "$PADDOCK_HOME/bin/start-server.sh" "$CONFIG"
