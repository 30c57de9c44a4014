"""Reads and writes what each test class has cost, and what it may cost."""

import math
from dataclasses import astuple, dataclass, replace
from pathlib import Path

BUDGET = Path(".ci/budget.tsv")
MEASURED = Path("target/class-costs.tsv")
HEADER = "module\tclass\tseconds\tCPU seconds\tservers\tJVMs\n"
# The key of the row for the whole run. Its seconds are those of idle CPUs.
RUN = ("all", "all")
# Some tests poll with the shell.
SPARE_JVMS = 6
SPARE_SHARE = 0.25
# The further servers that a class may start, because timing decides.
SPARE_SERVERS = {
    # It restarts a second ZooKeeper unless the careless machine leads.
    "CarelessOperatorTest": 1,
    # These restart servers that halt, as a supervisor does.
    "CorruptFilesTest": 9,
    "FatalEntryTest": 15,
    # Faults overlap, so a kill may find its server down or running.
    "SoakRoundsTest": 9,
}
# Each turn at a lock starts a watchdog, and a slower round has more turns.
MORE_SPARE_JVMS = {"ColdTlsEnsembleTest": 20, "SoakRoundsTest": 60}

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


def with_spares(key: Key, cost: Cost) -> Cost:
    name = key[1].rpartition(".")[2]
    servers = SPARE_SERVERS.get(name, 0)
    jvms = servers + SPARE_JVMS + math.ceil(cost.jvms * SPARE_SHARE)
    jvms += MORE_SPARE_JVMS.get(name, 0)
    return replace(cost, servers=cost.servers + servers, jvms=cost.jvms + jvms)


def renewed(costs: dict[Key, Cost],
            budget: dict[Key, Cost]) -> dict[Key, Cost]:
    """Fits each class's row to its cost. Only a person changes the run's."""
    rows = {key: with_spares(key, cost) for key, cost in costs.items()
            if cost.seconds >= 10 or cost.servers > 0 or cost.jvms > 0}
    return rows | {RUN: budget.get(RUN, UNLISTED)}
