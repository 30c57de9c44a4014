"""Queues three sessions at each lock recipe, and prints them in order."""

import importlib
import sys
import threading
from typing import Any


def await_children(client: Any, path: str, count: int) -> None:
    reached = threading.Event()
    client.ChildrenWatch(
        path, lambda names: reached.set() if len(names) == count else None)
    reached.wait()


def main() -> None:
    kazoo = importlib.import_module("kazoo.client")
    clients = [kazoo.KazooClient(sys.argv[1], timeout=40) for _ in range(3)]
    for client in clients:
        client.start(timeout=60)
    clients[0].Lock("/kazoo/lock").acquire()
    clients[0].Semaphore("/kazoo/pool").acquire()
    for place, client in enumerate(clients[1:], 1):
        lock = client.Lock("/kazoo/lock")
        for recipe in (lock, client.Semaphore("/kazoo/pool")):
            threading.Thread(target=recipe.acquire, daemon=True).start()
        await_children(client, "/kazoo/lock", place + 1)
        await_children(client, "/kazoo/pool-__lock__", place)
    sessions = [hex(client.client_id[0] % 2**64) for client in clients]
    print("sessions", *sessions, "queued", flush=True)
    sys.stdin.read()


main()
