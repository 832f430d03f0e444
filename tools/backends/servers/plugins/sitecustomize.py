"""Reports the tests of pytest and unittest to Ordeal; see runner_events.hpp for the events.

Any version of Python may load this file. It imports only built-in modules at its start, and keeps
the functions that it needs, because tests replace them.
"""

import sys
from posix import O_WRONLY, close, environ, getpid, write
from posix import open as open_file

CHANNEL = "/dev/.channel"
NO_REASONS = ("", "Skipped", "Skipped: unconditional skip")
INITIAL_ENVIRONMENT = dict(environ)
ENVIRONMENT_NAMES = set(
    "os sys platform shutil importlib util environ get getenv name version_info system machine geteuid which find_spec "
    "startswith lower hasattr True False".split()
)
# The process that is running tests. The runs that its tests make themselves are not reported.
running_process = None
has_run = False
failed_process = None  # The process in which a test has failed.


def send(kind, name="", suite="", path="", origin=""):
    """Returns True if Ordeal has accepted the event."""
    global failed_process
    sender = failed_process if kind in ("crash", "mask") else running_process
    if getpid() != sender and kind != "lost_assertion":
        return False
    if kind in ("failed", "error"):
        failed_process = getpid()
    fields = [str(field).replace("\0", "") for field in (kind, name, suite, path, origin)]
    try:
        channel = open_file(CHANNEL, O_WRONLY)
        try:
            return write(channel, "\0".join(fields).encode("utf-8", "backslashreplace")) > 0
        finally:
            close(channel)
    except OSError:
        return False  # A run without the event `end` is incomplete.


def report_uncaught_exception(hook):
    def reporting_hook(*error):
        send("crash")
        hook(*error)

    sys.excepthook = reporting_hook


def report_run(run):
    """Returns the result of run(). An exception leaves the run without an end."""
    global running_process, has_run
    running_process, has_run = getpid(), True
    try:
        send("begin")
        result = run()
        send("end")
        return result
    finally:
        running_process = None
        if failed_process is not None:
            report_uncaught_exception(sys.excepthook)


