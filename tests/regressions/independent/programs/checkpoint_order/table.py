import posix
CHECKPOINT_EVERY = 3


def load(name):
    fd = posix.open(name, posix.O_RDWR | posix.O_CREAT | posix.O_APPEND)
    posix.fsync(fd)
    return fd, posix.read(fd, 1 << 16).replace(b"\0", b" ").decode().split()


log, recent = load("redo")
rows = set(load("snapshot")[1] + recent)
folder = posix.open(".", posix.O_RDONLY)
posix.fsync(folder)


def checkpoint():
    posix.ftruncate(log, 0)
    posix.fsync(log)
    fd = posix.open("snapshot.new", posix.O_WRONLY | posix.O_CREAT | posix.O_TRUNC)
    posix.write(fd, " ".join(sorted(rows)).encode())
    posix.fsync(fd)
    posix.close(fd)
    posix.rename("snapshot.new", "snapshot")
    posix.fsync(folder)


def insert(value):
    posix.write(log, value.encode().ljust(16))
    posix.fdatasync(log)
    rows.add(value)
    if len(rows) % CHECKPOINT_EVERY == 0:
        checkpoint()
