"""Reads and writes the time that each test class has taken."""

from dataclasses import astuple, dataclass
from pathlib import Path

RECORDED = Path(".ci/durations.tsv")
MEASURED = Path("target/class-costs.tsv")
HEADER = "module\tclass\tseconds\tCPU seconds\n"
# The key of the row for the whole run. Its seconds are those of idle CPUs.
RUN = ("all", "all")
# The order of shorter classes does not matter.
RECORDED_SECONDS_MIN = 10

Key = tuple[str, str]


@dataclass(frozen=True)
class Cost:
    seconds: float = 0
    cpu_seconds: float = 0


def read(file: Path) -> dict[Key, Cost]:
    costs = {}
    for line in file.read_text().splitlines()[1:] if file.exists() else []:
        module, name, seconds, cpu = line.split("\t")
        costs[module, name] = Cost(float(seconds), float(cpu))
    return costs


def write(file: Path, costs: dict[Key, Cost]) -> None:
    file.parent.mkdir(exist_ok=True)
    file.write_text(HEADER + "".join(
        "\t".join([*key, *(f"{value:.0f}" for value in astuple(cost))]) + "\n"
        for key, cost in sorted(costs.items())))


def record(costs: dict[Key, Cost]) -> None:
    """Stores the durations by which later runs order their classes."""
    write(RECORDED, {key: cost for key, cost in costs.items()
                     if key != RUN and cost.seconds >= RECORDED_SECONDS_MIN})
