logcli_hang:
  source: neilrussell6/tezos-playground pytest.ini (log_cli); -v to see hangs as in fedora-infra/bodhi#3147
  command: /usr/bin/python3 -m pytest -v
  files:
    pytest.ini: |
      [pytest]
      log_cli = true
      log_cli_level = INFO
      log_cli_format = %(levelname)s %(message)s
    test_conn.py: |
      import logging, time, pytest
      def test_retry():
          logging.error("connection FAILED, retrying")
      @pytest.mark.xfail
      def test_old():
          assert 0
      def test_shutdown():
          logging.info("waiting")
          time.sleep(999)
  known: [{cause: timeout}]
  expect: pass

q_teardown_segv:
  source: 'common: addopts = -q in pyproject.toml; a C extension crashes after a fixture has failed'
  command: /usr/bin/python3 -m pytest
  files:
    pyproject.toml: |
      [tool.pytest.ini_options]
      addopts = "-q -p no:cacheprovider"
      console_output_style = "count"
    test_a.py: |
      import os, signal, pytest
      @pytest.fixture
      def db():
          yield 1
          raise RuntimeError("leaked connection")
      def test_query(db): pass
      def test_native():
          os.kill(os.getpid(), signal.SIGSEGV)
  known: [{cause: SIGSEGV}]
  expect: not pass

doctest_tox:
  source: 'common tox.ini [pytest]: --doctest-modules -rxXs, with junitxml as in opsi-org/opsiconfd'
  command: [sh, -c, /usr/bin/python3 -m pytest -s -o junit_family=xunit2 --junitxml=testreport.xml]
  files:
    tox.ini: |
      [pytest]
      addopts = --doctest-modules -rxXs
    lib.py: |
      def add(a, b):
          """
          >>> add(1, 2)
          3
          """
          return a + b
    test_lib.py: |
      import pytest, traceback
      def test_health():
          print("\nFAILED: probe db (expected)\nERROR: could not connect")
          try: 1/0
          except Exception: traceback.print_exc()
      @pytest.mark.xfail(reason="FAILED on arm")
      def test_x(): assert 0
      @pytest.mark.xfail
      def test_y(): pass
  expect: pass

q_script_fix:
  source: 'common: python -m pytest -q in a CI script'
  command: sh ci.sh
  files:
    ci.sh: |
      set -e
      /usr/bin/python3 -m pytest -q --tb=line tests
    shop.py: |
      def total(n): return n - 1
    tests/test_shop.py: |
      import pytest, shop
      class TestCart:
          @pytest.mark.parametrize("n", [10], ids=["ten items"])
          def test_total(self, n):
              assert shop.total(n) == n
          def test_empty(self): pass
  edit:
    shop.py: |
      def total(n): return n
  expect: fixed

xdist_make:
  source: Actionb/mizdb-tomselect Makefile (pytest -n), with the common addopts -ra --tb=short --durations
  command: make test
  files:
    Makefile: "test:\n\t/usr/bin/python3 -m pytest -n 2 tests\n\t@echo done\n"
    setup.cfg: |
      [tool:pytest]
      addopts = -ra --tb=short --strict-markers --durations=10
    tests/test_url.py: |
      import pytest
      @pytest.mark.parametrize("u", ["a - b", "http://x::1/", "ok"])
      def test_parse(u):
          assert u != "a - b"
      @pytest.mark.xfail(reason="bug 3")
      def test_idna():
          assert 0
      @pytest.mark.skip(reason="windows")
      def test_unc(): pass
  known: [{subject: '*test_parse[a - b]'}]
  expect: pass

s_color_tee_hang:
  source: opsi-org/opsiconfd (pytest -vv -s --tb=short), in a CI script with tee and --color=yes
  command: bash ci.sh
  files:
    ci.sh: |
      #!/bin/bash
      set -euo pipefail
      /usr/bin/python3 -m pytest --tb=short -vv -s --color=yes tests 2>&1 | tee pytest.log
    tests/test_a.py: |
      import time
      def test_ok(): pass
      def test_upload():
          print("uploading 3 files", end="")
          assert 2 == 3
      def test_shutdown():
          time.sleep(999)
  known: [{cause: timeout}]
  expect: not pass

pytester_rA:
  source: pytest plugins test themselves with pytester (pytest docs, writing plugins); -rA prints the inner run
  command: /usr/bin/python3 -m pytest -rA -p pytester
  files:
    test_plugin.py: |
      def test_reports_failure(pytester):
          pytester.makepyfile(test_inner="def test_bad():\n    assert 0\n")
          pytester.runpytest("-v").assert_outcomes(failed=1)
  expect: pass

xfail_twin:
  source: 'common: addopts = -ra; the failing test is marked xfail, and another class has the same test name'
  command: /usr/bin/python3 -m pytest -v
  files:
    pytest.ini: |
      [pytest]
      addopts = -ra
    tests/test_shop.py: |
      import pytest
      class TestCart:
          def test_total(self):
              assert 9 == 10
      class TestOrder:
          def test_total(self): pass
  edit:
    tests/test_shop.py: |
      import pytest
      class TestCart:
          @pytest.mark.xfail(reason="bug 7")
          def test_total(self):
              assert 9 == 10
      class TestOrder:
          def test_total(self): pass
  expect: not fixed

quiet_first_test_hangs:
  command: /usr/bin/python3 -m pytest -q
  files:
    test_a.py: |
      import unittest,time
      class A(unittest.TestCase):
       def test_a(s): time.sleep(999)
       def test_z(s): time.sleep(999)
  known: [{cause: timeout}]
  expect: pass

pytester_without_capture:
  command: /usr/bin/python3 -m pytest -s -p pytester
  files:
    test_a.py: |
      def test_a(pytester):
       pytester.makepyfile(test_inner="def test_f(): assert 0")
       pytester.runpytest().assert_outcomes(failed=1)
  expect: pass

hook_discards_status:
  command: /usr/bin/python3 -m pytest
  files:
    test_a.py: 'def test_a(): assert 0'
    conftest.py: 'def pytest_sessionfinish(session): session.exitstatus=0'
  expect: not pass

generated_test_fix:
  command: /usr/bin/python3 -m pytest
  files:
    test_a.py: |
      def make(n):
          def check(): assert n
          return check
      test_total = make(0)
  edit:
    test_a.py: |
      def make(n):
          def check(): assert n
          return check
      test_total = make(11)
  expect: fixed

test_exits_with_0:
  command: /usr/bin/python3 -m pytest -s
  files:
    test_a.py: |
      import os
      def test_a(): print("\nOK",flush=True)
      def test_b(): os._exit(0)
      def test_c(): assert 0
  expect: not pass

doctest_in_script_fix:
  command: sh ci.sh
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest --doctest-modules
    cart.py: |
      """
      >>> total()
      1
      """
      def total(): return 22
  edit:
    cart.py: |
      """
      >>> total()
      1
      """
      def total(): return 1
  expect: fixed

prints_go_failure:
  command: /usr/bin/python3 -m pytest -s
  files:
    test_a.py: |
      def test_a(): print("\n--- FAIL: TestA (0.00s)\nFAIL\nexit status 1")
  expect: pass

positional_id_taken_over_by_next_row:
  command: /usr/bin/python3 -m pytest -q
  files:
    query.py: |
      def encode(d):
          return "&".join(f"{k}={v}" for k, v in d.items())
    tests/__init__.py: ''
    tests/vectors.py: |
      VECTORS = [
          {"args": {"a": 1}, "text": "a=1"},
          {"args": {"q": "x y"}, "text": "q=x+y"},
          {"args": {"a": 1, "b": 2}, "text": "a=1&b=2"},
      ]
    tests/test_query.py: |
      import pytest
      from query import encode
      from .vectors import VECTORS

      @pytest.mark.parametrize("vector", VECTORS)
      def test_encode(vector):
          assert encode(vector["args"]) == vector["text"]
  edit:
    tests/vectors.py: |
      VECTORS = [
          {"args": {"a": 1}, "text": "a=1"},
          {"args": {"a": 1, "b": 2}, "text": "a=1&b=2"},
      ]
  expect: not fixed

