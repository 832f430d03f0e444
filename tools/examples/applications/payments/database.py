"""A pool of PostgreSQL connections that recovers from outages."""

import os
import queue
from contextlib import contextmanager

import psycopg2

# A host that loses power does not close its connections. The server must end the transactions of
# a vanished client, or their row locks would block other payments for hours.
SERVER_SETTINGS = {
    "idle_in_transaction_session_timeout": "5s",
    "statement_timeout": "5s",
    "tcp_keepalives_idle": "10",
    "tcp_keepalives_interval": "2",
}

_idle_connections = queue.LifoQueue()


def _connect():
    return psycopg2.connect(
        os.environ["DATABASE_URL"],
        connect_timeout=3,
        keepalives_idle=10,
        keepalives_interval=2,
        tcp_user_timeout=15_000,
        options=" ".join(f"-c {name}={value}" for name, value in SERVER_SETTINGS.items()),
    )


@contextmanager
def transaction():
    """Yields a cursor, then commits, or rolls back if the block raises an exception.

    Raises psycopg2.Error if the database fails. The transaction may have committed all the same.
    """
    try:
        connection = _idle_connections.get_nowait()
    except queue.Empty:
        connection = _connect()
    try:
        with connection, connection.cursor() as cursor:
            yield cursor
    except psycopg2.Error:
        connection.close()
        raise
    finally:
        if not connection.closed:
            _idle_connections.put(connection)
