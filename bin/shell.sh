#!/usr/bin/env bash
# The shell. bin/shell.sh --help explains its use.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
. "$home/bin/paddock-env.sh"
target=$home/shell/target
if [ -d "$home/lib/shell" ]; then target=$home/lib/shell; fi
shopt -s nullglob

# Whether the jars are there and no source is newer than the last build, which leaves a jar alone that it would not change.
is_built() {
  local reference
  find_jar "$target" paddock-shell && [ -d "$target/lib" ] || return 1
  [ -f "$home/pom.xml" ] || return 0
  reference=$JAR
  if [ "$target/.built" -nt "$JAR" ]; then reference=$target/.built; fi
  [ -z "$(find "$home/pom.xml" "$home"/{formats,shell}/{pom.xml,src/main} -newer "$reference" -print -quit)" ]
}

build() {
  [ -f "$home/pom.xml" ] || fail "$target is incomplete: install Paddock again."
  echo "Building the shell ..." >&2
  mkdir -p "$target"
  touch "$target/.built.begin"
  # A shell that runs keeps the deleted files.
  rm -rf "${target:?}"/{lib,paddock-shell-*.jar}
  (cd "$home" && mvn -q -B -Dunchecked -pl shell -am package) </dev/null >&2 9>&-
  # Maven would take these for compiled, and not check their sources in the next ordinary build.
  rm -rf "$home"/{formats,shell}/target/classes
  mv "$target/.built.begin" "$target/.built"
}

find_java
if ! is_built; then
  (
    # One build at a time, because the server's build also compiles the module formats.
    if [ -w "$home" ] && command -v flock >/dev/null; then
      exec 9>"$home/.build.lock"
      flock 9
    fi
    is_built || build
  )
  find_jar "$target" paddock-shell || fail "The build left no jar in $target."
fi
# An archive of loaded classes takes jars by name alone, no folders and no wildcards.
class_path=$JAR
for file in "$target"/lib/*.jar; do class_path+=:$file; done
# Start-up counts for scripts: the quick compiler alone, the small collector, classes from an archive.
options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xlog:disable -Xlog:all=off -Djdk.console=java.base)
archive=${PADDOCK_SHELL_ARCHIVE:-$target/shell.jsa}
if [ ! -f "$archive" ] || [ "$JAR" -nt "$archive" ]; then
  # The first run writes the archive under another name and renames it, because two runs may do so at once.
  if [ -w "$(dirname "$archive")" ]; then
    "$JAVA" "${options[@]}" -XX:ArchiveClassesAtExit="$archive.$$" -cp "$class_path" \
      io.paddock.shell.StartUpRehearsal >/dev/null 2>&1 || true
    if [ -f "$archive.$$" ]; then mv -f "$archive.$$" "$archive"; fi
  fi
fi
if [ -f "$archive" ]; then options+=("-XX:SharedArchiveFile=$archive"); fi
# shellcheck disable=SC2086 # Each variable holds several options.
exec "$JAVA" "${options[@]}" ${CLIENT_JVMFLAGS:-} ${PADDOCK_SHELL_JAVA_OPTS:-} -cp "$class_path" io.paddock.shell.Shell "$@"
