import net, store, time


def handle(operation, key=None, value=None):
    if operation == "read":
        return "ok [%s]" % " ".join(store.elements())
    try:
        store.publish(value)
    except OSError as error:
        print("cannot store", value, error, flush=True)
        return "retry"
    return "ok"


net.serve(handle)