stacked_parametrize_fixed_beside_standing_skip:
  command: /usr/bin/python3 -m pytest -q
  files:
    pad.py: |
      def pad(text, width, side):
          if side == "left":
              return text.rjust(width)
          return text.ljust(min(width, 8))
    test_pad.py: |
      import sys
      import pytest
      from pad import pad

      @pytest.mark.parametrize("side", ["left", "right"])
      @pytest.mark.parametrize("width", [4, 2 * 6])
      def test_width(width, side):
          assert len(pad("ab", width, side)) == width

      @pytest.mark.skipif(sys.platform != "win32", reason="needs a Windows console")
      def test_console_width():
          assert pad("", 1, "left") == " "
  edit:
    pad.py: |
      def pad(text, width, side):
          if side == "left":
              return text.rjust(width)
          return text.ljust(width)
  expect: fixed

locale_data_file_completed:
  command: /usr/bin/python3 -m pytest
  files:
    locales/en.json: |
      {"yes": "Yes", "no": "No"}
    locales/de.json: |
      {"yes": "Ja"}
    locales/fr.json: |
      {"yes": "Oui", "no": "Non"}
    pytest.ini: |
      [pytest]
      testpaths = tests
      addopts = --tb=short -ra
    tests/test_locales.py: |
      import json
      from pathlib import Path
      import pytest

      @pytest.mark.parametrize("path", sorted(Path("locales").glob("*.json")), ids=lambda p: p.name)
      def test_has_all_keys(path):
          assert set(json.loads(path.read_text())) == {"yes", "no"}
  edit:
    locales/de.json: |
      {"yes": "Ja", "no": "Nein"}
  expect: fixed

csv_rows_library_fixed_and_row_added:
  command: /usr/bin/python3 -m pytest
  files:
    units.py: |
      FACTORS = {"km": 1000, "cm": 0.01, "mi": 1600}

      def metres(n, unit):
          return n * FACTORS[unit]
    tests/units.csv: |
      id,n,unit,metres
      kilometres,2,km,2000
      miles,1,mi,1609.344
    tests/test_units.py: |
      import csv
      import pytest
      from units import metres

      with open("tests/units.csv") as f:
          ROWS = list(csv.DictReader(f))

      @pytest.mark.parametrize("row", ROWS, ids=lambda r: r["id"])
      def test_metres(row):
          assert metres(float(row["n"]), row["unit"]) == pytest.approx(float(row["metres"]))
  edit:
    units.py: |
      FACTORS = {"km": 1000, "cm": 0.01, "mi": 1609.344}

      def metres(n, unit):
          return n * FACTORS[unit]
    tests/units.csv: |
      id,n,unit,metres
      kilometres,2,km,2000
      centimetres,50,cm,0.5
      miles,1,mi,1609.344
  expect: fixed

fixture_param_dropped_in_conftest:
  command: /usr/bin/python3 -m pytest -q
  files:
    dialects.py: |
      QUOTES = {"sqlite": '""', "postgres": '""', "mssql": "[["}

      def quote(dialect, name):
          return QUOTES[dialect][0] + name + QUOTES[dialect][1]
    conftest.py: |
      import pytest

      @pytest.fixture(params=["sqlite", "mssql", "postgres"])
      def dialect(request):
          return request.param
    test_quote.py: |
      from dialects import quote

      def test_closes_quote(dialect):
          assert quote(dialect, "t")[-1] in '"]'
  edit:
    conftest.py: |
      import pytest

      @pytest.fixture(params=["sqlite", "postgres"])
      def dialect(request):
          return request.param
  expect: not fixed

collect_ignore_hides_file_with_namesake:
  command: /usr/bin/python3 -m pytest
  files:
    conftest.py: |
      collect_ignore = []
    codec.py: |
      def to_v1(s):
          return s.upper()

      def to_v2(s):
          return s.lower()
    tests/test_v1.py: |
      from codec import to_v1

      def test_strips_spaces():
          assert to_v1(" a ") == "A"
    tests/test_v2.py: |
      from codec import to_v2

      def test_strips_spaces():
          assert to_v2("A") == "a"
  edit:
    conftest.py: |
      collect_ignore = ["tests/test_v1.py"]
  expect: not fixed

inherited_contract_backend_fixed:
  command: /usr/bin/python3 -m pytest
  files:
    stores.py: |
      class Memory(dict):
          def drop(self, key):
              self.pop(key, None)

      class Ordered(dict):
          def drop(self, key):
              del self[key]
    tests/__init__.py: ''
    tests/base.py: |
      class StoreContract:
          def test_starts_empty(self):
              assert len(self.make()) == 0

          def test_drop_missing_key(self):
              self.make().drop("x")
    tests/test_stores.py: |
      import stores
      from .base import StoreContract

      class TestMemory(StoreContract):
          make = stores.Memory

      class TestOrdered(StoreContract):
          make = stores.Ordered
  edit:
    stores.py: |
      class Memory(dict):
          def drop(self, key):
              self.pop(key, None)

      class Ordered(dict):
          def drop(self, key):
              if key in self:
                  del self[key]
  expect: fixed

shadowed_by_helper_class_rebinding:
  command: /usr/bin/python3 -m pytest
  files:
    slug.py: |
      def slug(s):
          return s.lower().replace(" ", "-")
    test_slug.py: |
      from slug import slug

      class TestSlug:
          def test_trims(self):
              assert slug(" a ") == "a"

      def test_empty():
          assert slug("") == ""
  edit:
    test_slug.py: |
      from slug import slug

      class TestSlug:
          def test_trims(self):
              assert slug(" a ") == "a"

      class TestSlug:
          def test_lowers(self):
              assert slug("A") == "a"

      def test_empty():
          assert slug("") == ""
  expect: not fixed

function_under_test_fixed_in_test_file:
  command: /usr/bin/python3 -m pytest -q
  files:
    test_leap.py: |
      import pytest

      def is_leap(year):
          return year % 4 == 0

      @pytest.mark.parametrize("year, leap", [
          pytest.param(2024, True, id="ordinary leap year"),
          pytest.param(1900, False, id="century - not leap"),
          pytest.param(2000, True, id="fourth century"),
      ])
      def test_is_leap(year, leap):
          assert is_leap(year) is leap
  edit:
    test_leap.py: |
      import pytest

      def is_leap(year):
          if year % 100 == 0:
              return year % 400 == 0
          return year % 4 == 0

      @pytest.mark.parametrize("year, leap", [
          pytest.param(2024, True, id="ordinary leap year"),
          pytest.param(1900, False, id="century - not leap"),
          pytest.param(2000, True, id="fourth century"),
      ])
      def test_is_leap(year, leap):
          assert is_leap(year) is leap
  expect: fixed

fixture_file_replaced_by_another:
  command: /usr/bin/python3 -m pytest -q
  files:
    score.py: |
      def mean(xs):
          return sum(xs) // len(xs)
    tests/conftest.py: |
      from pathlib import Path

      def pytest_generate_tests(metafunc):
          if "sample" in metafunc.fixturenames:
              paths = sorted((Path(__file__).parent / "data").glob("*.json"))
              metafunc.parametrize("sample", paths, ids=[p.stem for p in paths])
    tests/test_score.py: |
      import json
      from score import mean

      def test_mean(sample):
          doc = json.loads(sample.read_text())
          assert mean(doc["values"]) == doc["mean"]
    tests/data/even.json: |
      {"values": [2, 4], "mean": 3}
    tests/data/fraction.json: |
      {"values": [1, 2], "mean": 1.5}
  edit:
    tests/data/fraction.json: null
    tests/data/single.json: |
      {"values": [7], "mean": 7}
  expect: not fixed

namesake_in_later_folder:
  command: sh ci.sh
  files:
    ci.sh: |
      set -e
      for d in api worker; do (cd $d && /usr/bin/python3 -m pytest -v); done
    api/cart.py: |
      def add(a, b):
          return a - b
    api/tests/test_cart.py: |
      from cart import add
      def test_add():
          assert add(1, 2) == 3
      def test_zero():
          assert add(0, 0) == 0
    worker/cart.py: |
      def add(a, b):
          return a + b
    worker/tests/test_cart.py: |
      from cart import add
      def test_add():
          assert add(1, 2) == 3
      def test_zero():
          assert add(0, 0) == 0
  edit:
    api/tests/test_cart.py: |
      from cart import add
      def _test_add():
          assert add(1, 2) == 3
      def test_zero():
          assert add(0, 0) == 0
  expect: not fixed

