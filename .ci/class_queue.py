#!/usr/bin/python3
"""Runs Maven, and starts its test classes from one queue while a CPU is free.

Usage: class_queue.py MAVEN ARGUMENT...

Maven keeps many JVMs, each of which offers its next class: see QueueListener.
The costs of each class, and the idle time, go to target/class-costs.tsv.
"""

import os
import select
import socket
import subprocess
import sys
import tempfile
import time
from collections import Counter, deque
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from xml.etree import ElementTree

import durations

CPUS = sorted(os.sched_getaffinity(0))
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
# Classes that wait now may all work in the next moment.
CLASSES_PER_CPU_MAX = 2
# A further class starts if this share of a CPU was idle since the last start,
# for so long.
IDLE_SHARE_MIN = 0.25
IDLE_SECONDS = 1.0
POLL_SECONDS = 0.25
# A timed thread gets five times the share of another, which must not starve.
TIMED_NICENESS = -7
# utime, stime, cutime and cstime, among the fields after a process's name.
CPU_TIMES = slice(11, 15)


@dataclass
class Turn:
    connection: socket.socket
    pid: int
    key: durations.Key
    is_timed: bool
    expected_seconds: float
    is_alone: bool = False
    dependants: int = 0
    began: float = 0
    cpu_before: float = 0


def choose(waiting: list[Turn], running: list[Turn], cpus: int,
           is_idle: bool, has_priority: bool) -> Turn | None:
    """Timed classes go first, and one at a time. Then the classes that most
    modules wait for, so that the queue does not run empty. Among equals, the
    longest goes first.

    Without a higher priority, a timed class needs the machine for itself.
    A class that always does goes last, when only short ones delay it.
    """
    has_timed = any(turn.is_timed for turn in running)
    turn = max(
        (turn for turn in waiting if not (turn.is_timed and has_timed)),
        key=lambda turn: (not turn.is_alone, turn.is_timed, turn.dependants,
                          turn.expected_seconds),
        default=None)
    if turn and running and any(
            each.is_alone or (each.is_timed and not has_priority)
            for each in (turn, *running)):
        return None
    places = cpus
    if is_idle:
        # A timed class can take nearly all CPU time at any moment.
        places = cpus + 1 if has_timed else cpus * CLASSES_PER_CPU_MAX
    return turn if len(running) < places else None


def count_dependants(root: Path) -> Counter[str]:
    """Maven starts a module only after the tests of all that it depends on.

    Returns how many modules wait for each, directly or through others.
    """
    poms = {str(file.parent.relative_to(root)): ElementTree.parse(file)
            for folders in ("*", "*/*")
            for file in root.glob(f"{folders}/pom.xml")}
    modules = {pom.findtext("{*}artifactId"): module
               for module, pom in poms.items()}

    @cache
    def needed_by(module: str) -> set[str]:
        names = poms[module].iterfind(".//{*}dependency/{*}artifactId")
        direct = {modules[name.text] for name in names if name.text in modules}
        return direct.union(*map(needed_by, direct))

    return Counter(needed for module in poms for needed in needed_by(module))


def idle_seconds() -> float:
    """Returns the time that our CPUs have been idle or waited for a disk."""
    rows = map(str.split, Path("/proc/stat").read_text().splitlines())
    names = {f"cpu{number}" for number in CPUS}
    return sum(int(row[4]) + int(row[5])
               for row in rows if row[0] in names) / TICKS_PER_SECOND


