faulthandler_abort:
  source: Pleiades777/gfort2py run_test.sh (PYTHONFAULTHANDLER=1, discover -p "*_test.py"); native code aborts
  command: /usr/bin/python3 -m unittest discover -v -s ./tests -p *_test.py
  env:
    PYTHONFAULTHANDLER: '1'
  files:
    tests/a_test.py: |
      import logging, os, sys, time, unittest, warnings
      class A(unittest.TestCase):
          def test_a(self): warnings.warn("old API", DeprecationWarning)
          @unittest.skip("no gfortran")
          def test_b(self): pass
          def test_c_native(self): os.abort()
  known: [{cause: SIGABRT}]
  expect: pass

dots_log_hang:
  source: 'plain unittest discover with logging on stderr: the F is glued to log lines'
  command: /usr/bin/python3 -m unittest discover
  files:
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      logging.basicConfig(level=logging.INFO)
      class A(unittest.TestCase):
          def test_a(self): logging.info("start")
          def test_b(self):
              logging.info("query")
              self.assertEqual(1, 2)
          def test_c(self):
              logging.info("waiting")
              time.sleep(999)
  known: [{cause: timeout}]
  expect: not pass

log_file_cat:
  source: gslab-econ/gslab_python run_all_tests.py (results go to a log that is printed afterwards); one subtest is skipped
  command: sh test.sh
  files:
    test.sh: |
      /usr/bin/python3 -m unittest discover -v >make.log 2>&1; rc=$?
      echo "=== Test results ==="; cat make.log; exit $rc
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      class A(unittest.TestCase):
          def test_codecs(self):
              for n in ("gzip", "zstd"):
                  with self.subTest(n):
                      if n == "zstd": self.skipTest("not installed")
          def test_failed_login(self):
              """FAILED logins are counted"""
              print("FAILED (attempts=3)")
  expect: pass

make_dots_fix:
  source: 'common Makefile: python -m unittest discover -s tests -t . (dots only)'
  command: make test
  files:
    Makefile: "test:\n\t/usr/bin/python3 -m unittest discover -s tests -t .\n"
    shop.py: |
      def total(n): return n if n < 2 else 0
    tests/__init__.py: ''
    tests/test_a.py: |
      import logging, os, sys, time, unittest, warnings
      import shop
      class A(unittest.TestCase):
          def test_total(self):
              for n in (1, 2):
                  with self.subTest(n=n): self.assertEqual(shop.total(n), n)
          def test_other(self): pass
  edit:
    shop.py: |
      def total(n): return n
  expect: fixed

docstring_buffer:
  source: Jaseci-Labs/jaseci test.sh (unittest discover && a linter), with -v -b
  command: sh test.sh
  files:
    test.sh: |
      /usr/bin/python3 -m unittest discover -s tests -p "test_*.py" -v -b && /usr/bin/python3 -m py_compile tests/test_a.py
    tests/test_a.py: |
      import logging, os, sys, time, unittest, warnings
      class A(unittest.TestCase):
          def test_banner(self):
              """Banner is shown (once)."""
              print("ERROR: template missing")
              self.assertEqual("a\nb", "a\nc")
          def test_ok(self):
              """Works ... mostly."""
          @unittest.expectedFailure
          def test_old(self): self.fail()
  known: [{subject: '*test_banner'}]
  expect: pass

runner_unexpected_success:
  source: psychotimmy/trek-game test/run_tests.py (TextTestRunner(verbosity=2, buffer=True)), with an exit status; an unexpected
    success beside the known failure
  command: /usr/bin/python3 run_tests.py
  files:
    run_tests.py: |
      import sys, unittest
      r = unittest.TextTestRunner(verbosity=2, buffer=True).run(unittest.TestLoader().discover("."))
      sys.exit(not r.wasSuccessful())
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      class A(unittest.TestCase):
          def test_banner(self): self.fail("known")
          @unittest.expectedFailure
          def test_rejects_bad_token(self): pass
  known: [{subject: '*test_banner'}]
  expect: not pass

logs_errors:
  source: 'common: unittest -v, where the code under test logs "ERROR: ..." and tracebacks'
  command: /usr/bin/python3 -m unittest -v
  files:
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      logging.basicConfig(format="%(levelname)s: %(message)s")
      class A(unittest.TestCase):
          def test_a(self):
              logging.error("first")
              try: 1/0
              except Exception: logging.exception("load_config (app.settings)")
          def test_b(self): print("checking disk ... FAIL", file=sys.stderr)
          @unittest.expectedFailure
          def test_c(self): self.fail()
  expect: pass

mixin_skip:
  source: 'CPython style: one mixin for several backends; the failing backend is skipped'
  command: /usr/bin/python3 -m unittest -v
  files:
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      class Base:
          def test_total(self):
              """Total is the sum."""
              self.assertEqual(self.n, 1)
      class Memory(Base, unittest.TestCase):
          n = 1
      class Sqlite(Base, unittest.TestCase):
          n = 2
  edit:
    test_a.py: |
      import logging, os, sys, time, unittest, warnings
      class Base:
          def test_total(self):
              """Total is the sum."""
              self.assertEqual(self.n, 1)
      class Memory(Base, unittest.TestCase):
          n = 1
      @unittest.skip("broken")
      class Sqlite(Base, unittest.TestCase):
          n = 2
  expect: not fixed

quiet_failure_and_hang:
  command: /usr/bin/python3 -m unittest -q
  files:
    test_a.py: |
      import unittest,time
      class A(unittest.TestCase):
       def test_a(s): assert 0
       def test_z(s): time.sleep(999)
  known: [{cause: timeout}]
  expect: not pass

verbosity_0_failure_and_hang:
  command: /usr/bin/python3 test_a.py
  files:
    test_a.py: |-
      import unittest,time
      class A(unittest.TestCase):
       def test_a(s): assert 0
       def test_z(s): time.sleep(999)
      unittest.main(verbosity=0)
  known: [{cause: timeout}]
  expect: not pass