class SkipSource(object):
    """Finds the skips of a module's tests that depend only on the environment of the process."""

    by_path = {}

    def __init__(self, path):
        import ast
        from linecache import getlines

        self.ast = ast
        tree = ast.parse("".join(getlines(path)))
        self.definitions = {}  # The functions and classes by their qualified names.
        for outer in tree.body:
            self.definitions[getattr(outer, "name", None)] = outer
            for each in outer.body if isinstance(outer, ast.ClassDef) else ():
                self.definitions["%s.%s" % (outer.name, getattr(each, "name", ""))] = each
        names = [each for each in ast.walk(tree) if isinstance(each, ast.Name)]
        written = [each.id for each in names if isinstance(each.ctx, ast.Store)]
        assignments = [(getattr(each.targets[0], "id", ""), each) for each in tree.body if isinstance(each, ast.Assign)]
        self.constants = dict((name, each.value) for name, each in assignments if written.count(name) == 1)
        files = [vars(each).get("__file__") or "" for each in list(sys.modules.values()) if type(each) is type(sys)]
        lines = [line for each in files if each.endswith(".py") and "/lib/python" not in each for line in getlines(each)]
        self.assigned_variables = "".join(line.partition("] = ")[0] for line in lines if "environ[" in line and "] = " in line)

    @staticmethod
    def name_of(node):
        node = getattr(node, "func", node)
        return getattr(node, "attr", getattr(node, "id", "")).lower()

    @staticmethod
    def literal_of(node):
        value = vars(node).get("value", vars(node).get("s"))
        return value if isinstance(value, str) else ""

    def decorators_of(self, definition):
        """Returns each decorator that skips, with the code that decides on it."""
        skips = []
        for each in definition.decorator_list:
            each = self.constants.get(getattr(each, "id", None), each)
            if self.name_of(each) in ("skip", "skipif", "skipunless", "xfail", "expectedfailure"):
                named = [word.value for word in getattr(each, "keywords", ()) if word.arg == "condition"]
                conditions = [] if self.name_of(each) == "skip" else getattr(each, "args", [])[:1] + named
                texts = filter(None, map(self.literal_of, conditions))  # pytest evaluates a string.
                skips.append((each, conditions + [self.ast.parse(text) for text in texts]))
        return skips

    def calls_in(self, statements, conditions):
        """Likewise, for each call."""
        skips = []
        for each in statements:
            call = getattr(each, "value", getattr(each, "exc", None))
            if isinstance(each, self.ast.If):
                for block in (each.body, each.orelse):
                    skips += self.calls_in(block, conditions + [each.test])
            elif self.name_of(call) in ("skip", "skiptest"):
                skips.append((call, conditions))
            else:  # E.g. in an `except` clause.
                skips += [(node, [each]) for node in self.ast.walk(each) if self.name_of(node) in ("skip", "skiptest")]
            if any(isinstance(node, self.ast.Return) for node in self.ast.walk(each)):
                conditions = conditions + [each]
        return skips

    def has_reason(self, call, reason):
        texts = list(filter(None, map(self.literal_of, self.ast.walk(call))))
        return any(text in reason for text in texts) if texts else reason in NO_REASONS

    def is_independent(self, tree):
        for node in self.ast.walk(tree):
            name, text = getattr(node, "id", getattr(node, "attr", "os")), self.literal_of(node)
            if name in self.constants and isinstance(node, self.ast.Name):
                if not self.is_independent(self.constants[name]):
                    return False
            elif name not in ENVIRONMENT_NAMES or text and text in self.assigned_variables:
                return False
            elif environ.get(text.encode()) != INITIAL_ENVIRONMENT.get(text.encode()):
                return False
        return True

    @classmethod
    def report(cls, function, reason, is_by_decorator):
        """Sends the event `independent` if that describes the skip of the test `function`."""
        try:
            path = sys.modules[function.__module__].__file__
            source = cls.by_path.get(path) or cls.by_path.setdefault(path, cls(path))
            owner = function.__qualname__.rpartition(".")[0]
            names = [function.__qualname__] + ([owner] if is_by_decorator else [owner + ".setUp"])
            definitions = [source.definitions[each] for each in names if each and each in source.definitions]
            find = source.decorators_of if is_by_decorator else lambda each: source.calls_in(each.body, [])
            skips = [code for each in definitions for call, code in find(each) if source.has_reason(call, reason)]
            if "could not import" in reason or skips and all(map(source.is_independent, sum(skips, []))):
                send("independent")
        except Exception:  # The test has no source, or has replaced a module.
            pass


def has_skip_decorator(*definitions):
    return any(getattr(each, "__unittest_skip__", False) for each in definitions)


class KnownPytestFailures(object):
    """Lets each known test pass, except for the plugins that list failures."""

    def __init__(self, config, reporter):
        self.config = config
        self.reporter = reporter
        self.asker = "worker" if hasattr(config, "workerinput") else ""
        self.terminal = None
        self.is_in_test = False  # The reports of subtests are made meanwhile.
        self.latest = None  # The failed copy of the report that is being logged.
        self.copies = []
        self.uncounted = 0  # The number of known failures that the session counts as passed.
        self.hidden = []  # The reports removed from the terminal's stats, with their positions.

    def is_needed(self):
        return send("keep_going", origin=self.asker)

    def pytest_sessionstart(self):
        self.terminal = self.config.pluginmanager.get_plugin("terminalreporter")
        for each in self.config.hook.pytest_runtest_logreport.get_hookimpls():
            if each.plugin in (self.terminal, self.reporter) or type(each.plugin).__name__ == "LogXML":
                each.function = self.with_failures(each.function)

    def with_failures(self, log):
        return lambda report: log(self.latest or report)

    def pytest_runtestloop(self):
        self.config.option.maxfail = 0
        scheduler = self.config.pluginmanager.get_plugin("dsession")  # The pytest-xdist scheduler.
        if scheduler is not None:
            scheduler.maxfail = 0
        yield

    def pytest_runtest_call(self):
        self.is_in_test = True
        yield
        self.is_in_test = False

    def is_known(self, item, error):
        if error is None or self.is_in_test or item.get_closest_marker("xfail"):
            return False
        types = set(base.__name__ for base in error.type.__mro__)
        if types & set(["Skipped", "SkipTest", "XFailed"]):
            return False
        kind = "known" if types & set(["AssertionError", "Failed"]) else "known_error"
        return send(kind, self.config.cwd_relative_nodeid(item.nodeid), origin=self.asker)

    def pytest_runtest_makereport(self, item, call):
        # The exceptions of a unittest.TestCase. Any after the first come from its tear-down.
        errors = getattr(item, "_excinfo", None)
        if call.when != "call" or not self.is_known(item, errors[0] if errors else call.excinfo):
            yield
            return
        call.excinfo = errors.pop(0) if errors else call.excinfo
        failure = sys.modules["_pytest.reports"].TestReport.from_item_and_call(item, call)
        call.excinfo = call._result = item._excinfo = None
        outcome = yield
        item._excinfo = errors
        outcome.get_result().ordeal_failure = failure._to_json()  # A worker sends it on.

    def pytest_runtest_logreport(self, report):
        if not self.asker and hasattr(report, "ordeal_failure"):
            failure = type(report)._from_json(vars(report).pop("ordeal_failure"))
            vars(failure).update(vars(report), outcome="failed", longrepr=failure.longrepr)
            if report.failed:  # A plugin has added soft assertions.
                failure.sections = report.sections + [("Further failures", report.longreprtext)]
            self.uncounted += not report.failed
            self.copies.append(failure)
            self.latest = failure
        yield
        self.hide([self.latest] if self.latest else [])
        self.latest = None

    def pytest_sessionfinish(self):
        yield
        self.show()

    def pytest_terminal_summary(self):
        self.hide(self.copies)
        yield
        self.show()

    def hide(self, reports):
        stats = getattr(self.terminal, "stats", {})
        for report in reports:
            if report in stats.get("failed", ()):
                self.hidden.append((stats["failed"].index(report), report))
                stats["failed"].remove(report)
                if not stats["failed"]:
                    del stats["failed"]

    def show(self):
        while self.hidden:
            self.terminal.stats.setdefault("failed", []).insert(*self.hidden.pop())


