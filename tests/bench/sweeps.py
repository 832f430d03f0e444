#!/usr/bin/env python3
"""sweeps.py SCENARIO SEEDS SIM...: measures the parts of a sweep that do not scale out.

For each program SIM, prints the median of three measurements of the processor time per seed, of the share
that the parent process and the merge of shards add to it, and of the size of a passing seed's result.
The time of a sweep of two seeds is subtracted, as the fixed cost of the command.

sweeps.py --fuzz SEEDS OLD NEW: compares the fuzz seeds per second of processor time of two programs, for four protocols.

The programs share one processor, so that other load slows both alike. The median of three rounds counts, without the fixed cost.
Says so if their digests differ, because they may then do different amounts of work.
"""
import json
import os
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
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


def compare_fuzzing(seeds, programs):
    os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
    for protocol in 'raft', 'two_phase_commit', 'chandy_lamport', 'lww_quorum':
        def seconds(sim, count, *flags, output=subprocess.DEVNULL):
            with tempfile.TemporaryDirectory() as folder:
                return processor_seconds([sim, 'fuzz', protocol, '--seeds', str(count), '-j', '1', *flags], folder, output)[1]

        def speed(sim):
            return (seeds - 2) / (seconds(sim, seeds) - seconds(sim, 2))

        def digest(sim):
            with tempfile.TemporaryFile() as output:
                seconds(sim, seeds, '--json', output=output)
                output.seek(0)
                return json.load(output)['digest_of_digests']

        note = '; some runs differ' if len(set(map(digest, programs))) > 1 else ''
        with ThreadPoolExecutor(2) as pool:
            rounds = [list(pool.map(speed, programs)) for _ in range(3)]
        old, new = sorted(rounds, key=lambda pair: pair[1] / pair[0])[1]
        print(f'{protocol}: {old:.0f} and {new:.0f} seeds a second, ratio {new / old:.2f}{note}', flush=True)


def main():
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    scenario, seeds = os.path.abspath(sys.argv[1]), int(sys.argv[2])
    programs = [os.path.abspath(sim) for sim in sys.argv[3:]]
    if sys.argv[1] == '--fuzz':
        return compare_fuzzing(seeds, programs)
    rounds = [[measure(sim, scenario, seeds) for sim in programs] for _ in range(3)]
    for sim, results in zip(programs, zip(*rounds)):
        ms, parent, merge, size = map(statistics.median, zip(*results))
        print(f'{ms:.2f} ms a seed, parent {parent:.1f}%, merge {merge:.1f}%, {size:.0f} bytes a seed: {sim}')


main()