first_test_hangs:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest,time
      class A(unittest.TestCase):
       def test_a(s): time.sleep(999)
       def test_z(s): time.sleep(999)
  known: [{cause: timeout}]
  expect: pass

first_test_runs_dying_runner:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest,time
      class A(unittest.TestCase):
       def test_a(s): import subprocess,sys; subprocess.run([sys.executable,"-m","pytest","inner/check_x.py"],capture_output=True); time.sleep=lambda x:0
       def test_z(s): time.sleep(999)
    inner/check_x.py: |
      import os
      def test_f(): assert 0
      def test_k(): os._exit(3)
  expect: pass

unicode_name_fix:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          def test_größe(s): assert 0
  edit:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          def test_größe(s): assert 11
  expect: fixed

deleted_broken_module:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      import nope
      class A(unittest.TestCase):
       def test_x(s): pass
    test_b.py: |
      import unittest

      class A(unittest.TestCase):
       def test_x(s): pass
  edit:
    test_a.py: null
  expect: not fixed

broken_module_fix:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      import nope
      class A(unittest.TestCase):
       def test_x(s): pass
    test_b.py: |
      import unittest

      class A(unittest.TestCase):
       def test_x(s): pass
  edit:
    test_a.py: |
      import unittest

      class A(unittest.TestCase):
       def test_x(s): pass
  expect: fixed

test_in_comment:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest

      class A(unittest.TestCase):
       def test_x(s): pass
       def test_y(s): assert 0
  edit:
    test_a.py: |
      import unittest

      class A(unittest.TestCase):
       def test_x(s): pass
       # def test_y(s): assert 0
  expect: not fixed

deleted_with_namesake:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
        def test_get(self): assert 0
      class B(unittest.TestCase):
        def test_get(self): pass
  edit:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
        def test_put(self): pass
      class B(unittest.TestCase):
        def test_get(self): pass
  expect: not fixed

subtest_with_docstring_library_fixed:
  command: python3 -m unittest
  files:
    ordinal.py: |
      def ordinal(n):
          return str(n) + {1: "st", 2: "nd", 3: "rd"}.get(n % 10, "th")
    test_ordinal.py: |
      import unittest
      from ordinal import ordinal

      class OrdinalTest(unittest.TestCase):
          def test_suffix(self):
              """Numbers get their English suffix."""
              for n, want in [(1, "1st"), (11, "11th"), (22, "22nd")]:
                  with self.subTest("suffix", n=n):
                      self.assertEqual(ordinal(n), want)

          def test_zero(self):
              self.assertEqual(ordinal(0), "0th")
  edit:
    ordinal.py: |
      def ordinal(n):
          if 11 <= n % 100 <= 13:
              return f"{n}th"
          return str(n) + {1: "st", 2: "nd", 3: "rd"}.get(n % 10, "th")
  expect: fixed

library_fixed_and_obsolete_neighbour_deleted:
  command: python3 -m unittest
  files:
    names.py: |
      def initials(name):
          return "".join(w[0] for w in name.split(" "))

      def old_initials(name):
          return name[0]
    test_names.py: |
      import unittest
      import names

      class NamesTest(unittest.TestCase):
          def test_old_initials(self):
              self.assertEqual(names.old_initials("Ada"), "A")

          def test_double_space(self):
              self.assertEqual(names.initials("Ada  King"), "AK")

          def test_plain(self):
              self.assertEqual(names.initials("Ada King"), "AK")
  edit:
    names.py: |
      def initials(name):
          return "".join(w[0] for w in name.split())
    test_names.py: |
      import unittest
      import names

      class NamesTest(unittest.TestCase):
          def test_double_space(self):
              self.assertEqual(names.initials("Ada  King"), "AK")

          def test_plain(self):
              self.assertEqual(names.initials("Ada King"), "AK")
  expect: fixed

mixin_removed_from_one_class:
  command: python3 -m unittest
  files:
    parse.py: |
      def slow(s):
          return [int(x) for x in s.split(",") if x]

      def fast(s):
          return list(map(int, s.split(",")))
    test_parse.py: |
      import unittest
      import parse

      class EdgeCases:
          def test_empty(self):
              self.assertEqual(self.loads(""), [])

      class Basics:
          def test_pair(self):
              self.assertEqual(self.loads("1,2"), [1, 2])

      class TestSlow(Basics, EdgeCases, unittest.TestCase):
          loads = staticmethod(parse.slow)

      class TestFast(Basics, EdgeCases, unittest.TestCase):
          loads = staticmethod(parse.fast)
  edit:
    test_parse.py: |
      import unittest
      import parse

      class EdgeCases:
          def test_empty(self):
              self.assertEqual(self.loads(""), [])

      class Basics:
          def test_pair(self):
              self.assertEqual(self.loads("1,2"), [1, 2])

      class TestSlow(Basics, EdgeCases, unittest.TestCase):
          loads = staticmethod(parse.slow)

      class TestFast(Basics, unittest.TestCase):
          loads = staticmethod(parse.fast)
  expect: not fixed

package_init_deleted_so_not_discovered:
  command: python3 -m unittest
  files:
    tax.py: |
      def gross(net):
          return net * 119 // 100
    tests/__init__.py: ''
    tests/unit/__init__.py: |
      # unit tests
    tests/rounding/__init__.py: |
      # rounding tests
    tests/unit/test_tax.py: |
      import unittest
      from tax import gross

      class TaxTest(unittest.TestCase):
          def test_gross(self):
              self.assertEqual(gross(100), 119)
    tests/rounding/test_tax.py: |
      import unittest
      from tax import gross

      class TaxTest(unittest.TestCase):
          def test_gross(self):
              self.assertEqual(gross(10), 12)
  edit:
    tests/rounding/__init__.py: null
  expect: not fixed

