#!/usr/bin/env bash
# Provides the jars of other ZooKeeper releases, for the tests that use ZooKeeperReleases.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.."
folder=$PWD/test-cluster/tests/target/zookeeper-releases

# Prints an entry for Maven's dependency plugin. Takes the directory, and GROUP:ARTIFACT:VERSION.
item() {
  local group artifact version
  IFS=: read -r group artifact version <<<"$2"
  printf '<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>' "$group" "$artifact" "$version"
  printf '<outputDirectory>%s</outputDirectory></artifactItem>' "$1"
}

items=
for version in 3.4.14 3.5.10 3.6.4 3.7.2 3.8.4 3.10.0; do
  if [ -d "$folder/$version" ]; then continue; fi
  artifacts=("org.apache.zookeeper:zookeeper:$version")
  if [[ $version != 3.4.* ]]; then artifacts+=("org.apache.zookeeper:zookeeper-jute:$version"); fi
  if [[ $version == 3.10.* ]]; then
    # With the reference's older Jetty, it runs without its AdminServer.
    artifacts+=(org.eclipse.jetty:jetty-{http,io,security,server,session,util}:12.1.12)
    artifacts+=(org.eclipse.jetty.ee10:jetty-ee10-servlet:12.1.12 jakarta.servlet:jakarta.servlet-api:6.0.0)
  fi
  for artifact in "${artifacts[@]}"; do items+=$(item "$version" "$artifact"); done
done
if [ -z "$items" ]; then exit; fi

# Maven's command line takes only one artifact, and each of its starts takes seconds.
rm -rf "$folder/incomplete"
mkdir -p "$folder/incomplete"
cat >"$folder/incomplete/pom.xml" <<END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.paddock</groupId><artifactId>zookeeper-releases</artifactId><version>1</version>
  <build><plugins><plugin>
    <artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version>
    <configuration><artifactItems>$items</artifactItems></configuration>
  </plugin></plugins></build>
</project>
END
mvn -q -B -f "$folder/incomplete/pom.xml" dependency:copy
mv "$folder"/incomplete/3.* "$folder"
rm -rf "$folder/incomplete"
