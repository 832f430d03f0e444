"""grpc_store.py HOST: the registers of servers/grpc_store.py."""
import sys

import grpc

import line_protocol

TIMEOUT_S = 1


def connect():
    channel = grpc.insecure_channel(sys.argv[1] + ":5000", [("grpc.use_local_subchannel_pool", 1)])
    call = channel.unary_unary("/store/call", str.encode, bytes.decode)
    return lambda key: call(key, TIMEOUT_S), lambda key, value: call(f"{key} {value}", TIMEOUT_S)


line_protocol.serve(connect)