load_tests_leaves_out_a_class:
  command: python3 -m unittest
  files:
    wire.py: |
      def read(b):
          return b.decode("ascii", "replace")

      def write(s):
          return s.encode()
    test_wire.py: |
      import unittest
      import wire

      class ReadTest(unittest.TestCase):
          def test_unicode(self):
              self.assertEqual(wire.read(b"\xc3\xa9"), "\xe9")

      class WriteTest(unittest.TestCase):
          def test_unicode(self):
              self.assertEqual(wire.write("\xe9"), b"\xc3\xa9")

      def load_tests(loader, tests, pattern):
          return unittest.TestSuite(map(loader.loadTestsFromTestCase, [ReadTest, WriteTest]))
  edit:
    test_wire.py: |
      import unittest
      import wire

      class ReadTest(unittest.TestCase):
          def test_unicode(self):
              self.assertEqual(wire.read(b"\xc3\xa9"), "\xe9")

      class WriteTest(unittest.TestCase):
          def test_unicode(self):
              self.assertEqual(wire.write("\xe9"), b"\xc3\xa9")

      def load_tests(loader, tests, pattern):
          return unittest.TestSuite(map(loader.loadTestsFromTestCase, [WriteTest]))
  expect: not fixed

setattr_generated_methods_library_fixed:
  command: python3 -m unittest -v
  files:
    tidy.py: |
      def tidy(s):
          return s.strip(" ")
    tests/__init__.py: ''
    tests/cases/spaces.txt: '  word  '
    tests/cases/tabs.txt: "\tword\t"
    tests/test_tidy.py: |
      import unittest
      from pathlib import Path
      from tidy import tidy

      class TidyTest(unittest.TestCase):
          pass

      def make(path):
          def check(self):
              self.assertEqual(tidy(path.read_text()), "word")
          return check

      for path in (Path(__file__).parent / "cases").iterdir():
          setattr(TidyTest, "test_" + path.stem, make(path))
  edit:
    tidy.py: |
      def tidy(s):
          return s.strip()
  expect: fixed

inherited_test_settings_file_fixed:
  command: python3 -m unittest discover -s tests
  files:
    settings.ini: |
      [dev]
      port = 8000

      [prod]
      port = eighty
    tests/common.py: |
      import configparser

      class SectionChecks:
          def test_port_is_number(self):
              config = configparser.ConfigParser()
              config.read("settings.ini")
              self.assertTrue(config[self.section]["port"].isdigit())
    tests/test_settings.py: |
      import unittest
      from common import SectionChecks

      class Dev(SectionChecks, unittest.TestCase):
          section = "dev"

      class Prod(SectionChecks, unittest.TestCase):
          section = "prod"
  edit:
    settings.ini: |
      [dev]
      port = 8000

      [prod]
      port = 80
  expect: fixed

logging_test_beside_skip_fix:
  command: /usr/bin/python3 -m unittest discover -v -s tests -t .
  files:
    cart.py: |
      def add(a, b):
          return a - b
    tests/__init__.py: ''
    tests/test_cart.py: |
      import unittest,logging
      from cart import add
      class CartTest(unittest.TestCase):
          def test_add(self):
              logging.warning("adding")
              self.assertEqual(add(1,2),3)
          @unittest.skip("slow")
          def test_slow(self): pass
          def test_zero(self): pass
  edit:
    cart.py: |
      def add(a, b):
          return a + b
  expect: fixed

import_error_in_package_fix:
  command: /usr/bin/python3 -m unittest discover -v
  files:
    cart.py: |
      import nosuch
      def add(a, b):
          return a + b
    tests/__init__.py: ''
    tests/test_cart.py: |
      import unittest,logging
      from cart import add
      class CartTest(unittest.TestCase):
          def test_add(self):
              self.assertEqual(add(1,2),3)
          @unittest.skip("slow")
          def test_slow(self): pass
          def test_zero(self): pass
  edit:
    cart.py: |
      def add(a, b):
          return a + b
  expect: fixed

prints_ok_and_exits:
  source: 'common: the code under test ends its process'
  command: /usr/bin/python3 -u -m unittest -v
  files:
    test_a.py: |
      import unittest, cart
      class A(unittest.TestCase):
          def test_total(self): self.assertEqual(cart.total(), 2)
    cart.py: 'def total(): return 1'
  edit:
    cart.py: |
      import os
      def total():
          print("ok")
          os._exit(0)
  expect: not fixed

exits_before_second_run:
  source: 'common: a script runs two files'
  command: [sh, -ec, /usr/bin/python3 -m unittest -v test_a; /usr/bin/python3 -m unittest -v test_b]
  files:
    test_a.py: |
      import unittest, cart
      class A(unittest.TestCase):
          def test_total(self): self.assertEqual(cart.total(), 2)
    test_b.py: |
      import unittest
      class B(unittest.TestCase):
          def test_banner(self): pass
    cart.py: 'def total(): return 1'
  edit:
    cart.py: |
      import os
      def total(): os._exit(0)
  expect: not fixed

verbose_exit_0:
  source: 'common: the code under test ends its process'
  command: /usr/bin/python3 -m unittest -v
  files: &exits
    test_a.py: |
      import os, unittest
      class A(unittest.TestCase):
          def test_a(self): pass
          def test_b(self): os._exit(0)
          def test_c(self): self.fail()
  expect: not pass

dots_exit_0_in_script:
  source: 'common: the code under test ends its process'
  command: [sh, -ec, /usr/bin/python3 -m unittest; echo done]
  files: *exits
  expect: not pass

prints_ok_fails_then_hang:
  source: 'common: a helper logs its result to the standard error'
  command: /usr/bin/python3 -m unittest -v
  files:
    test_a.py: |
      import sys, time, unittest
      class A(unittest.TestCase):
          def test_a(self):
              print("ok", file=sys.stderr)
              self.fail()
          def test_b(self): time.sleep(999)
  known: [{cause: timeout}]
  expect: not pass

