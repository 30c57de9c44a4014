#!/usr/bin/env bash
# A hook of update-ca-certificates, whose input names each added certificate after a + and each removed one after a -.
# It makes the same changes in the trust store of the image's Java, and keeps the other entries there.
set -euo pipefail
runtime=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../runtime

# The server's options may open ports.
keytool() {
  env -u JAVA_TOOL_OPTIONS -u _JAVA_OPTIONS "$runtime/bin/keytool" -J-XX:TieredStopAtLevel=1 -J-XX:-UsePerfData "$@" \
    -keystore "$runtime/lib/security/cacerts" -storepass changeit </dev/null 2>&1
}

status=0
while IFS= read -r change; do
  [[ $change == [+-]?* ]] || continue
  name=debian:${change##*/}
  # Usually there is no such entry.
  keytool -delete -alias "$name" >/dev/null || true
  if [[ $change == +* ]] && ! reason=$(keytool -importcert -noprompt -alias "$name" -file "${change#+}"); then
    printf 'Java does not trust %s: %s\n' "${change#+}" "$reason" >&2
    status=1
  fi
done
exit "$status"
