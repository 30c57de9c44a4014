#!/usr/bin/env bash
# Completes the image while it is built: the user, the folders, and the paths that the other ZooKeeper images have.
set -euo pipefail
home=/opt/paddock

# link TARGET NAME...
link() {
  local name
  for name in "${@:2}"; do
    mkdir -p "${name%/*}/"
    ln -s "$1" "$name"
  done
}

# The ids of the official and of Confluent's image.
useradd --uid 1000 --user-group --home-dir /data --no-create-home paddock
# Commands in manifests use the names that those images have for them.
for name in zookeeper appuser; do
  groupadd --non-unique --gid 1000 "$name"
  useradd --non-unique --uid 1000 --gid 1000 --home-dir /data --no-create-home "$name"
done
install -d -o paddock -g paddock /conf
# A new volume gets the mode of its folder in the image, and the container may run as any user.
install -d -o paddock -g paddock -m 777 /data /datalog /logs /bitnami/zookeeper{,/data} /var/lib/zookeeper{,/data,/log}
# The launcher recognises anonymous volumes by their copy of this file.
install -o paddock -g paddock -m 644 /dev/null /data/.from-image
cp -p /data/.from-image /datalog

link "$home/container/entrypoint.sh" /usr/local/bin/entrypoint.sh /docker-entrypoint.sh /entrypoint.sh /run.sh \
  /opt/bitnami/scripts/zookeeper/{entrypoint,run}.sh /etc/confluent/docker/run
link "$home/container/commands.sh" /usr/local/bin/{paddock,paddock-shell,zkServer.sh,zkCli.sh,zkCleanup.sh,zookeeper-shell,cub} \
  /usr/local/bin/zookeeper-server-{start,stop} /opt/bitnami/scripts/zookeeper/healthcheck.sh
link "$home/container/watchdog.sh" /usr/local/bin/watchdog.sh
# Health checks of the official image call bin/zkServer.sh in the working directory.
link /usr/local/bin "$home/container/bin" /opt/bitnami/zookeeper/bin
link "$home/container/trust-in-java.sh" /etc/ca-certificates/update.d/paddock
link "$home/notices" /usr/share/doc/paddock/notices
for name in java jcmd jfr jmap jps jstack jstat keytool; do link "$home/runtime/bin/$name" "/usr/bin/$name"; done

# The caches are trained already, unless the builder has changed the times of the jars. With a read-only root, no start could.
"$home/bin/start-server.sh" --prepare
java -cp "$home/lib/server/*" io.paddock.server.launch.LaunchMain variables >"$home/container/variables.txt"
# Only where it is needed, because each changed file is copied into this layer.
find "$home" ! -type l '(' ! -perm -444 -o -perm -100 ! -perm -111 ')' -exec chmod a+rX {} +
rm -rf /tmp/hsperfdata_root "$home/.build.lock"
