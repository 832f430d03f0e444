import net, table, time


def handle(operation, key=None, value=None):
    if operation == "read":
        return "ok [%s]" % " ".join(sorted(table.rows))
    table.insert(value)
    return "ok"


net.serve(handle)
