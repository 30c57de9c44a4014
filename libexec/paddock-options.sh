# Read by the scripts in bin: the JVM options of programs that start without the launcher. Not a program.
# shellcheck shell=bash

# Java warns of what Netty, RocksDB and JLine do unless it is allowed.
ACCESS_OPTIONS=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

# Sets GIVEN_OPTIONS, an array. As in ZooKeeper's scripts, the arguments are split at blanks, also those between lines.
split_options() {
  local option words=() IFS=$' \t\r\n'
  read -r -d '' -a words <<<"$*" || true
  GIVEN_OPTIONS=()
  for option in ${words[@]+"${words[@]}"}; do
    # An agent that is named in two variables would open its port twice.
    if [[ $option == -javaagent:* && " ${GIVEN_OPTIONS[*]-} " == *" $option "* ]]; then continue; fi
    GIVEN_OPTIONS+=("$option")
  done
}

# Like split_options, but keeps only system properties. Other programs must not take the server's heap, files or ports.
split_properties() {
  local option properties=()
  split_options "$@"
  for option in ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"}; do
    if is_plain_property "$option"; then properties+=("$option"); fi
  done
  GIVEN_OPTIONS=(${properties[@]+"${properties[@]}"})
}

# Whether the option $1 is a system property that Java itself does not act on before the main class.
is_plain_property() {
  case $1 in -Dcom.sun.management* | -Djava.endorsed.dirs=* | -Djava.ext.dirs=* | -Djava.class.path=*) return 1 ;; esac
  [[ $1 == -D* ]]
}

# Sets JAVA_OPTIONS, an array, to DEFAULT_OPTIONS and GIVEN_OPTIONS. Java refuses two collectors, so a given one replaces the
# default. Java skips the -XX options that it does not know, such as those of Java 8, unless it might also skip a mistyped word.
choose_options() {
  local option has_collector='' has_tuning='' has_other='' implicit=()
  set -- ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"}
  read -r -d '' -a implicit <<<"${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" || true
  for option in "$@" ${implicit[@]+"${implicit[@]}"}; do
    if is_collector "$option"; then has_collector=yes; fi
    case $option in
      -XX:*-D[a-z]*=*) has_other=yes ;;
      -XX:*) has_tuning=yes ;;
      -D* | -Xm[nsx]* | -Xss* | -Xlog* | -verbose* | -javaagent:* | -server) ;;
      *) has_other=yes ;;
    esac
  done
  JAVA_OPTIONS=()
  for option in "${DEFAULT_OPTIONS[@]}"; do
    if [ -z "$has_collector" ] || ! is_collector "$option"; then JAVA_OPTIONS+=("$option"); fi
  done
  if [ -n "$has_tuning" ] && [ -z "$has_other" ]; then JAVA_OPTIONS+=(-XX:+IgnoreUnrecognizedVMOptions); fi
  JAVA_OPTIONS+=("${ACCESS_OPTIONS[@]}" "$@")
}

is_collector() {
  [[ $1 =~ ^-XX:\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC$ ]]
}
