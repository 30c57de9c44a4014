# Read by the scripts in this folder: builds the shell if necessary, and defines how its Java is started. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-options.sh"
SHELL_TARGET=$PADDOCK_ROOT/shell/target
if [ -d "$PADDOCK_ROOT/lib/shell" ]; then SHELL_TARGET=$PADDOCK_ROOT/lib/shell; fi

# Whether the jars are there and no source is newer than the last build, which leaves a jar alone that it would not change.
is_shell_built() {
  local reference
  find_jar "$SHELL_TARGET" paddock-shell && [ -d "$SHELL_TARGET/lib" ] || return 1
  [ -f "$PADDOCK_ROOT/pom.xml" ] || return 0
  reference=$JAR
  if [ "$SHELL_TARGET/.built" -nt "$JAR" ]; then reference=$SHELL_TARGET/.built; fi
  [ -z "$(find "$PADDOCK_ROOT/pom.xml" "$PADDOCK_ROOT"/{formats,shell}/{pom.xml,src/main} -newer "$reference" -print -quit)" ]
}

build_shell() {
  if is_shell_built; then return; fi
  (
    # One build at a time, because the server's build also compiles the module formats.
    if [ -w "$PADDOCK_ROOT" ] && command -v flock >/dev/null; then
      exec 9>"$PADDOCK_ROOT/.build.lock"
      flock 9
    fi
    is_shell_built || run_maven_for_shell
  )
}

run_maven_for_shell() {
  [ -f "$PADDOCK_ROOT/pom.xml" ] || fail "$SHELL_TARGET is incomplete: install Paddock again."
  echo "Building the shell ..." >&2
  mkdir -p "$SHELL_TARGET"
  touch "$SHELL_TARGET/.built.begin"
  # A shell that runs keeps the deleted files.
  rm -rf "${SHELL_TARGET:?}"/{lib,paddock-shell-*.jar}
  quiet_maven -Dunchecked -pl shell -am package || fail "The build failed."
  mv "$SHELL_TARGET/.built.begin" "$SHELL_TARGET/.built"
}

COMPILER_LEVEL=1

# Takes the arguments of the shell. Backups need the optimizing compiler, without which SHA-256 is several times slower.
choose_compiler() {
  if [[ " $* " == *" snapshot "* ]]; then COMPILER_LEVEL=4; fi
}

# Whether the class archive $1 fits JAR and this build of Java, which would otherwise ignore it.
is_shell_archived() {
  [ -f "$1" ] && [ ! "$JAR" -nt "$1" ] && [ -r "$1.jvm" ] && [ "$(<"$1.jvm")" = "$JAVA_UPDATE" ]
}

# Sets SHELL_COMMAND, an array: everything up to the main class, which callers append. The arguments are options for Java.
shell_command() {
  local file class_path archive=${PADDOCK_SHELL_ARCHIVE:-$SHELL_TARGET/shell-$JAVA_RELEASE.jsa}
  find_jar "$SHELL_TARGET" paddock-shell || fail "The build left no jar in $SHELL_TARGET."
  # An archive of loaded classes takes jars by name alone, no folders and no wildcards.
  class_path=$JAR
  for file in "$SHELL_TARGET"/lib/*.jar; do
    if [ -f "$file" ]; then class_path+=:$file; fi
  done
  # Start-up counts for scripts: the quick compiler alone, the small collector, classes from an archive.
  DEFAULT_OPTIONS=("-XX:TieredStopAtLevel=$COMPILER_LEVEL" -XX:+UseSerialGC -Xshare:auto -Xlog:disable -Xlog:all=off -Djdk.console=java.base)
  if ! is_shell_archived "$archive" && [ -w "$(dirname "$archive")" ]; then
    # The first run writes the archive under another name and renames it, because two runs may do so at once.
    split_options ''
    choose_options
    "$JAVA" "${JAVA_OPTIONS[@]}" -XX:ArchiveClassesAtExit="$archive.$$" -cp "$class_path" \
      io.paddock.shell.ShellWarmUp </dev/null >/dev/null 2>&1 || true
    if [ -f "$archive.$$" ]; then
      mv -f "$archive.$$" "$archive"
      printf '%s\n' "$JAVA_UPDATE" >"$archive.$$" && mv -f "$archive.$$" "$archive.jvm"
    fi
  fi
  if [ -f "$archive" ]; then DEFAULT_OPTIONS+=("-XX:SharedArchiveFile=$archive"); fi
  split_options "$@"
  choose_options
  # shellcheck disable=SC2034 # The caller runs it.
  SHELL_COMMAND=("$JAVA" "${JAVA_OPTIONS[@]}" -cp "$class_path")
  if [ -n "$IGNORED_OPTIONS" ]; then
    printf 'Warning: ignoring options that would prevent the start with Java %s: %s\n' "$JAVA_RELEASE" "$IGNORED_OPTIONS" >&2
  fi
}
