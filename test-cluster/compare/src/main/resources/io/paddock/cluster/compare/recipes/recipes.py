"""Prints the marks that kazoo's recipes see, until its input ends."""
import os
import sys
import threading
import time
from typing import Any

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.retry import KazooRetry

SERVERS, TIMEOUT_MS, USER, LIST, FIRST, LOCK, READ_ONLY = sys.argv[1:]


def connect() -> Any:
    client = KazooClient(
        SERVERS,
        timeout=int(TIMEOUT_MS) / 1000,
        auth_data=[("digest", USER + ":password")],
        read_only=READ_ONLY == "true",
        connection_retry=KazooRetry(max_tries=-1, max_delay=1),
    )
    client.start(timeout=60)
    return client


def report(recipe: str, mark: str) -> None:
    os.write(sys.stdout.fileno(), f"{recipe} {mark[:100]}\n".encode())


def on_children(names: list[str]) -> None:
    for name in names:
        report("ChildrenWatch", name)


def on_data(data: bytes, _stat: Any) -> None:
    report("DataWatch", (data or b"").decode())


def contend(client: Any) -> None:
    lock = client.Lock(LOCK)
    while True:
        try:
            if lock.is_acquired or lock.acquire():
                report("Lock", client.get(FIRST)[0].decode())
                lock.release()
        except KazooException as failure:
            report("failed", repr(failure))
        time.sleep(0.2)


connect().ChildrenWatch(LIST, on_children)
connect().DataWatch(FIRST, on_data)
threading.Thread(target=contend, args=(connect(),), daemon=True).start()
sys.stdin.read()
os._exit(0)