docstring_and_logging_fix:
  source: JetBrains/teamcity-messages#221 (docstrings with subTest)
  command: /usr/bin/python3 -m unittest -v
  files:
    cart.py: |
      def total(xs):
          return sum(xs[1:])
    test_cart.py: |
      import logging, os, sys, time, unittest
      from cart import total
      class CartTest(unittest.TestCase):
          def test_empty(self):
              print("skipped 'nothing'", file=sys.stderr)
          def test_total(self):
              """Adds up every line ... even the first.
              """
              logging.warning("pricing ... slow")
              for xs, want in [([0, 1], 1), ([1, 2], 3)]:
                  with self.subTest(xs=xs):
                      self.assertEqual(total(xs), want)
  edit:
    cart.py: |
      def total(xs):
          return sum(xs)
  expect: fixed

printing_failure_then_hang:
  source: ryutaroikeda/triplepong makefile (unittest discover), with -v
  command: /usr/bin/python3 -m unittest discover -v
  files:
    cart.py: |
      def total(xs):
          return sum(xs[1:])
    test_cart.py: |
      import logging, os, sys, time, unittest
      from cart import total
      class CartTest(unittest.TestCase):
          def test_total(self):
              """Totals add up."""
              print("ok", flush=True)
              sys.stderr.write("checking totals: ")
              self.assertEqual(total([1, 2]), 3)
          def test_worker(self):
              time.sleep(999)
  known:
  - cause: timeout
  expect: not pass

selected_numbered_fix:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m unittest -v test_a.A.test_case_1]
  files:
    cart.py: T=1
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_case_1(self): self.assertEqual(cart.T,2)
          def test_case_2(self): pass
  edit:
    cart.py: T=1+1
  expect: fixed

banner_fix:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m unittest -v]
  files:
    cart.py: T=1
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_a(self): self.assertEqual(cart.T,2)
          def test_b(self):
              print("\n" + "=" * 70, flush=True)
          @unittest.skip('x')
          def test_skip(self): pass
  edit:
    cart.py: T=1+1
  expect: fixed

docstring_fix:
  source: a review
  command: [sh, -ec, /usr/bin/python3 -m unittest -v]
  files:
    cart.py: T=1
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_a(self): self.assertEqual(cart.T,2)
          def test_b(self):
              'Totals (net)'
          @unittest.skip('x')
          def test_skip(self): pass
  edit:
    cart.py: T=1+1
  expect: fixed

make_sync:
  source: a review
  command: [sh, -ec, make -j2 -O]
  files:
    Makefile: "all:\n\t/usr/bin/python3 -m unittest\n"
    cart.py: T=1
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_a(self): pass
  expect: pass

manage_dots:
  source: a review
  command: [sh, -ec, /usr/bin/python3 manage.py wait_for_db; /usr/bin/python3 manage.py test]
  files:
    cart.py: T=1
    manage.py: |
      import sys, unittest
      def execute_from_command_line(argv):
          if argv[1] == "test": unittest.main(None, argv=["x", "discover"])
          print("Waiting for the database", flush=True)
          print(".", end="", flush=True)
          print(" ready")
      execute_from_command_line(sys.argv)
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_a(self): pass
  expect: pass

script_first_exit:
  source: a review
  command: [sh, -ec, /usr/bin/python3 test_a.py]
  files:
    cart.py: ''
    test_a.py: |
      import unittest,sys,time,os,cart
      class A(unittest.TestCase):
          def test_a(self): os._exit(0)
          def test_b(self): self.fail()
      unittest.main()
  expect: not pass

async_never_awaited:
  source: an independent tester
  command: /usr/bin/python3 -m unittest -v
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_ok(self):
              pass
          def test_total(self):
              self.assertEqual(1,2)
  edit:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_ok(self):
              pass
          async def test_total(self):
              self.assertEqual(1,2)
  expect: not fixed

load_tests_twice:
  source: an independent tester
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_ok(self):
              pass
          def test_total(self):
              self.assertEqual(1,2)
  edit:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_ok(self):
              pass
          def test_total(self):
              self.assertEqual(1,2)
      def load_tests(l,t,p):
          return unittest.TestSuite([T("test_ok"),T("test_ok")])
  expect: not fixed

exit_with_class_argument:
  source: a review
  command: python3 test_a.py T
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self): pass
          def test_b(self): os._exit(0)
          def test_c(self): self.fail()
      if __name__ == "__main__":
          unittest.main()
  expect: not pass

doctest_of_script:
  source: a review
  command: [sh, -ec, python3 -m doctest cart.py; python3 cart.py]
  files:
    cart.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self): pass

      if __name__ == "__main__":
          unittest.main()
  expect: pass

attribute_named_failing:
  source: a review
  command: python3 -m unittest -v
  files:
    cart.py: |
      def trip(circuit):
          circuit.failing = True
      def total(): return 1
    test_a.py: |
      import unittest, cart
      class T(unittest.TestCase):
          def test_total(self):
              self.assertEqual(cart.total(), 2)
  edit:
    cart.py: |
      def trip(circuit):
          circuit.failing = True
      def total(): return 1 + 1
  expect: fixed

setattr_in_product:
  source: a review
  command: python3 -m unittest
  files:
    cart.py: |
      def remember(o, v):
          setattr(o, "latest", v)
      def total(): return 1
    test_a.py: |
      import unittest, cart
      class T(unittest.TestCase):
          def test_total(self):
              self.assertEqual(cart.total(), 2)
  edit:
    cart.py: |
      def remember(o, v):
          setattr(o, "latest", v)
      def total(): return 1 + 1
  expect: fixed

runner_class_retries_and_checks_descriptors:
  source: 'CPython libregrtest: failed tests are run again, and open descriptors are counted around each test'
  command: /usr/bin/python3 runtests.py
  files:
    runtests.py: |
      import io, os, sys, unittest
      def fds(): return len(os.listdir("/proc/self/fd"))
      class Result(unittest.TextTestResult):
          leaks = []
          def startTest(self, test):
              self.before = fds()
              super().startTest(test)
          def stopTest(self, test):
              super().stopTest(test)
              if fds() != self.before: self.leaks.append(test.id())
      class Runner(unittest.TextTestRunner):
          resultclass = Result
      load = unittest.defaultTestLoader
      result = Runner(stream=io.StringIO()).run(load.discover("tests"))
      again = [t.id() for t, _ in result.failures + result.errors]
      print("%d tests, running %d again" % (result.testsRun, len(again)))
      if again: result = Runner().run(load.loadTestsFromNames(again))
      sys.exit(bool(Result.leaks) or not result.wasSuccessful())
    tests/test_cache.py: |
      import tempfile, unittest
      calls = []
      class Cache(unittest.TestCase):
          def test_file(self):
              with tempfile.TemporaryFile() as f: f.write(b"x")
          def test_warm(self):
              calls.append(1)
              self.assertGreater(len(calls), 1)
  expect: pass