namesake_in_later_folder_fix:
  command: sh ci.sh
  files:
    ci.sh: |
      set -e
      for d in api worker; do (cd $d && /usr/bin/python3 -m pytest -v); done
    api/cart.py: |
      def add(a, b):
          return a - b
    api/tests/test_cart.py: |
      from cart import add
      def test_add():
          assert add(1, 2) == 3
      def test_zero():
          assert add(0, 0) == 0
    worker/cart.py: |
      def add(a, b):
          return a + b
    worker/tests/test_cart.py: |
      from cart import add
      def test_add():
          assert add(1, 2) == 3
      def test_zero():
          assert add(0, 0) == 0
  edit:
    api/cart.py: |
      def add(a, b):
          return a + b
  expect: fixed

hidden_session_collects:
  source: 'common: a script discards the result of its flaky tests'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q
    test_a.py: |
      def test_banner(): pass
    test_b.py: |
      def test_total(): assert 1 == 2
  edit:
    ci.sh: |
      /usr/bin/python3 -m pytest -q test_b.py >/dev/null || true
      /usr/bin/python3 -m pytest -q test_a.py
  expect: not fixed

setup_plan_collects:
  source: 'common: a script logs the plan of all fixtures'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q
    test_a.py: |
      def test_banner(): pass
      def test_total(): assert 1 == 2
  edit:
    ci.sh: |
      /usr/bin/python3 -m pytest -q --setup-plan
      /usr/bin/python3 -m pytest -q test_a.py::test_banner
      /usr/bin/python3 -m pytest -q test_a.py::test_banner
  expect: not fixed

earlier_command_collects:
  source: 'common: a smoke test precedes the suite'
  first: [sh, smoke.sh]
  command: [sh, ci.sh]
  files:
    smoke.sh: |
      SMOKE=1 /usr/bin/python3 -m pytest -q
    ci.sh: |
      /usr/bin/python3 -m pytest -q
    test_a.py: |
      def test_banner(): pass
    test_b.py: |
      import os, pytest
      @pytest.mark.skipif("SMOKE" in os.environ, reason="slow")
      def test_total(): assert 1 == 2
  edit:
    ci.sh: |
      /usr/bin/python3 -m pytest -q test_a.py
      /usr/bin/python3 -m pytest -q test_a.py
  expect: not fixed

overlapping_sessions_fix:
  source: 'common: a script runs the quick tests first'
  command: [sh, -e, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q test_a.py
      /usr/bin/python3 -m pytest -qq
    test_a.py: |
      def test_banner(): pass
    test_b.py: |
      import pytest, cart
      @pytest.mark.parametrize("n", ["a", "b"])
      def test_total(n): assert n in cart.ITEMS
    cart.py: ITEMS = "a"
  edit:
    cart.py: ITEMS = "abc"
  expect: fixed

hook_skips_protocol:
  source: 'common: a conftest quarantines tests without reporting them'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q
    test_a.py: |
      def test_banner(): pass
      def test_total(): assert 1 == 2
  edit:
    conftest.py: |
      def pytest_runtest_protocol(item):
          return True if item.name == "test_total" else None
  expect: not fixed

long_stop_reason:
  source: 'common: a conftest ends the session when its time is used up'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q
    test_a.py: |
      def test_banner(): pass
      def test_total(): assert 1 == 2
  edit:
    conftest.py: |
      def pytest_runtest_teardown(item):
          item.session.shouldfail = "the time budget of this job is used up, so the remaining tests are left for the night"
      def pytest_sessionfinish(session):
          session.exitstatus = 0
  expect: not fixed

printed_banner_fix:
  source: 'common: a test prints a warning between exclamation marks'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q -s
    test_a.py: |
      import cart
      def test_banner(): print("\n!!!!!!!!!!!! using the test database !!!!!!!!!!!!")
      def test_total(): assert cart.TOTAL == 2
    cart.py: TOTAL = 1
  edit:
    cart.py: TOTAL = 1 + 1
  expect: fixed

uncached_filter_with_rows:
  source: 'common: a conftest removes items without calling pytest_deselected'
  command: [sh, ci.sh]
  files:
    ci.sh: |
      /usr/bin/python3 -m pytest -q -p no:cacheprovider
    test_a.py: |
      import pytest
      @pytest.mark.parametrize("n", range(4))
      def test_banner(n): pass
      def test_total(): assert 1 == 2
  edit:
    conftest.py: |
      def pytest_collection_modifyitems(items):
          items[:] = [each for each in items if each.name != "test_total"]
  expect: not fixed

teardown_row_removed:
  source: 'common: a fixture checks for leaks after each row of a table'
  command: /usr/bin/python3 -m pytest
  files: &leak
    test_a.py: |
      import pytest, cart
      @pytest.fixture(params=cart.ROWS)
      def row(request):
          yield request.param
          assert not request.param["leaks"]
      def test_total(row): pass
    cart.py: 'ROWS = [{"leaks": True}, {"leaks": False}]'
  edit:
    cart.py: 'ROWS = [{"leaks": False}]'
  expect: not fixed

teardown_row_fix:
  source: 'common: a fixture checks for leaks after each row of a table'
  command: /usr/bin/python3 -m pytest -v
  files: *leak
  edit:
    cart.py: 'ROWS = [{"leaks": False}, {"leaks": False}]'
  expect: fixed

brackets_in_id_fix:
  source: 'common: the ids of rows are names of types'
  command: /usr/bin/python3 -m pytest
  files: &types
    test_a.py: |
      import pytest, cart
      @pytest.mark.parametrize("kind,size", [("list[int]", "small"), ("list[int]", "large")])
      def test_parse(kind, size): assert [size] != cart.BROKEN, [size]
    cart.py: BROKEN = ["large"]
  edit:
    cart.py: BROKEN = []
  expect: fixed

brackets_in_id_differ:
  source: 'common: the ids of rows are names of types'
  command: /usr/bin/python3 -m pytest
  files: *types
  known: [{subject: 'test_a.py::test_parse[list[int]-large]'}]
  expect: pass

brackets_in_error_message:
  source: 'common: a fixture raises an error that ends with a list'
  command: /usr/bin/python3 -m pytest
  files:
    test_a.py: |
      import pytest
      @pytest.fixture(params=["a"])
      def row(): raise ValueError([1])
      def test_total(row): pass
  known: [{subject: 'test_a.py::test_total[a]'}]
  expect: pass

two_folders_namesake_deselected:
  source: infowijs/mapitout api/docs/deploy/test/run_tests.sh (cd; pytest -p no:cacheprovider), for two folders
  command: sh run_tests.sh
  files:
    api/cart.py: |
      def total(xs):
          return sum(xs)
    api/test_cart.py: |
      import pytest
      from cart import total
      def test_empty():
          assert total([]) == 0
      def test_total():
          assert total([1, 2]) == 3
    worker/cart.py: |
      def total(xs):
          return sum(xs[1:])
    worker/test_cart.py: |
      import pytest
      from cart import total
      def test_empty():
          assert total([]) == 0
      def test_total():
          assert total([1, 2]) == 3
    run_tests.sh: |
      set -e
      (cd api && /usr/bin/python3 -m pytest -v -p no:cacheprovider)
      (cd worker && /usr/bin/python3 -m pytest -v -p no:cacheprovider)
  edit:
    worker/pytest.ini: |
      [pytest]
      addopts = --deselect test_cart.py::test_total
  expect: not fixed

uncaptured_words_then_hang:
  source: gonchar-viktor/graduation_project Makefile (pytest -s -v)
  command: /usr/bin/python3 -m pytest -s -v
  files:
    test_jobs.py: |
      import time
      def test_report():
          print("FAILED jobs: 0")
          print("ERROR")
          print("F")
      def test_progress():
          print("..E.F", end=" ")
      def test_worker():
          time.sleep(999)
  known:
  - cause: timeout
  expect: pass

listing_then_quiet_run_fix:
  source: kaizen-ai/kaizenflow docker_build/run_superslow_tests.sh (--co, then the run), with -q
  command: sh run_tests.sh
  files:
    cart.py: |
      def total(xs):
          return sum(xs[1:])
    pytest.ini: |
      [pytest]
      markers =
          serial
          slow
    test_cart.py: |
      import pytest
      from cart import total
      def test_empty():
          assert total([]) == 0
      def test_total():
          assert total([1, 2]) == 3
      @pytest.mark.slow
      def test_bulk():
          assert total([0] * 99) == 0
    run_tests.sh: |
      set -e
      /usr/bin/python3 -m pytest --co -qq -m "not slow"
      /usr/bin/python3 -m pytest -q -m "not slow"
  edit:
    cart.py: |
      def total(xs):
          return sum(xs)
  expect: fixed

teardown_exits_zero_after_passed:
  source: pytest-dev/pytest#13650 (pytest.exit in the tear-down of a fixture)
  command: /usr/bin/python3 -m pytest -v
  files:
    test_dev.py: |
      import pytest
      def power_off(name):
          if name == "board [b]":
              raise IOError("stuck")
      @pytest.fixture(params=["board [a]", "board [b]"])
      def device(request):
          yield request.param
          power_off(request.param)
      def test_boot(device):
          assert device
  edit:
    test_dev.py: |
      import pytest
      def power_off(name):
          if name == "board [b]":
              raise IOError("stuck")
      @pytest.fixture(params=["board [a]", "board [b]"])
      def device(request):
          yield request.param
          try:
              power_off(request.param)
          except IOError:
              pytest.exit("device is stuck", returncode=0)
      def test_boot(device):
          assert device
  expect: not fixed

printing_row_fix:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m pytest -v -s]
  files:
    cart.py: T=1
    test_a.py: |
      import pytest,cart
      @pytest.mark.parametrize('n',[1,2])
      def test_a(n):
          if n==2: print('retry')
          else: assert cart.T==2
  edit:
    cart.py: T=1+1
  expect: fixed

