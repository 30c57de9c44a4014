# Read by the scripts in bin: where Paddock is, its Java, and which servers run. Not a program.
# shellcheck shell=bash
PADDOCK_ROOT=$(cd -P "${BASH_SOURCE[0]%/*}/.." && pwd)
PADDOCK_JAVA_MIN=25

fail() {
  printf '%s\n' "$*" >&2
  exit 1
}

# Fails unless the value $2 of the variable $1 is a whole number.
require_number() {
  case $2 in
    '' | *[!0-9]*) fail "$1 is '$2': expected a whole number." ;;
  esac
}

# Prints the command by which the user has called this script.
own_name() {
  if [ "$(type -P "${0##*/}")" -ef "$0" ]; then printf '%s\n' "${0##*/}"; else printf '%q\n' "$0"; fi
}

# Prints the command by which the user can call another tool. bin/paddock sets PADDOCK_COMMAND to its own name.
#   command_name SUBCOMMAND SCRIPT
command_name() {
  local path=$PADDOCK_ROOT/bin/$2
  if [ -n "${PADDOCK_COMMAND:-}" ]; then
    printf '%s\n' "$PADDOCK_COMMAND $1"
  elif [ "$(type -P paddock)" -ef "$PADDOCK_ROOT/bin/paddock" ]; then
    printf '%s\n' "paddock $1"
  elif [ "bin/$2" -ef "$path" ]; then
    printf '%s\n' "bin/$2"
  else
    printf '%q\n' "$path"
  fi
}

# Prints the comment at the top of the script $1, with the names of scripts as the user calls them.
print_usage() {
  if [ -n "${PADDOCK_COMMAND:-}" ]; then
    "$PADDOCK_ROOT/bin/paddock" --usage "$1"
  else
    script_comment "$1"
  fi
}

script_comment() {
  sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$PADDOCK_ROOT/bin/$1"
}

# Sets JAR to the jar called $2-VERSION.jar in the folder $1; fails if there is none. Several are from different releases, with
# libraries that do not go together: a checkout then needs a new build.
find_jar() {
  local file
  JAR=
  for file in "$1/$2"-*.jar; do
    case $file in
      *-sources.jar | *-javadoc.jar | *-tests.jar) continue ;;
    esac
    [ -f "$file" ] || continue
    if [ -n "$JAR" ]; then
      [ -f "$PADDOCK_ROOT/pom.xml" ] ||
        fail "$1 holds two releases, ${JAR##*/} and ${file##*/}: unpack the new one into an empty folder."
      return 1
    fi
    JAR=$file
  done
  [ -n "$JAR" ]
}

# Whether the path has Maven 3.10 or newer.
has_maven() {
  [[ $(cd / && mvn -B -q --version 2>/dev/null) =~ ^(3\.[1-9][0-9]|[4-9])\. ]]
}

# Runs Maven in the checkout, apart from the caller's input, output and build lock. The wrapper downloads a fitting Maven.
quiet_maven() {
  (
    maven=./mvnw
    if has_maven; then maven=mvn; fi
    cd "$PADDOCK_ROOT" && "$maven" -q -B "$@"
  ) </dev/null >&2 9>&-
}

# Call before a build. Maven writes into existing jars, which would break a running server or shell: they keep the originals.
detach_jars() {
  local file
  for file in "$PADDOCK_ROOT"/{server,shell}/target/{,lib/}paddock-*.jar; do
    if [ -f "$file" ]; then cp -p "$file" "$file.$$" && mv -f "$file.$$" "$file"; fi
  done
}

# Java decodes arguments, variables and file names with the locale, so an ASCII locale would damage other characters. In such
# a locale an umlaut counts as two characters, and neither is a letter. On macOS Java always uses UTF-8.
use_utf8() {
  local umlaut=$'\303\274'
  if [[ ${#umlaut} -eq 2 && $'\374' != [[:alpha:]] && ${OSTYPE:-} != darwin* ]]; then
    { export LC_ALL=C.UTF-8; } 2>/dev/null
  fi
}

# Sets JAVA_RELEASE to the first number of the version of the program $1. Fails if Paddock cannot use that program.
is_usable_java() {
  local program version
  JAVA_RELEASE=
  [ -x "$1" ] || return 1
  program=$(readlink -f "$1")
  version=$(sed -n 's/^JAVA_VERSION="//p' "${program%/*/*}/release" 2>/dev/null || true)
  [ -n "$version" ] || version=$("$1" -version 2>&1 | sed -n 's/.* version "//p')
  # The class archives fit only one build of Java.
  JAVA_UPDATE=$version
  # shellcheck disable=SC2034
  if [ -r "${program%/*/*}/release" ]; then JAVA_UPDATE=$(<"${program%/*/*}/release"); fi
  version=${version#1.}
  JAVA_RELEASE=${version%%[!0-9]*}
  # Each name has its own class caches.
  JAVA_NAME=$JAVA_RELEASE
  # shellcheck disable=SC2034
  if [ "$1" -ef "$PADDOCK_ROOT/runtime/bin/java" ]; then JAVA_NAME=runtime; fi
  [ "${JAVA_RELEASE:-0}" -ge "$PADDOCK_JAVA_MIN" ]
}

# Sets JAVA if Paddock has a Java of its own. JAVA_HOME is then meant for the machine's other programs.
find_own_java() {
  if [ -n "${PADDOCK_JAVA_HOME:-}" ]; then
    JAVA=$PADDOCK_JAVA_HOME/bin/java
  elif [ -d "$PADDOCK_ROOT/container" ] && [ -n "${JAVA_HOME:-}" ] && [ -x "$JAVA_HOME/bin/java" ]; then
    # The image has no other programs, so somebody has added this Java for Paddock.
    return 1
  else
    [ -d "$PADDOCK_ROOT/runtime" ] && JAVA=$PADDOCK_ROOT/runtime/bin/java
  fi
}

# Fails unless this machine can load the bundled Java. This option starts no JVM.
require_fitting_runtime() {
  local output
  output=$(JDK_JAVA_OPTIONS='' "$JAVA" -fullversion 2>&1) || fail "${output##*$'\n'}." \
    "The bundled Java needs the CPU in the package's name, glibc 2.17 or newer, and a file system without noexec." \
    "On other machines, such as Alpine, use the archive without Java."
}

# Sets JAVA and JAVA_RELEASE, the first number of its version, and a locale in which Java finds all files.
find_java() {
  local variable=JAVA_HOME
  use_utf8
  if find_own_java; then
    variable=PADDOCK_JAVA_HOME
    [ -x "$JAVA" ] || fail "Cannot run $JAVA: set PADDOCK_JAVA_HOME to the directory of a Java $PADDOCK_JAVA_MIN or newer."
    [ -n "${PADDOCK_JAVA_HOME:-}" ] || require_fitting_runtime
  elif [ -n "${JAVA_HOME:-}" ]; then
    JAVA=$JAVA_HOME/bin/java
    [ -x "$JAVA" ] || fail "JAVA_HOME is $JAVA_HOME, but there is no bin/java in it."
  else
    JAVA=$(command -v java) || fail "Java was not found: install a JDK $PADDOCK_JAVA_MIN or newer, or set JAVA_HOME."
  fi
  is_usable_java "$JAVA" ||
    fail "Paddock needs Java $PADDOCK_JAVA_MIN or newer, but found ${JAVA_RELEASE:-an unknown version} in $(readlink -f "$JAVA"): set $variable to a newer one."
}

# Prints the usual directory for logs, or nothing if this user cannot write there.
default_log_directory() {
  local directory=$PADDOCK_ROOT/logs
  # The Debian package.
  if [[ $PADDOCK_ROOT == */usr/share/paddock ]]; then directory=${PADDOCK_ROOT%/usr/share/paddock}/var/log/paddock; fi
  if [ -w "$directory" ] || { [ ! -e "$directory" ] && [ -w "${directory%/*}" ]; }; then printf '%s\n' "$directory"; fi
}

# Environment files need not export the variables that the launcher and start-server.sh read.
export_server_variables() {
  export "${!PADDOCK_@}" "${!ZOO@}" "${!JMX@}" SERVER_JVMFLAGS JVMFLAGS ZK_SERVER_HEAP JAVA_HOME CLASSPATH JAVA_OPTS \
    LOG_DIR
}

# Prints a limit of this process's cgroups and their parents, one on each line.
#   cgroup_limits CONTROLLER FILE_OF_VERSION_2 FILE_OF_VERSION_1
cgroup_limits() {
  local name group file
  [ -r /proc/self/cgroup ] || return 0
  while IFS=: read -r _ name group; do
    case ,$name, in ,, | *,$1,*) group=${group%/}/ ;; *) continue ;; esac
    while [ -n "$group" ]; do
      group=${group%/*}
      for file in "/sys/fs/cgroup$group/$2" "/sys/fs/cgroup/$1$group/$3"; do
        if [ -r "$file" ] && read -r name <"$file"; then printf '%s\n' "$name"; fi
      done
    done
  done </proc/self/cgroup
}

# Prints nothing once the process $1 has ended, even if its parent has not noticed that.
command_line() {
  if [ -r /proc/self/cmdline ]; then tr '\0' ' ' 2>/dev/null <"/proc/$1/cmdline"; else ps -ww -o command= -p "$1"; fi || true
}

# Prints the processes with an argument that begins with the pattern $1. BusyBox's grep stops at the zero byte after an
# argument, so this reads lines. head prints the name of each file before its content.
processes_with_prefix() {
  head -c 9999999 /dev/null /proc/[0-9]*/cmdline 2>/dev/null | LC_ALL=C tr '\0' '\n' |
    LC_ALL=C sed -n -e '/^==> /h' -e "/^$1/{g;s/[^0-9]//gp;}" || true
}

# Prints the processes with an option that names the directory $2, between the prefix $1 and the suffix $3. A process in a
# container sees other directories by the same names.
processes_with() {
  local pid word
  if [ ! -r /proc/self/cmdline ]; then
    # shellcheck disable=SC2009 # pgrep would read the path as a pattern.
    ps -axww -o pid= -o command= | { grep -F -- " $1$2${3:-} " || true; } | sed -n '/grep -F/!s/^ *\([0-9]*\).*/\1/p'
    return
  fi
  for pid in $(processes_with_prefix "$1"); do
    while IFS= read -r -d '' word; do
      case $word in "$1"*) ;; *) continue ;; esac
      word=${word#*=}
      word=${word%"${3:-}"}
      if [ -e "/proc/$pid/root/" ]; then word=/proc/$pid/root$word; fi
      if [ "$word" -ef "$2" ]; then printf '%s\n' "$pid"; fi
    done 2>/dev/null <"/proc/$pid/cmdline" || true
  done
}

# Prints the process that serves the data directory $1; fails if no process does. It asks the running processes: the number
# in paddock.pid may be that of another process by now.
server_process() {
  local pids
  pids=$(processes_with -Dpaddock.statusFile= "$1" /paddock.status)
  [ -n "$pids" ] && printf '%s\n' "${pids%%$'\n'*}"
}
