#!/usr/bin/env bash
# Issues and renews certificates with the CAs that init.sh has created.
#   cert.sh issue NAME [--dir DIRECTORY] [--days DAYS]
#   cert.sh renew [HOST|NAME]... [--dir DIRECTORY] [--days DAYS]
# issue: writes the files of a client with the identity x509:CN=NAME, for Java, kazoo, the C client, a browser and the shell.
# renew: replaces the keys of these servers and clients, or of all. Running servers load the copies without a restart.
# --dir DIRECTORY: the directory that init.sh has written; the default is ./ensemble.
# --days DAYS: how long the new certificates are valid; the default is 365.
# Exit status: 1 if a file cannot be read or written, 2 for wrong arguments.
set -euo pipefail
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-setup.sh"

run_setup cert "$@"
