#!/usr/bin/env bash
# Provides the jars of other ZooKeeper releases, for the tests that use ZooKeeperReleases.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
folder=$PWD/test-cluster/tests/target/zookeeper-releases

for version in 3.4.14 3.5.10 3.6.4 3.7.2 3.8.4 3.10.0; do
  if [ -d "$folder/$version" ]; then continue; fi
  artifacts=("org.apache.zookeeper:zookeeper:$version")
  if [[ $version != 3.4.* ]]; then artifacts+=("org.apache.zookeeper:zookeeper-jute:$version"); fi
  if [[ $version == 3.10.* ]]; then
    # With the reference's older Jetty, it runs without its AdminServer.
    artifacts+=(org.eclipse.jetty:jetty-{http,io,security,server,session,util}:12.1.12)
    artifacts+=(org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.12 jakarta.servlet:jakarta.servlet-api:6.0.0)
  fi
  rm -rf "$folder/incomplete"
  for artifact in "${artifacts[@]}"; do
    mvn -q -B -N dependency:copy "-Dartifact=$artifact" "-DoutputDirectory=$folder/incomplete"
  done
  mv "$folder/incomplete" "$folder/$version"
done
