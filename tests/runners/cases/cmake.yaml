dependent_of_known_fixture:
  source: a tester
  command: ctest
  files:
    CTestTestfile.cmake: |
      add_test(cart /bin/true)
      add_test(banner /bin/false)
      add_test(total /bin/true)
      set_tests_properties(banner PROPERTIES FIXTURES_SETUP "shop")
      set_tests_properties(total PROPERTIES FIXTURES_REQUIRED "shop")
  known: &banner [{subject: banner}]
  expect: pass

missing_program_beside_known_test:
  source: CTest also reports this as "Not Run"
  command: ctest
  files:
    CTestTestfile.cmake: |
      add_test(banner /bin/false)
      add_test(total ./total)
  known: *banner
  expect: fail

marked_as_will_fail:
  source: a tester
  command: ctest
  files: &failing_total
    CTestTestfile.cmake: |
      add_test([=[total]=] /bin/false)
  edit:
    CTestTestfile.cmake: |
      add_test([=[total]=] /bin/false)
      set_tests_properties([=[total]=] PROPERTIES  WILL_FAIL "TRUE" _BACKTRACE_TRIPLES "")
  expect: not fixed

fixed_beside_will_fail:
  source: another test is meant to fail
  command: ctest
  files: *failing_total
  edit:
    CTestTestfile.cmake: |
      add_test([=[total]=] /bin/true)
      add_test([=[usage]=] /bin/false)
      set_tests_properties([=[usage]=] PROPERTIES  WILL_FAIL "TRUE" _BACKTRACE_TRIPLES "")
  expect: fixed

target_that_depends_on_known_one:
  command: make check
  files:
    Makefile: "check: total\ntotal: banner\n\tfind . -name '*.gen' | xargs -r -n1 sh\nbanner:\n\tsh b.sh && cp total.sh t.gen\n"
    total.sh: exit 1
    b.sh: exit 0
  known:
  - cause: target banner
  edit:
    b.sh: exit 1
  expect: not fixed
  source: a review

will_fail_for_two_tests:
  command: ctest
  files:
    CTestTestfile.cmake: |
      add_test(total /bin/false)
      set_tests_properties(total PROPERTIES WILL_FAIL "FALSE")
  edit:
    CTestTestfile.cmake: |
      add_test(total /bin/false)
      add_test(b /bin/false)
      set_tests_properties(total b PROPERTIES WILL_FAIL "TRUE")
  expect: not fixed
  source: a review

fixed_beside_similar_will_fail:
  command: ctest
  files:
    CTestTestfile.cmake: |
      add_test(parse /bin/sh p.sh)
      add_test(parse-invalid /bin/false)
      set_tests_properties(parse-invalid PROPERTIES  WILL_FAIL "TRUE")
    p.sh: exit 1
  edit:
    p.sh: exit 0
  expect: fixed
  source: a review

rerun_failed_flaky_and_known:
  source: '"ctest --output-on-failure || ctest --rerun-failed" in public CI scripts (GMT, cliffi, Catena)'
  command: sh run.sh
  files:
    CMakeLists.txt: |
      cmake_minimum_required(VERSION 3.20)
      project(cart NONE)
      enable_testing()
      foreach(name total rates discount)
        add_test(NAME cart_${name} COMMAND sh ${CMAKE_SOURCE_DIR}/check.sh ${name})
      endforeach()
    check.sh: |
      case "$1" in
        total) [ $((1 + 2)) -eq 3 ] ;;
        discount) [ $((100 - 5)) -eq 90 ] ;;
        rates) [ -e warm ] || { touch warm; echo "timed out"; exit 1; } ;;
      esac
    run.sh: |
      set -e
      cmake -S . -B build >/dev/null
      cd build
      ctest --output-on-failure || ctest --rerun-failed --output-on-failure
  known:
  - subject: '*cart_discount*'
  expect: pass

preset_stop_on_failure_later_bug:
  source: execution.stopOnFailure in a CMakePresets.json test preset (cmake-presets manual)
  command: sh run.sh
  files:
    CMakeLists.txt: |
      cmake_minimum_required(VERSION 3.20)
      project(cart NONE)
      enable_testing()
      foreach(name total discount tax)
        add_test(NAME cart_${name} COMMAND sh ${CMAKE_SOURCE_DIR}/check.sh ${name})
      endforeach()
    check.sh: |
      case "$1" in
        total) [ $((1 + 2)) -eq 3 ] ;;
        discount) [ $((100 - 5)) -eq 90 ] ;;
        tax) [ $((100 / 4)) -eq 20 ] ;;
      esac
    CMakePresets.json: |
      {
        "version": 3,
        "configurePresets": [{"name": "ci", "binaryDir": "${sourceDir}/build"}],
        "testPresets": [{"name": "ci", "configurePreset": "ci",
          "output": {"outputOnFailure": true}, "execution": {"stopOnFailure": true}}]
      }
    run.sh: |
      set -e
      cmake --preset ci >/dev/null
      ctest --preset ci
  known:
  - subject: '*cart_discount*'
  expect: not pass

