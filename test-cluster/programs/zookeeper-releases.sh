#!/usr/bin/env bash
# Provides the jars of other ZooKeeper releases, for EarlierZooKeepersTest and ZooKeeper310Test.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
folder=$PWD/test-cluster/tests/target/zookeeper-releases

for version in 3.4.14 3.5.10 3.6.4 3.7.2 3.8.4 3.10.0; do
  if [ -d "$folder/$version" ]; then continue; fi
  artifacts=(zookeeper)
  if [[ $version != 3.4.* ]]; then artifacts+=(zookeeper-jute); fi
  rm -rf "$folder/incomplete"
  for artifact in "${artifacts[@]}"; do
    mvn -q -B -N dependency:copy "-Dartifact=org.apache.zookeeper:$artifact:$version" "-DoutputDirectory=$folder/incomplete"
  done
  mv "$folder/incomplete" "$folder/$version"
done
