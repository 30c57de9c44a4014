#!/usr/bin/python3
"""Checks Java with javac's warnings, Error Prone, NullAway and the formatter.

Needs the classes and the files target/class-path that bin/check builds.

Skips a file that has passed before, unless it, a file that it uses or the
configuration of the build has changed since. An empty cache checks all.
"""

import argparse
import hashlib
import os
import re
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SOURCE = re.compile(r"(.*)/src/(main|test)/java/(.*)\.java")
TYPE_NAME = re.compile(rb"[A-Z][A-Za-z0-9]*")
SUPERTYPES = re.compile(rb"\b(?:extends|implements)\b[^{;]*")
PACKAGE_INFO = "package-info.java"
JAVAC_OPTIONS = [
    "-encoding", "UTF-8", "-implicit:none", "-Werror",
    # Libraries lack the classes of some annotations, and of optional jars.
    "-Xlint:all,-processing,-classfile,-path",
    # Direct reads need ExtendedOpenOption, whose warning no annotation ends.
    "-XDignore.symbol.file",
    # A link in a comment must lead somewhere.
    "-Xdoclint:reference",
    "-XDcompilePolicy=simple", "--should-stop=ifError=FLOW",
    "-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode"
    " -Xep:DefaultLocale -XepOpt:NullAway:OnlyNullMarked=true",
]
# Error Prone uses the compiler's internals.
JVM_OPTIONS = [
    f"-J--add-opens=jdk.compiler/com.sun.tools.javac.{package}=ALL-UNNAMED"
    for package in "api code comp file main model parser processing tree util"
    .split()
] + ["-J-XX:+UseSerialGC", "-J-Xms2g", "-J-XX:TieredStopAtLevel=1",
     "-J-XX:ReservedCodeCacheSize=240m"]
# The newest files come first, so that a mistake shows early in a long run.
FIRST_BATCH = 100
BATCH = 800
FINGERPRINTS_KEPT = 30_000


def output(*command: str) -> list[str]:
    return subprocess.check_output(command, text=True).splitlines()


def files(*patterns: str) -> list[Path]:
    names = output("git", "-c", "core.quotePath=false", "ls-files", "--cached",
                   "--others", "--exclude-standard", "--", *patterns)
    return sorted({Path(name) for name in names if Path(name).is_file()})


def place(source: Path) -> tuple[Path, Path]:
    """Returns the module of a source, and its class file without a suffix."""
    match = SOURCE.fullmatch(source.as_posix())
    if match is None:
        raise ValueError(f"{source} is not in a module's source directory")
    classes = "classes" if match[2] == "main" else "test-classes"
    return Path(match[1]), Path(match[1], "target", classes, match[3])


def named_types(source: Path) -> set[bytes]:
    """Class files also name the types that the source uses without a name."""
    compiled = place(source)[1]
    parts = [source, *compiled.parent.glob(compiled.name + "[.$]*")]
    return {name for part in parts
            for name in TYPE_NAME.findall(part.read_bytes())}


def fingerprints(sources: list[Path], configuration: bytes) -> dict[Path, str]:
    """Hashes each file with all that can change the linters' verdict on it."""
    digests: dict[bytes, list[bytes]] = defaultdict(list)
    supertypes: dict[bytes, set[bytes]] = defaultdict(set)
    packages: dict[Path, bytes] = defaultdict(bytes)
    for source in sources:
        text = source.read_bytes()
        if source.name == PACKAGE_INFO:
            packages[source] = text
        name = source.stem.encode()
        digests[name].append(hashlib.sha256(text).digest())
        for clause in SUPERTYPES.findall(text):
            supertypes[name].update(TYPE_NAME.findall(clause))
    # A package's mark for NullAway concerns its users too.
    marked = sorted(bytes(file) for file, text in packages.items()
                    if b"@NullMarked" in text)
    result = {}
    for source in sources:
        used = named_types(source) & digests.keys()
        while more := {parent for name in used for parent in supertypes[name]
                       if parent in digests} - used:
            used |= more
        parts = [configuration, *marked, bytes(source), source.read_bytes()]
        parts += [digest for name in sorted(used) for digest in digests[name]]
        result[source] = hashlib.sha256(b"\0".join(parts)).hexdigest()
    return result


