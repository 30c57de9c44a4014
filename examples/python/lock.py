"""Runs a job under a lock, and aborts it when the connection is lost.

Usage: python3 lock.py SERVERS SECONDS
Exits with status 1 if the job is aborted.
"""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Event

from kazoo.client import KazooClient
from kazoo.protocol.states import KazooState

from sessions import open_session

PATH = "/locks/python-job"


@contextmanager
def hold(client: KazooClient, path: str) -> Iterator[tuple[int, Event]]:
    """Waits for the lock. Yields a fencing token and an event for its loss."""
    lost = Event()

    def on_state(state: str) -> None:
        if state != KazooState.CONNECTED:
            lost.set()

    client.add_listener(on_state)
    try:
        while True:
            lock = client.Lock(path)
            with lock:
                # Forget the outages during the wait, then confirm that the
                # lock's znode has survived them.
                lost.clear()
                stat = client.retry(client.exists, f"{path}/{lock.node}")
                if stat is not None and not lost.is_set():
                    yield stat.czxid, lost
                    return
    finally:
        client.remove_listener(on_state)


def main(servers: str, seconds: int) -> int:
    with open_session(servers) as client, hold(client, PATH) as (token, lost):
        # Your job goes here: send the token with each write, and check
        # `lost` between steps.
        print(f"working with token {token}", flush=True)
        is_aborted = lost.wait(seconds)
        print("aborted" if is_aborted else "done", flush=True)
        return 1 if is_aborted else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], int(sys.argv[2])))
