"""Reads and writes what each test class has cost, and what it may cost."""

import math
from dataclasses import astuple, dataclass
from pathlib import Path

BUDGET = Path(".ci/budget.tsv")
MEASURED = Path("target/class-costs.tsv")
HEADER = "module\tclass\tseconds\tCPU seconds\tservers\tJVMs\n"
# The key of the row for the whole run. Its seconds are those of idle CPUs.
RUN = ("all", "all")
# Some tests poll with the shell, and the first one creates its class archive.
SPARE_JVMS = 6
SPARE_SHARE = 0.25

Key = tuple[str, str]


@dataclass(frozen=True)
class Cost:
    """Servers are those that the test kit starts. JVMs include them."""

    seconds: float = 0
    cpu_seconds: float = 0
    servers: int = 0
    jvms: int = 0


UNLISTED = Cost(jvms=SPARE_JVMS)


def read(file: Path) -> dict[Key, Cost]:
    costs = {}
    for line in file.read_text().splitlines()[1:] if file.exists() else []:
        module, name, seconds, cpu, servers, jvms = line.split("\t")
        costs[module, name] = Cost(
            float(seconds), float(cpu), int(servers), int(jvms))
    return costs


def write(file: Path, costs: dict[Key, Cost]) -> None:
    file.parent.mkdir(exist_ok=True)
    file.write_text(HEADER + "".join(
        "\t".join([*key, *(f"{value:.0f}" for value in astuple(cost))]) + "\n"
        for key, cost in sorted(costs.items())))


def excesses(costs: dict[Key, Cost], budget: dict[Key, Cost]) -> list[str]:
    found = []
    for key, cost in sorted(costs.items()):
        limit = budget.get(key, UNLISTED)
        name = "the run" if key == RUN else f"{key[1]} in {key[0]}"
        for what, count, allowed in (("servers", cost.servers, limit.servers),
                                     ("JVMs", cost.jvms, limit.jvms)):
            if count > allowed:
                found.append(f"{name} started {count} {what};"
                             f" its budget is {allowed}")
    return found


def renewed(costs: dict[Key, Cost],
            budget: dict[Key, Cost]) -> dict[Key, Cost]:
    """Fits each class's row to its cost. Only a person changes the run's."""
    rows = {
        key: Cost(cost.seconds, cost.cpu_seconds, cost.servers,
                  cost.jvms + SPARE_JVMS + math.ceil(cost.jvms * SPARE_SHARE))
        for key, cost in costs.items()
        if cost.seconds >= 10 or cost.servers > 0 or cost.jvms > 0}
    return rows | {RUN: budget.get(RUN, UNLISTED)}
