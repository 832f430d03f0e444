"""Drives a cluster with random bytes and saves the first run that violates a property."""
import ctypes
import random

ordeal = ctypes.CDLL("libordeal.so")
ordeal.ordeal_open.restype = ctypes.c_void_p
ordeal.ordeal_text.restype = ctypes.c_char_p

cluster = ctypes.c_void_p(ordeal.ordeal_open(b"short.yaml"))
rng = random.Random(1)
while True:
    data = rng.randbytes(300)
    if ordeal.ordeal_run(cluster, data, ctypes.c_size_t(len(data))) >= 2:  # ORDEAL_BROKEN
        break
ordeal.ordeal_save(cluster, b"found.yaml")
print(ordeal.ordeal_text(cluster).decode())
