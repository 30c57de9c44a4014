#!/usr/bin/env bash
# Provides the parts of other machines for the release check: Java 21, BusyBox, and QEMU with a Java for ARM64.
# It only unpacks them. Installed, QEMU would register itself in the kernel, and ARM64 would become an architecture of dpkg.
set -euo pipefail
folder=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../tests/target/machines
mkdir -p "$folder"
folder=$(readlink -f "$folder")

# Unpacks Debian's packages into the directory $1, with a state of apt that belongs to this call.
#   unpack DIRECTORY ARCHITECTURE PACKAGE...
unpack() {
  local work=$folder/incomplete file apt
  if [ -d "$folder/$1" ]; then return; fi
  rm -rf "$work"
  mkdir -p "$work"/{lists/partial,cache,root}
  touch "$work/status"
  apt=(apt-get -q -o "Dir::State::Lists=$work/lists" -o "Dir::State::status=$work/status" -o "Dir::Cache=$work/cache"
    -o "APT::Architecture=$2" -o "APT::Architectures=$2")
  "${apt[@]}" update
  (cd "$work" && "${apt[@]}" download "${@:3}")
  for file in "$work"/*.deb; do dpkg-deb --extract "$file" "$work/root"; done
  # Java's configuration is a set of absolute links to /etc.
  find "$work/root" -type l -lname '/*' | while IFS= read -r file; do
    ln -s -f -n -r "$work/root$(readlink "$file")" "$file"
  done
  mv "$work/root" "$folder/$1"
  rm -rf "$work"
}

unpack tools "$(dpkg --print-architecture)" busybox qemu-user-static
unpack arm64 arm64 openjdk-17-jre-headless libc6 libgcc-s1 libstdc++6 zlib1g

if [ ! -x "$folder/java-21/lib/jvm/bin/java" ]; then
  rm -rf "$folder/java-21"
  micromamba create --quiet --yes --prefix "$folder/java-21" --channel conda-forge openjdk=21
fi
