#!/usr/bin/env bash
# Trains the class caches that are missing or outdated. The other scripts call it.
#   paddock-train.sh --now | --background | --next-to=PID  JAVA [server] [shell]
# --background: at the lowest priority, and only if there is spare memory.
# --next-to=PID: likewise. It begins once that process has run for PADDOCK_TRAINING_DELAY seconds, and gives up when it ends.
set -euo pipefail
# The caller's descriptors may be locks, or pipes whose end somebody awaits. Bash reads this script through 255.
for descriptor in /dev/fd/*; do
  case ${descriptor##*/} in 0 | 1 | 2 | 255 | *[!0-9]*) ;; *) eval "exec ${descriptor##*/}>&-" ;; esac
done
# The operator's variables may name agents, ports and files of a running server. The real start reports an invalid one.
for name in $(compgen -e); do
  case $name in
    HOME | JAVA_HOME | LANG | LC_* | LD_LIBRARY_PATH | PATH | PWD | TMPDIR | PADDOCK_SHELL_ARCHIVE | PADDOCK_TRAINING_DELAY) ;;
    BASH* | SHELLOPTS | EUID | UID | PPID) ;;
    *) unset "$name" ;;
  esac
done
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/paddock-env.sh"
. "$PADDOCK_ROOT/libexec/paddock-jvm.sh"
. "$PADDOCK_ROOT/libexec/paddock-client.sh"

# For one Java and one build. Attempts fail or are interrupted, and two builds of Java may replace each other's cache.
ATTEMPTS_MAX=3
MEMORY_AVAILABLE_KB_MIN=$((1 << 20))
MEMORY_LIMIT_BYTES_MIN=$((4 << 30))

# Sets archive and class_path for the part $1. Fails if it is not built, or its cache is current or cannot be written.
needs_training() {
  if [ "$1" = server ]; then
    find_server_jar || return 1
    archive=$(server_archive) class_path=$(server_class_path)
  else
    is_shell_built || return 1
    archive=$(shell_archive) class_path=$(shell_class_path)
  fi
  is_cache_due "$archive" "$class_path"
}

# Like needs_training, for the background.
deserves_attempt() {
  needs_training "$1" || return 1
  attempt=$(cache_identity "$class_path" | cksum)
  [ ! -e "$archive.attempts" ] || [ "$(grep -c -x -F "$attempt" "$archive.attempts")" -lt "$ATTEMPTS_MAX" ]
}

note_attempt() {
  { tail -n 50 "$archive.attempts" 2>/dev/null || true; printf '%s\n' "$attempt"; } >"$work/attempts"
  publish "$work/attempts" "$archive.attempts"
}

# Java archives the classes that a program has loaded when it exits. This one runs a small ensemble.
record_server() {
  local plan portable
  plan=$(PADDOCK_NEXT_TO_ZOOKEEPER=yes PADDOCK_HEAP=256m launcher jvm) || return
  eval "$plan"
  # Java writes no cache while it uses another one.
  rm -f "$archive.stamp"
  planned_command "$PADDOCK_ROOT/conf/log4j2-daemon.properties"
  SERVER_COMMAND+=("-Dpaddock.logFile=$work/log" -XX:-UsePerfData)
  "${SERVER_COMMAND[@]}" -XX:TieredStopAtLevel=1 "-XX:ArchiveClassesAtExit=$work/new.jsa" \
    io.paddock.server.ClassLoadingMain "$work/data" || return
  # The AOT cache adds linked classes and profiles of methods. Short programs and servers with agents use the archive.
  [ -n "${JVM_TAKES_AOT_CACHE:-}" ] || return 0
  # The machine code of adapters would fit only this CPU.
  portable=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)
  "${SERVER_COMMAND[@]}" "-XX:AOTCacheOutput=$work/new.aot" "${portable[@]}" \
    io.paddock.server.ClassLoadingMain "$work/trained" --profile || give_up aot
  # Each start waits for the launcher, which needs half the time with a small cache. ClassLoadingMain has written data.cfg.
  "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData "-XX:AOTCacheOutput=$work/new.launcher.aot" "${portable[@]}" \
    -cp "$class_path" io.paddock.server.launch.LaunchMain start "$work/data.cfg" || give_up launcher.aot
}

# Drops the AOT cache with the extension $1, and keeps the cause for train. The archive works without it.
give_up() {
  rm -f "$work/new.$1"
  tail -n 5 "$work/output" >>"$work/causes"
}

record_shell() {
  rm -f "$archive.stamp"
  shell_command ''
  "${SHELL_COMMAND[@]}" -XX:-UsePerfData "-XX:ArchiveClassesAtExit=$work/new.jsa" io.paddock.shell.ShellWarmUp
}

