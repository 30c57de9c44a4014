"""Puts a release's tests, manual and examples around another build."""

import fcntl
import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
BUILD = [
    "mvn", "-B", "-q", "-Dunchecked", "-Dmaven.test.skip=false", "-DskipTests",
    "-Dapplications.skip=true", "-Dmdep.outputFile=target/class-path", "-am",
    "-pl", "test-cluster/tests,test-cluster/shell",
    "package", "dependency:build-classpath"]
OF_THE_JUDGE = [
    "README.md", "CHANGELOG.md", "docs", "examples", "shell/src/test",
    "test-cluster/programs", "test-cluster/tests/src",
    "test-cluster/tests/target/test-classes",
    "test-cluster/compare/src/test/resources/kafka-pom.xml",
    "test-cluster/faults/src/test/applications/kafka/pom.xml"]
OF_THE_JUDGED = [
    # The scripts compare these with the jars, to see if a build is due.
    "pom.xml", "*/pom.xml", "*/src/main", "raft/*/pom.xml", "raft/*/src/main",
    "raft/ratis/changes.txt",
    ".dockerignore", "dist/src", "dist/notices/target",
    "dist/target/dependencies.txt", "dist/target/paddock-{}.tar.gz",
    "dist/target/paddock_{}_all.deb"]
PROGRAMS = "test-cluster/tests/target"
TEST_CODE = re.compile(r"paddock-test-kit-.*|.*-tests\.jar")
KIT = "io.paddock.cluster.ensemble"
# The judge's tests that expect a message to name a page which has moved.
MOVED_PAGES = {
    "io/paddock/cluster/fault/DamagedStoreTest.class": (
        "runbooks/all-stores-corrupt.md",
        "docs/recover/servers.md#all-stores-are-corrupt"),
    "io/paddock/cluster/fault/RecoverTest.class": (
        "runbooks/standalone-log.md",
        "docs/recover/servers.md#a-standalone-log-is-corrupt")}


def output(*command: str | Path, cwd: Path = ROOT) -> str:
    return subprocess.run(command, cwd=cwd, check=True, text=True,
                          stdout=subprocess.PIPE).stdout.strip()


def tool(name: str) -> str:
    home = os.environ.get("JAVA_HOME")
    return f"{home}/bin/{name}" if home else name


def built(revision: str) -> Path:
    """Returns the files of a commit, with its packages and compiled tests."""
    commit = output("git", "rev-parse", "--verify", revision + "^{commit}")
    home = CACHE / "paddock/judges" / commit
    home.parent.mkdir(parents=True, exist_ok=True)
    with open(home.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (home / "built").exists():
            print(f"Building {revision} in {home}.", flush=True)
            shutil.rmtree(home, ignore_errors=True)
            home.mkdir()
            output("git", "archive", "--output", home / "sources.tar", commit)
            output("tar", "-xf", "sources.tar", cwd=home)
            (home / "sources.tar").unlink()
            subprocess.run(BUILD, cwd=home, check=True)
            (home / "built").touch()
    return home


def version_of(checkout: Path) -> str:
    pom = (checkout / "pom.xml").read_text()
    return str(re.findall("^  <version>(.*)</version>$", pom, re.M)[0])


def by_artifact(jars: list[Path]) -> dict[str, Path]:
    """Keeps a classifier, such as linux-x86_64, in the key.

    Jackson 2 and 3 share their names but no package, so both stay.
    """
    return {re.sub(r"-\d+\.[\w.]+(-SNAPSHOT)?", "",
                   jar.stem.replace("jackson-core-2", "jackson2-2")): jar
            for jar in jars}


def copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if target.is_dir():
        shutil.rmtree(target)
    if source.is_dir():
        shutil.copytree(source, target, symlinks=True)
    else:
        shutil.copy2(source, target)


def string_constant(text: str) -> bytes:
    """Returns the entry of an ASCII string in a class's constant pool."""
    return b"\x01" + len(text).to_bytes(2, "big") + text.encode("ascii")


@dataclass(frozen=True)
class Stage:
    """Looks like the judge's checkout, but has none of its product."""

    home: Path
    judge: Path
    judged: Path

    def create(self) -> None:
        version = version_of(self.judged)
        if self.home.exists():
            output("rm", "-rf", "--one-file-system", self.home)
        # Tests find the top directory by .git, and build releases from it.
        output("git", "clone", "-q", "--shared", "--no-checkout", ROOT,
               self.home)
        output("tar", "--strip-components=1", "-C", self.home, "-xf",
               self.judged / f"dist/target/paddock-{version}.tar.gz")
        for name in OF_THE_JUDGE:
            copy(self.judge / name, self.home / name)
        for pattern in OF_THE_JUDGED:
            for path in self.judged.glob(pattern.format(version)):
                copy(path, self.home / path.relative_to(self.judged))
        for module in ("server", "shell"):
            self.place_jars(module)
        # What no build creates there is a program that .ci/install provides.
        for path in (ROOT / PROGRAMS).glob("*"):
            if not (self.judge / PROGRAMS / path.name).exists():
                (self.home / PROGRAMS / path.name).symlink_to(path)
        self.compile_embedding()
        self.follow_moved_pages()

    def place_jars(self, module: str) -> None:
        """Puts them where Maven would, too, and marks them as current."""
        target = self.home / module / "target"
        copy(self.home / "lib" / module, target)
        jar, *libraries = self.jars(module)
        (self.home / "lib" / module / ".built").touch()
        if module == "shell":
            shutil.unpack_archive(jar, target / "classes", "zip")
            (target / "runtime-class-path").write_text(join(libraries))

    def jars(self, module: str) -> list[Path]:
        return jars_in(self.home / "lib" / module)

    def compile_embedding(self) -> None:
        source = KIT.replace(".", "/") + "/ProcessEmbedding.java"
        classes = self.home / "embedding"
        output(tool("javac"), "-proc:none", "-d", classes,
               "-cp", self.judge / "test-cluster/kit/target/classes",
               ROOT / "test-cluster/kit/src/main/java" / source)
        service = classes / "META-INF/services" / f"{KIT}.Embedding"
        service.parent.mkdir(parents=True)
        service.write_text(f"{KIT}.ProcessEmbedding\n")

    def follow_moved_pages(self) -> None:
        """Lets those tests expect today's link, so that they run whole."""
        classes = self.judge / "test-cluster/tests/target/test-classes"
        for name, pages in MOVED_PAGES.items():
            old, new = map(string_constant, pages)
            code = (classes / name).read_bytes()
            if code.count(old) != 1:
                raise ValueError(f"{name} does not name {pages[0]}")
            target = self.home / "embedding" / name
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(code.replace(old, new))

    def class_path(self, module: str) -> list[Path]:
        """Returns the judge's, with the judged jars instead of its product."""
        target = self.judge / module / "target"
        listed = (target / "class-path").read_text().strip().split(os.pathsep)
        jars = by_artifact([
            jar for jar in map(Path, listed) if TEST_CODE.fullmatch(jar.name)
            or not jar.is_relative_to(self.judge)])
        jars |= by_artifact([*self.jars("shell"), *self.jars("server")])
        # The server has its own binding.
        jars.pop("slf4j-nop", None)
        return [self.home / "embedding", target / "test-classes",
                *jars.values()]


def jars_in(directory: Path) -> list[Path]:
    return [*directory.glob("*.jar"), *sorted(directory.glob("lib/*.jar"))]


def join(class_path: list[Path]) -> str:
    return os.pathsep.join(map(str, class_path))