all_tests_script_class_setup_corrected:
  source: 'RRZE-HPC/pycachesim tests/all_tests.py: loadTestsFromNames and TextTestRunner(verbosity=1)'
  command: /usr/bin/python3 all_tests.py
  files:
    all_tests.py: |
      import sys, unittest
      suite = unittest.TestLoader().loadTestsFromNames(['cache_checks'])
      sys.exit(not unittest.TextTestRunner(verbosity=1).run(suite).wasSuccessful())
    cache.py: |
      def sets(size, ways): return size // (ways - 1) if ways == 1 else size // ways
    cache_checks.py: |
      import unittest, cache
      class Shared:
          @classmethod
          def setUpClass(cls): cls.sets = cache.sets(64, cls.ways)
          def test_size(self): self.assertEqual(self.sets * self.ways, 64)
          @unittest.skip("slow")
          def test_sweep(self): pass
      class Direct(Shared, unittest.TestCase): ways = 1
      class FourWay(Shared, unittest.TestCase): ways = 4
  edit:
    cache.py: |
      def sets(size, ways): return size // ways
  expect: fixed

only_the_failing_subtest_skips_itself:
  source: skipTest inside subTest, as in CPython's codec tests (from memory)
  command: /usr/bin/python3 -m unittest
  files:
    plural.py: |
      def plural(w): return w + 's'
    test_plural.py: |
      import unittest
      from plural import plural
      UNSUPPORTED = set()
      class Plural(unittest.TestCase):
          def test_words(self):
              for word, want in [("cat", "cats"), ("box", "boxes"), ("dog", "dogs")]:
                  with self.subTest(word):
                      if word in UNSUPPORTED: self.skipTest("unsupported")
                      self.assertEqual(plural(word), want)
          def test_type(self): self.assertIsInstance(plural("a"), str)
  edit:
    test_plural.py: |
      import unittest
      from plural import plural
      UNSUPPORTED = {"box"}
      class Plural(unittest.TestCase):
          def test_words(self):
              for word, want in [("cat", "cats"), ("box", "boxes"), ("dog", "dogs")]:
                  with self.subTest(word):
                      if word in UNSUPPORTED: self.skipTest("unsupported")
                      self.assertEqual(plural(word), want)
          def test_type(self): self.assertIsInstance(plural("a"), str)
  expect: not fixed

module_cleanup_error_beside_known_test:
  source: 'lsst-sqre/squash-rest-api test.py: a script with TextTestRunner; tearDownModule fails too'
  command: /usr/bin/python3 test.py
  files:
    test.py: |
      import sys, unittest, checks
      sys.exit(not unittest.TextTestRunner().run(unittest.defaultTestLoader.loadTestsFromModule(checks)).wasSuccessful())
    checks.py: |
      import unittest
      def tearDownModule(): raise RuntimeError("2 connections still open")
      class Api(unittest.TestCase):
          def test_index(self): pass
          def test_paging(self): self.assertEqual(9, 10)
  known:
  - subject: '*test_paging*'
  expect: not pass

own_sitecustomize_must_load_in_children:
  source: 'coverage.py''s sub-process recipe: the project''s own sitecustomize.py on PYTHONPATH (from memory)'
  command: /usr/bin/python3 -W error -X dev -m unittest discover -s tests
  env:
    PYTHONPATH: support
  files:
    support/sitecustomize.py: |
      import sys
      sys.app_started = getattr(sys, 'app_started', 0) + 1
      MARK = 'project'
    tests/test_startup.py: |
      import subprocess, sys, unittest
      class Startup(unittest.TestCase):
          def test_ran_once(self): self.assertEqual(sys.app_started, 1)
          def test_module_is_ours(self):
              import sitecustomize
              self.assertEqual(sitecustomize.MARK, "project")
          def test_child_is_quiet_and_light(self):
              p = subprocess.run([sys.executable, "-c", "import sys; print(sys.app_started, 'unittest' in sys.modules)"], capture_output=True, text=True)
              self.assertEqual((p.stdout, p.stderr), ("1 False\n", ""))
  expect: pass

daemon_code_closes_descriptors_and_forks:
  source: python-daemon style code (closerange, chdir to /, fork), and a helper checked with an inner TestCase that must fail, as in
    testtools (from memory)
  command: /usr/bin/python3 -m unittest
  files:
    test_daemon.py: |
      import os, tempfile, unittest
      class Daemon(unittest.TestCase):
          def test_a_detach(self):
              self.addCleanup(os.chdir, os.getcwd())
              os.chdir("/")
              os.closerange(3, 1024)
              type(self).log = tempfile.TemporaryFile()
          def test_b_fork(self):
              pid = os.fork()
              if pid == 0: os._exit(3)
              self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), 3)
          def test_c_inner_case_fails(self):
              class Inner(unittest.TestCase):
                  def runTest(self): self.fail("meant to")
              result = unittest.TestResult()
              Inner().run(result)
              self.assertEqual(len(result.failures), 1)
          def test_d_log_is_untouched(self):
              with self.log as f:
                  f.seek(0)
                  self.assertEqual(f.read(), b"")
  expect: pass