for name, hook in vars(KnownPytestFailures).items():
    if name.startswith("pytest_") and name != "pytest_sessionstart":
        hook.pytest_impl = {"hookwrapper": True, "trylast": True}


SET_UP_FIXTURES = ("_xunit", "xunit_", "_unittest", "_Module__pytest_")  # Their prefixes in all versions.


def fixtures_of(item):
    """Returns the names of the fixtures that a test asks for, even indirectly."""
    info = getattr(item, "_fixtureinfo", None)
    if info is None:
        return set()
    pending = list(info.argnames) + [name for mark in item.iter_markers("usefixtures") for name in mark.args]
    names = set()
    while pending:
        name = pending.pop()
        if name not in names:
            names.add(name)
            pending += [each for fixture in info.name2fixturedefs.get(name, ()) for each in fixture.argnames]
    return names


class PytestPlugin(object):
    def __init__(self, config):
        self.config = config
        self.known = KnownPytestFailures(config, self)
        option = config.option
        self.is_dry = any(getattr(option, name, False) for name in ("setuponly", "setupplan"))
        self.unrun = {}  # The location of each collected test without an outcome, by its id.
        self.failures = 0
        self.named_fixtures = set()  # Those that any test asks for.

    def send(self, kind, test_id, location=("", ""), suffix=""):
        self.failures += kind in ("failed", "error")
        name = self.config.cwd_relative_nodeid(test_id) + suffix
        path = "%s/%s" % (self.config.rootdir, test_id.partition("::")[0])
        send(kind, name, "", path, "%s:%s" % (location[0], location[1]))

    def pytest_sessionstart(self):
        if self.is_dry:
            send("dry")

    def pytest_collectreport(self, report):
        if report.failed:
            self.send("error", report.nodeid)

    def pytest_collection_finish(self, session):
        send("imported")
        self.unrun = dict((item.nodeid, item) for item in session.items)
        for item in session.items:
            self.named_fixtures |= fixtures_of(item)

    def pytest_fixture_setup(self, fixturedef, request):
        # A method may store a response for its tests. pytest calls set-up methods through fixtures of its own.
        is_method = "::" in fixturedef.baseid or fixturedef.argname.startswith(SET_UP_FIXTURES)
        info = getattr(getattr(request, "_pyfuncitem", None), "_fixtureinfo", None)
        is_autouse = fixturedef.argname in set(getattr(info, "initialnames", ())) - self.named_fixtures
        if is_autouse and not is_method:
            send("preparing")
        yield
        if is_autouse and not is_method:
            send("prepared")

    pytest_fixture_setup.pytest_impl = {"hookwrapper": True}

    def pytest_runtest_logreport(self, report):
        is_subtest = hasattr(report, "context")
        if report.failed and (is_subtest or report.when == "teardown"):
            return self.send("error", report.nodeid, suffix="" if is_subtest else " (teardown)")
        if report.failed:
            kind = "failed"
        elif report.skipped or hasattr(report, "wasxfail"):
            kind = "skipped"
        elif report.passed and report.when == "call" and not is_subtest and not self.is_dry:
            kind = "passed"
        else:
            return
        item = self.unrun.pop(report.nodeid, None)
        if kind == "skipped":
            self.report_skip(item, report)
        self.send(kind, report.nodeid, report.location)

    def report_skip(self, item, report):
        function = getattr(item, "function", None)
        if hasattr(report, "wasxfail") or not isinstance(report.longrepr, tuple):
            return SkipSource.report(function, getattr(report, "wasxfail", ""), True)
        evaluate = getattr(sys.modules.get("_pytest.skipping"), "evaluate_skip_marks", None)
        is_marked = report.when == "setup" and bool({"skip", "skipif"} & set(report.keywords))
        if is_marked and evaluate and item:  # The report does not say whether a mark has applied.
            conditions = [each.kwargs.get("condition", (each.args + (0,))[0]) for each in item.iter_markers("skipif")]
            is_marked = any(isinstance(each, str) for each in conditions) or evaluate(item) is not None
        is_by_decorator = is_marked or has_skip_decorator(getattr(item, "cls", None), function)
        if is_by_decorator:
            send("disabled")
        if is_by_decorator or report.when == "call":  # Otherwise a fixture has skipped the test.
            SkipSource.report(function, report.longrepr[-1], is_by_decorator)

    def pytest_runtestloop(self, session):
        outcome = yield
        if self.failures and outcome.excinfo is None and send("mask"):
            session.testsfailed = max(0, session.testsfailed - self.failures + self.known.uncounted)

    pytest_runtestloop.pytest_impl = {"hookwrapper": True, "trylast": True}

    def pytest_keyboard_interrupt(self):  # It is also called for pytest.exit().
        send("abort")

    def pytest_sessionfinish(self, exitstatus):
        for test_id, item in self.unrun.items() if self.failures else ():
            self.send("unrun", test_id, item.location)
        if exitstatus != 4:  # A usage error, such as a missing file, has prevented all tests.
            send("done")

    pytest_sessionfinish.pytest_impl = {"tryfirst": True}


