"""tenant.py HOSTS ROOT LOGIN: kazoo's recipes below a chroot.

One session begins on the first server, holds a lock and a leadership, and
watches. Its peer begins on the last server, waits for both, and writes.
ChildTenant describes the commands on the standard input.
"""
import sys
import threading
import time
import traceback
from typing import Any, Callable

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import NoAuthError
from kazoo.recipe.cache import TreeCache
from kazoo.retry import KazooRetry

TIMEOUT_S = 40.0
HOSTS, ROOT, LOGIN = sys.argv[1].split(","), sys.argv[2], sys.argv[3]
states: list[str] = []


def connect(hosts: list[str], chroot: str) -> Any:
    client = KazooClient(
        hosts=",".join(hosts) + chroot,
        timeout=TIMEOUT_S,
        randomize_hosts=False,
        auth_data=[("digest", LOGIN)],
        connection_retry=KazooRetry(max_tries=-1, max_delay=0.5),
        command_retry=KazooRetry(max_tries=-1, max_delay=0.5))
    client.add_listener(states.append)
    client.start(timeout=TIMEOUT_S)
    return client


def until(what: str, holds: Callable[[], object]) -> None:
    end = time.monotonic() + TIMEOUT_S
    while not holds():
        assert time.monotonic() < end, "did not happen: " + what
        time.sleep(0.01)


def in_background(work: Callable[[], object]) -> None:
    threading.Thread(target=work, daemon=True).start()


class Application:
    def __init__(self) -> None:
        self.holder = connect(HOSTS, ROOT)
        self.peer = connect(HOSTS[::-1], ROOT)
        self.unconfined = connect(HOSTS, "")
        self.holder.ensure_path("/watched")
        self.holder.ensure_path("/queue/of/items")
        self.values: list[bytes] = []
        self.names: list[str] = []
        self.holder.DataWatch(
            "/watched", lambda data, stat: self.values.append(data))
        self.holder.ChildrenWatch("/watched", self.names.extend)
        self.cache = TreeCache(self.holder, "/watched")
        self.cache.start()

        self.resigns = threading.Event()
        self.peer_locks = threading.Event()
        self.peer_leads = threading.Event()
        self.lock = self.holder.Lock("/lock")
        self.lock.acquire()
        election = self.holder.Election("/election")
        in_background(lambda: election.run(self.resigns.wait))
        until("the holder leads", election.contenders)
        in_background(self.lock_as_peer)
        in_background(
            lambda: self.peer.Election("/election").run(self.peer_leads.set))
        until("the peer waits", lambda: self.contenders() == [2, 2])

    def lock_as_peer(self) -> None:
        if self.peer.Lock("/lock").acquire():
            self.peer_locks.set()

    def contenders(self) -> list[int]:
        return [
            len(self.holder.retry(self.holder.get_children, path))
            for path in ("/lock", "/election")]

    def work(self, name: str) -> str:
        value, child = name.encode(), "/watched/" + name
        self.peer.retry(self.peer.set, "/watched", value)
        self.peer.retry(self.peer.ensure_path, child)
        until("DataWatch reports", lambda: value in self.values)
        until("ChildrenWatch reports", lambda: name in self.names)
        until("TreeCache follows", lambda: self.cache.get_data(child))

        queue = self.holder.LockingQueue("/queue/of/items")
        queue.put(value)
        assert queue.get(TIMEOUT_S) == value and queue.consume()
        assert self.contenders() == [2, 2]
        assert not self.peer_locks.is_set() and not self.peer_leads.is_set()
        assert KazooState.LOST not in states, states
        return "ok"

    def read(self, path: str) -> str:
        client, results = self.unconfined, []
        client.retry(client.sync, ROOT)
        for request in (client.get, client.get_children, client.exists):
            try:
                client.retry(request, path)
                results.append("ok")
            except NoAuthError:
                results.append("NoAuth")
        return " ".join(results)

    def release(self) -> str:
        self.lock.release()
        self.resigns.set()
        until("the peer has the lock", self.peer_locks.is_set)
        until("the peer leads", self.peer_leads.is_set)
        return "ok"


try:
    application = Application()
    print("answer: ok <done>", flush=True)
    for line in sys.stdin:
        command, *arguments = line.split()
        answer = getattr(application, command)(*arguments)
        print("answer:", answer, "<done>", flush=True)
except Exception:
    print(traceback.format_exc(), "<done>", flush=True)
    sys.exit(1)
