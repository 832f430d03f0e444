"""Measures whether a server starts, recovers and repeats, and how fast it runs."""
import hashlib
import json
import math
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

import programs

CHECKS = ("starts", "recovers", "repeats")
RESTARTING_FAULTS = ("kill", "crash", "shutdown")


class Server(NamedTuple):
    """A line of servers.txt."""
    name: str
    program: str
    runtime: str
    package: str
    expected: str
    command: str

    def scenario(self):
        return (programs.HERE / shlex.split(self.command)[0]).resolve()

    def text(self):
        return self.scenario().read_text(encoding="utf-8")

    def debian_packages(self):
        lists = re.findall(r"packages: \[(.*?)\]", self.text())
        return [package for packages in lists for package in packages.split(", ")]


def read_list():
    """Returns the servers by name."""
    lines = (programs.HERE / "servers.txt").read_text(encoding="utf-8").splitlines()
    rows = [[cell.strip() for cell in line.split("|", 5)] for line in lines if line and line[0] != "#"]
    return {row[0]: Server(*row) for row in rows}


def find(server):
    """Returns the version of the server, and the PATH for its runs. Raises Unavailable."""
    for package in server.debian_packages():
        programs.debian_version(package)
    source, package = server.package.split(":")
    if source == "conda":
        return programs.conda_package(package)
    return programs.debian_version(package), os.environ["PATH"] + ":/usr/sbin"


def prepared_scenario(server, folder, path):
    """Runs the scenario's "# Prepare:" command, if it has one, in a copy. Returns the file to run."""
    scenario = server.scenario()
    command = re.search(r"^# Prepare: (.*)", server.text(), re.MULTILINE)
    if not command:
        return scenario
    copy = shutil.copytree(scenario.parent, folder / "scenarios")
    done = subprocess.run(command[1], shell=True, cwd=copy, env={**os.environ, "PATH": path},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode != 0:
        raise programs.Unavailable(f"`{command[1]}` failed: {' '.join(done.stdout.split())[-300:]}")
    return copy / scenario.name


def successes(folder):
    """Returns the begin and the end of each operation that succeeded in a saved run, in ns."""
    invoked, found = {}, []
    for line in (folder / "history.jsonl").read_text(encoding="utf-8").splitlines()[1:]:
        event = json.loads(line)
        if event["type"] == "invoke":
            invoked[event["process"]] = event["time"]
        elif event["type"] == "ok":
            found.append((invoked[event["process"]], event["time"]))
    return found


def served_periods(record, folder, has_clients):
    """Says for the time before the first restart, and after each, whether the server worked then.

    In a cluster, the peers could serve alone, so a period counts from when its last server became
    ready. Without clients, that readiness is the only evidence.
    """
    logs = "".join(log.read_text(errors="replace") for log in folder.glob("*.log"))
    ready_ns = [int(seconds + ms) * 10**6 for seconds, ms in
                re.findall(r"^(\d+)\.(\d+) s  \[sim\] the server is ready$", logs, re.MULTILINE)]
    restarts = [fault for fault in record["faults"] if fault["kind"] in RESTARTING_FAULTS]
    begins = [0] + [fault.get("ended_ns", math.inf) for fault in restarts]
    ends = [fault["began_ns"] for fault in restarts] + [math.inf]
    operations = successes(folder)

    def is_served(begin, end):
        ready = max((time for time in ready_ns if begin <= time < end), default=None)
        return ready is not None and (
            not has_clients or any(ready <= first and last <= end for first, last in operations))

    return [is_served(begin, end) for begin, end in zip(begins, ends)]


def measure_seed(arguments, runs, path, has_clients):
    """Runs a pair: `sim run` repeats a run that it saves, and reports EVD011 if the digests differ."""
    record = programs.run_scenario(*arguments, "--keep", "all", "--runs-dir", runs, path=path)
    has_run = (runs / "latest/history.jsonl").exists()
    periods = served_periods(record, runs / "latest", has_clients) if has_run else [False]
    shutil.rmtree(runs, ignore_errors=True)
    notes = [] if record["verdict"] == "pass" else [programs.outcome_text(record)]
    if False in periods:
        restarts = periods.index(False)
        notes.append("no service " + (f"after restart {restarts}" if restarts else "at first"))
    return {"starts": periods[0],
            "recovers": record["verdict"] == "pass" and len(periods) > 1 and all(periods),
            "repeats": has_run and record.get("code") != "EVD011",
            "has_clients": has_clients, "digest": record.get("digest"), "notes": notes,
            "warnings": [text for text in record["warnings"] if text.startswith("EVD020")]}


def add_speed(result, arguments, path):
    """Times a single run. Its digest must be that of the pair, although it has a process of its own."""
    with programs.processor_time() as used:
        record = programs.run_scenario(*arguments, "--keep", "none", path=path)
    if record.get("digest") != result["digest"]:
        result["repeats"] = False
        result["notes"].append("another process gave another digest")
    if record["verdict"] == "pass":  # A failure would have been repeated.
        result["speed"] = record["simulated_ns"] / 1e9 / used["seconds"]
        result["is_speed_exact"] = used["is_exact"]


def measure(server, seeds):
    """Returns the version, a hash of what was run, and the results by seed. Raises Unavailable."""
    version, path = find(server)
    subject = f"{version} {server.command} {server.text()}"
    has_clients = "\nclients:" in server.text()
    results = {}
    with tempfile.TemporaryDirectory() as folder:
        scenario = prepared_scenario(server, Path(folder), path)
        for seed in seeds:
            arguments = [scenario, *shlex.split(server.command)[1:], "--seed", seed]
            result = results[str(seed)] = measure_seed(arguments, Path(folder, "runs"), path, has_clients)
            if seed == seeds[0] and result["recovers"]:
                add_speed(result, arguments, path)
    return {"version": version, "subject": hashlib.sha256(subject.encode()).hexdigest()[:16],
            "seeds": results}


def problems(result):
    """Returns a line for each seed with which the server does not work."""
    return [f"seed {seed}: " + "; ".join(each["notes"] or ["the scenario restarts nothing"])
            for seed, each in result["seeds"].items() if not all(each[check] for check in CHECKS)]
