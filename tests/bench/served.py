#!/usr/bin/env python3
"""served.py [ROUNDS] [SECONDS]: compares the writes per second of three real Raft processes with those of etcd.

Both clusters run on loopback and sync to the current directory's file system. Both have 64 clients that write 1,000 keys
through one connection per server, each waiting for its response. etcd is driven through gRPC, at its leader. The rounds
alternate between the two. Uses `sim` and `etcd` on PATH.
"""
import json
import os
import random
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

CLIENTS, KEYS = 64, 1000
DATA, HEADERS, RESET, SETTINGS, PING, GO_AWAY, WINDOW = 0, 1, 3, 4, 6, 7, 8


def ordeal(folder, seconds):
    scenario = Path(folder, 'writes.yaml')
    scenario.write_text(f'''sim: 1
nodes: {{count: 3, run: raft, settings: {{snapshot_every: 100000, election_timeout: 1s..2s}}}}
clients: {{count: {CLIENTS}, timeout: 5s}}
workload: {{kind: register, keys: {KEYS}, mix: {{write: 100%}}, final_reads: none}}
time: {{run: {seconds + 2}s, recover: 0s}}
check: [linearizable]
''')
    done = subprocess.run(['sim', 'cluster', scenario, '--runs-dir', folder, '--keep', 'all', '--format', 'jsonl'],
                          stdout=open(Path(folder, 'record'), 'w'))
    if done.returncode != 2:  # A history without reads is inconclusive.
        sys.exit(f'sim cluster exited with {done.returncode}')
    log = ''.join(path.read_text() for path in Path(folder).glob('cluster/*/n*.log')).splitlines()

    def first(text):
        hours, minutes, rest = min(line for line in log if text in line).split(']')[0].split()[-1].split(':')
        return int(hours) * 3600 + int(minutes) * 60 + float(rest)

    election = (first('became leader') - first('is listening')) % 86400
    return json.loads(Path(folder, 'record').read_text())['ok'] / (seconds + 2 - election)


def frame(kind, flags, stream, body):
    return struct.pack('>I', len(body))[1:] + struct.pack('>BBI', kind, flags, stream) + body


def put_through_grpc(address, seconds):
    """A minimal HTTP/2 client, so that the client costs little and needs no package."""
    fields = [(':method', 'POST'), (':scheme', 'http'), (':path', '/etcdserverpb.KV/Put'), (':authority', 'etcd'),
              ('content-type', 'application/grpc'), ('te', 'trailers')]
    headers = b''.join(b'\x40%c%b%c%b' % (len(k), k.encode(), len(v), v.encode()) for k, v in fields)
    connection = socket.create_connection(address)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    out = b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n' + frame(SETTINGS, 0, 0, b'') + frame(WINDOW, 0, 0, struct.pack('>I', 1 << 30))
    received, stream, idle, done, end = b'', 1, CLIENTS, 0, time.monotonic() + seconds
    while time.monotonic() < end:
        for _ in range(idle):
            request = b'\x0a\x04%04d\x12\x08%08d' % (random.randrange(KEYS), stream)
            out += frame(HEADERS, 4, stream, headers) + frame(DATA, 1, stream, struct.pack('>BI', 0, len(request)) + request)
            headers, stream = bytes(range(0x80 + 67, 0x80 + 61, -1)), stream + 2  # now in the peer's table
        connection.sendall(out)
        received += connection.recv(1 << 16)
        out, idle, at = b'', 0, 0
        while len(received) >= at + 9 and len(received) >= (after := at + 9 + int.from_bytes(received[at:at + 3], 'big')):
            kind, flags = received[at + 3:at + 5]
            assert kind not in (RESET, GO_AWAY)
            if kind in (SETTINGS, PING) and not flags & 1:
                out += frame(kind, 1, 0, received[at + 9:after] if kind == PING else b'')
            done += kind == DATA  # an error has no body
            idle += kind == HEADERS and flags & 1
            at = after
        received = received[at:]
    return done / seconds


def etcd(folder, seconds):
    hosts = [f'127.43.43.{i}' for i in (1, 2, 3)]
    members = [subprocess.Popen(
        ['etcd', '--name', host, '--data-dir', f'{folder}/{host}', '--listen-peer-urls', f'http://{host}:12380',
         '--initial-advertise-peer-urls', f'http://{host}:12380', '--listen-client-urls', f'http://{host}:12379',
         '--advertise-client-urls', f'http://{host}:12379', '--initial-cluster', ','.join(f'{h}=http://{h}:12380' for h in hosts)],
        stderr=subprocess.DEVNULL) for host in hosts]
    try:
        for host in hosts * 200:
            time.sleep(0.1)
            try:
                status = json.load(urllib.request.urlopen(f'http://{host}:12379/v3/maintenance/status', b'{}', 5))
            except OSError:
                continue
            if status.get('leader') == status['header']['member_id']:
                return put_through_grpc((host, 12379), seconds)
        sys.exit('etcd elected no leader')
    finally:
        for member in members:
            member.kill()
            member.wait()


def main(rounds=5, seconds=8):
    os.environ['no_proxy'] = '*'
    rates = {ordeal: [], etcd: []}
    for _ in range(rounds):
        for system, measured in rates.items():
            with tempfile.TemporaryDirectory(dir='.') as folder:
                measured.append(system(folder, seconds))
    for system, measured in rates.items():
        print(f'{system.__name__:7} {statistics.median(measured):8,.0f} writes/s   ({min(measured):,.0f} to {max(measured):,.0f})')
    print(f'ratio   {statistics.median(rates[ordeal]) / statistics.median(rates[etcd]):8.1f}')


if __name__ == '__main__':
    main(*map(int, sys.argv[1:]))