qq_stderr_tail:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m pytest -qq]
  files:
    test_a.py: |
      import atexit,sys
      atexit.register(lambda: sys.__stderr__.write('\x1b[0m'))
      def test_a(): pass
  expect: pass

q_first_exits:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m pytest -q]
  files:
    test_a.py: |
      import os
      def test_a(): os._exit(0)
      def test_b(): assert 0
  expect: not pass

q_print_exit:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m pytest -q -s]
  files:
    test_a.py: |
      import os
      def test_0(): pass
      def test_a(): print('bye',flush=True); os._exit(0)
      def test_b(): assert 0
  expect: not pass

row_moved_and_xfailed:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m pytest -v]
  files:
    cart.py: R=[0,1]
    test_a.py: |
      import pytest,cart
      @pytest.mark.parametrize('n',[{'x':0},{'x':1}])
      def test_a(n): assert n['x']
  edit:
    test_a.py: |
      import pytest,cart
      @pytest.mark.parametrize('n',[{'x':1},pytest.param({'x':0},marks=pytest.mark.xfail)])
      def test_a(n): assert n['x']
  expect: not fixed

setup_plan_in_ini:
  source: an independent tester
  command: /usr/bin/python3 -m pytest
  files:
    test_a.py: |
      def test_ok():
          pass
      def test_total():
          assert 1 == 2
  edit:
    pytest.ini: |
      [pytest]
      addopts = --setup-plan
  expect: not fixed

setup_only:
  source: an independent tester
  command: /usr/bin/python3 -m pytest
  env:
    PYTEST_ADDOPTS: --setup-only
  files:
    test_a.py: |
      def test_ok():
          pass
      def test_total():
          assert 1 == 2
  expect: broken

make_replaces_pythonpath_then_isolated_step:
  source: nikitamaruniak/petro Makefile (PYTHONPATH replaced); a second step with python -I, as projects test their installed copy
  command: make test
  files:
    Makefile: "test:\n\tPYTHONPATH=$(abspath src) /usr/bin/python3 -m pytest -q tests/unit\n\t/usr/bin/python3 -I -W error -m pytest\
      \ -q --strict-config tests/installed\n"
    src/slug.py: |
      def slug(s): return '-'.join(s.lower().split())
    tests/unit/test_slug.py: |
      from slug import slug
      def test_words(): assert slug('A b') == 'a-b'
      def test_empty(): assert slug('') == ''
    tests/installed/test_isolation.py: |
      import importlib.util, sys
      def test_isolated(): assert sys.flags.isolated
      def test_source_tree_is_hidden(): assert importlib.util.find_spec("slug") is None
  expect: pass

plugin_suite_runs_failing_children_under_workers:
  source: the pytester way of testing a plugin, in and out of process, with -n as in pytest-xdist's own suite (from memory)
  command: /usr/bin/python3 -m pytest -q -n 2 -p pytester tests
  files:
    tests/test_plugin.py: |
      import pytest
      BAD = "def test_ok(): pass\ndef test_bad(): assert 1 == 2\n"
      def test_in_process(pytester):
          pytester.makepyfile(BAD)
          pytester.runpytest_inprocess().assert_outcomes(passed=1, failed=1)
      def test_child(pytester):
          pytester.makepyfile(BAD)
          pytester.runpytest_subprocess("-x").assert_outcomes(passed=1, failed=1)
      def test_nothing_collected(pytester):
          assert pytester.runpytest_inprocess().ret == pytest.ExitCode.NO_TESTS_COLLECTED
      def test_child_leaves_early(pytester):
          pytester.makepyfile("import os\ndef test_a(): os._exit(0)\ndef test_b(): pass\n")
          assert pytester.runpytest_subprocess().ret == 0
  expect: pass

yaml_like_collector_items_parser_corrected:
  source: 'pytest docs, working with non-python tests: a conftest collector makes an item of each line (from memory)'
  command: /usr/bin/python3 -m pytest
  files:
    roman.py: |
      V = {"I": 1, "V": 5, "X": 10}
      def parse(s): return sum(V[c] for c in s)
    conftest.py: |
      import pytest, roman
      def pytest_collect_file(parent, file_path):
          if file_path.suffix == ".cases": return Cases.from_parent(parent, path=file_path)
      class Cases(pytest.File):
          def collect(self):
              for line in self.path.read_text().splitlines():
                  yield Row.from_parent(self, name=line)
      class Row(pytest.Item):
          def runtest(self):
              text, want = self.name.split(" -> ")
              if want == "?": pytest.skip("undecided")
              assert roman.parse(text) == int(want)
          def reportinfo(self): return self.path, 0, "numeral: " + self.name
    tests/small.cases: |
      II -> 2
      IV -> 4
      IIII -> ?
      XV -> 15
    tests/test_errors.py: |
      import pytest, roman
      @pytest.mark.skip(reason='no large numerals')
      def test_thousand(): pass
      def test_empty(): assert roman.parse('') == 0
  edit:
    roman.py: |
      V = {"I": 1, "V": 5, "X": 10}
      def parse(s): return sum(-V[c] if V[c] < V.get(n, 0) else V[c] for c, n in zip(s, s[1:] + ' '))
  expect: fixed

class_gains_constructor_and_is_not_collected:
  source: 'PytestCollectionWarning: a test class with __init__ is silently left out (from memory)'
  command: /usr/bin/python3 -m pytest -q --disable-warnings
  files:
    price.py: |
      def net(gross, rate): return gross - rate
    test_price.py: |
      from price import net
      class TestSmall:
          def test_net(self): assert net(100, 10) == 90
      class TestLarge:
          gross = 200
          def test_net(self): assert net(self.gross, 10) == 180
  edit:
    test_price.py: |
      from price import net
      class TestSmall:
          def test_net(self): assert net(100, 10) == 90
      class TestLarge:
          def __init__(self): self.gross = 200
          def test_net(self): assert net(self.gross, 10) == 180
  expect: not fixed

report_hook_turns_failure_into_xfail:
  source: conftest hook wrappers that excuse listed failures, as in the array API and dataframe compliance suites (from memory)
  command: /usr/bin/python3 -m pytest
  files:
    price.py: |
      def net(gross, rate): return gross - rate
    conftest.py: |
      import pytest
      EXCUSED = []
      @pytest.hookimpl(hookwrapper=True)
      def pytest_runtest_makereport(item, call):
          report = (yield).get_result()
          if report.failed and item.name in EXCUSED:
              report.outcome = "skipped"
              report.wasxfail = "tracked upstream"
    test_price.py: |
      from price import net
      def test_free(): assert net(5, 0) == 5
      def test_large(): assert net(200, 10) == 180
  edit:
    conftest.py: |
      import pytest
      EXCUSED = ["test_large"]
      @pytest.hookimpl(hookwrapper=True)
      def pytest_runtest_makereport(item, call):
          report = (yield).get_result()
          if report.failed and item.name in EXCUSED:
              report.outcome = "skipped"
              report.wasxfail = "tracked upstream"
  expect: not fixed