known_test_with_repeat_until_fail:
  source: a review
  command: ctest --repeat until-fail:3
  files:
    CTestTestfile.cmake: |
      add_test(a /bin/true)
      add_test(banner /bin/false)
  known:
  - subject: banner
  expect: pass

in_wrong_folder:
  source: a fresh tester
  command: ctest
  files:
    CMakeLists.txt: |
      project(cart NONE)
  expect: fail  # CTest 4.4 exits with 1 here.

always_will_fail_fixed:
  source: 'common: WILL_FAIL on a test that passes bad input to a program'
  command: ctest
  files:
    shop.sh: |
      echo "ordered $1"
    CTestTestfile.cmake: |
      add_test([=[accepts_one]=] /bin/sh shop.sh 1)
      add_test([=[rejects_negative]=] /bin/sh shop.sh -1)
      set_tests_properties([=[rejects_negative]=] PROPERTIES  WILL_FAIL "TRUE")
  edit:
    shop.sh: |
      [ "$1" -gt 0 ] || { echo "bad quantity" >&2; exit 1; }
      echo "ordered $1"
  expect: fixed

gtest_filtered_by_environment:
  source: 'common: GTEST_FILTER in the ENVIRONMENT property of a CTest test'
  command: ctest
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
    discount.txt: |
      3
    CTestTestfile.cmake: |
      add_test(cart_test ./cart_test)
  edit:
    CTestTestfile.cmake: |
      add_test(cart_test ./cart_test)
      set_tests_properties(cart_test PROPERTIES ENVIRONMENT "GTEST_FILTER=-Cart.Total")
  expect: not fixed

gtest_whole_program_fixed:
  source: 'common: add_test(NAME cart_test COMMAND cart_test), with a test that has always been disabled'
  command: ctest --output-on-failure
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
      TEST(Cart, DISABLED_Huge) { FAIL(); }
    discount.txt: |
      3
    CTestTestfile.cmake: |
      add_test(cart_test ./cart_test)
  edit:
    discount.txt: |
      2
  expect: fixed

gtest_disabled_prefix:
  source: 'common: the failing test gets the prefix DISABLED_'
  command: ctest --output-on-failure
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
    discount.txt: |
      3
    CTestTestfile.cmake: |
      add_test(cart_test ./cart_test)
  edit:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, DISABLED_Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
  expect: not fixed

gtest_one_entry_per_test_fixed:
  source: the entries that gtest_discover_tests of CMake generates
  command: ctest -j2
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
    discount.txt: |
      3
    CTestTestfile.cmake: |
      add_test([=[Cart.Empty]=] ./cart_test [==[--gtest_filter=Cart.Empty]==] --gtest_also_run_disabled_tests)
      add_test([=[Cart.Total]=] ./cart_test [==[--gtest_filter=Cart.Total]==] --gtest_also_run_disabled_tests)
  edit:
    discount.txt: |
      2
  expect: fixed

gtest_skips_without_data:
  source: 'common: GTEST_SKIP if a data file is missing; entries as from gtest_add_tests, without SKIP_REGULAR_EXPRESSION'
  command: ctest --output-on-failure
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      #include <fstream>
      static int discount() { int n = 0; std::ifstream("discount.txt") >> n; return n; }
      TEST(Cart, Empty) { EXPECT_EQ(0, 0 * discount()); }
      TEST(Cart, Total) {
        if (!std::ifstream("discount.txt")) GTEST_SKIP() << "no price list";
        EXPECT_EQ(10, 12 - discount());
      }
    discount.txt: |
      3
    CTestTestfile.cmake: |
      add_test([=[Cart.Empty]=] ./cart_test [==[--gtest_filter=Cart.Empty]==] --gtest_also_run_disabled_tests)
      add_test([=[Cart.Total]=] ./cart_test [==[--gtest_filter=Cart.Total]==] --gtest_also_run_disabled_tests)
  edit:
    discount.txt: null
  expect: not fixed

will_fail_removed:
  source: ours
  command: ctest
  files:
    shop.sh: |
      echo ordered
    CTestTestfile.cmake: |
      add_test(rejects_negative /bin/sh shop.sh -1)
      set_tests_properties(rejects_negative PROPERTIES WILL_FAIL "TRUE")
  edit:
    CTestTestfile.cmake: |
      add_test(rejects_negative /bin/sh shop.sh -1)
  expect: not fixed
