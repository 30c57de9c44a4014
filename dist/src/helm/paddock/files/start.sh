#!/usr/bin/env bash
# Starts the server of a pod: completes its configuration with what comes from secrets, and runs the image's entry point.
set -euo pipefail
umask 077

# The server reads key and certificate from one file, and notices when that is replaced.
combine_keys() {
  local keys
  keys=$(cat /tls/tls.key && echo && cat /tls/tls.crt) || return
  if [ ! -f /conf/keys.pem ] || [ "$keys" != "$(</conf/keys.pem)" ]; then
    printf '%s\n' "$keys" >/conf/keys.new && mv /conf/keys.new /conf/keys.pem
  fi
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
  combine_keys
  while sleep 10; do combine_keys || echo 'Cannot read the renewed certificate in /tls; the previous one stays in use.' >&2; done &
fi

# Pods are numbered from 0, servers from 1.
export ZOO_MY_ID=$((${POD_NAME##*-} + 1))
umask 022
exec entrypoint.sh start