def cpu_seconds(pid: int) -> float:
    """Includes the children that have ended, but no daemons."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[CPU_TIMES])) / TICKS_PER_SECOND


def set_niceness(pid: int, niceness: int) -> None:
    """On Linux each thread has its own, which its children inherit."""
    for thread in os.listdir(f"/proc/{pid}/task"):
        try:
            os.setpriority(os.PRIO_PROCESS, int(thread), niceness)
        except ProcessLookupError:
            # The thread has ended.
            pass


class ClassQueue:
    def __init__(self, listener: socket.socket) -> None:
        self.listener = listener
        self.expected = durations.read(durations.RECORDED)
        self.dependants = count_dependants(Path())
        self.costs: dict[durations.Key, durations.Cost] = {}
        self.waiting: list[Turn] = []
        self.running: list[Turn] = []
        self.idle_samples: deque[tuple[float, float]] = deque()
        self.niceness = os.getpriority(os.PRIO_PROCESS, 0)
        self.has_priority = True
        try:
            # The queue must also run while a timed class takes all CPUs.
            os.setpriority(os.PRIO_PROCESS, 0, TIMED_NICENESS - 1)
        except PermissionError:
            self.has_priority = False
            print("Timed classes run alone: only root can raise a priority.")

    def serve(self, command: list[str]) -> int:
        idle_before = idle_seconds()
        with subprocess.Popen(command, preexec_fn=lambda: os.setpriority(
                os.PRIO_PROCESS, 0, self.niceness)) as maven:
            try:
                while maven.poll() is None:
                    self.step()
            finally:
                maven.terminate()
        self.costs[durations.RUN] = durations.Cost(
            idle_seconds() - idle_before,
            sum(cost.cpu_seconds for cost in self.costs.values()))
        durations.write(durations.MEASURED, self.costs)
        return maven.returncode

    def step(self) -> None:
        sources = [self.listener, *(turn.connection for turn in self.running)]
        ready = select.select(sources, [], [], POLL_SECONDS)[0]
        for turn in list(self.running):
            if turn.connection in ready:
                self.finish(turn)
        if self.listener in ready:
            self.accept()
        while chosen := choose(self.waiting, self.running, len(CPUS),
                               self.is_idle(), self.has_priority):
            self.start(chosen)

    def accept(self) -> None:
        connection = self.listener.accept()[0]
        with connection.makefile(encoding="utf-8") as lines:
            request = lines.readline()
        if not request:
            connection.close()
            return
        pid, directory, name, kind = request.rstrip().split("\t")
        key = (os.path.relpath(directory), name)
        self.waiting.append(Turn(
            connection, int(pid), key, kind == "timed",
            self.expected.get(key, durations.Cost()).seconds,
            kind == "alone", self.dependants[key[0]]))

    def is_idle(self) -> bool:
        now, idle = time.monotonic(), idle_seconds()
        samples = self.idle_samples
        samples.append((now, idle))
        while len(samples) > 1 and now - samples[1][0] >= IDLE_SECONDS:
            samples.popleft()
        span = now - samples[0][0]
        return (span >= IDLE_SECONDS
                and idle - samples[0][1] >= span * IDLE_SHARE_MIN)

    def start(self, turn: Turn) -> None:
        self.waiting.remove(turn)
        self.idle_samples.clear()
        turn.began = time.monotonic()
        try:
            turn.cpu_before = cpu_seconds(turn.pid)
            if turn.is_timed and self.has_priority:
                set_niceness(turn.pid, TIMED_NICENESS)
            turn.connection.sendall(b"!")
            self.running.append(turn)
        except OSError as error:
            print(f"The JVM of {turn.key[1]} has ended: {error}", flush=True)
            turn.connection.close()

    def finish(self, turn: Turn) -> None:
        self.running.remove(turn)
        # A class with tests of two engines has two turns.
        before = self.costs.get(turn.key, durations.Cost())
        try:
            self.costs[turn.key] = durations.Cost(
                before.seconds + time.monotonic() - turn.began,
                before.cpu_seconds + cpu_seconds(turn.pid) - turn.cpu_before)
            if turn.is_timed and self.has_priority:
                set_niceness(turn.pid, self.niceness)
        except OSError as error:
            print(f"The JVM of {turn.key[1]} has ended: {error}", flush=True)
        turn.connection.close()


def main() -> int:
    os.chdir(Path(__file__).resolve().parents[1])
    with tempfile.TemporaryDirectory() as directory:
        with socket.socket(socket.AF_UNIX) as listener:
            address = os.path.join(directory, "queue")
            listener.bind(address)
            listener.listen(socket.SOMAXCONN)
            return ClassQueue(listener).serve(
                [*sys.argv[1:], f"-Dtests.queue={address}"])


if __name__ == "__main__":
    sys.exit(main())
