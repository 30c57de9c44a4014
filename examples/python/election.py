"""Elects one leader among all running copies of this program.

Usage: python3 election.py SERVERS
"""

import sys

from lock import hold
from sessions import open_session

PATH = "/elections/python-scheduler"


def main(servers: str) -> None:
    with open_session(servers) as client:
        # kazoo's own Election does not stop a leader that is disconnected.
        while True:
            with hold(client, PATH) as (_, lost):
                # Start your service here, and stop it after the wait.
                print("leading", flush=True)
                lost.wait()
                print("stepped down", flush=True)


if __name__ == "__main__":
    main(sys.argv[1])
