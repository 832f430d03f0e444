"""A gRPC server of registers in SQLite. A request is "KEY" to read, or "KEY VALUE" to write."""
import concurrent.futures
import sqlite3

import grpc

database = sqlite3.connect("db", check_same_thread=False, isolation_level=None)
database.executescript("pragma journal_mode = wal; create table if not exists registers (k primary key, v)")


def call(request, _context):
    if " " in request:
        database.execute("replace into registers values (?, ?)", request.split())
    return database.execute("select max(v) from registers where k = ?", [request]).fetchone()[0] or ""


methods = {"call": grpc.unary_unary_rpc_method_handler(call, bytes.decode, str.encode)}
server = grpc.server(concurrent.futures.ThreadPoolExecutor(1),
                     [grpc.method_handlers_generic_handler("store", methods)])
server.add_insecure_port("[::]:5000")
server.start()
server.wait_for_termination()
