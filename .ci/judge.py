#!/usr/bin/python3 -B
"""Runs the manual and the examples of the previous release against a build.

The tests are those in .ci/judging-tests.txt, compiled from that release.
Fails unless exactly the tests in .ci/corrected-results.tsv fail.
"""

import argparse
import os
import re
import resource
import signal
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from xml.etree import ElementTree

from judge_stage import ROOT, Stage, built, join, output, tool, version_of
from report import Test, read_test

PREVIOUS = "53952c10"
JUDGING = ROOT / ".ci/judging-tests.txt"
CORRECTED = ROOT / ".ci/corrected-results.tsv"
CHANGELOG = ROOT / "CHANGELOG.md"
JAVA = [tool("java"), "-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
# The one in which the previous release has passed its tests.
ENVIRONMENT = {
    "LANG": "C.UTF-8", "TZ": "UTC", "PADDOCK_TRAINING_DELAY": "never"}
# The process groups of the classes that run.
RUNNING: set[int] = set()
# For each top package: its directory, and the module with its class path.
PLACES = {
    "shell": ("shell", "test-cluster/shell"),
    "cluster": ("test-cluster/tests", "test-cluster/tests")}


@dataclass(frozen=True)
class Job:
    """A test class, with the methods to run. Without any, all run."""

    name: str
    methods: tuple[str, ...]

    def place(self) -> tuple[str, str]:
        return PLACES[self.name.partition(".")[0]]

    def is_timed(self, judge: Path) -> bool:
        source = self.name.replace(".", "/") + ".java"
        tests = judge / self.place()[0] / "src/test/java/io/paddock"
        return '@Tag("timed")' in (tests / source).read_text()


def rows_of(text: str) -> list[str]:
    return [line for line in text.splitlines()
            if line and not line.startswith("#")]


def read_jobs(text: str, pattern: str) -> list[Job]:
    methods: dict[str, list[str]] = {}
    for row in rows_of(text):
        name, *method = row.split("#")
        methods.setdefault(name, []).extend(method)
    return [Job(name, tuple(chosen)) for name, chosen in methods.items()
            if re.search(pattern, name)]


def require_judged_product(stage: Stage) -> None:
    """Asks the scripts and each class path which version they run."""
    version = version_of(stage.judged)
    commands: list[list[str | Path]] = [
        [stage.home / "bin" / script, "--version"]
        for script in ("start-server.sh", "shell.sh")]
    for module in ("test-cluster/shell", "test-cluster/tests"):
        java = [*JAVA, "-cp", join(stage.class_path(module))]
        commands.append([*java, "io.paddock.shell.Shell", "--version"])
        commands.append([*java, "io.paddock.server.Main", "--version"])
    for command in commands:
        answer = output(*command)
        if version not in answer.split():
            sys.exit(f"Expected {version}, but {command[-2]} says: {answer}")
    print(f"The tests of {version_of(stage.judge)} judge the scripts, shell"
          f" and server, which report {version}.", flush=True)


def fetch_launcher(stage: Stage) -> Path:
    """Returns JUnit's console launcher in the judge's version."""
    version = next(
        jar.parent.name for jar in stage.class_path("test-cluster/shell")
        if jar.name.startswith("junit-platform-commons-"))
    name = "junit-platform-console-standalone"
    launcher = stage.judge / f"{name}-{version}.jar"
    if not launcher.exists():
        subprocess.run(
            ["mvn", "-B", "-q", "-N", "dependency:copy",
             f"-Dartifact=org.junit.platform:{name}:{version}",
             f"-DoutputDirectory={stage.judge}"], cwd=ROOT, check=True)
    return launcher


def run(job: Job, stage: Stage, launcher: Path) -> list[Test]:
    began = time.monotonic()
    reports = stage.home / "reports" / job.name
    reports.mkdir(parents=True)
    directory, module = job.place()
    command = [
        *JAVA, f"-Dcluster.archives={stage.home}/archives",
        "-Djunit.jupiter.execution.timeout.default=90m",
        "-cp", join([*stage.class_path(module), launcher]),
        "org.junit.platform.console.ConsoleLauncher", "execute",
        "--disable-ansi-colors", "--include-engine=junit-jupiter",
        f"--reports-dir={reports}", f"--select-class=io.paddock.{job.name}",
        *(f"--include-methodname=.*#{method}" for method in job.methods)]
    with open(reports / "output.log", "w") as log, subprocess.Popen(
            command, cwd=stage.home / directory, start_new_session=True,
            env=os.environ | ENVIRONMENT, stdin=subprocess.DEVNULL,
            stdout=log, stderr=log) as process:
        RUNNING.add(process.pid)
        process.wait()
        end(process.pid)
    tests = read_report(job.name, reports / "TEST-junit-jupiter.xml")
    tests += absent(job, tests)
    print(f"{job.name}: {count(tests)} in {time.monotonic() - began:.0f} s",
          flush=True)
    return tests


def absent(job: Job, tests: list[Test]) -> list[Test]:
    """Returns a failure for each listed class or method that has not run."""
    listed = [f"{job.name}.{method}" for method in job.methods] or [job.name]
    return [Test(name, "failed", "it has not run") for name in listed
            if not any(test.name.startswith(name) for test in tests)]


def end(group: int) -> None:
    """Kills the JVM of a class, and all servers that it has left."""
    with suppress(ProcessLookupError):
        os.killpg(group, signal.SIGKILL)
    RUNNING.discard(group)


def run_all(jobs: list[Job], stage: Stage, parallel: int) -> list[Test]:
    """Timed classes run alone."""
    launcher = fetch_launcher(stage)
    tests = []
    for is_timed, threads in ((False, parallel), (True, 1)):
        pool = ThreadPoolExecutor(threads)
        try:
            for found in pool.map(
                    lambda job: run(job, stage, launcher),
                    [job for job in jobs
                     if job.is_timed(stage.judge) == is_timed]):
                tests += found
        finally:
            pool.shutdown(wait=False, cancel_futures=True)
            for group in list(RUNNING):
                end(group)
    return tests


def read_report(name: str, file: Path) -> list[Test]:
    """A test is called CLASS.METHOD, with [N] for one of its cases."""
    if not file.exists():
        return [Test(name, "failed", "its JVM wrote no report")]
    return [
        replace(test, name=re.sub(r"^io\.paddock\.|\(.*\)", "", test.name))
        for test in map(read_test, ElementTree.parse(file).iter("testcase"))]


def count(tests: list[Test]) -> str:
    outcomes = Counter(test.outcome for test in tests)
    return ", ".join(f"{number} {outcome}"
                     for outcome, number in sorted(outcomes.items()))


def read_corrected(text: str, changelog: str) -> set[str]:
    """Returns the tests that must fail."""
    rows = [row.partition("\t") for row in rows_of(text)]
    for test, _, words in rows:
        if not words or words not in changelog:
            sys.exit(f"The changelog does not name the break of {test}.")
    return {test for test, _, _ in rows}


def problems(tests: list[Test], corrected: set[str]) -> list[str]:
    failed = {test.name for test in tests if test.outcome == "failed"}
    found = [f"FAILED {test.name}: {test.reason}" for test in tests
             if test.name in failed - corrected]
    found += [f"LISTED, BUT DID NOT FAIL {name}"
              for name in sorted(corrected - failed)]
    if not any(test.outcome == "passed" for test in tests):
        found.append("NO TEST PASSED")
    return found


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="bin/check --judge", description=__doc__)
    add = parser.add_argument
    add("--build", metavar="COMMIT|DIRECTORY",
        help="a commit, or a checkout with built packages (this checkout,"
        " after a build)")
    add("--only", default="", metavar="REGEX",
        help="only the classes whose names contain this")
    add("--jobs", type=int, default=2, metavar="N",
        help="classes that run at the same time (%(default)s)")
    return parser.parse_args()


