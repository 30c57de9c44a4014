"""SASL DIGEST-MD5 from kazoo: sasl.py HOSTS USER PASSWORD. Exit status 0 when the right password is accepted and a wrong one is not."""
import queue
import sys

from kazoo.client import KazooClient
from kazoo.protocol.states import KeeperState
from kazoo.security import make_acl

hosts, user, password = sys.argv[1:]


def client(secret):
    return KazooClient(
        hosts=hosts, timeout=20.0, sasl_options={"mechanism": "DIGEST-MD5", "username": user, "password": secret}
    )


right = client(password)
right.start(timeout=30)
right.create("/kazoo-sasl", b"mine", acl=[make_acl("sasl", user, all=True)])
assert right.get("/kazoo-sasl")[0] == b"mine"
right.stop()
right.close()

wrong = client("not " + password)
# kazoo reports a connection before it authenticates, so the result of start() depends on how soon the refusal comes.
states = queue.Queue()
wrong.add_listener(lambda _: states.put(wrong.client_state))
wrong.start_async()
seen = [states.get(timeout=30), states.get(timeout=30)]
assert seen == [KeeperState.CONNECTED, KeeperState.AUTH_FAILED], seen
wrong.stop()
wrong.close()