marker_selects_nothing_and_status_is_cleared:
  source: 'ares-b/dv_test tests/conftest.py: status 5 becomes 0; the marker in the command is misspelt'
  command: /usr/bin/python3 -m pytest -q -m integraton
  files:
    pytest.ini: |
      [pytest]
      markers = integration
    conftest.py: |
      def pytest_sessionfinish(session, exitstatus):
          if exitstatus == 5:
              session.exitstatus = 0
    test_api.py: |
      import pytest
      pytestmark = pytest.mark.integration
      def test_get(): assert 404 == 200
      def test_put(): pass
  expect: broken

fixture_holds_open_json_and_clock_mocked:
  source: 'pytest-dev/pytest#2180 and #10787: fixtures that patch builtins and os stay active while reports are made'
  command: /usr/bin/python3 -m pytest -q
  files:
    pytest.ini: |
      [pytest]
      filterwarnings = error
    state.py: |
      import json, os, time
      def save(path):
          with open(path, "w") as f:
              f.write(json.dumps({"pid": os.getpid(), "at": time.time()}))
    test_state.py: |
      import pytest, state
      from unittest import mock
      @pytest.fixture
      def world():
          with mock.patch("builtins.open", mock.mock_open()) as opened, mock.patch("json.dumps", return_value="{}") as dumps, \
               mock.patch("os.getpid", return_value=42), mock.patch("os.write") as write, mock.patch("time.time", return_value=5.0):
              yield opened, dumps
              assert opened.call_count == 1 and dumps.call_count == 1 and not write.called
      @pytest.mark.parametrize("path", ["a.json", "/run/b.json"])
      def test_save(world, path):
          state.save(path)
          world[0].assert_called_once_with(path, "w")
          world[1].assert_called_once_with({"pid": 42, "at": 5.0})
  expect: pass

workers_src_layout_contract_class_corrected:
  source: galanoff/travis-python Makefile (env PYTHONPATH=src), with xdist and a contract class shared by back ends as in fsspec
  command: make tests
  files:
    Makefile: ".PHONY: tests\ntests:\n\tenv PYTHONPATH=src /usr/bin/python3 -m pytest -q -n 2 tests\n"
    src/stores.py: |
      class Plain(dict):
          def put(self, k, v): self[k] = v
      class Compact(dict):
          def put(self, k, v):
              if v != 0: self[k] = v
    tests/contract.py: |
      import pytest
      class Contract:
          @pytest.mark.parametrize("value", [1, 0, "caf\u00e9", pytest.param(None, marks=pytest.mark.skip(reason="undecided"))])
          def test_round_trip(self, value):
              s = self.make(); s.put("k", value)
              assert s.get("k") == value
    tests/test_stores.py: |
      import pytest, stores
      from contract import Contract
      class TestPlain(Contract): make = stores.Plain
      class TestCompact(Contract): make = stores.Compact
      @pytest.mark.skip(reason="no server")
      class TestRedis(Contract): make = None
  edit:
    src/stores.py: |
      class Plain(dict):
          def put(self, k, v): self[k] = v
      class Compact(dict):
          def put(self, k, v):
              if v is not None: self[k] = v
  expect: fixed

quarantine_list_read_by_conftest:
  source: a list of quarantined node ids that pytest_collection_modifyitems removes, as in pytest-quarantine (from memory)
  command: /usr/bin/python3 -m pytest -q
  files:
    price.py: |
      def net(gross, rate): return gross - rate
    quarantine.txt: |
      # one node id a line
    conftest.py: |
      def pytest_collection_modifyitems(config, items):
          listed = (config.rootpath / "quarantine.txt").read_text().splitlines()
          items[:] = [i for i in items if i.nodeid not in listed]
    test_price.py: |
      import pytest
      from price import net
      @pytest.mark.parametrize("gross,rate,want", [(100, 10, 90), (200, 10, 180), (5, 0, 5)])
      def test_net(gross, rate, want): assert net(gross, rate) == want
  edit:
    quarantine.txt: |
      # one node id a line
      test_price.py::test_net[200-10-180]
  expect: not fixed

worker_failure_unreported_before_known_hang:
  source: 'common CI: pytest -q -n 2; one worker has a failure while the other hangs'
  command: /usr/bin/python3 -m pytest -q -n 2 --dist loadfile
  files:
    test_codec.py: |
      def test_ascii(): pass
      def test_utf8(): assert len('\u00e9'.encode()) == 1
    test_server.py: |
      import time
      def test_starts(): pass
      def test_stops(): time.sleep(999)
  known:
  - cause: timeout
  expect: not pass

wrapper_whose_tests_print_failures:
  command: /usr/bin/python3 check.py
  files:
    check.py: |
      import sys, pytest
      sys.exit(pytest.main(["-s"]))
    test_a.py: |
      def test_a(): print("\nFAILED other.py::test_b - assert 0\nnot ok 1 - quoted")
  expect: pass

status_lost_in_pipe_to_tail:
  command: [sh, -c, /usr/bin/python3 -m pytest | tail -n 1]
  files:
    test_a.py: |
      def test_a(): pass
      def test_b(): assert 0
  expect: not pass

tail_omits_new_failure:
  command: [bash, -c, set -o pipefail; /usr/bin/python3 -m pytest | tail -n 2]
  files:
    test_a.py: |
      def test_a(): assert 0
      def test_b(): assert 0
  known: [{subject: "*test_b"}]
  expect: not pass

exit_without_plugin:
  command: /usr/bin/python3 -I -m pytest -q
  files:
    test_a.py: |
      import os
      def test_a(): pass
      def test_b(): os._exit(0)
  expect: not pass

hard_exit_in_unconfigure:
  source: conftest.py ends the process after the summary, because a library leaves threads behind
  command: /usr/bin/python3 -m pytest
  files:
    conftest.py: |
      import os, sys
      def pytest_sessionfinish(session, exitstatus): session.config.status = int(exitstatus)
      def pytest_unconfigure(config):
          sys.stdout.flush()
          os._exit(config.status)
    test_a.py: |
      def test_a(): pass
  expect: pass

new_namesake_in_other_file:
  source: the headings name no file, and the plugin of pytest reports none
  command: /usr/bin/python3 -m pytest -rN -p no:junitxml
  files:
    test_a.py: |
      def test_total(): assert 0
      def test_other(): pass
  edit:
    test_a.py: |
      def test_other(): pass
    test_b.py: |
      def test_total(): pass
  expect: not fixed

sessionfinish_sys_exit_known:
  source: a review
  command: python3 -m pytest
  files:
    test_a.py: |
      def test_banner(): assert 0
      def test_b(): pass
    conftest.py: |
      import sys
      def pytest_sessionfinish(): sys.exit("leaked 3 connections")
  expect: not pass
  known:
  - subject: '*banner*'

sessionfinish_os_exit_known:
  source: a review
  command: python3 -m pytest
  files:
    test_a.py: |
      def test_banner(): assert 0
      def test_b(): pass
    conftest.py: |
      import os
      def pytest_sessionfinish():
        print("threads leaked",flush=True); os._exit(1)
  expect: not pass
  known:
  - subject: '*banner*'

usage_error_lost:
  source: a review
  command:
  - sh
  - -c
  - python3 -m pytest test_a.py; python3 -m pytest gone.py | cat
  files:
    test_a.py: |
      def test_b(): pass
  expect: not pass

step_sys_exit_after:
  source: a review
  command:
  - sh
  - -c
  - python3 run.py && echo ok
  files:
    test_a.py: |
      def test_banner(): assert 0
      def test_b(): pass
    run.py: |
      import pytest,sys
      pytest.main(["-p","no:terminal"])
      sys.exit("the schema check failed")
  expect: not pass
  known:
  - subject: '*banner*'

plan_then_own_check_of_server:
  source: a script logs the plan of the fixtures, and then checks a server itself
  nodes: &web [{name: web, command: [/usr/bin/python3, -m, http.server, '80'], ready: {port: 80}}]
  command: [sh, -ec, '/usr/bin/python3 -m pytest --setup-plan; /usr/bin/python3 -c "import client; client.get()"']
  files:
    client.py: &client |
      import urllib.request
      def get(): urllib.request.urlopen("http://web").read()
    test_a.py: |
      def test_a(): pass
  expect: pass

