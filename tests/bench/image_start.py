#!/usr/bin/python3
"""image_start.py [ROUNDS]: compares the processor time to start Redis from a cached image with that to start it from the host.

Run it under tests/applications/with_images, whose image holds the host's own redis-server. A sample is the task clock of one
`sim run`, which loads the scenario, starts the server and ends once it is ready. The two kinds of sample alternate.
"""
import json
import os
import statistics
import subprocess
import sys
import tempfile

NODE = {'name': 'db', 'command': ['redis-server', '--save', ''], 'ready': {'port': 6379}}
VARIANTS = {'host': NODE, 'image': {**NODE, 'image': os.environ['REDIS_IMAGE'], 'entrypoint': []}}


def task_clock_ms(folder, node, seeds):
    scenario = os.path.join(folder, 'start.yaml')
    with open(scenario, 'w') as file:
        json.dump({'sim': 1, 'nodes': [node], 'time': {'run': '200ms', 'recover': '1ms'}, 'thread_pauses': 'none'}, file)
    result = subprocess.run(['perf', 'stat', '-x,', '-e', 'task-clock', 'sim', 'run', scenario, '--seeds', f'1..{seeds}', '-j', '1',
                             '--keep', 'none', '--progress', 'none'], cwd=folder, capture_output=True, text=True, check=True)
    return float(result.stderr.splitlines()[-1].split(',')[0])


def main():
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 11
    with tempfile.TemporaryDirectory() as folder:
        task_clock_ms(folder, VARIANTS['image'], 1)  # fills the cache
        for seeds in (1, 20):
            samples = [{name: task_clock_ms(folder, node, seeds) for name, node in VARIANTS.items()} for _ in range(rounds)]
            host, image = (statistics.median(sample[name] for sample in samples) for name in VARIANTS)
            print(f'{seeds:2} seeds: host {host:.0f} ms, image {image:.0f} ms, ratio {image / host:.2f}')


main()
