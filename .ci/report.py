#!/usr/bin/python3
"""Sums up the test reports of all modules, and decides the outcome.

Maven continues after a failed test, so that one run shows all failures.
A skipped test counts as a failure if the variable CI is "true". So does, in
any case, a class or a run that starts more than .ci/budget.tsv allows.
"""

import argparse
import os
import sys
from collections import Counter
from dataclasses import dataclass, replace
from pathlib import Path
from xml.etree import ElementTree

import budget

CLASSES_SHOWN = 20
REASON_MAX = 1000
KIT_COSTS = Path("test-cluster/target/costs.tsv")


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


def read_costs() -> dict[budget.Key, budget.Cost]:
    """Joins the queue's data and the servers that CostListener has seen."""
    starts: Counter[str] = Counter()
    lines = KIT_COSTS.read_text().splitlines() if KIT_COSTS.exists() else []
    for line in lines:
        *_, count, name = line.split("\t")
        starts[name] += int(count)
    costs = {
        key: replace(cost, servers=starts[key[1]])
        if key[0].startswith("test-cluster") else cost
        for key, cost in budget.read(budget.MEASURED).items()}
    if costs:
        costs[budget.RUN] = replace(
            costs[budget.RUN],
            servers=sum(cost.servers for cost in costs.values()))
    return costs


def print_costs(costs: dict[budget.Key, budget.Cost]) -> None:
    classes = sorted((key for key in costs if key != budget.RUN),
                     key=lambda key: -costs[key].cpu_seconds)
    print("CPU seconds  seconds  servers  JVMs  class")
    for module, name in classes[:CLASSES_SHOWN]:
        cost = costs[module, name]
        print(f"{cost.cpu_seconds:11.0f}  {cost.seconds:7.0f}"
              f"  {cost.servers:7}  {cost.jvms:4}  {name} in {module}")
    run = costs.get(budget.RUN, budget.Cost())
    print(f"{len(classes)} classes took {run.cpu_seconds:.0f} CPU seconds, and"
          f" started {run.servers} servers and {run.jvms} JVMs."
          f" The CPUs were idle for {run.seconds:.0f} s in total.")


def budget_faults(costs: dict[budget.Key, budget.Cost]) -> list[str]:
    if len(costs) < 2:
        return ["no class has passed through the queue"]
    if os.environ.get("CI") == "true" and costs[budget.RUN].jvms == 0:
        return ["no JVM was counted: that needs root, and JAVA_HOME"]
    return budget.excesses(costs, budget.read(budget.BUDGET))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--record", action="store_true",
        help=f"fit the classes in {budget.BUDGET} to the last run")
    parser.add_argument(
        "--no-budget", action="store_true", help="allow any number of starts")
    arguments = parser.parse_args()
    os.chdir(Path(__file__).resolve().parents[1])
    costs = read_costs()
    if arguments.record:
        budget.write(budget.BUDGET,
                     budget.renewed(costs, budget.read(budget.BUDGET)))
    print_costs(costs)
    faults = [] if arguments.no_budget else budget_faults(costs)
    for fault in faults:
        print(f"OVER BUDGET: {fault}")
    if faults:
        print('See "Keep a test cheap" in CONTRIBUTING.md.')

    counts = {"passed": 0, "failed": 0, "skipped": 0}
    for test in read_reports():
        counts[test.outcome] += 1
        if test.outcome != "passed":
            print(f"{test.outcome.upper()} {test.name}: {test.reason}")
    skips_fail = counts["skipped"] > 0 and os.environ.get("CI") == "true"
    if skips_fail:
        print("In CI, a skipped test fails the check.")
    print(", ".join(f"{count} {name}" for name, count in counts.items()))
    return int(skips_fail or bool(faults)
               or counts["failed"] > 0 or counts["passed"] == 0)


if __name__ == "__main__":
    sys.exit(main())
