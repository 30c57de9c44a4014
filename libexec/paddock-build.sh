# Read by the scripts in bin: builds the server when it is missing or older than its sources. Not a program.
# shellcheck shell=bash
. "${BASH_SOURCE[0]%/*}/paddock-cache.sh"
PADDOCK_TARGET=$PADDOCK_ROOT/server/target
# An installed release has the same files here, and no sources.
if [ -d "$PADDOCK_ROOT/lib/server" ]; then PADDOCK_TARGET=$PADDOCK_ROOT/lib/server; fi
PADDOCK_SERVER_JAR=

find_server_jar() {
  find_jar "$PADDOCK_TARGET" paddock-server && PADDOCK_SERVER_JAR=$JAR
}

# Whether the jars are there and no source is newer than the last build. Maven does not touch a jar whose content is
# unchanged, so this uses the time of the stamp, or that of the jar if Maven was run by hand.
is_server_built() {
  local reference
  find_server_jar && [ -d "$PADDOCK_TARGET/lib" ] || return 1
  [ -f "$PADDOCK_ROOT/pom.xml" ] || return 0
  reference=$PADDOCK_SERVER_JAR
  if [ "$PADDOCK_TARGET/.built" -nt "$reference" ]; then reference=$PADDOCK_TARGET/.built; fi
  [ -z "$(cd "$PADDOCK_ROOT" && find pom.xml {formats,state-machine,raft/ratis-build,raft/ratis,raft,provision,server}/{pom.xml,src/main} raft/ratis/changes.txt -newer "$reference" -print -quit)" ]
}

build_server() {
  is_server_built && are_libraries_unpacked && return
  (
    # One build at a time. A script that has waited finds the jars up to date.
    if [ -w "$PADDOCK_ROOT" ] && command -v flock >/dev/null; then
      exec 9>"$PADDOCK_ROOT/.build.lock"
      flock 9
    fi
    is_server_built || run_maven || exit
    find_server_jar || exit
    are_libraries_unpacked || unpack_libraries
  ) || fail "The build failed."
  find_server_jar || fail "The build left no jar in $PADDOCK_TARGET."
}

run_maven() {
  local before=$PADDOCK_TARGET/.before modules=server
  [ -f "$PADDOCK_ROOT/pom.xml" ] || fail "$PADDOCK_TARGET is incomplete: install Paddock again."
  printf 'Building Paddock, which takes half a minute, and longer while Maven downloads libraries ...\n' >&2
  mkdir -p "$PADDOCK_TARGET"
  touch "$PADDOCK_TARGET/.built.begin"
  # Maven does not remove the classes of deleted sources, or libraries of other versions.
  rm -rf "${PADDOCK_TARGET:?}/lib"
  # A server that runs keeps its jar when that is moved; it would fail if Maven wrote into the file.
  mkdir -p "$before"
  mv -f "$PADDOCK_TARGET"/paddock-server-*.jar "$before" 2>/dev/null || true
  remove_classes
  # The shell is a newcomer's next command, and it compiles while the server's modules wait for each other.
  [ -d "$PADDOCK_ROOT/shell/target" ] || modules+=,shell
  quiet_maven -T 2 -Dunchecked -pl "$modules" -am package || {
    # stop-server.sh needs it.
    mv -f "$before"/*.jar "$PADDOCK_TARGET" 2>/dev/null || true
    return 1
  }
  rm -rf "$before"
  mv "$PADDOCK_TARGET/.built.begin" "$PADDOCK_TARGET/.built"
}

remove_classes() {
  rm -rf "$PADDOCK_ROOT"/{formats,state-machine,raft,raft/ratis-build,raft/ratis,test-cluster/kit,provision,server}/target/classes
}

# The jars by name and in order: an archive of loaded classes takes no wildcards.
server_class_path() {
  local jar path=$PADDOCK_SERVER_JAR
  for jar in "$PADDOCK_TARGET"/lib/*.jar; do
    if [ -f "$jar" ]; then path+=:$jar; fi
  done
  printf '%s\n' "$path"
}

server_archive() {
  printf '%s\n' "$PADDOCK_TARGET/server-$JAVA_NAME.jsa"
}

# Whether unpack_libraries has nothing to do, or cannot write. Java then unpacks them into its temporary directory.
are_libraries_unpacked() {
  local jars=("$PADDOCK_TARGET"/lib/rocksdbjni-*.jar)
  [ ! -w "$PADDOCK_TARGET" ] || [ ! -f "${jars[0]}" ] || [ -d "$(library_directory)" ]
}

# Where the native libraries of RocksDB and Netty are unpacked, by the versions that are used.
library_directory() {
  local jar name=
  for jar in "$PADDOCK_TARGET"/lib/{rocksdbjni,netty-common}-*.jar; do
    jar=${jar##*/}
    name+=${name:+,}${jar%.jar}
  done
  printf '%s\n' "$PADDOCK_TARGET/native/$name"
}

unpack_libraries() {
  local jar libraries=()
  find_java
  for jar in "$PADDOCK_TARGET"/lib/netty-transport-native-epoll-*-linux-*.jar; do
    jar=${jar##*-linux-}
    libraries+=("META-INF/native/libnetty_transport_native_epoll_${jar%.jar}.so")
  done
  "$JAVA" -cp "$(server_class_path)" io.paddock.store.UnpackLibraries "$(library_directory)" "${libraries[@]}" \
    >/dev/null 2>&1 || return 0
  # The server may run as another user.
  chmod -R a+rX "$PADDOCK_TARGET/native" 2>/dev/null || true
}