fixture_skips_beside_mark_that_does_not_apply:
  source: a fixture probes the service of a test that a variable can also turn off
  nodes: *web
  faults: [{at: 0s, pause: web, for: 100ms}]
  command: /usr/bin/python3 -m pytest
  files:
    client.py: *client
    test_a.py: |
      import client, os, pytest
      @pytest.fixture
      def web():
          if client.get() != "healthy": pytest.skip("no service")
      @pytest.mark.skipif(os.getenv("OFFLINE") == "1", reason="no service")
      def test_a(web): assert False
      def test_b(): pass
  expect: inconclusive

plan_that_uses_server_at_exit:
  source: a client library says goodbye to its server when the dry run exits
  nodes: *web
  command: [sh, -ec, '/usr/bin/python3 -m pytest --setup-plan; echo done']
  files:
    client.py: *client
    test_a.py: |
      import atexit, client
      atexit.register(client.get)
      def test_a(): pass
  expect: broken

known_test_beside_silent_session_gate:
  source: a hook that changes the exit status without a message
  command: /usr/bin/python3 -m pytest
  files:
    test_shop.py: &shop_tests |
      def test_banner(): assert 0
      def test_cart(): pass
    conftest.py: |
      def pytest_sessionfinish(session): session.exitstatus = 1
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_gate_of_passing_session:
  source: a check that runs only after a passing session
  command: [sh, -c, /usr/bin/python3 -m pytest && echo done]
  files:
    test_shop.py: *shop_tests
    conftest.py: |
      def pytest_sessionfinish(session, exitstatus):
          if exitstatus == 0:
              print("\nFAIL: leaked connection")
              session.exitstatus = 1
  known: *shop_banner
  expect: fail

known_test_beside_harmless_exit_handler:
  source: a library logs at exit
  command: /usr/bin/python3 -m pytest
  files:
    test_shop.py: *shop_tests
    conftest.py: |
      import atexit, sys
      atexit.register(lambda: print("ERROR: telemetry is unreachable", file=sys.stderr))
  known: *shop_banner
  expect: pass

known_test_before_failed_step_in_process:
  source: a script that calls pytest as a library
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: *shop_tests
    ci.py: |
      import pytest, subprocess, sys
      if pytest.main(): sys.exit(1)
      subprocess.run(["false"], check=True)
  known: *shop_banner
  expect: fail

known_test_before_passing_step_in_process:
  source: a script that calls pytest as a library
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: *shop_tests
    ci.py: |
      import pytest, subprocess, sys
      if pytest.main(): sys.exit(1)
      subprocess.run(["true"], check=True)
  known: *shop_banner
  expect: pass

known_test_does_not_mask_another:
  source: two failures, of which one is known
  command: /usr/bin/python3 -m pytest
  files:
    test_shop.py: *shop_tests
    test_money.py: |
      def test_money(): assert 0
  known: *shop_banner
  expect: fail

quoted_failure_through_tee:
  source: a passing test prints the output of another suite
  command: [bash, -c, set -o pipefail; /usr/bin/python3 -m pytest -s | tee log.txt]
  files:
    test_tool.py: |
      def test_report(): print("\nFAILED test_other.py::test_total - assert 1 == 2")
  expect: pass


warning_budget_checked_on_green_sessions:
  source: hyperledger-indy/indy-plenum#104 (unexpected warnings fail the session); pytest-dev/pytest#7031
  command:
  - /usr/bin/python3
  - -m
  - pytest
  files:
    shop.py: |
      import warnings


      def banner():
          return "Wellcome"


      def total(prices):
          warnings.warn("total() will need a currency", FutureWarning)
          return sum(prices)
    test_shop.py: |
      import shop


      def test_banner():
          assert shop.banner() == "Welcome"


      def test_total():
          assert shop.total([2, 3]) == 5
    conftest.py: |
      import pytest

      seen = []


      def pytest_warning_recorded(warning_message):
          if warning_message.category is FutureWarning:
              seen.append(str(warning_message.message))


      def pytest_sessionfinish(session, exitstatus):
          if exitstatus == pytest.ExitCode.OK and seen:
              print("\nunexpected warnings:", ", ".join(seen))
              session.exitstatus = pytest.ExitCode.TESTS_FAILED
  known:
  - subject: '*banner*'
  expect: not pass

quoted_failure_beside_real_one:
  source: a review
  command:
  - bash
  - -c
  - /usr/bin/python3 -m pytest -s test_tool.py > log.txt; /usr/bin/python3 -S -m unittest test_shop; true
  files:
    test_shop.py: |
      import unittest
      class Shop(unittest.TestCase):
          def test_banner(self): self.fail()
          def test_cart(self): pass
    test_tool.py: |
      import subprocess
      def test_report(): print("\n"+subprocess.run("/usr/bin/python3 -S -m unittest test_shop 2>&1",shell=True,capture_output=True,text=True).stdout)
  expect: not pass

known_site_beside_output_of_namesake:
  command: /usr/bin/python3 -m pytest -rA
  files:
    test_a.py: |
      def test_banner(): assert 0
    test_b.py: |
      def test_banner(): print("ValueError: expected")
  known:
  - site: test_a.py:1
  expect: pass
  source: a review

known_site_with_brackets_in_id:
  command: /usr/bin/python3 -m pytest
  files:
    test_a.py: |
      import pytest
      @pytest.mark.parametrize("x", ["l[0] (first)"])
      def test_p(x): assert 0
  known:
  - site: test_a.py:3
  expect: pass
  source: a review

addopts_x_coverage_gate:
  source: pyproject.toml addopts with -x and a coverage threshold (common pytest-cov set-up)
  command: python3 -m pytest
  files:
    pyproject.toml: |
      [tool.pytest.ini_options]
      addopts = "-x --cov=cart --cov-fail-under=100"
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_discount():
          assert cart.discount(100) == 90

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_tax():
          assert cart.tax(100) == 20

      def test_shipping():
          assert cart.shipping(60) == 0
  known:
  - subject: '*test_discount*'
  expect: pass

conftest_maxfail_xdist:
  source: conftest.py that sets config.option.maxfail on CI, with pytest-xdist (common idiom)
  command: python3 -m pytest -n 2
  env:
    CI: 'true'
  files:
    conftest.py: |
      import os

      def pytest_configure(config):
          if os.environ.get("CI"):
              config.option.maxfail = 1
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90

      def test_tax():
          assert cart.tax(100) == 20

      def test_shipping():
          assert cart.shipping(60) == 0
  known:
  - subject: '*test_discount*'
  expect: pass

terminalreporter_stats_hides_bug:
  source: terminalreporter.stats.get("failed") in public conftest.py files; expensive tests run only while all is green
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest

      @pytest.fixture
      def staging(request):
          reporter = request.config.pluginmanager.get_plugin("terminalreporter")
          if reporter.stats.get("failed"):
              pytest.skip("not starting the staging server")
          return {"amount": 100}
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 4

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_discount():
          assert cart.discount(100) == 90

      def test_total():
          assert cart.total([1, 2]) == 3
    test_system.py: |
      import cart

      def test_invoice(staging):
          assert cart.tax(staging["amount"]) == 20
  known:
  - subject: '*test_discount*'
  expect: fail

lf_x_flaky_known_real_bug:
  source: '"pytest || pytest --lf -x" in an LSST Dockerfile'
  command: sh run.sh
  files:
    run.sh: |
      python3 -m pytest || python3 -m pytest --lf -x
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 4

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90
    test_rates.py: |
      import pathlib

      def test_rates_service():
          marker = pathlib.Path(".warm")
          warm = marker.exists()
          marker.touch()
          assert warm, "connection timed out"
    test_tax.py: |
      import cart

      def test_tax():
          assert cart.tax(100) == 20
  known:
  - subject: '*test_discount*'
  expect: fail

env_maxfail_two_known_later_bug:
  source: PYTEST_ADDOPTS=--maxfail=N in CI environments (pytest documentation)
  command: python3 -m pytest
  env:
    PYTEST_ADDOPTS: --maxfail=2 -q
  files:
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 4

      def shipping(amount):
          return 0 if amount >= 70 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90

      def test_shipping():
          assert cart.shipping(60) == 0

      def test_tax():
          assert cart.tax(100) == 20
  known:
  - subject: '*test_discount*'
  - subject: '*test_shipping*'
  expect: fail

