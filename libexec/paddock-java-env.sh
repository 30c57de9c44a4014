# Read by the scripts in bin: runs the files in which an installation of ZooKeeper sets its variables. Not a program.
#   . paddock-java-env.sh CONFIG
# It looks in ZOOCFGDIR and then next to CONFIG, which may be empty, and runs each file once. It sets:
#   PADDOCK_FILES_READ     these files, one on each line
#   PADDOCK_FILE_JAVA      the JAVA of these files
#   PADDOCK_FILE_HAS_HOME  whether one of these files sets JAVA_HOME
#   PADDOCK_FILE_FAULT     why one of them could not be run, or has failed
#   PADDOCK_IGNORED_JAVA   the JAVA_HOME of these files, if it is too old and another Java replaces it
# If the caller has a function before_environment_file, that gets each file before it runs, and may exit.
# shellcheck shell=bash

# Whether the file $1 exists, has not run yet, and can run.
is_environment_file() {
  local known reason='' above=${1%/*}
  if [ ! -e "$1" ] && [ ! -L "$1" ]; then
    while [[ $above == */* && ! -e $above ]]; do above=${above%/*}; done
    if [ -d "$above" ] && [ ! -x "$above" ]; then
      PADDOCK_FILE_FAULT="$1 may exist, but the user $(id -un 2>/dev/null) cannot look into $above."
    fi
    return 1
  fi
  while IFS= read -r known; do
    if [ "$known" -ef "$1" ]; then return 1; fi
  done <<<"${PADDOCK_FILES_READ:-}"
  # Debian's package has a file with this common name.
  if [ "${1##*/}" = environment ] && { [ -r "$1" ] || [ ! -f "$1" ]; } && ! grep -q -s -E '^(export +)?(ZOOMAIN|ZOOCFG|ZOOCFGDIR)=' "$1"; then return 1; fi

  if [ ! -e "$1" ]; then
    reason='is a link that leads nowhere'
  elif [ ! -f "$1" ] || [ ! -r "$1" ]; then
    reason="is not a file that the user $(id -un 2>/dev/null) can read"
  elif [ -n "$(find "${1%/*}/" -maxdepth 0 -perm -1002)" ] && [ -n "$(find "$1" -maxdepth 0 ! -user 0 ! -user "$EUID")" ]; then
    reason='belongs to another user, in a folder where everybody can create files'
  elif ! reason=$(tr -d '\r' <"$1" | "$BASH" -n 2>&1); then
    reason=${reason%%$'\n'*}
    reason="is not a valid script (${reason#*: })"
  else
    return 0
  fi
  PADDOCK_FILE_FAULT="$1 $reason."
  return 1
}

# Called when the command $3 of an environment file has ended with the status $1. $2 is its last argument. Commands such as
# ulimit and mkdir fail without harm. These failures lose options: an unknown command, which is often an option after a blank
# without quotes, an included file that cannot be read, and an assignment of options that takes them from a failed command.
note_failed_command() {
  local reason
  if [[ $3 == *paddock_file* ]]; then
    return 0
  elif [[ $3 =~ ^(\.|source)[[:space:]] ]]; then
    if [ -f "$2" ] && [ -r "$2" ]; then return 0; fi
    reason="cannot include $2"
  elif [ "$1" -eq 126 ] || [ "$1" -eq 127 ]; then
    reason='has a command that cannot be run; a value with blanks needs quotes'
  elif [[ $3 =~ \$\((\[\[?|test)[[:space:]] ]]; then
    # A condition that is false, as in $([ -n "$DEBUG" ] && echo -Ddebug), is no failure.
    return 0
  elif [[ $3 =~ ^([A-Z_]*(FLAGS|OPTS|OPTIONS|ARGS))\+?= ]]; then
    reason="sets ${BASH_REMATCH[1]} with a command that fails"
  else
    return 0
  fi
  # shellcheck disable=SC2034 # check_environment reports it.
  PADDOCK_FILE_FAULT="$paddock_file $reason."
}

# ZooKeeper also runs on older releases of Java. If JAVA_HOME names one, looks for a newer one, first in the folder $1.
replace_old_java() {
  local home old=${JAVA_HOME:-}
  if [ -z "$old" ] || find_own_java || is_usable_java "$old/bin/java"; then return; fi
  home=$(type -P java) || true
  for home in "$1" "${home%/bin/java}" /usr/lib/jvm/*; do
    if [ -n "$home" ] && is_usable_java "$home/bin/java"; then
      # shellcheck disable=SC2034 # The launcher reports it.
      PADDOCK_IGNORED_JAVA=$old
      JAVA_HOME=$home
      return
    fi
  done
}

# Passes the options $1 of a variable to the launcher, unless its new value $2 still has them.
note_replaced_options() {
  [[ $2 == *"$1"* ]] || export PADDOCK_LAUNCH_REPLACED="${PADDOCK_LAUNCH_REPLACED:-} $1"
}

# The files run outside of any function, because 'declare' would make their variables local there.
paddock_folder=${1:-}
if [ -n "$paddock_folder" ] && [ ! -d "$paddock_folder" ]; then paddock_folder=$(dirname -- "$paddock_folder"); fi
paddock_folder=${paddock_folder:+$(CDPATH='' cd -- "$paddock_folder" 2>/dev/null && pwd)} || true
ZOOCFGDIR=${ZOOCFGDIR:-$paddock_folder}
# shellcheck disable=SC2034 # The files may use these.
ZOOBINDIR=$PADDOCK_ROOT/bin ZOOKEEPER_PREFIX=$PADDOCK_ROOT
paddock_switches=$-
paddock_start=$PWD
paddock_java_home=${JAVA_HOME:-}
paddock_java=${JAVA:-}
paddock_java_opts=${JAVA_OPTS:-}
paddock_sets_java_opts=
paddock_kept_names=("${!KAFKA_@}" EXTRA_ARGS JAVA_OPTS)
paddock_kept_values=()
for paddock_name in "${paddock_kept_names[@]}"; do paddock_kept_values+=("${!paddock_name:-}"); done
for paddock_place in '' "$paddock_folder"; do
  for paddock_name in environment default zookeeper-env.sh java.env; do
    # A file may change ZOOCFGDIR for the next one.
    paddock_file=${paddock_place:-$ZOOCFGDIR}/$paddock_name
    if [ "$paddock_name" = default ]; then
      # The init scripts of Debian and Bigtop read this file too.
      [[ $paddock_file =~ ^(.*/etc)/zookeeper/conf[^/]*/+default$ ]] || continue
      paddock_file=${BASH_REMATCH[1]}/default/zookeeper
    fi
    if [ "$paddock_file" = "/$paddock_name" ] || ! is_environment_file "$paddock_file"; then continue; fi
    if declare -F before_environment_file >/dev/null; then before_environment_file "$paddock_file"; fi
    PADDOCK_FILES_READ=${PADDOCK_FILES_READ:+$PADDOCK_FILES_READ$'\n'}$paddock_file
    paddock_options=("${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}" "${paddock_sets_java_opts:+${JAVA_OPTS:-}}")
    # A unit may have set the same value from the same file.
    if grep -q -E '^[[:space:]]*(export +)?JAVA_OPTS=' "$paddock_file"; then paddock_sets_java_opts=yes; fi
    if grep -q -E '^[[:space:]]*(export +)?JAVA_HOME=' "$paddock_file"; then PADDOCK_FILE_HAS_HOME=yes; fi
    set +eu
    paddock_trap=$(trap -p ERR)
    trap 'note_failed_command "$?" "$_" "$BASH_COMMAND"' ERR
    # shellcheck disable=SC1090
    if grep -q $'\r' "$paddock_file"; then eval "$(tr -d '\r' <"$paddock_file")"; else builtin . "$paddock_file"; fi
    eval "${paddock_trap:-trap - ERR}"
    set +eu
    # This file may be a leftover, which neither ZooKeeper's own scripts nor Paddock 0.5.0 have read.
    if [ "$paddock_name" = default ]; then
      note_replaced_options "${paddock_options[0]}" "${SERVER_JVMFLAGS:-}"
      note_replaced_options "${paddock_options[1]}" "${JVMFLAGS:-}"
      note_replaced_options "${paddock_options[2]}" "${JAVA_OPTS:-}"
    fi
    [ "$PWD" = "$paddock_start" ] || cd "$paddock_start" || return
  done
