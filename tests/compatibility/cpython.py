"""Compares CPython's tests of the operating system interface natively and simulated."""
import functools
import hashlib
import json
import os
import platform
import shutil
import subprocess
import tempfile
from pathlib import Path

import programs

MODULES = """test_epoll test_fcntl test_fileio test_fork1 test_mmap test_os test_poll test_posix
    test_resource test_select test_selectors test_signal test_socket test_subprocess test_threading
    test_time test_wait3 test_wait4""".split()
PASSING_SHARE_MIN = 0.99
PYTHON = "/usr/bin/python3"
CASES = programs.HERE / "cpython_cases.py"
NOBODY = 65534  # As in the simulator.
RESULTS = ("pass", "skip", "fail")  # The subtests of a case may have several, and the last wins.


@functools.cache
def package():
    """Returns the name of Debian's package of the tests, which includes Python's version."""
    return f"lib{Path(PYTHON).resolve().name}-testsuite"


def parse_cases(lines):
    """Returns the result and the reason of each case in the output of cpython_cases.py."""
    reports = [json.loads(line.partition("CASE ")[2]) for line in lines if 'CASE ["' in line]
    reports.sort(key=lambda report: RESULTS.index(report[1]))
    return {case: (result, reason) for case, result, reason in reports}


def native_passes(module, version):
    """Returns the cases that pass on this machine for a user other than root. They are cached."""
    key = hashlib.sha256(f"{version} {platform.release()}".encode() + CASES.read_bytes())
    cached = programs.CACHE / f"native/{module}-{key.hexdigest()[:16]}.json"
    if cached.exists():
        return json.loads(cached.read_text())
    user = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, tempfile.TemporaryFile() as output:
        if user:
            os.chown(folder, NOBODY, NOBODY)
        environment = {"HOME": folder, "LANG": "C.UTF-8", "PATH": "/usr/bin:/bin", "TZ": "UTC",
                       "PYTHONDONTWRITEBYTECODE": "1"}
        subprocess.run([PYTHON, shutil.copy(CASES, folder), module], cwd=folder, env=environment,
                       stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.DEVNULL,
                       start_new_session=True, **user)
        output.seek(0)
        cases = parse_cases(output.read().decode(errors="replace").splitlines())
    passes = sorted(case for case, (result, _) in cases.items() if result == "pass")
    if not passes:
        raise programs.Broken(f"no case of {module} passes natively")
    cached.parent.mkdir(parents=True, exist_ok=True)
    cached.write_text(json.dumps(passes))
    return passes


def write_scenario(folder, *selection):
    command = ["sh", "-c", f'{PYTHON} "$0" "$@"; exec sleep infinity', str(CASES), *selection]
    scenario = {"sim": 1, "scenario": "cpython", "nodes": [{"name": "db", "command": command}],
                "thread_pauses": "none", "time": {"run": "2h", "recover": "0s"}}
    (folder / "cpython.yaml").write_text(json.dumps(scenario))
    return folder / "cpython.yaml"


def simulate_module(folder, module):
    """Returns the results of the cases. Unlike `sim run`, `sim trace` gets a log from a single run."""
    events, _ = programs.sim("trace", write_scenario(folder, module), "--only", "emit",
                             "--runs-dir", folder / "none")
    return parse_cases(event.get("message", {}).get("line", "") for event in events)


def simulate_alone(folder, module, name):
    """Runs a class or a case. Returns the results of the cases, the warnings EVD020, and the outcome."""
    runs = folder / name
    record = programs.run_scenario(write_scenario(folder, module, name), "--keep", "all",
                                   "--runs-dir", runs)
    log = runs / "latest/db.log"
    cases = parse_cases(log.read_text(errors="replace").splitlines() if log.exists() else [])
    warnings = ["EVD020: " + each["text"] for each in record["warnings"] if each["code"] == "EVD020"]
    return cases, warnings, "" if record["verdict"] == "pass" else programs.outcome_text(record)


def measure(module):
    """Returns the number of cases that pass natively, and those that do not pass when simulated.

    The module runs as a whole. A case that differs runs again alone, so that the warning of another
    case cannot excuse it. If it has no result, its class runs, because that may have ended early.
    """
    version = programs.debian_version(package())
    passes = native_passes(module, version)
    differences = []
    with tempfile.TemporaryDirectory() as folder:
        cases = simulate_module(Path(folder), module)
        run_alone = functools.cache(functools.partial(simulate_alone, Path(folder), module))
        for case in passes:
            alone, warnings, outcome = {}, [], ""
            if case not in cases:
                alone, warnings, outcome = run_alone(case.rpartition(".")[0])
            result, reason = cases.get(case) or alone.get(case) or ("no result", outcome)
            if result == "pass":
                continue
            if result in RESULTS:
                warnings = run_alone(case)[1]
            differences.append({"case": case.removeprefix("test."), "result": result,
                                "reason": reason, "warnings": warnings})
    return {"version": version, "native": len(passes), "differences": differences}


def silent_differences(result):
    return [f"{each['case']}: {each['result']} without a warning: {each['reason']}"
            for each in result["differences"] if not each["warnings"]]


def measured_modules(results):
    return {module: results[module] for module in MODULES if "native" in results.get(module, {})}


def totals(modules):
    """Returns the number of cases that pass both natively and simulated, and natively."""
    native = sum(result["native"] for result in modules)
    return native - sum(len(result["differences"]) for result in modules), native


def shortfall(results):
    """Returns a line if too few of the cases of all modules pass."""
    simulated, native = totals(measured_modules(results).values())
    is_enough = simulated >= PASSING_SHARE_MIN * native
    return [] if is_enough else [f"CPython: {simulated} of {native} is below {PASSING_SHARE_MIN:.0%}"]
