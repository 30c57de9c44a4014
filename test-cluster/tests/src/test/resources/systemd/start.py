"""Stands in for systemctl start on a unit with Type=notify.

Usage: start.py JOURNAL COMMAND...

Prints the id of the main process when the service is ready, and leaves it running. If that process ends first, prints
the journal and exits with its status.
"""

import os
import select
import socket
import subprocess
import sys
import uuid
from pathlib import Path

journal = Path(sys.argv[1])
name = uuid.uuid4().hex
with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as notifications, journal.open("w") as output:
    notifications.bind("\0" + name)
    main = subprocess.Popen(sys.argv[2:], stdout=output, stderr=output, env={**os.environ, "NOTIFY_SOCKET": "@" + name})
    while main.poll() is None:
        if not select.select([notifications], [], [], 0.1)[0]:
            continue
        fields = dict(line.split("=", 1) for line in notifications.recv(4096).decode().splitlines())
        if fields.get("READY") == "1":
            print("MainPID=" + fields.get("MAINPID", str(main.pid)))
            sys.exit(0)
print(journal.read_text())
sys.exit(main.returncode or 1)
