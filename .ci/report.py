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

import durations

CLASSES_SHOWN = 20
REASON_MAX = 1000


@dataclass(frozen=True)
class Test:
    name: str
    outcome: str
    reason: str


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


def read_reports() -> list[Test]:
    tests = []
    for modules in ("*", "*/*"):
        for file in Path().glob(modules + "/target/surefire-reports/*.xml"):
            root = ElementTree.parse(file).getroot()
            tests += read_tests(root, root.get("name", "").partition("(")[0])
    return tests


def print_costs(costs: dict[durations.Key, durations.Cost]) -> None:
    classes = sorted((key for key in costs if key != durations.RUN),
                     key=lambda key: -costs[key].cpu_seconds)
    print("CPU seconds  seconds  class")
    for module, name in classes[:CLASSES_SHOWN]:
        cost = costs[module, name]
        print(f"{cost.cpu_seconds:11.0f}  {cost.seconds:7.0f}"
              f"  {name} in {module}")
    run = costs.get(durations.RUN, durations.Cost())
    print(f"{len(classes)} classes took {run.cpu_seconds:.0f} CPU seconds."
          f" The CPUs were idle for {run.seconds:.0f} s in total.")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--record", action="store_true",
        help=f"write the durations of the last run to {durations.RECORDED}")
    arguments = parser.parse_args()
    os.chdir(Path(__file__).resolve().parents[1])
    costs = durations.read(durations.MEASURED)
    if arguments.record:
        durations.record(costs)
    print_costs(costs)

    counts = {"passed": 0, "failed": 0, "skipped": 0}
    for test in read_reports():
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
