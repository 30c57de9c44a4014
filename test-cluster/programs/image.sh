#!/usr/bin/env bash
# Builds the first stage of the Containerfile, which downloads packages, in a storage of its own. ImageTest builds the other
# stages there. A minimal Debian from debootstrap is the base image, so no registry is needed. Needs root.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
if [ "$(id -u)" -ne 0 ]; then exit; fi

if ! command -v debootstrap >/dev/null || ! command -v buildah >/dev/null; then
  apt-get -q update
  DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install debootstrap buildah
fi

folder=$PWD/test-cluster/tests/target/image
buildah=(buildah --root "$folder/storage" --runroot "$folder/run" --storage-driver overlay)
base=$(sed -n 's/^FROM \(.*\) AS runtime$/\1/p' dist/src/container/Containerfile)

# The mounts of a step end with their namespace, also after a failure.
step() {
  unshare --mount "$@" >>"$folder/log" 2>&1 || { tail "$folder/log" >&2; exit 1; }
}

if [ "$(cat "$folder/base" 2>/dev/null)" != "$base" ]; then
  rm -rf --one-file-system "$folder"
  mkdir -p "$folder/root/etc/dpkg/dpkg.cfg.d"
  # As in the slim image: no manuals, translations or downloaded packages, and no fsync.
  printf '%s\n' force-unsafe-io 'path-exclude /usr/share/doc/*' 'path-exclude /usr/share/man/*' 'path-exclude /usr/share/locale/*' \
    >"$folder/root/etc/dpkg/dpkg.cfg.d/slim"
  step debootstrap --variant=minbase trixie "$folder/root"
  printf '%s\n' 'APT::Keep-Downloaded-Packages "false";' 'Dir::Cache::pkgcache "";' 'Dir::Cache::srcpkgcache "";' \
    'Acquire::Languages "none";' >"$folder/root/etc/apt/apt.conf.d/slim"
  rm -rf "$folder"/root/var/{cache/apt,lib/apt/lists}/* "$folder"/root/usr/share/{doc,man,locale}/*
  cp /etc/hosts "$folder/root/etc"
  step "${buildah[@]}" from --name base scratch
  step "${buildah[@]}" add base "$folder/root" /
  step "${buildah[@]}" commit --rm base "$base"
  rm -rf --one-file-system "$folder/root"
  printf '%s\n' "$base" >"$folder/base"
fi
step "${buildah[@]}" bud --isolation chroot --pull-never --layers --target runtime --tag runtime --file dist/src/container/Containerfile .
