"""The request loop of the clients in this folder; see docs/how_to/test_your_own_server.md."""
import sys


def serve(connect):
    """Answers the requests of the workloads `register`, without cas, and `set`.

    `connect` returns the functions read(key) and update(key, value). It is called again after an error.
    """
    read = update = None
    for request in sys.stdin:
        operation, key, *value = request.split()
        has_sent_update = False
        try:
            if not read:
                read, update = connect()
            if operation == "read":
                found = read(key)
                print("ok", "nil" if found in (None, "") else found, flush=True)
            else:
                has_sent_update = True
                update(key, value[0])
                print("ok", flush=True)
        except Exception as error:
            read = None
            print("info" if has_sent_update else "fail", repr(error)[:150], flush=True)