done
case $paddock_switches in *e*) set -e ;; esac
case $paddock_switches in *u*) set -u ;; esac

# The container's entry point passes its options in this variable, which the files do not replace.
if [ -n "${PADDOCK_BASE_JVMFLAGS:-}" ]; then
  export SERVER_JVMFLAGS="$PADDOCK_BASE_JVMFLAGS ${SERVER_JVMFLAGS:-}"
  unset PADDOCK_BASE_JVMFLAGS
fi
# The services of Debian and of Puppet's module pass this variable to the server.
if [ -n "$paddock_sets_java_opts" ] || [ "${JAVA_OPTS:-}" != "$paddock_java_opts" ]; then
  SERVER_JVMFLAGS="${JAVA_OPTS:-} ${SERVER_JVMFLAGS:-}"
fi
# shellcheck disable=SC2034 # The launcher names it unless it is the Java in use.
if [ "${JAVA:-}" != "$paddock_java" ]; then PADDOCK_FILE_JAVA=$(type -P "${JAVA:-}" || printf '%s\n' "${JAVA:-}"); fi
if [ "${JAVA_HOME:-}" != "$paddock_java_home" ]; then
  # shellcheck disable=SC2034 # The server warns if it runs on another Java.
  PADDOCK_FILE_HAS_HOME=yes
  replace_old_java "$paddock_java_home"
fi
# With Kafka's or Debian's script, the settings in these variables hold although a file replaces them.
for paddock_index in "${!paddock_kept_names[@]}"; do
  paddock_name=${paddock_kept_names[paddock_index]}
  if [ "${!paddock_name:-}" != "${paddock_kept_values[paddock_index]}" ]; then
    export "PADDOCK_LAUNCH_EARLIER_$paddock_name=${paddock_kept_values[paddock_index]}"
  fi
done
# The launcher and the tools take the server's settings from these, which the files need not export.
export "${!KAFKA_@}" "${!JAVA_DEBUG_@}" EXTRA_ARGS DEBUG_SUSPEND_FLAG
if [ -n "${PADDOCK_LOG_LEVEL:-}" ]; then export PADDOCK_LOG_LEVEL; fi
if [ -n "${PADDOCK_JAVA_HOME:-}" ]; then export PADDOCK_JAVA_HOME; fi
