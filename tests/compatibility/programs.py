"""Finds the packaged programs, and runs `sim`."""
import contextlib
import ctypes
import functools
import hashlib
import json
import os
import shutil
import struct
import subprocess
import threading
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
CACHE = ROOT / "build/compatibility"
CONDA_FOLDER = Path(os.environ.get("ORDEAL_CONDA_FOLDER") or CACHE / "conda").absolute()
INSTALLATION = threading.Lock()


class Unavailable(Exception):
    """A program is not installed and cannot be installed."""


class Broken(Unavailable):
    """A program is installed, but its test cannot be set up. That fails the test."""


def debian_version(package):
    """Returns the upstream version of an installed package. Raises Unavailable."""
    query = "dpkg-query --show --showformat '${db:Status-Status} ${Version}' " + package
    status, _, version = subprocess.getoutput(query).partition(" ")
    if status != "installed":
        raise Unavailable(f"Debian's package {package} is not installed")
    return version.split(":")[-1].rsplit("-", 1)[0].split("+")[0]


def conda_package(specification):
    """Installs NAME or NAME=VERSION unless it is there. Returns its version and a PATH that has it."""
    name = specification.partition("=")[0]
    prefix = CONDA_FOLDER / name

    def installed():
        records = [json.loads(path.read_text()) for path in prefix.glob(f"conda-meta/{name}-*.json")]
        return next((record["version"] for record in records if record["name"] == name), None)

    with INSTALLATION:
        if not installed() and shutil.which("micromamba"):
            subprocess.run(["micromamba", "create", "-q", "-y", "-p", prefix, "-c", "conda-forge",
                            specification], stdin=subprocess.DEVNULL)
    if not installed():
        raise Unavailable(f"conda-forge's package {name} could not be installed with micromamba")
    activate = """PATH=$CONDA_PREFIX/bin:$PATH; shopt -s nullglob
        for script in "$CONDA_PREFIX"/etc/conda/activate.d/*.sh; do . "$script" >&2; done; echo "$PATH" """
    path = subprocess.check_output(["bash", "-c", activate], text=True,
                                   env={**os.environ, "CONDA_PREFIX": str(prefix)})
    return installed(), path.strip()


@functools.cache
def sim_hash():
    """Identifies the build of `sim`, so that the seeds of different builds are not added up."""
    return hashlib.sha256(Path(shutil.which("sim")).read_bytes()).hexdigest()


def sim(*arguments, path=None):
    """Returns the objects that a command of `sim` prints as JSON lines, and its other output."""
    done = subprocess.run(["sim", *map(str, arguments), "--format", "jsonl"], capture_output=True,
                          stdin=subprocess.DEVNULL, env={**os.environ, "PATH": path or os.environ["PATH"]})
    return [json.loads(line) for line in done.stdout.splitlines()], done.stderr.decode(errors="replace")


def run_scenario(*arguments, path=None):
    """Returns the record of `sim run` for one seed, or a substitute that says why there is none."""
    records, errors = sim("run", *arguments, "--progress", "none", "--stall", "600", path=path)
    return records[0] if records else {"verdict": "no result", "title": errors.strip(), "warnings": []}


def outcome_text(record):
    """Returns e.g. "broken NODE008 db never became ready: ..."."""
    return " ".join(record[key] for key in ("verdict", "code", "title") if record.get(key))


@contextlib.contextmanager
def processor_time():
    """Yields a dictionary that finally has the `seconds` of the programs that this thread has run.

    getrusage(2) misses the simulated programs, which are not children of `sim`, so this uses the
    task clock of perf_event_open(2). Where that is forbidden, the time is real time and `is_exact`
    is false. That is an upper bound, because a run has only one running thread.
    """
    perf_event_open, software, task_clock, attribute_bytes = 298, 1, 1, 64
    disabled, inherit, exclude_kernel, enable_on_exec, close_on_exec = 1, 2, 1 << 5, 1 << 12, 8
    flags = disabled | inherit | exclude_kernel | enable_on_exec  # The clock includes the kernel anyway.
    attributes = struct.pack("IIQ24xQ16x", software, attribute_bytes, task_clock, flags)
    counter = ctypes.CDLL(None).syscall(perf_event_open, attributes, 0, -1, -1, close_on_exec)
    used, begin = {"is_exact": counter >= 0}, time.monotonic()
    yield used
    used["seconds"] = time.monotonic() - begin
    if counter >= 0:
        with open(counter, "rb", buffering=0) as file:
            used["seconds"] = struct.unpack("Q", file.read(8))[0] / 1e9
