#!/usr/bin/env python3
"""traced.py SCENARIO [SEEDS]: tests a scenario that runs unmodified servers in the simulator.

Runs the first seed twice. Both runs must have the same digest, the expected verdict and no warning
about a feature that is not simulated. A seed's outcome depends on the installed binaries, so an
expected violation may also come from a later seed.

With a range of SEEDS, runs instead each configuration that must pass on all of them: the scenario, unless
it expects a violation, and the options after each "# Control:" in its header.

"# Known bug: PACKAGE VERSION: CHECK, ..." in the header names checks that the seeds may violate while
that release is installed.

"# Model: FILE" in the header names a scenario that runs Ordeal's model of the same system. Apart from
the nodes and the client program, its text must be the same, and so must its verdict and violation.
"""
import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

NO_TRACING = "this machine cannot run traced programs"
SEEDS_MAX = 10
OPERATIONS_MIN = 10  # A cluster that serves almost nothing passes every check.


def run(scenario, *options, tolerated=()):
    """Returns the JSON records of the runs. Ends the test if one is unexpected, unless that violates a `tolerated` check."""
    command = ["sim", "run", scenario, "--keep", "none", "--jobs", "1", "--stall", "120", *options]
    result = subprocess.run([*command, "--format", "jsonl", "--progress", "none"],
                            stdout=subprocess.PIPE, text=True)
    if NO_TRACING in result.stdout:
        skip(f"{NO_TRACING}; for the reason and the remedy: sim run {scenario}")
    records = [json.loads(line) for line in result.stdout.splitlines()]
    is_known = result.returncode == 1 and all(each["expected"] or each.get("violated") in tolerated for each in records)
    if (result.returncode != 0 and not (tolerated and is_known)) or "EVD020" in result.stdout:
        sys.exit(f"{result.stdout}\nfailed: {shlex.join(command)}")
    return records


def known_violations(text):
    """Returns the checks that the installed releases are known to violate."""
    return [check for package, version, checks in re.findall(r"^# Known bug: (\S+) (\S+): (.*)", text, re.MULTILINE)
            if f"\nVersion: {version}-" in subprocess.getoutput(f"dpkg-query --status {package}")
            for check in checks.split(", ")]


def skip(reason):
    print("SKIPPED:", reason)
    sys.exit()


def skip_unless_installed(text):
    packages = ", ".join(re.findall(r"packages: \[(.*)\]", text))
    if not packages and "{sim}" in text:
        return
    if not packages:
        skip("the scenario needs a release that Debian does not package")
    for package in packages.split(", "):
        status = subprocess.getoutput(f"dpkg-query --status {package}")
        if "ok installed" not in status:
            skip(f"Debian's package {package} is not installed")


def run_once(scenario, seed, verdict):
    """Returns the record of one run that should end in `verdict`, with the fewest repetitions.

    As a shard, `sim` does not repeat a failure to explain it, but it does repeat a pass.
    """
    shard = ["--seeds", f"{seed}..{seed + 1}", "--shard", "1/2"]
    (record,) = run(scenario, *(["--seed", str(seed)] if verdict == "pass" else shard))
    return record


def shared_lines(text):
    """Returns a scenario's lines without comments, name, description, nodes and client program."""
    text = re.sub(r"^(scenario|about|nodes):.*\n( .*\n)*", "", text, flags=re.MULTILINE)
    return [line for line in text.splitlines() if not line.startswith(("#", "  command:"))]


def compare_with_model(model, text, real):
    """Ends the test unless the scenario `model` agrees with `text` and with its record `real`."""
    if shared_lines(model.read_text(encoding="utf-8")) != shared_lines(text):
        sys.exit(f"{model} may differ from the real scenario only in nodes and clients.command")
    ours = run_once(str(model), real["seed"], real["verdict"])
    if any(ours.get(field) != real.get(field) for field in ("verdict", "violated", "code")):
        sys.exit(f"the model and the real system disagree:\n{ours}\n{real}")


def main(scenario, seeds=None):
    with open(scenario, encoding="utf-8") as file:
        text = file.read()
    skip_unless_installed(text)
    if subprocess.run([Path(__file__).parents[1] / "can_trace"], check=False).returncode != 0:
        return
    verdict = "violation" if re.search(r"^expect:.*violation", text, re.MULTILINE) else "pass"
    if seeds:
        controls = re.findall(r"^# Control: (.*)", text, re.MULTILINE)
        if verdict != "pass" and not controls:
            print("SKIPPED: the scenario expects a violation, and has no control")
        for options in controls + [""] * (verdict == "pass"):
            run(scenario, *shlex.split(options), "--seeds", seeds, tolerated=known_violations(text))
        return
    for seed in range(1, SEEDS_MAX + 1):
        first = run_once(scenario, seed, verdict)
        if first["verdict"] != "pass" or verdict == "pass":
            break
    if first["verdict"] != verdict or not first["expected"] or first["ok"] < OPERATIONS_MIN:
        sys.exit(f"expected a {verdict} after at least {OPERATIONS_MIN} operations: {first}")
    second = run_once(scenario, seed, verdict)
    if first["digest"] != second["digest"]:
        sys.exit(f"seed {seed} gave the digests {first['digest']} and {second['digest']}")
    for model in re.findall(r"^# Model: (.*)", text, re.MULTILINE):
        compare_with_model(Path(scenario).parent / model, text, first)


if __name__ == "__main__":
    main(*sys.argv[1:])
