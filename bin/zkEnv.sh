# Sets the variables of ZooKeeper's file with this name: ZOOCFGDIR, ZOOCFG, ZOO_LOG_DIR, ZK_SERVER_HEAP and JAVA,
# and those of zookeeper-env.sh and java.env. The scripts zk*.sh read it, and so may yours. Not a program.
#   . zkEnv.sh [--config FOLDER]
# shellcheck shell=bash disable=SC2034
. "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../libexec/paddock-env.sh"

if [ "${1:-}" = --config ] && [ $# -gt 1 ]; then
  ZOOCFGDIR=$2
  shift 2
fi

case $PADDOCK_ROOT in
  # The Debian package.
  */usr/share/paddock) ZOOCFGDIR=${ZOOCFGDIR:-${PADDOCK_ROOT%/usr/share/paddock}/etc/paddock} ;;
  *) ZOOCFGDIR=${ZOOCFGDIR:-$PADDOCK_ROOT/conf} ;;
esac

. "$PADDOCK_ROOT/libexec/paddock-java-env.sh" "${paddock_config:-}"

case ${ZOOCFG:=zoo.cfg} in
  /* | "$ZOOCFGDIR"/*) ;;
  *) ZOOCFG=$ZOOCFGDIR/$ZOOCFG ;;
esac
# If it is empty, the logs are in dataDir.
ZOO_LOG_DIR=${ZOO_LOG_DIR:-$(default_log_directory)}
ZK_SERVER_HEAP=${ZK_SERVER_HEAP:-1000}
replace_old_java ''
find_own_java || JAVA=${JAVA_HOME:+$JAVA_HOME/bin/}java