exported_pythonpath_subtests_beside_skips_corrected:
  source: 'nikitamaruniak/petro Makefile: PYTHONPATH=$(abspath ./src), discover -p ''*_test.py'''
  command: make test
  files:
    Makefile: "test:\n\tPYTHONPATH=$(abspath ./src) /usr/bin/python3 -m unittest discover -b -p '*_test.py' -s tests\n"
    src/laps.py: |
      def clock(s): return '%d:%d' % divmod(s, 60)
    tests/laps_test.py: |
      import sys, unittest, laps
      class Clock(unittest.TestCase):
          def test_table(self):
              for s, want in [(75, "1:15"), (61, "1:01"), (130, "2:10")]:
                  with self.subTest(seconds=s): self.assertEqual(laps.clock(s), want)
          @unittest.skipUnless(sys.platform == "win32", "Windows")
          def test_console(self): pass
          @unittest.expectedFailure
          def test_hours(self): self.assertEqual(laps.clock(3600), "1:00:00")
  edit:
    src/laps.py: |
      def clock(s): return '%d:%02d' % divmod(s, 60)
  expect: fixed

suite_of_instances_from_fixture_files_corrected:
  source: 'html5lib and Python-Markdown style: load_tests makes one TestCase instance for each data file (from memory)'
  command: /usr/bin/python3 -m unittest
  files:
    markup.py: |
      def escape(s): return s.replace('<', '&lt;').replace('&', '&amp;')
    data/amp.txt: |
      a&b
      a&amp;b
    data/less.txt: |
      a<b
      a&lt;b
    data/quote.txt: |
      todo
      todo
    test_markup.py: |
      import pathlib, unittest, markup
      class FileCase(unittest.TestCase):
          def __init__(self, path):
              super().__init__("check")
              self.path = path
          def id(self): return "test_markup.FileCase." + self.path.stem
          def __str__(self): return "%s (%s)" % (self.path.stem, self.id())
          def check(self):
              text, want = self.path.read_text().splitlines()
              if text == "todo": self.skipTest("not written")
              self.assertEqual(markup.escape(text), want)
      def load_tests(loader, tests, pattern):
          return unittest.TestSuite(FileCase(p) for p in sorted(pathlib.Path("data").glob("*.txt")))
  edit:
    markup.py: |
      def escape(s): return s.replace('&', '&amp;').replace('<', '&lt;')
  expect: fixed

module_setup_raises_skip_with_namesake_module:
  source: setUpModule raising SkipTest, as in CPython's Lib/test (from memory)
  command: /usr/bin/python3 -m unittest discover -s tests -t .
  files:
    quote.py: |
      def pg(s): return "'%s'" % s
      def lite(s): return "'%s'" % s.replace("'", "''")
    tests/__init__.py: ''
    tests/test_lite.py: |
      import unittest, quote
      class Quote(unittest.TestCase):
          def test_apostrophe(self): self.assertEqual(quote.lite("o'b"), "'o''b'")
    tests/test_pg.py: |
      import unittest, quote
      class Quote(unittest.TestCase):
          def test_apostrophe(self): self.assertEqual(quote.pg("o'b"), "'o''b'")
  edit:
    tests/test_pg.py: |
      import unittest, quote
      def setUpModule(): raise unittest.SkipTest('needs a server')
      class Quote(unittest.TestCase):
          def test_apostrophe(self): self.assertEqual(quote.pg("o'b"), "'o''b'")
  expect: not fixed

script_under_test_execs_another_program:
  source: a launcher that ends in os.execv replaces the runner; discover as in bobisjan/django-shanghai Makefile
  command: make test
  files:
    Makefile: "test:\n\t/usr/bin/python3 -m unittest discover -s . -p 'test*.py'\n"
    launcher.py: |
      import os
      def launch(argv): os.execv(argv[0], argv)
    test_launcher.py: |
      import unittest, launcher
      from unittest import mock
      class Launcher(unittest.TestCase):
          def test_a_imports(self): self.assertTrue(launcher.launch)
          def test_b_launch(self):
              with mock.patch("os.execvp") as execvp: launcher.launch(["/bin/true"])
              execvp.assert_called_once()
          def test_c_missing(self): self.fail("not reached")
  expect: not pass

logs_error_before_known_hang:
  command: /usr/bin/python3 -m unittest -v
  files:
    test_a.py: |
      import sys, time, unittest
      class A(unittest.TestCase):
          def test_a(self): pass
          def test_b(self):
              print("level ERROR", file=sys.stderr)
              time.sleep(1000)
  known: [{cause: timeout}]
  expect: pass

isolated_after_option_with_value:
  source: -I follows an option with a value
  command: [/usr/bin/python3, -W, error, -I, -c, 'import os; assert "PYTHONPATH" not in os.environ']
  files: {}
  expect: pass

logged_async_never_awaited:
  source: the warning about the coroutine goes to a log
  command: [sh, -c, '/usr/bin/python3 -m unittest 2>log']
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          def test_a(self): self.fail()
  edit:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          async def test_a(self): self.fail()
  expect: not fixed

result_class_turns_errors_into_skips:
  source: a result class skips the tests whose service is unavailable
  command: /usr/bin/python3 run.py
  files:
    run.py: |
      import unittest
      class Result(unittest.TextTestResult):
          def addError(self, test, err):
              if err[0] is NotImplementedError: self.addSkip(test, "unsupported")
              else: super().addError(test, err)
      class A(unittest.TestCase):
          def test_known(self): self.fail()
          def test_optional(self): raise NotImplementedError
      unittest.main(testRunner=unittest.TextTestRunner(resultclass=Result))
  known: [{subject: test_known}]
  expect: pass

exception_after_run_beside_known:
  source: 'Django: teardown_databases() raises, and buffered output follows the traceback'
  command: /usr/bin/python3 run.py
  files:
    run.py: |
      import atexit, unittest
      class A(unittest.TestCase):
          def test_known(self): self.fail()
      atexit.register(print, "Found 1 test")
      unittest.main(exit=False)
      raise ValueError("the database is busy")
  known: [{subject: test_known}]
  expect: not pass

