#!/usr/bin/python3
"""Sums up the test reports of all modules, and decides the outcome.

Maven continues after a failed test, so that one run shows all failures.
A skipped test counts as a failure if the variable CI is "true".
"""

import argparse
import os
import sys
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

CLASSES_SHOWN = 20
REASON_MAX = 1000
# The order of shorter classes does not matter.
SECONDS_RECORDED_MIN = 10
DURATIONS = Path(".ci/durations.tsv")
COSTS = Path("test-cluster/target/costs.tsv")


@dataclass(frozen=True)
class Test:
    name: str
    outcome: str
    reason: str


@dataclass(frozen=True)
class Suite:
    module: str
    name: str
    seconds: float
    tests: list[Test]


def read_test(case: ElementTree.Element) -> Test:
    name = f"{case.get('classname')}.{case.get('name')}"
    for tag in ("failure", "error", "skipped"):
        found = case.find(tag)
        if found is not None:
            text = (found.get("message") or found.text or "").strip()
            outcome = "skipped" if tag == "skipped" else "failed"
            return Test(name, outcome, " ".join(text.split())[:REASON_MAX])
    return Test(name, "passed", "")


def read_tests(suite: ElementTree.Element, name: str) -> list[Test]:
    """Surefire lists no test if an assumption has skipped a whole class."""
    tests = [read_test(case) for case in suite.iter("testcase")]
    return tests or [Test(name, "skipped", "none of its tests ran")]


def read_suites() -> list[Suite]:
    suites = []
    for modules in ("*", "*/*"):
        for file in Path().glob(modules + "/target/surefire-reports/*.xml"):
            root = ElementTree.parse(file).getroot()
            name = root.get("name", "").partition("(")[0]
            suites.append(Suite(
                file.parents[2].as_posix(),
                name,
                float(root.get("time", "0").replace(",", "")),
                read_tests(root, name)))
    return sorted(suites, key=lambda suite: -suite.seconds)


def read_costs() -> dict[str, tuple[float, int]]:
    """Returns the CPU time and server starts that CostListener has seen."""
    costs: dict[str, tuple[float, int]] = {}
    lines = COSTS.read_text().splitlines() if COSTS.exists() else []
    for line in lines:
        _, own, children, starts, name = line.split("\t")
        cpu, count = costs.get(name, (0.0, 0))
        costs[name] = (cpu + float(own) + float(children), count + int(starts))
    return costs


def print_longest(suites: list[Suite]) -> None:
    costs = read_costs()
    print("seconds  CPU seconds  server starts  class")
    for suite in suites[:CLASSES_SHOWN]:
        cpu, starts = "", ""
        if suite.name in costs and suite.module.startswith("test-cluster"):
            cpu = f"{costs[suite.name][0]:.0f}"
            starts = str(costs[suite.name][1])
        print(f"{suite.seconds:7.0f}  {cpu:>11}  {starts:>13}  {suite.name}")


def record_durations(suites: list[Suite]) -> None:
    rows = sorted(
        f"{suite.module}\t{suite.name}\t{suite.seconds:.0f}\n"
        for suite in suites if suite.seconds >= SECONDS_RECORDED_MIN)
    DURATIONS.write_text("".join(rows))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--record", action="store_true",
        help=f"write the durations to {DURATIONS}")
    arguments = parser.parse_args()
    os.chdir(Path(__file__).resolve().parents[1])
    suites = read_suites()
    if arguments.record:
        record_durations(suites)
    print_longest(suites)

    counts = {"passed": 0, "failed": 0, "skipped": 0}
    for test in (test for suite in suites for test in suite.tests):
        counts[test.outcome] += 1
        if test.outcome != "passed":
            print(f"{test.outcome.upper()} {test.name}: {test.reason}")
    skips_fail = counts["skipped"] > 0 and os.environ.get("CI") == "true"
    if skips_fail:
        print("In CI, a skipped test fails the check.")
    print(", ".join(f"{count} {name}" for name, count in counts.items()))
    return int(skips_fail or counts["failed"] > 0 or counts["passed"] == 0)


if __name__ == "__main__":
    sys.exit(main())