def patch_pytest(module):
    wrap_session = module.wrap_session

    def report_session(config, function):
        if running_process is not None:
            return wrap_session(config, function)
        plugin = PytestPlugin(config)
        config.pluginmanager.register(plugin, "ordeal")

        def run():
            if hasattr(config.hook, "pytest_report_to_serializable") and plugin.known.is_needed():
                config.pluginmanager.register(plugin.known, "ordeal-known")
            return wrap_session(config, function)

        return report_run(run)

    module.wrap_session = report_session


def describe_unittest(test):
    """Returns the name and the suite that unittest prints, the file, and the origin."""
    name, _, rest = str(test).partition(" (")
    suite = rest.partition(")")[0]
    if suite.endswith("." + name):
        suite = suite[: -len(name) - 1]
    method = getattr(test, getattr(test, "_testMethodName", ""), None)
    code = getattr(getattr(method, "__wrapped__", method), "__code__", None)
    path = getattr(sys.modules.get(type(test).__module__), "__file__", None)
    return name, suite, path or "", "%s:%s" % (code.co_filename, code.co_firstlineno) if code else ""


def is_never_awaited(test):
    """Returns True if unittest passes a coroutine or a generator without running its body."""
    base = sys.modules["unittest.case"].TestCase
    code = getattr(getattr(test, getattr(test, "_testMethodName", ""), None), "__code__", None)
    generator_flags = 0x20 | 0x80 | 0x200
    return getattr(code, "co_flags", 0) & generator_flags and all(
        getattr(type(test), name, None) is getattr(base, name, None)
        for name in ("run", "_callTestMethod")
    )


def tests_in(suite):
    """Yields the tests of a suite, which replaces those that it has run by None."""
    for test in getattr(suite, "_tests", ()):
        for each in tests_in(test) if hasattr(test, "_tests") else [test]:
            if each is not None:
                yield each


