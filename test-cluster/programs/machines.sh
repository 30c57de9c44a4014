#!/usr/bin/env bash
# Provides the parts of other machines for the release check: BusyBox, and QEMU with a Java for ARM64.
# It only unpacks them. Installed, QEMU would register itself in the kernel, and ARM64 would become an architecture of dpkg.
set -euo pipefail
folder=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../tests/target/machines
mkdir -p "$folder"
folder=$(readlink -f "$folder")

# Unpacks Debian's packages into the directory $1, with a state of apt that belongs to this call.
#   unpack DIRECTORY ARCHITECTURE SUITE PACKAGE...
unpack() {
  local work=$folder/incomplete file apt
  if [ -d "$folder/$1" ]; then return; fi
  rm -rf "$work"
  mkdir -p "$work"/{lists/partial,cache,root}
  touch "$work/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian $3 main" >"$work/sources.list"
  apt=(apt-get -q -o "Dir::State::Lists=$work/lists" -o "Dir::State::status=$work/status" -o "Dir::Cache=$work/cache"
    -o "Dir::Etc::SourceList=$work/sources.list" -o "Dir::Etc::SourceParts=$work/root" -o "APT::Architecture=$2" -o "APT::Architectures=$2")
  "${apt[@]}" update
  (cd "$work" && "${apt[@]}" download "${@:4}")
  for file in "$work"/*.deb; do dpkg-deb --extract "$file" "$work/root"; done
  # Java's configuration is a set of absolute links to /etc.
  find "$work/root" -type l -lname '/*' | while IFS= read -r file; do
    ln -s -f -n -r "$work/root$(readlink "$file")" "$file"
  done
  mv "$work/root" "$folder/$1"
  rm -rf "$work"
}

unpack tools "$(dpkg --print-architecture)" bookworm busybox qemu-user-static
# Debian 12 has no Java 25.
unpack arm64 arm64 trixie openjdk-25-jre-headless libc6 libgcc-s1 libstdc++6 zlib1g
# Programs look for their loader in /lib, which Debian 13 leaves to a link.
ln -s -f -n usr/lib "$folder/arm64/lib"
