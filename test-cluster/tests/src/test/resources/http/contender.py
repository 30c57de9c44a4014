"""Takes a lock again and again with the manual's recipe, and loses replies.

Usage: python3 contender.py RECIPE JOURNAL SEED
"""

import collections
import http.client
import random
import runpy
import socket
import sys
import time

chance = random.Random(int(sys.argv[3]))
abandoned: collections.deque[socket.socket] = collections.deque(maxlen=4)


def note(line: str) -> None:
    with open(sys.argv[2], "a", encoding="ascii") as journal:
        journal.write(line + "\n")


class LossyConnection(http.client.HTTPConnection):
    """Loses a reply after it has arrived, or while the call still runs."""

    def getresponse(self) -> http.client.HTTPResponse:
        draw = chance.random()
        if draw >= 0.2:
            return super().getresponse()
        if draw < 0.1:
            super().getresponse()
        else:
            abandoned.append(self.sock.dup())
        note("lost python")
        raise ConnectionResetError("the reply is lost")


def work(fence: int) -> None:
    note(f"enter python {fence}")
    time.sleep(0.02)
    note(f"leave python {fence}")


setattr(http.client, "HTTPConnection", LossyConnection)
run_locked = runpy.run_path(sys.argv[1])["run_locked"]
while True:
    run_locked("/contested", [work])
