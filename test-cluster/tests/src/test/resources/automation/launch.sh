#!/usr/bin/env bash
# Starts ZooKeeper or Paddock as an installation with one of the usual launchers does. Writes to WORK/observed who may log in,
# where the data is, and which series the JMX exporter returns.
#   launch.sh zookeeper|paddock LAUNCHER WORK PADDOCK_HOME ZOOKEEPER_CLASS_PATH 'PORT PORT PORT'
# Maven serves neither Kafka's scripts nor the images, so ZooKeeper gets the command that those run, unless KAFKA_SCRIPTS names
# a copy of Kafka's bin.
set -euo pipefail
product=$1 launcher=$2 work=$3 home=$4 zookeeper_jars=$5
read -r port exporter_port tls_port <<<"$6"
module=$PWD
jars=$module/target/launcher-jars
conf=$work/etc/zookeeper/conf
main=org.apache.zookeeper.server.quorum.QuorumPeerMain
export PATH=$JAVA_HOME/bin:$PATH
cd "$work"

mkdir -p "$conf" etc/default logs
printf '%s\n' "dataDir=$work/data" "dataLogDir=$work/datalog" "clientPort=$port" clientPortAddress=127.0.0.1 \
  admin.enableServer=false >"$conf/zoo.cfg"
echo 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };' >jaas.conf
cat >exporter.yaml <<'END'
rules:
  - pattern: 'org.apache.ZooKeeperService<name0=StandaloneServer_port\d+(, name1=InMemoryDataTree)?><>(\w+)'
    name: zookeeper_$2
END
options="-Djava.security.auth.login.config=$work/jaas.conf -Dzookeeper.sessionRequireClientSASLAuth=true"
options+=" -Dzookeeper.fips-mode=false -Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
options+=" -javaagent:$jars/jmx_prometheus_javaagent.jar=127.0.0.1:$exporter_port:$work/exporter.yaml -XX:TieredStopAtLevel=1"

# shellcheck disable=SC2086 # The launchers split the options.
run_zookeeper() { exec java -cp "$zookeeper_jars" $1 "$main" "$conf/zoo.cfg"; }

