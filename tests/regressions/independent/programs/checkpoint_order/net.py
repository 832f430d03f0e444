"""A line protocol over TCP port 7000. It uses _socket, which loads faster than socket."""
import _socket, posix, select


def serve(handle):
    listener = _socket.socket()
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind(("", 7000))
    listener.listen(64)
    pending = {}
    while True:
        for fd in select.select([listener, *pending], [], [])[0]:
            if fd is listener:
                pending[listener._accept()[0]] = b""
                continue
            try:
                data = posix.read(fd, 4096)
                *lines, pending[fd] = (pending[fd] + data).split(b"\n")
                for line in lines:
                    posix.write(fd, handle(*line.decode().split()).encode() + b"\n")
            except (ConnectionError, TimeoutError):
                data = b""
            if not data:
                posix.close(fd)
                del pending[fd]