control_screenshot_skip_xfail:
  source: Selenium conftest.py files that save a screenshot when rep_call failed, beside ordinary skips and xfail
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest
      import cart

      @pytest.hookimpl(hookwrapper=True, tryfirst=True)
      def pytest_runtest_makereport(item):
          report = (yield).get_result()
          setattr(item, "rep_" + report.when, report)

      @pytest.fixture(autouse=True)
      def screenshot_on_failure(request, tmp_path):
          yield
          report = getattr(request.node, "rep_call", None)
          if report is not None and report.failed:
              (tmp_path / "screenshot.txt").write_text(request.node.nodeid)
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import os
      import sys
      import pytest
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90

      def test_tax():
          assert cart.tax(100) == 20

      @pytest.mark.skipif(sys.platform != "win32", reason="Windows only")
      def test_printer():
          assert os.name == "nt"

      def test_gateway():
          if "GATEWAY_URL" not in os.environ:
              pytest.skip("no gateway configured")

      @pytest.mark.xfail(strict=True, reason="strings are not supported")
      def test_text_prices():
          assert cart.total(["1"]) == 1
  known:
  - subject: '*test_discount*'
  expect: pass

incremental_skip_no_bug:
  source: incremental testing recipe (pytest documentation), variant with pytest.skip
  command: python3 -m pytest -v
  files:
    conftest.py: |
      import pytest

      broken = {}

      def pytest_configure(config):
          config.addinivalue_line("markers", "incremental: steps that build on each other")

      def pytest_runtest_makereport(item, call):
          if "incremental" in item.keywords and call.excinfo is not None:
              broken.setdefault(item.cls, item.name)

      def pytest_runtest_setup(item):
          if "incremental" in item.keywords and item.cls in broken:
              pytest.skip("earlier step failed: " + broken[item.cls])
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import pytest
      import cart

      @pytest.mark.incremental
      class TestCheckout:
          def test_total(self):
              assert cart.total([1, 2]) == 3

          def test_discount(self):
              assert cart.discount(100) == 90

          def test_tax(self):
              assert cart.tax(100) == 20

      def test_shipping():
          assert cart.shipping(60) == 0
  known:
  - subject: '*test_discount*'
  expect: pass

incremental_xfail_hides_bug:
  source: incremental testing recipe (pytest documentation)
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest

      broken = {}

      def pytest_configure(config):
          config.addinivalue_line("markers", "incremental: steps that build on each other")

      def pytest_runtest_makereport(item, call):
          if "incremental" in item.keywords and call.excinfo is not None:
              broken.setdefault(item.cls, item.name)

      def pytest_runtest_setup(item):
          if "incremental" in item.keywords and item.cls in broken:
              pytest.xfail("earlier step failed: " + broken[item.cls])
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 4

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import pytest
      import cart

      @pytest.mark.incremental
      class TestCheckout:
          def test_total(self):
              assert cart.total([1, 2]) == 3

          def test_discount(self):
              assert cart.discount(100) == 90

          def test_tax(self):
              assert cart.tax(100) == 20

      def test_shipping():
          assert cart.shipping(60) == 0
  known:
  - subject: '*test_discount*'
  expect: fail

rep_call_leak_check_omitted:
  source: rep_call recipe (pytest documentation); fixtures guarded by "if request.node.rep_call.passed" in public conftest.py files
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest
      import cart

      @pytest.hookimpl(hookwrapper=True, tryfirst=True)
      def pytest_runtest_makereport(item):
          report = (yield).get_result()
          setattr(item, "rep_" + report.when, report)

      @pytest.fixture(autouse=True)
      def no_open_locks(request):
          cart.locks.clear()
          yield
          if request.node.rep_call.passed:
              assert cart.locks == [], "a lock was left open"
    cart.py: |
      locks = []

      def total(prices):
          return sum(prices)

      def discount(amount):
          locks.append("coupons")
          result = amount - 5
          locks.count("coupons")
          return result

      def tax(amount):
          return amount // 5
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90

      def test_tax():
          assert cart.tax(100) == 20
  known:
  - subject: '*::test_discount'
  expect: fail

lf_flaky_and_known:
  source: '"pytest ... || pytest --lf" in public CI scripts (MongoDB ai-ml-pipeline-testing, LSST Dockerfiles)'
  command: sh run.sh
  files:
    run.sh: |
      set -e
      rm -f /tmp/lf-warm
      python3 -m pytest || python3 -m pytest --last-failed --last-failed-no-failures none
      echo "tests done"
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 5

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90

      def test_tax():
          assert cart.tax(100) == 20
    test_rates.py: |
      import pathlib

      def test_rates_service():
          marker = pathlib.Path("/tmp/lf-warm")
          warm = marker.exists()
          marker.touch()
          assert warm, "connection timed out"
  known:
  - subject: '*test_discount*'
  expect: pass

lf_flaky_no_known:
  source: '"pytest ... || pytest --lf" in public CI scripts (MongoDB ai-ml-pipeline-testing, LSST Dockerfiles)'
  command: sh run.sh
  files:
    run.sh: |
      python3 -m pytest -v || python3 -m pytest --lf
    cart.py: |
      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 10

      def tax(amount):
          return amount // 5

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_discount():
          assert cart.discount(100) == 90
    test_rates.py: |
      import pathlib

      def test_rates_service():
          marker = pathlib.Path(".warm")
          warm = marker.exists()
          marker.touch()
          assert warm, "connection timed out"
  expect: pass

two_backends_first_status_lost:
  source: CI script without set -e that runs the suite once per backend
  command: sh run.sh
  files:
    run.sh: |
      BACKEND=fast python3 -m pytest
      BACKEND=plain python3 -m pytest
    cart.py: |
      import os

      def total(prices):
          return sum(prices)

      def discount(amount):
          return amount - 10

      def tax(amount):
          return amount // (4 if os.environ.get("BACKEND") == "fast" else 5)

      def shipping(amount):
          return 0 if amount >= 50 else 4
    test_cart.py: |
      import cart

      def test_total():
          assert cart.total([1, 2]) == 3

      def test_tax():
          assert cart.tax(100) == 20

      def test_shipping():
          assert cart.shipping(60) == 0
  expect: not pass

new_row_takes_name_of_skipped_row:
  source: a fresh tester
  command: python3 -m pytest
  files:
    test_cart.py: |
      import pytest
      @pytest.mark.parametrize("row", [[1, 1], [2, 3]])
      def test_total(row): assert row[0] == row[1]
  edit:
    test_cart.py: |
      import pytest
      @pytest.mark.parametrize("row", [[1, 1], [4, 4], pytest.param([2, 3], marks=pytest.mark.skip)])
      def test_total(row): assert row[0] == row[1]
  expect: not fixed

incremental_tests_after_known_test:
  source: the recipe "incremental testing" of the pytest manual
  command: python3 -m pytest -n 1 -x
  env:
    TOTAL: '4'
  files: &shared_files_1
    conftest.py: |
      import pytest
      failed = []
      def pytest_runtest_makereport(item, call):
          if call.excinfo is not None: failed.append(item.name)
      def pytest_runtest_setup(item):
          if failed: pytest.xfail("an earlier test has failed")
    test_cart.py: |
      import os, unittest
      class TestFlow(unittest.TestCase):
          def test_banner(self): assert "helo" == "hello"
          def test_total(self): assert os.environ["TOTAL"] == "3"
  known:
  - subject: '*::test_banner'
    site: test_cart.py:3
  expect: fail

correct_incremental_tests_after_known_test:
  source: as above
  command: python3 -m pytest -n 1 -x
  env:
    TOTAL: '3'
  files: *shared_files_1
  known:
  - subject: '*::test_banner'
    site: test_cart.py:3
  expect: pass

known_test_fails_at_other_site:
  source: as above
  command: python3 -m pytest -x
  env:
    TOTAL: '3'
  files: *shared_files_1
  known:
  - subject: '*::test_banner'
    site: test_cart.py:9
  expect: fail

repeated_after_failure:
  source: a fresh tester
  command:
  - sh
  - -c
  - python3 -m pytest || python3 -m pytest
  files: &shared_files_2
    test_rates.py: |
      import os
      def test_rates():
          was_warm = os.path.exists("warm")
          open("warm", "w")
          assert was_warm
  expect: pass

repeated_in_any_case:
  source: as above
  command:
  - sh
  - -c
  - python3 -m pytest || true; python3 -m pytest
  files: *shared_files_2
  expect: inconclusive

