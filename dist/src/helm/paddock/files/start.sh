#!/usr/bin/env bash
# Starts the server of a pod: completes its configuration with what comes from secrets, and runs the image's entry point.
set -euo pipefail
umask 077

# Writes the text $2 to the file $1 in one step. The server notices when a file is replaced.
update() {
  if [ ! -f "$1" ] || [ "$2" != "$(<"$1")" ]; then
    printf '%s\n' "$2" >"$1.new" && mv "$1.new" "$1"
  fi
}

# The server reads key and certificate from one file. This copies those of the secret $1 to the file $2.
combine_keys() {
  local keys
  keys=$(cat "$1/tls.key" && echo && cat "$1/tls.crt") && update "$2" "$keys"
}

# Prints each certificate in the file $1 as one line.
certificates_in() {
  tr -d '[:space:]' <"$1" | grep -o 'BEGINCERTIFICATE-*[^-]*'
}

# Copies the certificates for clients, and those between the servers. tls.peerCaChange selects the latter.
copy_certificates() {
  local own=/peer-tls trusted
  combine_keys /tls /conf/keys.pem || return
  if [ ! -d /peer-tls ]; then return 0; fi
  if certificates_in /peer-tls/ca.crt | grep -x -F -e "$(certificates_in /tls/ca.crt)" >/dev/null; then
    echo 'The secrets of tls.secretName and tls.peerSecretName have the same CA, whose clients could connect as servers.' >&2
    return 2
  fi
  trusted=$(cat /peer-tls/ca.crt) || return
  if [ -n "${PEER_CA_CHANGE:-}" ]; then trusted+=$'\n'$(cat /tls/ca.crt) || return; fi
  if [ "${PEER_CA_CHANGE:-}" = trust ]; then own=/tls; fi
  update /conf/peer-ca.pem "$trusted" && combine_keys "$own" /conf/peer-keys.pem
}

# ZooKeeper's digest: the SHA-1 of USER:PASSWORD in base64.
super_digest() {
  local hex
  hex=$(printf 'super:%s' "$1" | sha1sum | sed 's/ .*//; s/../\\x&/g')
  printf '%b' "$hex" | base64
}

printf '%s' "$CHART_CONFIG" >/conf/zoo.cfg
if [ -d /super-user ]; then
  password=$(</super-user/password)
  if [ -z "$password" ]; then
    echo 'The password in the secret of operators.superUser is empty.' >&2
    exit 2
  fi
  printf 'DigestAuthenticationProvider.superDigest=super:%s\n' "$(super_digest "$password")" >>/conf/zoo.cfg
  printf 'digest:super:%s\n' "$password" >/conf/super.auth
fi
if [ -d /tls ]; then
  copy_certificates
  while sleep 10; do copy_certificates || echo 'Cannot use the renewed certificates; the previous ones stay in use.' >&2; done &
fi
watchdog.sh $$ http://localhost:7000/live &

# Pods are numbered from 0, servers from 1.
export ZOO_MY_ID=$((${POD_NAME##*-} + 1))
umask 022
exec entrypoint.sh start
