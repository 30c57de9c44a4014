# Read by the scripts in this folder: plans an ordinary start without the launcher. Not a program.
# shellcheck shell=bash disable=SC2034
# These functions drop, translate and report nothing. In any doubt they fail, and the caller asks the launcher.

# Sets DATA_DIR and the array OTHER_DIRS, if the configuration $1 spells its directories plainly and no option names one.
read_plain_directories() {
  local file=$1 line name path letters=abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ
  local setting="^ *(dataDir|dataLogDir|paddock[.]backupDir) *= *([-+@_./0-9$letters]+) *\$"
  local naming='([aAgG]|[uU][pP])[dD][iI][rR]=|(^|[[:space:]])@|VMOptionsFile'
  for name in SERVER_JVMFLAGS JVMFLAGS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS EXTRA_ARGS "${!KAFKA_@}" "${!PADDOCK_LAUNCH_@}"; do
    line=${!name:-}
    [[ ${#line} -lt 10000 && ! ${line//[-_\"\']/} =~ $naming ]] || return 1
  done
  DATA_DIR='' OTHER_DIRS=()
  [ -n "$file" ] || { DATA_DIR=$(pwd -P) && DATA_DIR=${DATA_DIR%/}/data; return; }
  if [ -d "$file" ]; then file+=/zoo.cfg; fi
  [ -f "$file" ] && [ -r "$file" ] || return 1
  while IFS= read -r line || [ -n "$line" ]; do
    # Bash 5 reads on after a line that ends with a byte such as Latin-1's e acute.
    case $line in *[$'\r\n']*) return 1 ;; '#'*) continue ;; *\\*) return 1 ;; esac
    name=${line%%=*}
    [[ ${name//[-_]/} == *[dD][iI][rR]* ]] || continue
    [[ $line =~ $setting ]] || return 1
    name=${BASH_REMATCH[1]} path=${BASH_REMATCH[2]%/}
    [[ $path/ == /* ]] || path=$(pwd -P)/${path#./}
    case $path/ in / | *//* | */./* | */../*) return 1 ;; esac
    case $name in dataDir) DATA_DIR=$path ;; dataLogDir) OTHER_DIRS[0]=$path ;; *) OTHER_DIRS[1]=$path ;; esac
  done <"$file"
  [ -n "$DATA_DIR" ]
}

# Sets the variables of the launcher's plan for a start, and creates the directories. The server then makes the launcher's
# checks. OrdinaryPlanTest compares both plans.
#   plan_ordinary_start [CONFIG]
plan_ordinary_start() {
  local kind=${PADDOCK_LAUNCH_KIND:-}
  [[ $# -eq 0 || ($# -eq 1 && -n $1) ]] && [[ ${PADDOCK_LOG_LEVEL:-} =~ ^(error|warn|info|debug|trace)?$ && $kind != kafka ]] &&
    PADDOCK_LAUNCH_KIND='' are_unset "${!PADDOCK_LAUNCH_@}" "${!PADDOCK_IGNORED_@}" PADDOCK_NEXT_TO_ZOOKEEPER PADDOCK_FILE_JAVA \
      CLASSPATH JMXPORT JMXLOCALONLY EXTRA_ARGS KAFKA_{,HEAP_,JVM_PERFORMANCE_,GC_LOG_,JMX_,LOG4J_}OPTS &&
    read_plain_directories "${1:-}" && [ ! -e "$DATA_DIR/takeover" ] && plan_ordinary_options || return 1
  # The server may reject these, and a rejected start writes nothing where no server has run. The image has written there.
  if [ ! -d "$DATA_DIR/checkpoints" ] && [ "$kind" != image ]; then
    [ "${ZOOCFGDIR:-}" = "${paddock_folder:-}" ] && ZOO_LOG_DIR='' ZOOKEEPER_PREFIX='' ZOOKEEPER_HOME='' \
      are_unset "${!ZOO_@}" "${!ZOOKEEPER_@}" ZOOCFG ZOOMAIN JAVA_OPTS JVMFLAGS_FILE ALLOW_ANONYMOUS_LOGIN || return 1
  fi
  can_write_in "$DATA_DIR" && { [ -z "${PADDOCK_LOG_DIR:-}" ] || can_write_in "$PADDOCK_LOG_DIR"; } || return 1
  MAIN_CLASS=io.paddock.server.QuorumPeerMain EXTRA_CLASS_PATH=''
  JVM_LABELS=('-Dpaddock.launcher.replaces=org.apache.zookeeper.server.quorum.QuorumPeerMain io.paddock.server.Main')
  JVM_REPORTS=(-Dpaddock.launcher.review=true ${PADDOCK_FILES_READ:+"-Dpaddock.launcher.files=${PADDOCK_FILES_READ//$'\n'/, }"})
  export_server_variables
  export -n JAVA
}

are_unset() {
  local name
  for name in "$@"; do [ -z "${!name:-}" ] || return 1; done
}

# Creates the directory $1. On a full disk, only the launcher could report the reason.
can_write_in() {
  local status=0
  { [ -d "$1" ] || mkdir -p -- "$1"; } && echo >"$1/write-test.$$" || status=1
  rm -f -- "$1/write-test.$$" && return "$status"
} 2>/dev/null

# Accepts sizes of the heap, properties, and the usual options that every supported Java has.
plan_ordinary_options() {
  local option limit='' initial='' collector='' file=jvm.options size='^[1-9][0-9]{0,6}[mMgG]$'
  local usual='^(-server|-ea|-Xss(512k|[1-8]m)|-XX:(MaxGCPauseMillis=[1-9][0-9]{0,3}|TieredStopAtLevel=[1-4]|HeapDumpPath=.+|[+-]('
  usual+='AlwaysPreTouch|DisableExplicitGC|ExplicitGCInvokesConcurrent|(Exit|Crash|HeapDump)OnOutOfMemoryError|UseStringDeduplication)))$'
  HEAP=${PADDOCK_HEAP:-${ZK_SERVER_HEAP:+${ZK_SERVER_HEAP}m}}
  [[ ${HEAP:=1g} =~ $size ]] || return 1
  split_options "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  for option in ${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"}; do is_plain_property "$option" || return 1; done
  split_options "${SERVER_JVMFLAGS:-}" "${JVMFLAGS:-}"
  JVM_GIVEN=(${GIVEN_OPTIONS[@]+"${GIVEN_OPTIONS[@]}"})
  for option in ${JVM_GIVEN[@]+"${JVM_GIVEN[@]}"}; do
    case $option in
      -Xmx*) limit=${option#-Xmx} && [[ $limit =~ $size ]] ;;
      -Xms*) initial=${option#-Xms} && [[ $initial =~ $size ]] ;;
      -XX:+UseG1GC | -XX:+UseParallelGC | -XX:+UseSerialGC) [ "${collector:=$option}" = "$option" ] ;;
      *) is_plain_property "$option" || [[ $option =~ $usual ]] ;;
    esac || return 1
  done
  if [ -n "$initial" ] && is_smaller "$HEAP" "$initial"; then HEAP=$initial; fi
  DEFAULT_OPTIONS=("-Xmx$HEAP")
  is_smaller "${limit:=$HEAP}" 64m || limit=64m
  [ -n "$initial" ] || DEFAULT_OPTIONS+=("-Xms$limit")
  if has_few_cpus; then file=jvm-small.options; fi
  [ -r "$PADDOCK_ROOT/conf/$file" ] || return 1
  while IFS=$' \t\r' read -r option || [ -n "$option" ]; do
    case $option in
      *$'\n'*) return 1 ;;
      '' | '#'*) ;;
      *Share* | *Archive* | *AOT* | *UseZGC | *Compress* | *Compact* | *FlightRecord* | *Flags=* | -Dcom.sun.*) return 1 ;;
      -XX:?UseTransparentHugePages) [[ $OSTYPE != linux* ]] || DEFAULT_OPTIONS+=("$option") ;;
      -XX:PerfDataSamplingInterval=*) [ "$JAVA_RELEASE" -ge 25 ] || DEFAULT_OPTIONS+=("$option") ;;
      -XX:* | -D*) DEFAULT_OPTIONS+=("$option") ;;
      *) return 1 ;;
    esac
  done <"$PADDOCK_ROOT/conf/$file"
  merge_options ${collector:+"$collector"}
  JVM_DEFAULTS=("${JAVA_OPTIONS[@]:0:${#JAVA_OPTIONS[@]}-(${#collector} > 0)}")
  if [ "$JAVA_RELEASE" -ge 25 ]; then JVM_TAKES_AOT_CACHE=yes; else JVM_TAKES_AOT_CACHE=; fi
}

# Compares two sizes such as 512m and 2g.
is_smaller() {
  set -- "${1%[mM]}" "${2%[mM]}"
  ((${1/[gG]/*1024} < ${2/[gG]/*1024}))
}

# Whether Java will see fewer than 4 CPUs: on this machine, in the affinity of this process, or in the quota of a cgroup.
has_few_cpus() {
  local range count=0 quota period
  [ "$(getconf _NPROCESSORS_ONLN 2>/dev/null || echo 4)" -ge 4 ] || return 0
  # shellcheck disable=SC2013 # The ranges are words.
  for range in $(sed -n '/^Cpus_allowed_list:/{s/.*://;s/,/ /g;p;}' /proc/self/status 2>/dev/null); do
    count=$((count + ${range#*-} - ${range%-*} + 1))
  done
  [[ $count != [123] ]] || return 0
  while read -r quota period; do
    if [[ $quota == [0-9]* ]] && [ "$quota" -le $((3 * ${period:-100000})) ]; then return 0; fi
  done <<<"$(cgroup_limits cpu cpu.max cpu.cfs_quota_us)"
  return 1
}
