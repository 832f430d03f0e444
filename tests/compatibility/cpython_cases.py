"""cpython_cases.py MODULE [CLASS | CASE]: runs CPython's tests, and prints a line for each case.

Each class runs in a child process, so that one that hangs or dies does not affect the others.
"""
import contextlib
import json
import os
import signal
import sys
import unittest

CLASS_TIMEOUT_S = 120
# Parts of the names of the cases that are left out, by the reason.
EXCLUDED = {
    "they use the machine's network or rare protocols": ["GeneralModule", "VSOCK", "TIPC", "CAN", "RDS"],
    "they are stress tests, or repeat other cases": ["Stress", "tight_loops", "NoPoll"],
    "they crash a child process on purpose": ["fatal_error", "run_abort"],
}


class PrintedResult(unittest.TestResult):
    """Prints `CASE [NAME, RESULT, REASON]` to a descriptor that the tests do not redirect."""

    def __init__(self, output):
        super().__init__()
        self.output, self.process = output, os.getpid()

    def report(self, test, result, reason=""):
        if os.getpid() == self.process:  # Some tests fork.
            line = json.dumps([test.id().split()[0], result, reason[:120]])
            os.write(self.output, f"\nCASE {line}\n".encode())

    def addSuccess(self, test):
        self.report(test, "pass")

    def addSkip(self, test, reason):
        self.report(test, "skip", str(reason))

    def addError(self, test, error):
        self.report(test, "fail", repr(error[1]))

    addFailure = addError

    def addSubTest(self, test, subtest, error):
        if error:
            self.addError(test, error)


def cases_in(suite):
    for each in suite:
        yield from cases_in(each) if isinstance(each, unittest.TestSuite) else [each]


def run_class(cases, output):
    child = os.fork()
    if child == 0:
        try:
            os.setpgid(0, 0)
            unittest.TestSuite(cases).run(PrintedResult(output))
        finally:
            os._exit(0)
    signal.signal(signal.SIGALRM, lambda *_: os.kill(child, signal.SIGKILL))
    signal.alarm(CLASS_TIMEOUT_S)
    os.waitpid(child, 0)
    signal.alarm(0)
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    with contextlib.suppress(ProcessLookupError):
        os.killpg(child, signal.SIGKILL)


def main(module, selection=None):
    import test.support
    test.support.use_resources, test.support.verbose = [], 0
    output = os.dup(1)
    classes = {}
    for case in cases_in(unittest.defaultTestLoader.loadTestsFromName("test." + module)):
        if not any(part in case.id() for parts in EXCLUDED.values() for part in parts):
            classes.setdefault(case.id().rpartition(".")[0], []).append(case)
    for name, cases in classes.items():
        if selected := [case for case in cases if selection in (None, name, case.id())]:
            run_class(selected, output)


if __name__ == "__main__":
    main(*sys.argv[1:])
