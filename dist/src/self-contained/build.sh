#!/usr/bin/env bash
# Builds the packages that contain their own Java, for this machine's platform, from those that 'mvnw package' has built.
#   build.sh [--directory-only | --output=DIRECTORY]
# It writes the directory paddock, which the image copies, and from it the archive and the Debian package, by default into
# dist/target/self-contained.
# PADDOCK_RUNTIME_JDK names the JDK 25 to take the runtime from; the default is JAVA_HOME, or one in /usr/lib/jvm.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=libexec/paddock-env.sh
. "$here/../../../libexec/paddock-env.sh"

RUNTIME_RELEASE=25
BYTES_MAX=80000000
target=$PADDOCK_ROOT/dist/target
output=$target/self-contained

find_jdk() {
  local candidates=("${JAVA_HOME:-}" /usr/lib/jvm/*)
  if [ -n "${PADDOCK_RUNTIME_JDK:-}" ]; then candidates=("$PADDOCK_RUNTIME_JDK"); fi
  for jdk in "${candidates[@]}"; do
    if [ -x "$jdk/bin/jlink" ] && grep -q -s "^JAVA_VERSION=\"${RUNTIME_RELEASE}[.\"]" "$jdk/release"; then return; fi
  done
  fail "There is no JDK $RUNTIME_RELEASE in ${candidates[*]}: install one, and set PADDOCK_RUNTIME_JDK to its directory."
}

find_platform() {
  machine=$(uname -m)
  case $(uname -s):$machine in
    Linux:x86_64) architecture=amd64 ;;
    Linux:aarch64) architecture=arm64 ;;
    *) fail "The self-contained packages can only be built on Linux, on x86-64 or ARM64." ;;
  esac
}

unpack_archive() {
  local archive=$target/paddock-$version.tar.gz
  [ -f "$archive" ] || fail "$archive is missing: run ./mvnw -Dunchecked package first."
  # Curator's 4 MB would exceed BYTES_MAX, and only the recipes of paddock compare need them.
  tar --extract --file "$archive" --directory "$home" --strip-components 1 --no-same-owner --exclude lib/server/native \
    --exclude 'lib/compare/lib/curator-*'
}

link_runtime() {
  local runtime=$home/runtime
  # Stack traces keep their line numbers.
  "$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --no-header-files --no-man-pages --output "$runtime" \
    --add-modules "$(grep '^[[:lower:]]' "$here/modules.txt" | paste -s -d , -)"
  # Nothing draws or plays, and these would need the libraries of X11 and ALSA.
  rm -f "$runtime"/lib/lib{awt*,jawt,fontmanager,freetype,javajpeg,jsound,lcms,mlib_image,splashscreen}.so \
    "$runtime"/bin/{jwebserver,rmiregistry}
  # The notices and the class caches identify the build of Java by this file.
  grep -E '^(IMPLEMENTOR|JAVA_RUNTIME_VERSION|SOURCE|SOURCE_REPO)=' "$jdk/release" >>"$runtime/release"
  # Paddock's archives build on this one. The option of jlink would write several.
  "$runtime/bin/java" -Xshare:dump -Xmx128m >/dev/null
}

# Removes the native libraries of other platforms from the jars, and writes the notices for the result.
trim_libraries() {
  local jackson=("$home"/lib/server/lib/jackson-core-*.jar) jar
  "$home/runtime/bin/java" -XX:TieredStopAtLevel=1 -cp "$PADDOCK_ROOT/dist/notices/target/paddock-notices-$version.jar:${jackson[0]}" \
    io.paddock.notices.SelfContained "$home" "$version" "$machine" "$target/dependencies.txt"
  for jar in "$home"/lib/shell/lib/*.jar; do
    if cmp -s "$jar" "$home/lib/server/lib/${jar##*/}"; then ln -f "$home/lib/server/lib/${jar##*/}" "$jar"; fi
  done
}

# Java accepts the caches in any directory, as long as the jars keep their sizes and times. tar, dpkg and images keep both.
train_caches() {
  local file
  find "$home" -name '*.jar' -exec touch --reference "$home/lib/server/paddock-server-$version.jar" {} +
  env -i PATH="$PATH" ${TMPDIR:+"TMPDIR=$TMPDIR"} "$home/bin/start-server.sh" --prepare
  for file in server/{native,server-runtime.{jsa,aot,launcher.aot}} shell/shell-runtime.jsa; do
    [ -e "$home/lib/$file" ] || fail "The training has left no lib/$file."
  done
  rm -f "$home/.build.lock"
}

# All files get the time of the jars, so no clock can make one look newer than a cache.
normalize_files() {
  chmod -R u+w,a+rX,go-w "$home"
  find "$home" -exec touch --no-dereference --reference "$home/lib/server/paddock-server-$version.jar" {} +
}

require_small() {
  local bytes
  bytes=$(wc -c <"$1")
  [ "$bytes" -le "$BYTES_MAX" ] || fail "$1 has $bytes bytes, but at most $BYTES_MAX are allowed."
  printf 'Built %s, %s MB.\n' "$1" $(((bytes + 500000) / 1000000))
}

write_archive() {
  local file=$output/paddock-$version-linux-$machine.tar.xz
  # gzip would need 100 MB. The dictionary reaches from RocksDB's library in its jar to the unpacked copy.
  tar --create --directory "$output" --sort name --owner 0 --group 0 --numeric-owner \
    --transform "s,^paddock,paddock-$version,S" paddock | xz --threads 1 --lzma2=preset=6,dict=32MiB >"$file.new"
  mv "$file.new" "$file"
  require_small "$file"
}

# Like the package for all architectures, with other libraries. Debian wants programs for one CPU in /usr/lib.
write_debian_package() {
  local file=$output/paddock_${version}_$architecture.deb root=$output/incomplete share lib
  share=$root/usr/share/paddock lib=$root/usr/lib/paddock
  dpkg-deb --raw-extract "$target/paddock_${version}_all.deb" "$root"
  rm -r "${share:?}/lib" "$root/usr/share/doc/paddock/notices" "$root/DEBIAN/triggers"
  mkdir "$lib"
  cp -a "$home/lib" "$share/"
  cp -a "$home/runtime" "$lib/"
  cp -a "$home/notices" "$root/usr/share/doc/paddock/"
  # postinst unpacks them.
  rm -r "$share/lib/server/native"
  ln -s ../../lib/paddock/runtime "$share/runtime"
  install -D -m 644 "$here/lintian-overrides" "$root/usr/share/lintian/overrides/paddock"
  sed -i -e "s/^Architecture: .*/Architecture: $architecture/" \
    -e 's/^Depends: .*/Depends: adduser, libc6, libgcc-s1, libstdc++6, zlib1g/' \
    -e "s/^Installed-Size: .*/Installed-Size: $(du -s -k "$root" | cut -f 1)/" "$root/DEBIAN/control"
  (cd "$root" && find lib usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  # With this variable, dpkg-deb would change the times of the jars.
  env -u SOURCE_DATE_EPOCH dpkg-deb --root-owner-group -Zxz -z6 --build "$root" "$file" >/dev/null
  rm -r "$root"
  require_small "$file"
}

case ${1:-} in
  '' | --directory-only) ;;
  --output=?*)
    output=$(readlink -m "${1#*=}")
    [ ! -e "$output" ] || fail "$output exists already: name a new directory."
    ;;
  *) fail "Usage: $0 [--directory-only | --output=DIRECTORY]" ;;
esac
[ "${1:-}" = --directory-only ] || hash dpkg-deb xz || fail "Install dpkg and xz-utils."
umask 022
export LC_ALL=C.UTF-8
version=$(sed -n 's,^  <version>\(.*\)</version>$,\1,p' "$PADDOCK_ROOT/pom.xml")
find_platform
find_jdk
rm -rf "$output"
# Under another name until it is complete, so that no image is built from a part.
home=$output/incomplete
mkdir -p "$home"
unpack_archive
link_runtime
trim_libraries
train_caches
normalize_files
mv "$home" "$output/paddock"
home=$output/paddock
if [ "${1:-}" = --directory-only ]; then exit; fi
write_archive
write_debian_package