run_zkServer() {
  echo "SERVER_JVMFLAGS='$options'" >"$conf/java.env"
  if [ "$product" = paddock ]; then exec "$home/bin/zkServer.sh" --config "$conf" start-foreground; fi
  CLASSPATH=$zookeeper_jars ZOO_LOG_DIR=logs exec "$module"/target/zookeeper-scripts/*/zkServer.sh --config "$conf" start-foreground
}

run_server() {
  if [ "$product" = zookeeper ]; then run_zkServer; fi
  echo "SERVER_JVMFLAGS='$options'" >"$conf/java.env"
  exec "$home/bin/paddock" server "$conf/zoo.cfg"
}

run_kafka() {
  export KAFKA_OPTS=$options KAFKA_HEAP_OPTS=-Xmx200M LOG_DIR=$work/logs
  if [ "$product" = paddock ]; then exec "$home/bin/zookeeper-server-start.sh" "$conf/zoo.cfg"; fi
  if [ -n "${KAFKA_SCRIPTS:-}" ]; then CLASSPATH=$zookeeper_jars exec "$KAFKA_SCRIPTS/zookeeper-server-start.sh" "$conf/zoo.cfg"; fi
  run_zookeeper "$KAFKA_HEAP_OPTS -Dcom.sun.management.jmxremote=true $KAFKA_OPTS"
}

# Debian's init script reads both files, and passes JAVA_OPTS. The unit is Paddock's, as the manual sets it up.
run_debian() {
  local unit=$module/../../dist/src/deb/paddock.service command
  printf '%s\n' "ZOOMAIN=$main" "ZOOCFGDIR=$conf" "ZOOCFG=$conf/zoo.cfg" 'JAVA_OPTS=""' "CLASSPATH=$conf:$zookeeper_jars" \
    >"$conf/environment"
  echo "JAVA_OPTS='$options'" >etc/default/zookeeper
  if [ "$product" = zookeeper ]; then run_zookeeper "$options"; fi
  mkdir -p etc/paddock run/paddock
  ln -s "$conf/zoo.cfg" etc/paddock/zoo.cfg
  read -r -a command < <(sed -n -E "s,^ExecStart=/usr/bin/,$home/bin/,;T;s,([ =])/(etc|run)/,\1$work/\2/,g;p" "$unit")
  ZOOCFGDIR=$conf NOTIFY_SOCKET=$work/notify exec "${command[@]}"
}

run_image() {
  if [ "$product" = zookeeper ]; then run_zookeeper "$options"; fi
  mkdir generated
  PADDOCK_HOME=$home ZOO_CONF_DIR=$work/generated ZOO_DATA_DIR=$work/data ZOO_DATA_LOG_DIR=$work/datalog ZOO_LOG_DIR=$work/logs \
    ZOOKEEPER_CLIENT_PORT=$port ZOOKEEPER_CLIENT_PORT_ADDRESS=127.0.0.1 ZOOKEEPER_ADMIN_ENABLE_SERVER=false KAFKA_OPTS=$options \
    exec "$module/../../dist/src/container/entrypoint.sh" start
}

run_bcfks() {
  local provider=org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider
  keytool -genkeypair -keyalg RSA -dname CN=launcher -keystore keys.bcfks -storetype BCFKS -storepass secret-of-the-store \
    -providerclass "$provider" -providerpath "$jars/bc-fips.jar"
  # It takes the place of the provider for smart cards.
  echo "security.provider.11=$provider" >providers.security
  printf '%s\n' "secureClientPort=$tls_port" secureClientPortAddress=127.0.0.1 "ssl.keyStore.location=$work/keys.bcfks" \
    ssl.keyStore.password=secret-of-the-store ssl.clientAuth=none >>"$conf/zoo.cfg"
  options+=" -Djava.security.properties=$work/providers.security"
  export CLASSPATH=$jars/bc-fips.jar
  run_kafka
}

serves() {
  (exec 3<>"/dev/tcp/127.0.0.1/$port" && printf srvr >&3 && grep -q '^Mode: ' <&3) 2>/dev/null
}

# try_login NAME [PASSWORD]
try_login() {
  local flags=-Dzookeeper.sasl.client=false answer
  if [ $# -gt 1 ]; then
    echo "Client { org.apache.zookeeper.server.auth.DigestLoginModule required username=\"ann\" password=\"$2\"; };" >client.conf
    flags=-Djava.security.auth.login.config=client.conf
  fi
  answer=$(KAFKA_OPTS=$flags "$home/bin/zookeeper-shell.sh" "127.0.0.1:$port" create -s /node </dev/null 2>&1) || true
  if [[ $answer == *'Created /node'* ]]; then echo "$1: admitted"; else echo "$1: rejected"; fi
}

"run_$launcher" >output 2>&1 &
pid=$!
trap 'kill "$pid"; wait "$pid" || true; cat output' EXIT
until serves; do
  kill -0 "$pid" && ((SECONDS < 200)) || exit 1
  sleep 0.2
done
{
  try_login ann secret
  try_login 'wrong password' guess
  try_login anonymous
  for directory in data datalog; do
    if [ -n "$(find "$directory" -mindepth 2 -type f)" ]; then echo "files in $directory"; fi
  done
  jps | sed -n "s/^$pid /jps: /p"
  if [ "$launcher" = bcfks ]; then keytool -printcert -sslserver "127.0.0.1:$tls_port" | sed -n 's/^Owner: CN=/certificate: /p'; fi
  curl --silent --show-error --noproxy '*' "http://127.0.0.1:$exporter_port/metrics" |
    sed -n 's/^zookeeper_\([[:alpha:]]*\).*/series \1/p' | sort -u
} >observed
