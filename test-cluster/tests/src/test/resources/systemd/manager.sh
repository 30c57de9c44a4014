#!/usr/bin/env bash
# Stands in for the programs that the scripts of the Debian package call, by the name of its link. The package is unpacked
# below ROOT, its user is nobody, and the running server has its data in DATA.
set -euo pipefail
as_user=(setpriv --reuid=nobody --regid=nogroup --clear-groups)

# Prints a value of the unit, with its paths below ROOT.
setting() {
  sed -n -E "/^$1=/{s/^\w+=[-+]*//;s,(^|[ =])/,\1$ROOT/,g;p}" "$ROOT/lib/systemd/system/paddock.service"
}

restart() {
  local pid environment before start
  pid=$(<"$DATA/paddock.pid")
  kill "$pid"
  while [ -n "$(tr -d '\0' 2>/dev/null <"/proc/$pid/cmdline")" ]; do sleep 0.1; done
  read -r -a environment <<<"USER=nobody $(setting Environment)"
  read -r -a before <<<"$(setting ExecStartPre)"
  read -r -a start <<<"$(setting ExecStart)"
  env "${environment[@]}" "${before[@]}"
  python3 "$(dirname "$(readlink -f "$0")")/start.py" "$ROOT/journal" "${as_user[@]}" env "${environment[@]}" "${start[@]}"
}

case "${0##*/} $*" in
  'systemctl try-restart paddock.service') restart ;;
  systemd-run*)
    while [[ $1 == --* ]]; do shift; done
    exec "${as_user[@]}" "$@"
    ;;
esac
