#!/usr/bin/env python3
"""nakamoto_table.py HOURS: compares the measured probability of a double spend with its closed forms.

`head_start: expected` must match the table in section 11 of Nakamoto 2008, and `head_start: mined` the exact value of
M. Rosenfeld, "Analysis of Hashrate-Based Double Spending", 2014, equation 1. Uses `sim` on PATH.
"""

import math
import re
import subprocess
import sys

PAPER = {(10, 1): 0.2045873, (10, 2): 0.0509779, (10, 3): 0.0131722, (30, 5): 0.1773523, (30, 10): 0.0416605}


def exact(q, z):
    p = 1 - q
    return 1 - sum(math.comb(m + z - 1, m) * (p**z * q**m - p**m * q**z) for m in range(z + 1))


failures = 0
for (percent, z), paper in PAPER.items():
    for head_start, expected in (('expected', paper), ('mined', exact(percent / 100, z))):
        sets = [f'time.run={sys.argv[1]}h', f'nodes.settings.attacker={percent}%', f'nodes.settings.confirmations={z}',
                f'nodes.settings.head_start={head_start}']
        command = ['sim', 'run', 'scenarios/nakamoto/double_spend.yaml', '--keep', 'none', *(f'--set={s}' for s in sets)]
        output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        reversals, attempts = map(int, re.search(r'(\d+) of (\d+) attempts', output).groups())
        errors = (reversals / attempts - expected) / math.sqrt(expected * (1 - expected) / attempts)
        failures += abs(errors) > 3.5
        print(f'{percent}% z={z:<2} {head_start:8} {reversals / attempts:7.2%} of {attempts}, against {expected:7.2%}: '
              f'{errors:+.1f} standard errors')
sys.exit(failures != 0)
