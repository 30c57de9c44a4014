#!/usr/bin/env bash
# Writes the files of a secure ensemble: a directory for each server, and the certificates of the operator and Prometheus.
#   init.sh [--config-dir DIRECTORY] [--data-dir DIRECTORY] [--backup-dir DIRECTORY] [OPTION...] HOST...
#   init.sh --add HOST [OPTION...]
# HOST is the name or address at which clients and other servers reach a server. docs/secure/setup.md has the steps.
# --config-dir, --data-dir, --backup-dir: the places on the hosts: /etc/paddock, /var/lib/paddock, and backups in the latter.
# --add: writes the directory of a further server, and adds it to each servers.cfg. No other file is ever overwritten.
# --dir DIRECTORY: where the files and the keys of the CAs are on this machine; the default is ./ensemble.
# --aliases HOST,...: further names for the new certificates of servers, such as that of a load balancer.
# --days DAYS: how long the new certificates are valid; the default is 365.
# Exit status: 1 if a file cannot be read or written, 2 for wrong arguments.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-setup.sh"

run_setup init "$@"
