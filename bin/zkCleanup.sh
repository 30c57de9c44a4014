#!/usr/bin/env bash
# Checks its arguments as ZooKeeper's script does, so that existing cron jobs succeed, and deletes nothing.
#   zkCleanup.sh [--config FOLDER] [SNAPSHOT_FOLDER] -n COUNT
# A server purges its log and its snapshots by itself. ZooKeeper's old files stay in zookeeper-retired.

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/zkEnv.sh"
set -euo pipefail

refuse() {
  if [ $# -gt 0 ]; then printf '%s\n' "$1" >&2; fi
  printf 'Usage:\n%s [SNAPSHOT_FOLDER] -n COUNT\n' "${0##*/}"
  printf '\tCOUNT must be at least 3. Paddock purges its files by itself, so this script deletes nothing.\n'
  exit 1
}

[ -f "$ZOOCFG" ] || refuse "$ZOOCFG: no such file"
if [ $# -eq 3 ]; then
  [ -e "$1" ] || refuse "Path '$1' does not exist."
  shift
fi
if [ $# -ne 2 ] || [ "$1" != -n ]; then refuse; fi
[[ $2 =~ ^[-+]?[0-9]{1,9}$ ]] || refuse "'$2' can not be parsed to integer."
[ "$2" -ge 3 ] || refuse 'count should be greater than or equal to 3'
