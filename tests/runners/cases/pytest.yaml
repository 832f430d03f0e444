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
