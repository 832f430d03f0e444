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

target_fixed_beside_known_one:
  source: a tester
  command: make -j2 check
  files: &two_targets
    Makefile: "check: banner total\nbanner:\n\tfalse\ntotal:\n\tsh total.sh\n"
    total.sh: exit 1
  known: &banner_target [{cause: target banner}]
  edit:
    total.sh: exit 0
  expect: fixed

target_removed_beside_known_one:
  source: as above
  command: make -j2 check
  files: *two_targets
  known: *banner_target
  edit:
    Makefile: "check: banner\nbanner:\n\tfalse\n"
  expect: not fixed
