#!/usr/bin/env python3
"""traced.py SCENARIO [--all]: tests a scenario that runs unmodified servers in the simulator.

Runs the first seed twice. Both runs must have the same digest, the expected verdict and no warning
about a feature that is not simulated. A seed's outcome depends on the installed binaries, so an
expected violation may also come from a later seed. With --all, every seed runs, and so does the
control: the options after "# Control:" in the scenario's header, with which it must pass.
"""
import json
import re
import shlex
import subprocess
import sys

NO_TRACING = "this machine cannot run traced programs"
SEEDS_MAX = 10
OPERATIONS_MIN = 10  # A cluster that serves almost nothing passes every check.


def run(scenario, *options):
    """Returns the JSON records of the runs. Ends the test unless `sim run` succeeds."""
    command = ["sim", "run", scenario, "--keep", "none", "--jobs", "1", "--stall", "120", *options]
    result = subprocess.run([*command, "--format", "jsonl", "--progress", "none"],
                            stdout=subprocess.PIPE, text=True)
    if NO_TRACING in result.stdout:
        skip(f"{NO_TRACING}; for the reason and the remedy: sim run {scenario}")
    if result.returncode != 0 or "EVD020" in result.stdout:
        sys.exit(f"{result.stdout}\nfailed: {shlex.join(command)}")
    return [json.loads(line) for line in result.stdout.splitlines()]


def skip(reason):
    print("SKIPPED:", reason)
    sys.exit()


def skip_unless_installed(text):
    packages = ", ".join(re.findall(r"packages: \[(.*)\]", text))
    if not packages:
        skip("the scenario needs a release that Debian does not package")
    for package in packages.split(", "):
        status = subprocess.getoutput(f"dpkg-query --status {package}")
        if "ok installed" not in status:
            skip(f"Debian's package {package} is not installed")


def run_once(scenario, seed):
    """Returns the record of one run. As a shard, `sim` does not repeat a failure to explain it."""
    (record,) = run(scenario, "--seeds", f"{seed}..{seed + 1}", "--shard", "1/2")
    return record


def main(scenario, *flags):
    with open(scenario, encoding="utf-8") as file:
        text = file.read()
    skip_unless_installed(text)
    verdict = "violation" if re.search(r"^expect:.*violation", text, re.MULTILINE) else "pass"
    for seed in range(1, SEEDS_MAX + 1):
        first = run_once(scenario, seed)
        if first["verdict"] != "pass" or verdict == "pass":
            break
    if first["verdict"] != verdict or not first["expected"] or first["ok"] < OPERATIONS_MIN:
        sys.exit(f"expected a {verdict} after at least {OPERATIONS_MIN} operations: {first}")
    second = run_once(scenario, seed)
    if first["digest"] != second["digest"]:
        sys.exit(f"seed {seed} gave the digests {first['digest']} and {second['digest']}")
    if "--all" in flags:
        for options in ["", *re.findall(r"^# Control: (.*)", text, re.MULTILINE)]:
            run(scenario, *shlex.split(options))


if __name__ == "__main__":
    main(*sys.argv[1:])
