#!/usr/bin/python3
"""shell_start.py SCENARIO NODE TIME [ROUNDS]: compares the processor time of `sim shell` with that of one run to the same moment.

The shell is interactive, on a terminal, and exits at its first prompt, so a sample also includes the end of the cluster. It starts from
the scenario file and from a saved run, whose events it compares. The baseline is `sim export --format files` of a client, which repeats
the run up to TIME and then copies an empty disk. If TIME is "failure", the shells get no --at.
A sample is the task clock of all processes, and the kinds of sample alternate.
"""
import json
import os
import pty
import shutil
import statistics
import subprocess
import sys
import tempfile


def task_clock_ms(folder, arguments):
    keyboard, terminal = pty.openpty()
    os.write(keyboard, b'exit\n')
    sim = ['env', 'PATH=' + os.environ['PATH'], 'sim']  # perf extends PATH, which is an input of a run
    subprocess.run(['perf', 'stat', '-x,', '-e', 'task-clock', '-o', 'clock', *sim, *arguments], cwd=folder, stdin=terminal,
                   capture_output=True, check=True)
    os.close(keyboard)
    os.close(terminal)
    shutil.rmtree(os.path.join(folder, 'files'), ignore_errors=True)
    with open(os.path.join(folder, 'clock')) as file:
        return float(file.readlines()[-1].split(',')[0])


def main(scenario, node, time, rounds=7):
    scenario = os.path.abspath(scenario)
    commands = {'run': ['export', scenario + '@1', '--format', 'files', '--output', 'files', '--node', 'c1'],
                'shell': ['shell', scenario + '@1', '--node', node],
                'shell of a saved run': ['shell', '@last', '--node', node]}
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(['sim', 'run', scenario, '--seed', '1', '-q'], cwd=folder)
        with open(os.path.join(folder, 'runs/latest/run.json')) as file:
            failure = f"{json.load(file)['before_failure_ns']}ns"
        if time == 'failure':
            commands['run'] += ['--at', failure]
        at = [] if time == 'failure' else ['--at', time]
        samples = [[task_clock_ms(folder, each + at) for each in commands.values()] for _ in range(int(rounds))]
    medians = [statistics.median(column) for column in zip(*samples)]
    for name, median in zip(commands, medians):
        print(f'{name}: {median:.0f} ms, ratio {median / medians[0]:.2f}')


main(*sys.argv[1:])
