"""Opens the session of each example."""

from collections.abc import Iterator
from contextlib import contextmanager

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

SESSION_TIMEOUT_SECONDS = 30


@contextmanager
def open_session(servers: str) -> Iterator[KazooClient]:
    """Yields a client that reconnects, with a new session after an expiry."""
    client = KazooClient(
        hosts=servers,
        timeout=SESSION_TIMEOUT_SECONDS,
        # The default delay grows beyond the session timeout.
        connection_retry=KazooRetry(max_tries=-1, max_delay=1),
        command_retry=KazooRetry(max_tries=-1, max_delay=1),
    )
    client.start(timeout=SESSION_TIMEOUT_SECONDS)
    try:
        if session := client.client_id:
            print(f"session {session[0] % 2**64:#x}", flush=True)
        yield client
    finally:
        client.stop()
        client.close()