# Trains the part $1, for which needs_training has succeeded.
train() {
  local extension
  # The stamp is older than a jar that changes from now on.
  cache_identity "$class_path" >"$work/stamp"
  if ! ("record_$1") </dev/null >"$work/output" 2>&1 || [ ! -s "$work/new.jsa" ]; then
    printf 'Warning: cannot train the class cache of the %s, which therefore starts more slowly:\n' "$1" >&2
    tail -n 5 "$work/output" >&2
    rm -f "$work"/new.*
    return
  fi
  if [ -e "$work/causes" ]; then
    printf 'Warning: cannot train an AOT cache of the %s, which therefore starts more slowly:\n' "$1" >&2
    cat "$work/causes" >&2
    rm "$work/causes"
  fi
  touch -r "$work/stamp" "$work"/new.*
  for extension in aot launcher.aot; do
    rm -f "${archive%.jsa}.$extension"
    if [ -f "$work/new.$extension" ]; then publish "$work/new.$extension" "${archive%.jsa}.$extension"; fi
  done
  publish "$work/new.jsa" "$archive"
  publish "$work/stamp" "$archive.stamp"
}

# Moves the file $1 to $2. Running programs keep the old file, and may belong to another user.
publish() {
  chmod a+r "$1"
  mv -f "$1" "$2.new" || { rm -f "$2.new"; return 1; }
  mv -f "$2.new" "$2"
}

# One training at a time for each part, whose jar is the lock. The arguments are options of flock.
lock() {
  exec 9<"${class_path%%:*}"
  flock "$@" 9
}

create_work_directory() {
  work=$(mktemp -d "${TMPDIR:-/tmp}/paddock-training.XXXXXX")
  trap 'end_job; rm -rf "$work"' EXIT
}

end_job() {
  if [ -n "$job" ] && kill -KILL -- "-$job" 2>/dev/null; then wait "$job" || true; fi
}

is_running() {
  local state
  kill -0 "$1" 2>/dev/null || return 1
  [ -r /proc/self/stat ] || return 0
  # Not every container collects the exit status of its orphans.
  read -r state <"/proc/$1/stat" && [[ ${state##*) } != Z* ]]
}

# Training must never cause the kernel to kill a server for lack of memory.
has_spare_memory() {
  local name value
  [ -r /proc/meminfo ] || return 0
  while read -r name value _; do
    if [ "$name" = MemAvailable: ] && [ "$value" -lt "$MEMORY_AVAILABLE_KB_MIN" ]; then return 1; fi
  done </proc/meminfo
  for value in $(cgroup_limits memory memory.max memory.limit_in_bytes); do
    if [ "$value" != max ] && [ "$value" -lt "$MEMORY_LIMIT_BYTES_MIN" ]; then return 1; fi
  done
  return 0
}

train_now() {
  local part
  for part in "$@"; do
    needs_training "$part" || continue
    # Without the lock, two trainings only waste time.
    if command -v flock >/dev/null; then lock -w 300 2>/dev/null || true; fi
    [ -n "$work" ] || create_work_directory
    if needs_training "$part"; then train "$part"; fi
  done
}

train_politely() {
  local part self
  self=$(exec sh -c 'echo "$PPID"')
  renice -n 19 -p "$self" >/dev/null || true
  echo 1000 >"/proc/$self/oom_score_adj" || true
  for part in "$@"; do
    # Another training may have finished just before the lock was free.
    if deserves_attempt "$part" && lock -n && deserves_attempt "$part"; then
      note_attempt
      train "$part"
    fi
  done
}

#   train_in_background PID PART...
train_in_background() {
  local process=$1 part is_needed='' ticks
  shift
  for part in "$@"; do
    if deserves_attempt "$part"; then is_needed=yes; fi
  done
  [ -n "$is_needed" ] || return 0
  trap '' HUP
  # The start gets all CPUs.
  case ${PADDOCK_TRAINING_DELAY:-} in '' | *[!0-9]*) ticks=50 ;; *) ticks=$((10#$PADDOCK_TRAINING_DELAY * 10)) ;; esac
  while is_running "$process" && [ $((ticks -= 1)) -ge 0 ]; do sleep 0.1; done
  is_running "$process" && has_spare_memory || return 0
  create_work_directory
  # The job gets a process group, because Java starts another Java to write an AOT cache.
  set -m
  train_politely "$@" &
  job=$!
  set +m
  while is_running "$process" && is_running "$job"; do sleep 0.1; done
}

job=
work=
JAVA=$2
is_usable_java "$JAVA" || fail "Paddock cannot use $JAVA."
export PADDOCK_ROOT
case $1 in
  --now) train_now "${@:3}" ;;
  --background) PADDOCK_TRAINING_DELAY=0 train_in_background $$ "${@:3}" ;;
  --next-to=*) train_in_background "${1#*=}" "${@:3}" ;;
  *) fail "Unknown option $1." ;;
esac
