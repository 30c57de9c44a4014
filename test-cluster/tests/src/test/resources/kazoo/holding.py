"""holding.py HOSTS TIMEOUT_S: holds a lock, a leadership, an ephemeral and a watch, while a second client waits for the
first two. For each line of input, it checks all that and prints "holds LINE". After the line "release", the second client
must get the lock and the leadership."""
import queue
import sys
import threading

from kazoo.client import KazooClient, KazooState
from kazoo.retry import KazooRetry

TIMEOUT_S = float(sys.argv[2])
states = []


def connect():
    forever = dict(max_tries=-1, max_delay=0.5)
    client = KazooClient(
        hosts=sys.argv[1], timeout=TIMEOUT_S, connection_retry=KazooRetry(**forever), command_retry=KazooRetry(**forever))
    client.add_listener(states.append)
    client.start(timeout=TIMEOUT_S)
    return client


def in_background(work):
    threading.Thread(target=work, daemon=True).start()


def await_children(path, count):
    reached = threading.Event()
    holder.ChildrenWatch(path, lambda children: reached.set() if len(children) == count else None)
    assert reached.wait(TIMEOUT_S), path


def queues():
    return [sorted(holder.retry(holder.get_children, path)) for path in ("/kazoo/lock", "/kazoo/election")]


holder, rival = connect(), connect()
sessions = [holder.client_id[0], rival.client_id[0]]
holder.create("/kazoo/ephemeral", ephemeral=True, makepath=True)
holder.create("/kazoo/watched")
values = queue.Queue()
holder.DataWatch("/kazoo/watched", lambda data, stat: values.put(data))

leads, resigns, rival_locks, rival_leads = (threading.Event() for _ in range(4))
lock = holder.Lock("/kazoo/lock")
lock.acquire()
in_background(lambda: holder.Election("/kazoo/election").run(lambda: (leads.set(), resigns.wait())))
assert leads.wait(TIMEOUT_S)
in_background(lambda: rival.Lock("/kazoo/lock").acquire() and rival_locks.set())
in_background(lambda: rival.Election("/kazoo/election").run(rival_leads.set))
await_children("/kazoo/lock", 2)
await_children("/kazoo/election", 2)
first_queues = queues()

for line in map(str.strip, sys.stdin):
    rival.retry(rival.set, "/kazoo/watched", line.encode())
    while values.get(timeout=TIMEOUT_S) != line.encode():
        pass
    assert holder.retry(holder.exists, "/kazoo/ephemeral").ephemeralOwner == sessions[0]
    assert KazooState.LOST not in states, states
    assert queues() == first_queues, (queues(), first_queues)
    assert not rival_locks.is_set() and not rival_leads.is_set()
    if line == "release":
        lock.release()
        resigns.set()
        assert rival_locks.wait(TIMEOUT_S) and rival_leads.wait(TIMEOUT_S)
    print("holds", line, flush=True)
