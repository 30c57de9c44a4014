#!/usr/bin/env bash
# Gives the service's user the folders that the configuration names. The unit runs it as root before each start.
#   prepare-folders.sh CONFIG
# It creates a missing folder, and changes the owner of one that belongs to root and holds no data. It does so only once
# for each folder: one that is missing later may be on a disk that is not mounted.
# Root runs only the environment files that nobody else can change. If others can change one of them or CONFIG, they could
# name any folder of the system. The service's user then reads these files, and gets no folder.
# It fails only if the server's data has disappeared, and systemd then tries again. The server reports all other faults.
set -euo pipefail
# shellcheck source=libexec/paddock-env.sh
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"

# The status of --list if root does not control one of the files.
foreign=77
known=${PADDOCK_ROOT%/usr/share/paddock}/var/lib/misc/paddock-folders
# Names the data directory of the last start.
used=${known%/*}/paddock-data
# systemd sets USER to the unit's User=.
user=${USER:-root}
if [ "$user" = root ]; then user=paddock; fi

# Whether only root can decide where the path $1 leads. Otherwise a link could give the user a folder of the system.
is_controlled_by_root() {
  local path=$1 sticky=-false
  while [ -n "$path" ]; do
    if [ -e "$path" ] || [ -L "$path" ]; then
      [ -e "$path" ] || return 1
      [ -n "$(find "$path" -maxdepth 0 -user 0 '(' -type l -o ! -perm /022 -o "$sticky" -perm -1000 ')')" ] || return 1
      # In a folder like /tmp, others cannot replace an entry of root.
      sticky=-true
    fi
    path=${path%/*}
  done
}

# The same, also for the place to which its links lead.
is_roots_own() {
  [[ $1 == /* ]] && is_controlled_by_root "$1" && is_controlled_by_root "$(readlink -m "$1")"
}

before_environment_file() {
  if [ "$EUID" -ne 0 ] || is_roots_own "$1"; then return; fi
  printf 'Others than root can change %s, so the service gets no folder from root.\n' "$1" >&2
  exit "$foreign"
}

# Prints the folders, the data directory first. Run it in a process of its own.
list_folders() {
  before_environment_file "$1"
  . "$PADDOCK_ROOT/libexec/paddock-jvm.sh"
  # An environment file may include others.
  eval '.() { before_environment_file "$1"; builtin . "$@"; }; source() { . "$@"; }'
  builtin . "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "$1" >&2
  find_java
  find_server_jar
  launcher directories "$1" 2>/dev/null
}

# It reads only the names, because a share that hangs may be mounted on an entry.
holds_no_data() {
  [ ! -e "$1" ] || { [ -d "$1" ] && [ -z "$(ls -A --ignore=myid --ignore=lost+found "$1/")" ]; }
}

# Any file shows that the disk is there, such as the myid of a member that was wiped on purpose.
has_files() {
  # The search would wait for a share that is mounted inside.
  [ -e "$1/paddock.lock" ] || [ -n "$(find "$1/" -xdev -name lost+found -prune -o ! -type d -print -quit 2>/dev/null)" ]
}

require_files() {
  if has_files "$1"; then return; fi
  printf '%s was in use, and is now missing or empty. Mount its disk. To start without its data, run: rm %q\n' "$1" "$used" >&2
  status=1
  exit
}

hangs() {
  local result=0
  timeout 3 stat --file-system "$1/" >/dev/null 2>&1 || result=$?
  [ "$result" -eq 124 ]
}

has_line() {
  [ -f "$1" ] && grep -q -x -F -- "$2" "$1"
}

as_user() {
  setpriv --reuid="$user" --regid="$(id -g "$user")" --init-groups --no-new-privs "$@"
}

if [ "$1" = --list ]; then
  list_folders "$2"
  exit
fi
status=0
trap 'exit "$status"' EXIT
may_give=yes
folders=$("$BASH" "$0" --list "$1") || {
  [ $? -eq "$foreign" ] || exit
  may_give=
  folders=$(as_user "$BASH" "$0" --list "$1")
}
data=${folders%%$'\n'*}
if has_line "$used" "$data"; then
  while IFS= read -r folder; do
    # The server notes its dataLogDir in that file. It can serve without its backups.
    if [ "$folder" = "$data" ] || has_line "$data/log-directory" "$folder"; then require_files "$folder"; fi
  done <<<"$folders"
fi
# Parents come first.
folders=$(LC_ALL=C sort -u <<<"$folders")
mkdir -p "${known%/*}"
touch "$known"
while IFS= read -r folder; do
  # The backups may be on a share that hangs, and the server can serve without them.
  if [ "$folder" != "$data" ] && hangs "$folder"; then
    printf '%s does not answer, so it is left as it is.\n' "$folder" >&2
    continue
  fi
  is_new=
  has_line "$known" "$folder" || is_new=yes
  if [ -n "$may_give" ] && holds_no_data "$folder" && is_roots_own "$folder"; then
    if [ -z "$is_new" ]; then
      printf '%s was in use, and is now missing or empty. Mount its disk. To start without its data, run: %s\n' \
        "$folder" "install -d -m 0750 -o $user $(printf %q "$folder")" >&2
      continue
    fi
    install -d -m 0750 -o "$user" -g "$(id -g "$user")" "$folder/"
    printf 'Gave %s to the user %s.\n' "$folder" "$user"
  fi
  if [ -n "$is_new" ] && [ -d "$folder" ]; then printf '%s\n' "$folder" >>"$known"; fi
done <<<"$folders"
# The start script creates this file too, but it may fail before that.
has_files "$data" || as_user touch "$data/paddock.lock" 2>/dev/null
has_line "$used" "$data" || printf '%s\n' "$data" >"$used"