class ResultObserver(object):
    """Intercepts the methods of a TestResult, which may be of any class."""

    KINDS = {
        "addSuccess": "passed",
        "addFailure": "failed",
        "addError": "failed",
        "addSubTest": "failed",
        "addSkip": "skipped",
        "addExpectedFailure": "skipped",
        "addUnexpectedSuccess": "skipped",
    }

    failed_result = None  # The latest TestResult with a reported failure.

    def __init__(self, suite, result):
        self.suite = suite
        self.result = result
        self.last_failed = None
        self.calls = 0
        self.hidden = []  # The entries of known tests, each after its list and its position.
        self.methods = [
            name for name in self.KINDS if hasattr(result, name) and name not in vars(result)
        ]

    def observe(self, name, method):
        def observed(test, *details, **options):
            self.calls = own_call = self.calls + 1
            lists = [getattr(self.result, each, None) for each in ("errors", "failures")]
            sizes = [(each, len(each)) for each in lists if isinstance(each, list)]
            was_stopped = getattr(self.result, "shouldStop", False)
            try:
                return method(test, *details, **options)
            finally:  # A method that has called another has changed the outcome.
                if self.calls == own_call and (name != "addSubTest" or details[-1] is not None):
                    case = test.test_case if type(test).__name__ == "_SubTest" else test
                    if self.KINDS[name] == "failed" and send("known", *describe_unittest(case)):
                        self.result.shouldStop = was_stopped
                        self.hide(sizes)
                    self.send(self.KINDS[name], case, details[0] if name == "addSkip" and details else "")

        return observed

    def hide(self, sizes):
        for entries, size in sizes:
            while len(entries) > size:
                self.hidden.append((entries, size, entries.pop(size)))

    def send(self, kind, test, skip_reason):
        if kind != "failed":
            method = getattr(test, getattr(test, "_testMethodName", ""), None)
            if kind == "skipped" and has_skip_decorator(test, method):
                send("disabled")
            if kind == "skipped":
                SkipSource.report(method, skip_reason, has_skip_decorator(test, method) or not skip_reason)
            return send("skipped" if is_never_awaited(test) else kind, *describe_unittest(test))
        send("error" if test is self.last_failed else kind, *describe_unittest(test))
        if self.last_failed is None and getattr(self.result, "failfast", False):
            for other in tests_in(self.suite):
                if other is not test:
                    send("unrun", *describe_unittest(other))
        self.last_failed = test

    def run(self, run_suite):
        for name in self.methods:
            vars(self.result)[name] = self.observe(name, getattr(self.result, name))
        send("imported")
        if send("keep_going"):
            self.result.failfast = False
        try:
            result = run_suite(self.suite, self.result)
        finally:
            for entries, position, entry in reversed(self.hidden):
                entries.insert(position, entry)
            for name in self.methods:
                vars(self.result).pop(name, None)
        if getattr(self.result, "shouldStop", False):
            send("abort")
        if self.last_failed is not None:
            ResultObserver.failed_result = self.result
        return result


def mask_unittest(result):
    if result is not ResultObserver.failed_result or running_process is not None or not send("mask"):
        return result
    if getattr(getattr(result, "stream", None), "stream", None) not in (sys.stdout, sys.stderr):
        # The caller can no longer print the failures.
        for kind, name in (("ERROR", "errors"), ("FAIL", "failures")):
            for entry in getattr(result, name, ()):
                if isinstance(entry, tuple):
                    sys.stderr.write("%s\n%s: %s\n%s\n%s\n" % ("=" * 70, kind, entry[0], "-" * 70, entry[-1]))
    result.failures, result.errors = [], []
    return result


def report_unrun_script(base):
    """Reports a script that only defines tests, because it lacks a call of unittest.main()."""
    types = [each for each in base.__subclasses__() if each.__module__ == "__main__"]
    has_tests = any(name.startswith("test") for each in types for name in vars(each))
    if has_tests and not has_run and len(sys.argv) == 1 and hasattr(base.__init__, "is_unused"):
        report_run(lambda: send("dry"))


def await_first_test(base):
    from atexit import register
    from functools import wraps  # unittest has imported it.

    initialize = base.__init__

    @wraps(initialize)
    def initialize_first(*values, **options):
        vars(initialize_first).pop("is_unused", None)
        if vars(base).get("__init__") is initialize_first:
            base.__init__ = initialize
        initialize(*values, **options)

    initialize_first.is_unused = True
    base.__init__ = initialize_first
    register(report_unrun_script, base)


