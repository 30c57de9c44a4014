"""Registers one instance of a service, and prints all instances.

Usage: python3 discovery.py SERVERS ADDRESS
"""

import sys
from threading import Event

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError, NoNodeError

from sessions import open_session

PATH = "/services/billing"


def follow(client: KazooClient, address: str) -> None:
    changed = Event()

    def wake(event: object) -> None:
        # kazoo's threads call this, so it must not send requests.
        changed.set()

    client.add_listener(wake)
    while True:
        changed.clear()
        try:
            instances = client.retry(client.get_children, PATH, watch=wake)
        except NoNodeError:
            instances = []
        if address in instances:
            print("instances:", *sorted(instances), flush=True)
            changed.wait()
        else:
            # This is the start, or the session that owned the znode has ended.
            register(client, f"{PATH}/{address}")


def register(client: KazooClient, path: str) -> None:
    try:
        client.retry(client.create, path, ephemeral=True, makepath=True)
    except NodeExistsError:
        pass  # An earlier attempt succeeded, and only its reply was lost.


def main(servers: str, address: str) -> None:
    with open_session(servers) as client:
        follow(client, address)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2])
