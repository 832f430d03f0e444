"""postgres.py HOSTS PORT: registers in a table of the PostgreSQL server that accepts writes."""
import sys

import psycopg2

import line_protocol


def connect():
    connection = psycopg2.connect(host=sys.argv[1], port=sys.argv[2], user="postgres",
                                  target_session_attrs="read-write")
    connection.autocommit = True
    cursor = connection.cursor()
    cursor.execute("create table if not exists registers (k text primary key, v bigint)")

    def read(key):
        cursor.execute("select max(v) from registers where k = %s", [key])
        return cursor.fetchone()[0]

    def write(key, value):
        cursor.execute("insert into registers values (%s, %s) on conflict (k) do update set v = excluded.v",
                       [key, value])

    return read, write


line_protocol.serve(connect)
