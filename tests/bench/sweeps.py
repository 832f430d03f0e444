#!/usr/bin/env python3
"""sweeps.py SCENARIO SEEDS SIM...: measures the parts of a sweep that do not scale out.

For each program SIM, prints the median of three measurements of the processor time per seed, of the share
that the parent process and the merge of shards add to it, and of the size of a passing seed's result.
The time of a sweep of two seeds is subtracted, as the fixed cost of the command.
"""
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path


def processor_seconds(command, folder, output=subprocess.DEVNULL):
    """Returns the processor time of the command's own process, and that of all its processes."""
    process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.DEVNULL)
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
    own = int(Path(f'/proc/{process.pid}/schedstat').read_text().split()[0]) / 1e9
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f'{" ".join(command)} failed')
    return own, usage.ru_utime + usage.ru_stime


def measure(sim, scenario, seeds):
    with tempfile.TemporaryDirectory() as folder:
        def run(count, *flags, output=subprocess.DEVNULL):
            return processor_seconds([sim, 'run', scenario, '--seeds', f'1..{count}', '-j', '1', *flags], folder, output)

        fixed, _ = run(2)
        own, total = run(seeds)
        results = Path(folder) / 'results.jsonl'
        with results.open('w') as output:
            run(seeds, '--shard', '1/1', output=output)
        _, merge = run(seeds, '--results', str(results))
        work = total - own
        return 1e3 * total / seeds, 100 * (own - fixed) / work, 100 * (merge - fixed) / work, results.stat().st_size / seeds


def main():
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    scenario, seeds = os.path.abspath(sys.argv[1]), int(sys.argv[2])
    programs = [os.path.abspath(sim) for sim in sys.argv[3:]]
    rounds = [[measure(sim, scenario, seeds) for sim in programs] for _ in range(3)]
    for sim, results in zip(programs, zip(*rounds)):
        ms, parent, merge, size = map(statistics.median, zip(*results))
        print(f'{ms:.2f} ms a seed, parent {parent:.1f}%, merge {merge:.1f}%, {size:.0f} bytes a seed: {sim}')


main()
