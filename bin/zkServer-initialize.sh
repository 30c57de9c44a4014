#!/usr/bin/env bash
# Creates dataDir and its file myid, with the arguments of ZooKeeper's script. Unlike that one, it never deletes data.
#   zkServer-initialize.sh [--config FOLDER] [--configfile CONFIG] [--myid ID] [--force]

# Automation often runs it with sh.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set +o posix
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/zkEnv.sh"
set -euo pipefail
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"

refuse() {
  printf '%s\n' "$@"
  exit 1
}

usage="usage: $0 [--configfile=CONFIG] [--myid=ID] [--force]"
id=
is_forced=
while [ $# -gt 0 ]; do
  case $1 in
    --configfile=?* | --myid=?*) set -- "${1%%=*}" "${1#*=}" "${@:2}" && continue ;;
    --configfile) ZOOCFG=${2:?$usage} && shift ;;
    --myid) id=${2:?$usage} && shift ;;
    --force) is_forced=yes ;;
    --help | -h) refuse "$usage" ;;
    *) refuse "Unknown option: $1" "$usage" ;;
  esac
  shift
done

[ -e "$ZOOCFG" ] || refuse "Unable to find config file at $ZOOCFG"
find_java
find_server_jar || build_server
data_dir=$(launcher data-directory --prepare '' "$ZOOCFG") || exit 1
if [ -z "$is_forced" ] && { [ -d "$data_dir/version-2" ] || [ -d "$data_dir/checkpoints" ]; }; then
  refuse "ZooKeeper data directory already exists at $data_dir (or use --force to force re-initialization)"
fi
if [ -d "$data_dir/checkpoints" ]; then
  printf 'Warning: the data in %s stays. For an empty server, delete it yourself.\n' "$data_dir" >&2
fi
# Automation checks for this folder to run this script only once.
mkdir -p "$data_dir/version-2"
if [ -n "$id" ]; then
  echo "Using myid of $id"
  printf '%s\n' "$id" >"$data_dir/myid"
else
  echo "No myid provided, be sure to specify it in $data_dir/myid if using non-standalone"
fi
