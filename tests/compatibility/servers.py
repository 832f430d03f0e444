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
        raise programs.Broken(f"`{command[1]}` failed: {' '.join(done.stdout.split())[-300:]}")
    return copy / scenario.name


def steps_of(event):
    """Returns the function and the value of an operation, or of each part of a transaction."""
    if event["f"] == "txn":
        return [("read" if part[0] == "r" else part[0], part[2]) for part in event["value"]]
    return [(event["f"], event.get("value"))]


def read_history(folder):
    """Returns the begin and the end of each acknowledged update, in ns, and whether a read found data.

    Other successes prove nothing, because a server that stores nothing also answers "no such key".
    """
    invoked, updates, has_read_data = {}, [], False
    for line in (folder / "history.jsonl").read_text(encoding="utf-8").splitlines()[1:]:
        event = json.loads(line)
        if event["type"] == "invoke":
            invoked[event["process"]] = event["time"]
        for function, value in steps_of(event) if event["type"] == "ok" else []:
            if function != "read":
                updates.append((invoked[event["process"]], event["time"]))
            elif value not in (None, []):
                has_read_data = True
    return updates, has_read_data


def logged_times(log, text, begin, end):
    """Returns the times, in ns, at which `sim` wrote `text` to a log during a period."""
    found = re.findall(rf"^(\d+)\.(\d+) s  \[sim\] {text}", log, re.MULTILINE)
    return [time for time in (int(seconds + ms) * 10**6 for seconds, ms in found) if begin <= time < end]


def period_problem(logs, updates, begin, end):
    """Says why the servers did not work during a period, or returns None.

    In a cluster, the peers could serve alone, so each server that starts in the period must become
    ready, and only later updates count. Without clients, `updates` is None and readiness suffices.
    """
    ready = []
    for name, log in logs.items():
        times = logged_times(log, "the server is ready", begin, end)
        if logged_times(log, "starting ", begin, end) and not times:
            return f"{name} did not become ready"
        ready += times
    if not ready:
        return "no server became ready"
    if updates is not None and not any(max(ready) <= first and last <= end for first, last in updates):
        return "no update succeeded"
    return None


def service_problems(record, folder, has_clients):
    """Returns a problem or None for the time before the first restart, and for that after each."""
    if "faults" not in record or not (folder / "history.jsonl").exists():
        return ["the run was not saved"]
    logs = {log.stem: log.read_text(errors="replace") for log in sorted(folder.glob("*.log"))}
    restarts = [fault for fault in record["faults"] if fault["kind"] in RESTARTING_FAULTS]
    begins = [0] + [fault.get("ended_ns", math.inf) for fault in restarts]
    ends = [fault["began_ns"] for fault in restarts] + [math.inf]
    updates, has_read_data = read_history(folder) if has_clients else (None, True)
    found = []
    for index, (begin, end) in enumerate(zip(begins, ends)):
        problem = period_problem(logs, updates, begin, end)
        found.append(problem and problem + (f" after restart {index}" if index else " at first"))
    if not has_read_data and not found[-1]:
        found[-1] = "no read returned data"
    return found


def measure_seed(arguments, runs, path, has_clients):
    """Runs a pair: `sim run` repeats a run that it saves, and reports EVD011 if the digests differ."""
    record = programs.run_scenario(*arguments, "--keep", "all", "--runs-dir", runs, path=path)
    by_period = service_problems(record, runs / "latest", has_clients)
    shutil.rmtree(runs, ignore_errors=True)
    notes = [] if record["verdict"] == "pass" else [programs.outcome_text(record)]
    notes += [problem for problem in by_period if problem][:1]
    starts = not by_period[0]
    return {"starts": starts,
            "recovers": not notes and len(by_period) > 1,
            "repeats": starts and record.get("code") != "EVD011",
            "has_clients": has_clients, "digest": record.get("digest"), "notes": notes,
            "warnings": ["EVD020: " + each["text"] for each in record["warnings"] if each["code"] == "EVD020"]}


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
    subject = f"{programs.sim_hash()} {version} {server.command} {server.text()}"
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
