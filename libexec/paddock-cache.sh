# Read by the scripts in bin: whether a class cache fits, and when it is trained. Not a program.
# shellcheck shell=bash
# A class cache is an archive such as server-25.jsa, and for a server and its launcher also the AOT caches next to it.
# The file ARCHIVE.stamp names the Java and the jars for which paddock-train.sh has made them.

# Prints what Java compares before it uses a cache for the class path $1.
cache_identity() {
  local jar=${1%%:*} directory
  directory=${jar%/*}/
  printf '%s\n' "$JAVA_UPDATE" "${1//"$directory"/}"
  date -r "$jar" +%s
}

# Whether the archive $1 was made for this Java and the class path $2, and nothing was written since.
is_cache_current() {
  local file files
  [ -s "$1" ] && [ -r "$1" ] && [ -r "$1.stamp" ] || return 1
  IFS=: read -r -a files <<<"$2"
  for file in "$1" "${1%.jsa}".{,launcher.}aot "${files[@]}"; do
    if [ "$file" -nt "$1.stamp" ]; then return 1; fi
  done
  [ "$(<"$1.stamp")" = "$(cache_identity "$2")" ]
}

# Sets CACHE_OPTIONS, an array of options for Java. It prefers the AOT cache with the given extension, if that exists.
#   cache_options ARCHIVE CLASS_PATH [EXTENSION]
cache_options() {
  local aot_cache=${1%.jsa}.${3:-}
  # Java then compares checksums, and starts without a corrupt file. Otherwise it would run its content.
  CACHE_OPTIONS=(-XX:+VerifySharedSpaces '-Xlog:cds*=off' '-Xlog:aot*=off')
  is_cache_current "$1" "$2" || return 0
  if [ -n "${3:-}" ] && [ -s "$aot_cache" ] && [ -r "$aot_cache" ]; then
    CACHE_OPTIONS+=("-XX:AOTCache=$aot_cache")
  else
    CACHE_OPTIONS+=(-Xshare:auto "-XX:SharedArchiveFile=$1")
  fi
}

# Whether the archive $1 for the class path $2 needs training, and this user can write it. Ask before you start a training:
# in many containers, each process in the background remains as a zombie.
is_cache_due() {
  [ -w "$(dirname "$1")" ] && ! is_cache_current "$1" "$2"
}

# Starts paddock-train.sh as a child, and returns at once. Java would not collect its exit status, so call this in a subshell.
#   start_training --next-to=PID | --background  [server] [shell]
start_training() {
  if [ "${PADDOCK_TRAINING_DELAY:-}" = never ]; then return; fi
  # In a process group of its own: Ctrl-C must leave it time to clean up.
  set -m
  PADDOCK_TRAINING_DELAY=${PADDOCK_TRAINING_DELAY:-} "$BASH" "$PADDOCK_ROOT/libexec/paddock-train.sh" "$1" "$JAVA" "${@:2}" &
  set +m
} </dev/null >/dev/null 2>&1

# Call when the process $1 has ended. Its training notices that within a tenth of a second.
await_end_of_training() {
  local deadline=$((SECONDS + 3))
  [ -r /proc/self/cmdline ] || return 0
  while [ "$SECONDS" -lt "$deadline" ] && [ -n "$(processes_with_prefix "--next-to=$1\$")" ]; do sleep 0.05; done
}