def find_judged(name: str | None) -> Path:
    if name is None:
        subprocess.run(["mvn", "-B", "-q", "-DskipTests", "package",
                        "-Dapplications.skip=true"], cwd=ROOT, check=True)
        return ROOT
    return Path(name).resolve() if Path(name).is_dir() else built(name)


def main() -> int:
    arguments = parse_arguments()
    began = time.monotonic()
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    for variable in [name for name in os.environ if name.startswith("LC_")]:
        del os.environ[variable]
    jobs = read_jobs(JUDGING.read_text(), arguments.only)
    corrected = read_corrected(CORRECTED.read_text(), CHANGELOG.read_text())
    if arguments.only:
        corrected = {test for test in corrected if any(
            test.startswith((job.name + ".", job.name + "$")) for job in jobs)}
    stage = Stage(ROOT / "target/judge", built(PREVIOUS),
                  find_judged(arguments.build))
    stage.create()
    require_judged_product(stage)
    tests = run_all(jobs, stage, arguments.jobs)
    found = problems(tests, corrected)
    skipped = [f"SKIPPED {test.name}: {test.reason}" for test in tests
               if test.outcome == "skipped"]
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(*skipped, *found, sep="\n")
    print(f"{len(jobs)} classes: {count(tests) or 'no tests'};"
          f" {len(corrected)} must fail. {time.monotonic() - began:.0f} s,"
          f" {usage.ru_utime + usage.ru_stime:.0f} s of CPU time."
          f" The reports are in {stage.home}/reports.")
    return int(bool(found or (skipped and os.environ.get("CI") == "true")))


if __name__ == "__main__":
    sys.exit(main())