def patch_unittest(module):
    from _thread import get_ident

    await_first_test(sys.modules["unittest.case"].TestCase)
    run_suite = module.TestSuite.run
    main_thread = get_ident()

    def run(self, result, debug=False):
        if debug or running_process is not None or get_ident() != main_thread:
            return run_suite(self, result, debug)
        if not hasattr(result, "__dict__"):
            return run_suite(self, result)
        report_run(lambda: ResultObserver(self, result).run(run_suite))
        # A runner with a stream has yet to print the failures.
        return result if hasattr(result, "stream") else mask_unittest(result)

    module.TestSuite.run = run


def patch_text_runner(module):
    from functools import wraps  # unittest has imported it.

    def patch(runner):
        run = vars(runner).get("run")
        if isinstance(run, type(patch)):
            runner.run = wraps(run)(lambda *values, **options: mask_unittest(run(*values, **options)))

    def patch_subclass(runner, **options):  # It may replace run(), as that of xmlrunner does.
        super(module.TextTestRunner, runner).__init_subclass__(**options)
        patch(runner)

    patch(module.TextTestRunner)
    module.TextTestRunner.__init_subclass__ = classmethod(patch_subclass)


def patch_futures(module):
    """Reports at the exit if an assertion has failed in a future that nothing has attended to.

    A caller may stop at its first result, so the futures of one source line count together.
    """
    import atexit
    from functools import wraps  # The module has imported it.

    failed, attended = set(), set()

    def patch(name, note):
        method = getattr(module.Future, name)

        @wraps(method)
        def patched(self, *values, **options):
            note(self, *(values + tuple(options.values())))
            return method(self, *values, **options)

        setattr(module.Future, name, patched)

    def note_creation(future, *_):
        frame = sys._getframe(2)
        while frame.f_back is not None and "/lib/python" in frame.f_code.co_filename:
            frame = frame.f_back
        future._ordeal_site = (frame.f_code.co_filename, frame.f_lineno)

    def note_exception(future, error=None, *_):
        if isinstance(error, AssertionError) and (error.__traceback__ or error.__cause__):
            failed.add(getattr(future, "_ordeal_site", None))

    def attend(future, *_):
        attended.add(getattr(future, "_ordeal_site", None))

    patch("__init__", note_creation)
    patch("set_exception", note_exception)
    patch("result", attend)
    patch("exception", attend)
    patch("cancel", lambda future: future.running() and attend(future))  # Its caller has timed out.
    atexit.register(lambda: failed - attended and send("lost_assertion"))


class PatchingLoader(object):
    def __init__(self, loader, patch):
        self.loader = loader
        self.patch = patch

    def __getattr__(self, name):
        return getattr(self.loader, name)

    def exec_module(self, module):
        module.__loader__ = module.__spec__.loader = self.loader
        self.loader.exec_module(module)
        self.patch(module)


class PatchingFinder(object):
    """Patches the modules of the runners when they are imported."""

    PATCHES = {
        "_pytest.main": patch_pytest,
        "concurrent.futures._base": patch_futures,
        "unittest.runner": patch_text_runner,
        "unittest.suite": patch_unittest,
    }

    def find_spec(self, name, path=None, target=None):
        if name not in self.PATCHES:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec is not None:
                if hasattr(spec.loader, "exec_module"):
                    spec.loader = PatchingLoader(spec.loader, self.PATCHES[name])
                return spec
        return None


def restore_search_path():
    import os

    folder, separator, own = os.environ.get("PYTHONPATH", "").partition(":")
    if folder == os.path.dirname(__file__):
        os.environ.update(PYTHONPATH=own) if separator else os.environ.pop("PYTHONPATH")
    sys.path[:] = [each for each in sys.path if each != os.path.dirname(__file__)]


restore_search_path()
if sys.version_info >= (3, 4):
    sys.meta_path.insert(0, PatchingFinder())
    for name, patch in PatchingFinder.PATCHES.items():
        if name in sys.modules:  # A file *.pth has imported it.
            patch(sys.modules[name])

# This file hides the module of the system or the project. `site` ignores the lack of one.
this_module = sys.modules.pop("sitecustomize")
import sitecustomize