def newest_first(sources: list[Path]) -> list[Path]:
    names = output("git", "ls-files", "--others", "--exclude-standard")
    names += output("git", "diff", "--name-only", "HEAD")
    names += output("git", "log", "-200", "--name-only", "--format=")
    ranks = {Path(name): rank
             for rank, name in enumerate(dict.fromkeys(names))}
    return sorted(sources, key=lambda file: ranks.get(file, len(ranks)))


def batches(sources: list[Path]) -> list[list[Path]]:
    """One run of javac accepts only one file for each class or package."""
    result: list[dict[str, Path]] = [{}]
    for source in sources:
        name = source.as_posix().partition("/java/io/")[2] or source.name
        size = FIRST_BATCH if len(result) == 1 else BATCH
        if name in result[-1] or len(result[-1]) == size:
            result.append({})
        result[-1][name] = source
    return [list(batch.values()) for batch in result if batch]


def maven(*arguments: str) -> list[str]:
    return ["mvn", "-B", "-q", "-Dstyle.color=never", *arguments]


def run(command: list[str]) -> bool:
    """Prints the output in one piece, because two commands run at a time."""
    done = subprocess.run(command, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT)
    if done.returncode != 0:
        print(done.stdout, flush=True)
    return done.returncode == 0


def check_code(sources: list[Path], plugins: str) -> bool:
    modules = sorted({place(source)[0] for source in sources})
    entries = [str(module / "target" / classes) for module in modules
               for classes in ("classes", "test-classes")]
    for module in modules:
        jars = (module / "target/class-path").read_text().split(os.pathsep)
        entries += [jar for jar in jars if jar.endswith(".jar")]
    home = os.environ.get("JAVA_HOME")
    with tempfile.TemporaryDirectory() as discarded:
        return run([
            f"{home}/bin/javac" if home else "javac", *JVM_OPTIONS,
            *JAVAC_OPTIONS, "-processorpath", plugins, "-d", discarded,
            "-cp", os.pathsep.join(dict.fromkeys(entries)),
            *map(str, sources)])


def check_format(sources: list[Path]) -> bool:
    modules = sorted({str(place(source)[0]) for source in sources})
    names = "|".join(sorted({source.stem for source in sources}))
    return run(maven("-pl", ",".join(modules), "--fail-at-end",
                     f"-DspotlessFiles=.*/({names})[.]java", "spotless:check"))


def plugin_path() -> str:
    with tempfile.NamedTemporaryFile("r") as file:
        subprocess.check_call(maven(
            "-N", "-Plinters", "dependency:build-classpath",
            f"-Dmdep.outputFile={file.name}"))
        return Path(file.name).read_text()


def check(sources: list[Path]) -> list[Path]:
    """Returns the files that have passed. Starts no batch after a failure."""
    plugins = plugin_path()
    passed: list[Path] = []
    with ThreadPoolExecutor(2) as pool:
        runs = [(batch, [pool.submit(check_code, batch, plugins),
                         pool.submit(check_format, batch)])
                for batch in batches(newest_first(sources))]
        for batch, verdicts in runs:
            if not all([verdict.result() for verdict in verdicts]):
                pool.shutdown(cancel_futures=True)
                break
            passed += batch
    return passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help="skip no file")
    arguments = parser.parse_args()
    os.chdir(Path(__file__).resolve().parents[1])
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache",
                 "paddock", "linted-java")
    known = cache.read_text().split() if cache.exists() else []
    settings = [Path(".ci/lint_java.py"), *files("*pom.xml")]
    current = fingerprints(
        [file for file in files("*.java") if SOURCE.match(file.as_posix())],
        hashlib.sha256(b"".join(map(Path.read_bytes, settings))).digest())
    skipped = set() if arguments.all else set(known)
    due = [file for file in current if current[file] not in skipped]
    print(f"Checking {len(due)} of {len(current)} Java files.", flush=True)
    failed = set(due) - set(check(due) if due else [])
    good = [current[file] for file in current if file not in failed]
    cache.parent.mkdir(parents=True, exist_ok=True)
    cache.write_text(
        "\n".join(list(dict.fromkeys(good + known))[:FINGERPRINTS_KEPT]))
    if failed:
        print("Java's linters failed. ./mvnw spotless:apply fixes the format.")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
