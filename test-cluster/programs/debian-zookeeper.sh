#!/usr/bin/env bash
# Provides Debian's ZooKeeper packages, which DebianRunbookTest unpacks. Installs nothing.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
folder=$PWD/test-cluster/tests/target/debian-zookeeper
if [ -d "$folder" ]; then exit; fi

packages=(zookeeper libzookeeper-java)
rm -rf "$folder.incomplete"
mkdir -p "$folder.incomplete"
cd "$folder.incomplete"
if ! apt-get -q download "${packages[@]}"; then
  if [ "$(id -u)" -eq 0 ]; then apt-get -q update; else sudo apt-get -q update; fi
  apt-get -q download "${packages[@]}"
fi
mv "$folder.incomplete" "$folder"
