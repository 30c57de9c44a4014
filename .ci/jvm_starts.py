"""Notices each JVM that starts, also one that a script starts. Needs root.

Every JVM opens its library libjvm.so, and Linux reports that with fanotify.
"""

import ctypes
import os
import struct
from pathlib import Path

FAN_CLOEXEC = 0x1
FAN_NONBLOCK = 0x2
FAN_MARK_ADD = 0x1
FAN_OPEN = 0x20
AT_FDCWD = -100
# struct fanotify_event_metadata. It ends with the opened file and the process.
EVENT = struct.Struct("=IBBHQii")
# The test kit sets it for work that only the first of many tests does.
PREPARATION = b"CLUSTER_PREPARATION="
# Positions in /proc/PID/stat, after the name of the program.
PARENT = 1
START_TIME = 19


def process_fields(pid: int) -> list[str]:
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def ancestors(pid: int) -> list[int]:
    found = []
    try:
        while (pid := int(process_fields(pid)[PARENT])) > 1:
            found.append(pid)
    except OSError:
        # The process has ended, and its children have no ancestors left.
        pass
    return found


class JvmStarts:
    def __init__(self) -> None:
        """Raises OSError if the kernel does not allow it."""
        libc = ctypes.CDLL(None, use_errno=True)
        self.seen: set[tuple[int, str]] = set()
        self.events: int = libc.fanotify_init(
            FAN_CLOEXEC | FAN_NONBLOCK, os.O_RDONLY | os.O_CLOEXEC)
        homes = [*Path("/usr/lib/jvm").glob("*"),
                 Path(os.environ.get("JAVA_HOME", "/"))]
        libraries = [library for home in homes
                     for library in home.glob("lib/server/libjvm.so")]
        if not libraries:
            raise OSError("no JDK is in JAVA_HOME or /usr/lib/jvm")
        for library in libraries:
            if self.events < 0 or libc.fanotify_mark(
                    self.events, FAN_MARK_ADD, ctypes.c_uint64(FAN_OPEN),
                    AT_FDCWD, bytes(library)) < 0:
                raise OSError(os.strerror(ctypes.get_errno()))

    def fileno(self) -> int:
        return self.events

    def take(self) -> list[list[int]]:
        """Returns the ancestors of each new JVM. Call it when readable."""
        starts = []
        for *_, file, pid in EVENT.iter_unpack(os.read(self.events, 4096)):
            os.close(file)
            try:
                identity = (pid, process_fields(pid)[START_TIME])
                environment = Path(f"/proc/{pid}/environ").read_bytes()
            except OSError:
                # It has ended too soon to be anybody's cost.
                continue
            if identity not in self.seen and PREPARATION not in environment:
                starts.append(ancestors(pid))
            self.seen.add(identity)
        return starts
