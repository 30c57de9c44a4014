"""Prints a setting at the start and whenever it changes.

Usage: python3 configuration.py SERVERS
"""

import sys
from threading import Event

from kazoo.protocol.states import ZnodeStat

from sessions import open_session

PATH = "/config/greeting"


def show(data: bytes | None, stat: ZnodeStat | None) -> None:
    value = "(not set)" if data is None else data.decode(errors="replace")
    print(f"greeting: {value}", flush=True)


def main(servers: str) -> None:
    with open_session(servers) as client:
        # DataWatch reads the znode again after each event and each reconnect.
        client.DataWatch(PATH, show)
        Event().wait()


if __name__ == "__main__":
    main(sys.argv[1])