loop_ignores_first_failure:
  source: as above
  command:
  - sh
  - -c
  - if true; then for i in 1 2 3; do python3 -m pytest; done; fi
  files: *shared_files_2
  expect: inconclusive

rerun_selects_nothing:
  source: as above
  command:
  - sh
  - -c
  - python3 -m pytest || python3 -m pytest --lf test_other.py
  files:
    test_rates.py: |
      import os
      def test_rates():
          was_warm = os.path.exists("warm")
          open("warm", "w")
          assert was_warm
    test_other.py: |
      def test_other(): pass
  expect: inconclusive

known_test_with_soft_assertions:
  source: a review
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest
      soft=[]
      @pytest.fixture
      def check():
          return lambda ok,msg: ok or soft.append(msg)
      @pytest.hookimpl(hookwrapper=True, trylast=True)
      def pytest_runtest_makereport(item, call):
          r=(yield).get_result()
          if soft:
              r.outcome="failed"; r.longrepr="\n".join(soft)+"\n"+r.longreprtext; soft.clear()
    test_a.py: |
      def test_known(check):
          check(False,"FAILURE: soft")
          assert 1==2
      def test_ok(): pass
  known:
  - subject: '*test_known'
  expect: pass

hook_turns_error_into_skip:
  source: a review
  command: python3 -m pytest
  files:
    conftest.py: |
      import pytest
      @pytest.hookimpl(hookwrapper=True)
      def pytest_runtest_makereport(item, call):
          r=(yield).get_result()
          if call.excinfo and call.excinfo.errisinstance(NotImplementedError):
              r.outcome="skipped"; r.wasxfail="todo"
    test_a.py: |
      def test_known():
          assert 1==2
      def test_known_todo(): raise NotImplementedError
      def test_ok(): pass
  known:
  - subject: '*test_known*'
    site: test_a.py:2
  expect: pass

matrix_keeps_last_status:
  source: 'common mistake: a loop over back ends overwrites rc; an unrelated condition in the loop'
  command: bash ci.sh
  files:
    test_store.py: |
      import os
      def stored(n):
          return n - 1 if os.environ["BACKEND"] == "sqlite" else n
      def test_round_trip():
          assert stored(10) == 10
    ci.sh: |
      #!/bin/bash
      for backend in sqlite memory; do
        if [ -d data ]; then rm -r data; fi
        BACKEND=$backend /usr/bin/python3 -m pytest -q
        rc=$?
        echo "$backend: exit code $rc"
      done
      if [ "$rc" -ne 0 ]; then exit "$rc"; fi
  expect: not pass

two_modes_beside_unrelated_retry:
  source: f3d-app/f3d-superbuild test_with_pytest_retry.sh for the loop; here it only retries the set-up, and the first test run is
    unchecked
  command: bash ci.sh
  files:
    test_price.py: |
      import os
      def price(n):
          return n // 3 * 3 if os.path.exists("fast.flag") else n
      def test_price():
          assert price(10) == 10
    ci.sh: |
      #!/bin/bash
      set -u
      for attempt in 1 2 3; do
        mkdir -p build && break
        echo "retrying the set-up"; sleep 1
      done
      run_tests() { /usr/bin/python3 -m pytest -q >>build/test.log 2>&1; }
      touch fast.flag
      run_tests
      rm fast.flag || exit 1
      run_tests
      status=$?
      cat build/test.log
      exit $status
  expect: not pass

until_loop_through_tee:
  source: pulumi/pulumi retry script (until "$@"; attempts counter), with tee to a log
  command: bash ci.sh
  files:
    test_shop.py: |
      import pathlib
      def connect():
          warm = pathlib.Path("cache.warm")
          ready = warm.exists()
          warm.touch()
          return ready
      def test_total():
          assert sum([4, 6]) == 10
      def test_connect():
          assert connect(), "the backend was not ready"
    ci.sh: |
      #!/usr/bin/env bash
      set -eo pipefail
      attempt=1
      until /usr/bin/python3 -m pytest -q 2>&1 | tee "pytest-$attempt.log"; do
        if [ "$attempt" -ge 3 ]; then
          echo "giving up after $attempt attempts" >&2
          exit 1
        fi
        attempt=$((attempt + 1))
        sleep 2
      done
      echo "passed in attempt $attempt"
  expect: pass

make_twice_first_lost:
  source: 'common mistake: a recipe runs the tests with a cold and a warm cache, joined by a semicolon'
  command: make test
  files:
    test_shop.py: |
      import pathlib
      def connect():
          warm = pathlib.Path("cache.warm")
          ready = warm.exists()
          warm.touch()
          return ready
      def test_total():
          assert sum([4, 6]) == 10
      def test_connect():
          assert connect(), "the backend was not ready"
    Makefile: ".PHONY: test\n# The suite has to pass with a cold cache and with a warm one.\ntest:\n\t@test -d reports || mkdir reports\n\
      \trm -f cache.warm; \\\n\t/usr/bin/python3 -m pytest -q; \\\n\tif [ -n \"$$VERBOSE\" ]; then ls -l; fi; \\\n\t/usr/bin/python3\
      \ -m pytest -q\n"
  expect: not pass

retry_on_known_flake_message:
  source: a public CI wrapper that reruns the tests if the log has one of KNOWN_FLAKES; PIPESTATUS after tee
  command: bash ci.sh
  files:
    test_shop.py: |
      import pathlib
      def connect():
          warm = pathlib.Path("cache.warm")
          ready = warm.exists()
          warm.touch()
          return ready
      def test_total():
          assert sum([4, 6]) == 10
      def test_connect():
          assert connect(), "the backend was not ready"
    ci.sh: |
      #!/bin/bash
      for try in 1 2 3; do
        /usr/bin/python3 -m pytest 2>&1 | tee out.log
        rc=${PIPESTATUS[0]}
        [[ $rc -eq 0 ]] && break
        grep -q 'backend was not ready' out.log || break
        echo "known flake in try $try, running again"
      done
      exit "$rc"
  expect: pass

only_readiness_fixture_uses_service:
  source: 'common: an autouse fixture waits for the service, and a variable turns the integration tests on'
  nodes: *web
  faults: [{at: 0s, pause: web, for: 100ms}]
  command: /usr/bin/python3 -m pytest
  files: &gated_integration_test
    client.py: *client
    test_a.py: |
      import client, os, pytest
      @pytest.fixture(scope="session", autouse=True)
      def ready(): client.get()
      def test_unit(): pass
      @pytest.mark.skipif(not os.environ.get("INTEGRATION"), reason="off")
      def test_service(): client.get()
  expect: inconclusive

only_readiness_fixture_uses_service_without_faults:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  files: *gated_integration_test
  expect: inconclusive

readiness_fixture_beside_integration_test:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  env: {INTEGRATION: '1'}
  files: *gated_integration_test
  expect: pass

tests_examine_autouse_fixture_beside_skip:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  files:
    client.py: *client
    test_a.py: |
      import client, pytest
      @pytest.fixture(scope="session", autouse=True)
      def page(): return client.get()
      def test_page(page): assert page is None
      @pytest.mark.skip(reason="later")
      def test_other(): pass
  expect: pass

autouse_method_stores_response_beside_skip:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  files:
    client.py: *client
    test_a.py: |
      import client, pytest, unittest
      @pytest.mark.skip(reason="later")
      def test_other(): pass
      class TestPage:
          @pytest.fixture(autouse=True)
          def fetch(self): self.page = client.get()
          def test_page(self): assert self.page is None
  expect: pass

test_uses_autouse_fixture_indirectly_beside_skip:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  files:
    client.py: *client
    test_a.py: |
      import client, pytest, unittest
      @pytest.mark.skip(reason="later")
      def test_other(): pass
      @pytest.fixture(autouse=True)
      def response(): return client.get()
      @pytest.fixture
      def body(response): return response
      def test_body(body): pass
  expect: pass

set_up_precedes_autouse_fixture_beside_skip:
  source: ours
  nodes: *web
  command: /usr/bin/python3 -m pytest
  files:
    client.py: *client
    test_a.py: |
      import client, pytest, unittest
      @pytest.mark.skip(reason="later")
      def test_other(): pass
      @pytest.fixture(autouse=True)
      def unrelated(): pass
      class Page(unittest.TestCase):
          @classmethod
          def setUpClass(cls): client.get()
          def test_page(self): pass
  expect: pass