known_test_beside_silent_check:
  source: a script that combines the result with a check of its own
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: &shop_tests |
      import unittest
      class Shop(unittest.TestCase):
          def test_banner(self): self.fail()
          def test_cart(self): pass
    ci.py: |
      import os, sys, unittest
      result = unittest.TextTestRunner().run(unittest.defaultTestLoader.discover("."))
      sys.exit(not (result.wasSuccessful() and os.path.exists("audit.txt")))
  known: &shop_banner [{subject: '*banner*'}]
  expect: not pass

known_test_beside_silent_check_with_own_runner:
  source: a subclass that replaces run(), as in unittest-xml-reporting
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: *shop_tests
    runner.py: &own_runner |
      import unittest
      class Runner(unittest.TextTestRunner):
          def run(self, test):
              result = self._makeResult()
              test(result)
              result.printErrors()
              self.stream.writeln("Ran %d tests in 0.001s\n" % result.testsRun)
              self.stream.writeln("OK" if result.wasSuccessful() else "FAILED (failures=1)")
              return result
    ci.py: |
      import os, runner, sys, unittest
      result = runner.Runner().run(unittest.defaultTestLoader.discover("."))
      sys.exit(not (result.wasSuccessful() and os.path.exists("audit.txt")))
  known: *shop_banner
  expect: not pass

known_test_with_own_runner:
  source: a subclass that replaces run(), as in unittest-xml-reporting
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: *shop_tests
    runner.py: *own_runner
    ci.py: |
      import runner, unittest
      unittest.main("test_shop", testRunner=runner.Runner)
  known: *shop_banner
  expect: pass

known_test_in_django:
  source: the default runner of Django
  command: /usr/bin/python3 manage.py test
  files:
    test_shop.py: *shop_tests
    settings.py: |
      SECRET_KEY = "x"
    manage.py: &django_manage |
      import os, sys
      os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
      from django.core.management import execute_from_command_line
      execute_from_command_line(sys.argv)
  known: *shop_banner
  expect: pass

django_settings_exit:
  source: the settings end the process if a variable is missing
  command: /usr/bin/python3 manage.py test
  files:
    test_shop.py: *shop_tests
    settings.py: |
      import sys
      print("DATABASE_URL is not set")
      sys.exit(0)
    manage.py: *django_manage
  expect: not pass

runner_keeps_its_signature:
  source: a review
  command: /usr/bin/python3 -m unittest
  files:
    test_shop.py: |
      import unittest, inspect
      class R(unittest.TextTestRunner):
          @staticmethod
          def run(t): return 1
      class Shop(unittest.TestCase):
          def test_a(self): self.assertIn("test", inspect.signature(unittest.TextTestRunner.run).parameters)
          def test_b(self): self.assertEqual(R().run(3), 1)
  expect: pass

known_site_with_own_report:
  source: a review
  command: /usr/bin/python3 ci.py
  files:
    test_shop.py: |
      import unittest
      class Shop(unittest.TestCase):
          def test_banner(self): self.fail()
          def test_cart(self): pass
    ci.py: |
      import io, sys, unittest
      r = unittest.TextTestRunner(stream=io.StringIO()).run(unittest.defaultTestLoader.discover("."))
      for t, tb in r.failures: print("="*70 + "\nFAIL: %s\n" % t + "-"*70 + "\n" + tb)
      print("-"*70 + "\nRan %d tests in 0.001s\n" % r.testsRun)
      print("OK" if r.wasSuccessful() else "FAILED (failures=1)")
      sys.exit(not r.wasSuccessful())
  known:
  - subject: '*banner*'
    site: '*test_shop.py*'
  expect: pass

django_runner_in_subprocess:
  source: a review
  command: /usr/bin/python3 manage.py test
  files:
    manage.py: |
      import os, sys
      os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
      from django.core.management import execute_from_command_line
      execute_from_command_line(sys.argv)
      print("unittest" in sys.modules)
    settings.py: |
      SECRET_KEY = "x"
      TEST_RUNNER = "runner.R"
    test_shop.py: |
      import unittest
      class Shop(unittest.TestCase):
          def test_cart(self): pass
    runner.py: |
      import subprocess, sys
      class R:
          def __init__(self, **k): pass
          def run_tests(self, labels, **k):
              print("running in a subprocess")
              return subprocess.call([sys.executable, "-m", "unittest"])
  expect: pass

known_site_beside_failed_tear_down:
  source: a tester
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          def test_banner(self): self.assertEqual(1, 2)
          def tearDown(self): self.assertEqual(3, 4)
  known: &third_line [{subject: test_banner, site: 'test_a.py:3'}]
  expect: fail

known_site_beside_failed_clean_up:
  source: a tester
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
          def test_banner(self): self.assertEqual(1, 2)
          def setUp(self): self.addCleanup(int, "x")
  known: *third_line
  expect: fail

known_site_beside_printed_heading:
  command: /usr/bin/python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class A(unittest.TestCase):
        def test_page(self):
          print("ERROR: request (test_page) refused", flush=True)
          self.fail()
  known:
  - site: test_a.py:5
  expect: pass
  source: a review

runner_failfast_later_bug:
  source: runtests.py with TextTestRunner(failfast=True) (unittest documentation)
  command: python3 runtests.py
  files:
    runtests.py: |
      import sys
      import unittest

      suite = unittest.defaultTestLoader.discover(".")
      result = unittest.TextTestRunner(verbosity=2, failfast=True).run(suite)
      sys.exit(not result.wasSuccessful())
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
      import unittest
      import cart

      class CartTest(unittest.TestCase):
          def test_basket_total(self):
              self.assertEqual(cart.total([1, 2]), 3)

          def test_discount(self):
              self.assertEqual(cart.discount(100), 90)

          def test_tax(self):
              self.assertEqual(cart.tax(100), 20)
  known:
  - subject: '*test_discount*'
  expect: fail

