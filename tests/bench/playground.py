#!/usr/bin/env python3
"""playground.py SIM...: measures a frame of `sim ui` for five-node Raft under load at 60 s.

For each program SIM, prints the median processor time of the server and its children for three kinds of
frame: the first after an action, the next while playing, and the previous when stepping back.
"""
import json
import os
import statistics
import subprocess
import sys
import tempfile
import urllib.request
from pathlib import Path

NOW_US, SPAN_US = 60_000_000, 400_000
FRAMES = 10  # per sample, because the times of ended processes have a resolution of 10 ms
ROUNDS = 7


def tree_seconds(pid):
    """Returns the processor time of a process and of its descendants, living or ended."""
    process = Path(f'/proc/{pid}')
    ended = sum(map(int, (process / 'stat').read_text().rsplit(')')[-1].split()[13:15])) / os.sysconf('SC_CLK_TCK')
    children = (process / f'task/{pid}/children').read_text().split()
    return int((process / 'schedstat').read_text().split()[0]) / 1e9 + ended + sum(map(tree_seconds, children))


def frame_milliseconds(server, url, frames):
    before = tree_seconds(server.pid)
    for now, step_ms in frames:
        request = {'protocol': 'raft', 'count': 5, 'workload': True, 'now': now, 'until': now + SPAN_US,
                   'faults': [{'at': f'{NOW_US}us', 'clock': 'n1', 'step': f'{step_ms}ms'}]}
        urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url + 'frame', json.dumps(request).encode()).read()
    return 1e3 * (tree_seconds(server.pid) - before) / len(frames)


def measure(sim):
    numbers = range(1, FRAMES + 1)
    kinds = ([(NOW_US, i) for i in numbers],
             [(NOW_US + i * SPAN_US, FRAMES) for i in numbers],
             [(NOW_US + FRAMES * SPAN_US - i * 1000, FRAMES) for i in numbers])
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(
            [sim, 'ui'], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as server:
        try:
            url = server.stdout.readline().strip()
            return [frame_milliseconds(server, url, frames) for frames in kinds]
        finally:
            server.terminate()


if len(sys.argv) < 2:
    sys.exit(__doc__)
samples = [[measure(os.path.abspath(sim)) for sim in sys.argv[1:]] for _ in range(ROUNDS)]
for name, results in zip(sys.argv[1:], zip(*samples)):
    print('action {:.1f} ms, playing {:.1f} ms, back {:.1f} ms: {}'.format(*map(statistics.median, zip(*results)), name))
