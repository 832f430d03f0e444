import posix
RECORD = 16
EXTENT = 12  # records for which space is allocated at once
log = posix.open("messages", posix.O_RDWR | posix.O_CREAT)
posix.fsync(posix.open(".", posix.O_RDONLY))


def elements():
    return posix.pread(log, 1 << 16, 0).replace(b"\0", b" ").decode().split()


seen = set(elements())
count = len(seen)


def write(data):
    if posix.pwrite(log, data, count * RECORD) < len(data):
        raise OSError("short write")


def publish(value):
    global count
    if value in seen:
        return
    seen.add(value)
    if count % EXTENT == 0:
        write(bytes(EXTENT * RECORD))
    write(value.encode().ljust(RECORD))
    posix.fdatasync(log)
    count += 1