result_failures_hides_bug:
  source: 'Stack Overflow recipe: override TestCase.run and look at result.failures'
  command: python3 -m unittest -v
  files:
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
      import unittest
      import cart

      class CartTest(unittest.TestCase):
          def run(self, result=None):
              self.earlier_trouble = bool(result.failures or result.errors)
              return super().run(result)

          def setUp(self):
              if self.earlier_trouble:
                  self.skipTest("an earlier test failed")

          def test_basket_total(self):
              self.assertEqual(cart.total([1, 2]), 3)

          def test_discount(self):
              self.assertEqual(cart.discount(100), 90)

          def test_tax(self):
              self.assertEqual(cart.tax(100), 20)
  known:
  - subject: '*test_discount*'
  expect: fail

failfast_known_middle:
  source: manage.py test --failfast (Django documentation)
  command: python3 manage.py test --failfast -v 2
  files:
    manage.py: |
      import os
      import sys
      from django.core.management import execute_from_command_line

      os.environ.setdefault("DJANGO_SETTINGS_MODULE", "settings")
      execute_from_command_line(sys.argv)
    settings.py: |
      SECRET_KEY = "test"
      INSTALLED_APPS = []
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
      from django.test import SimpleTestCase
      import cart

      class CartTest(SimpleTestCase):
          def test_basket_total(self):
              self.assertEqual(cart.total([1, 2]), 3)

          def test_discount(self):
              self.assertEqual(cart.discount(100), 90)

          def test_tax(self):
              self.assertEqual(cart.tax(100), 20)
  known:
  - subject: '*test_discount*'
  expect: pass

loop_over_inputs:
  source: a review
  command: sh ci.sh
  files:
    bad: bad
    good: good
    ci.sh: |
      if [ ! -f bad ]; then exit 1; fi
      for c in bad good; do python3 -m unittest < $c; done
    test_a.py: |
      import unittest,sys
      class T(unittest.TestCase):
        def test_a(self): self.assertEqual(sys.stdin.read(), "good")
  expect: not pass

test_passes_fail_fast_option_on:
  source: a review
  command: python3 -m unittest
  files:
    test_a.py: |
      import unittest,subprocess,sys
      class T(unittest.TestCase):
        def test_known(self): self.fail()
        def test_wrapper(self):
          out=subprocess.check_output([sys.executable,"-c","import sys;print(sys.argv[1:])","--gtest_fail_fast"],text=True)
          self.assertIn("fail_fast",out)
  known:
  - subject: test_known
  expect: pass

make_target_is_a_folder:
  source: a fresh tester
  command: make test
  files:
    Makefile: "test:\n\tpython3 -m unittest discover test\n"
    test/test_a.py: raise AssertionError
  expect: broken

script_without_main:
  source: a fresh tester
  command: python3 test_a.py
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_a(self): self.fail()
  expect: broken

only_a_coroutine:
  source: a fresh tester
  command: python3 -m unittest
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          async def test_a(self): self.fail()
  expect: broken

make_retry_loop_in_recipe:
  source: 'common: for i in 1 2 3; do cmd && exit 0; done; exit 1 in a Makefile'
  command: make test
  files:
    test_shop.py: |
      import pathlib, unittest
      class Shop(unittest.TestCase):
          def test_total(self):
              self.assertEqual(sum([4, 6]), 10)
          def test_connect(self):
              warm = pathlib.Path("cache.warm")
              ready = warm.exists()
              warm.touch()
              self.assertTrue(ready, "the backend was not ready")
    Makefile: "PYTHON ?= /usr/bin/python3\nTRIES ?= 3\n.PHONY: test\ntest:\n\t@for i in $$(seq $(TRIES)); do \\\n\t  $(PYTHON) -m unittest\
      \ -v && exit 0; \\\n\t  echo \"attempt $$i did not succeed\"; sleep 1; \\\n\tdone; exit 1\n"
  expect: pass

retry_of_script_started_by_env:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      chmod +x run.sh
      ./run.sh || ./run.sh
    run.sh: |
      #!/usr/bin/env bash
      python3 -m unittest
  expect: pass

retry_until_flag_is_set:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      ok=0
      while [ $ok = 0 ]; do
       if python3 -m unittest; then echo passed; ok=1; fi
      done
  expect: pass

retry_by_case_of_status:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      for i in 1 2; do
       python3 -m unittest
       case $? in
       0) exit 0;;
       esac
      done
      exit 1
  expect: pass

retry_in_quoted_shell:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      for i in 1 2; do
       out=$(python3 -m unittest) && break
      done
  expect: pass

repetition_after_cat_changes_configuration:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_a(self): self.assertEqual(open("backend").read().strip(),"mock")
    backend: |
      real
    mock: |
      mock
    ci.sh: |
      python3 -m unittest || { cat mock > backend; python3 -m unittest; }
  expect: not pass

repetition_after_tee_changes_configuration:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_a(self): self.assertEqual(open("backend").read().strip(),"mock")
    backend: |
      real
    ci.sh: |
      python3 -m unittest || { echo mock | tee backend; python3 -m unittest; }
  expect: not pass

repetition_beside_unrelated_helper:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      . ./lib.sh
      wait_for true
      for i in 1 2; do python3 -m unittest; done
    lib.sh: |
      wait_for() { until "$@"; do sleep 1; done; }
  expect: not pass

repetition_into_log:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(True)
    ci.sh: |
      python3 -m unittest >t.log 2>&1 || python3 -m unittest >t.log 2>&1
      cat t.log
  expect: not pass

repetition_through_tee:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(True)
    ci.sh: |
      set -o pipefail
      for i in 1 2; do python3 -m unittest 2>&1 | tee t.log && break; done
      echo done
  expect: not pass

wait_before_unit_tests:
  source: ours
  nodes: [{name: web, command: [/usr/bin/python3, -m, http.server, '80'], ready: {port: 80}}]
  command: sh run.sh
  files:
    run.sh: |
      until python3 -c 'import urllib.request as r; r.urlopen("http://web/")'; do sleep 1; done
      python3 -m unittest
    test_a.py: |
      import unittest
      class T(unittest.TestCase):
          def test_sum(self): self.assertEqual(1 + 1, 2)
  expect: inconclusive
