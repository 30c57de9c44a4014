# Read by the scripts in bin: builds the shell if necessary, and defines how its Java is started. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-options.sh"
. "${BASH_SOURCE[0]%/*}/paddock-cache.sh"
SHELL_TARGET=$PADDOCK_ROOT/shell/target
if [ -d "$PADDOCK_ROOT/lib/shell" ]; then SHELL_TARGET=$PADDOCK_ROOT/lib/shell; fi

# Whether the jars are there and no source is newer than the last build, which leaves a jar alone that it would not change.
is_shell_built() {
  local reference
  find_jar "$SHELL_TARGET" paddock-shell && [ -d "$SHELL_TARGET/lib" ] || return 1
  [ -f "$PADDOCK_ROOT/pom.xml" ] || return 0
  reference=$JAR
  if [ "$SHELL_TARGET/.built" -nt "$JAR" ]; then reference=$SHELL_TARGET/.built; fi
  [ -z "$(find "$PADDOCK_ROOT/pom.xml" "$PADDOCK_ROOT"/{formats,provision,shell}/{pom.xml,src/main} -newer "$reference" -print -quit)" ]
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

shell_archive() {
  printf '%s\n' "${PADDOCK_SHELL_ARCHIVE:-$SHELL_TARGET/shell-$JAVA_NAME.jsa}"
}

# An archive of loaded classes takes jars by name alone, no folders and no wildcards. JAR is the shell's jar.
shell_class_path() {
  local file path=$JAR
  for file in "$SHELL_TARGET"/lib/*.jar; do
    if [ -f "$file" ]; then path+=:$file; fi
  done
  printf '%s\n' "$path"
}

is_shell_cache_due() {
  find_jar "$SHELL_TARGET" paddock-shell && is_cache_due "$(shell_archive)" "$(shell_class_path)"
}

# Sets SHELL_COMMAND, an array: everything up to the main class, which callers append. The arguments are options for Java.
shell_command() {
  local class_path
  find_jar "$SHELL_TARGET" paddock-shell || fail "The build left no jar in $SHELL_TARGET."
  class_path=$(shell_class_path)
  cache_options "$(shell_archive)" "$class_path"
  # Scripts and health checks leave no process behind.
  if [ -t 0 ] && is_shell_cache_due; then (start_training --background shell) || true; fi
  # Start-up counts for scripts: the quick compiler alone, the small collector, classes from an archive.
  DEFAULT_OPTIONS=("-XX:TieredStopAtLevel=$COMPILER_LEVEL" -XX:+UseSerialGC -Xlog:disable -Xlog:all=off)
  # What survives one collection is mostly a tree that lives until the end, so the collector copies it only once.
  DEFAULT_OPTIONS+=(-XX:MaxTenuringThreshold=0 "${CACHE_OPTIONS[@]}")
  split_options "$@"
  choose_options
  # shellcheck disable=SC2034 # The caller runs it.
  SHELL_COMMAND=("$JAVA" "${JAVA_OPTIONS[@]}" -cp "$class_path")
  if [ -n "${PADDOCK_IGNORED_JAVA:-}" ]; then
    printf 'Warning: ignoring options that would prevent the start with Java %s: JAVA_HOME=%s\n' "$JAVA_RELEASE" "$PADDOCK_IGNORED_JAVA" >&2
  fi
}
