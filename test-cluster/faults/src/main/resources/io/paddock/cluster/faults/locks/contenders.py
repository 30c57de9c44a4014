"""contenders.py BEAT_NS GAP_NS_MAX: runs kazoo's locks for KazooLocks.

Each line of input, "NAME HOSTS TIMEOUT_MS PATH", starts a client that waits
for a lock and keeps it. The end of the input ends all sessions. The output has
the lines "TIME NOTICE NAME" and "TIME PAUSED BEGIN", with nanoseconds of the
monotonic clock. Any other line is a failure.
"""
import logging
import os
import sys
import threading
import time
from typing import Callable

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

BEAT_NS = int(sys.argv[1])
GAP_NS_MAX = int(sys.argv[2])
STOP_S_MAX = 5

ended = threading.Event()


def report(now_ns: int, text: str) -> None:
    # One write, so that the lines of two threads do not mix.
    os.write(sys.stdout.fileno(), f"{now_ns} {text}\n".encode())


def start_thread(work: Callable[[], None]) -> threading.Thread:
    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    return thread


def measure_pauses() -> None:
    last_ns = time.monotonic_ns()
    is_last = False
    while not is_last:
        is_last = ended.wait(BEAT_NS / 1e9)
        now_ns = time.monotonic_ns()
        if now_ns - last_ns > GAP_NS_MAX:
            report(now_ns, f"PAUSED {last_ns + BEAT_NS}")
        last_ns = now_ns


def contend(name: str, hosts: str, timeout_ms: str, path: str) -> KazooClient:
    client = KazooClient(
        hosts=hosts,
        timeout=int(timeout_ms) / 1000,
        randomize_hosts=False,
        connection_retry=KazooRetry(max_tries=-1, max_delay=0.5))

    def notify(notice: str) -> None:
        report(time.monotonic_ns(), f"{notice} {name}")

    def acquire() -> None:
        connected.wait()
        if not client.Lock(path).acquire():
            raise RuntimeError(f"{name} has stopped waiting for its lock")
        notify("ACQUIRED")

    client.add_listener(notify)
    connected = client.start_async()
    start_thread(acquire)
    return client


def main() -> None:
    # kazoo logs each lost connection.
    logging.disable(logging.WARNING)
    meter = start_thread(measure_pauses)
    clients = [contend(*line.split()) for line in sys.stdin]
    ended.set()
    meter.join()
    # Waiting clients fail when they are stopped.
    logging.disable(logging.CRITICAL)
    threading.excepthook = lambda failure: None
    end_s = time.monotonic() + STOP_S_MAX
    for thread in [start_thread(client.stop) for client in clients]:
        thread.join(max(0, end_s - time.monotonic()))
    # kazoo would wait for the clients that reach no server.
    os._exit(0)


main()
