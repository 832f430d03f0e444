known_test_beside_leak_check:
  source: a main() that checks for leaks after a passing run
  command: ./cart_test
  files: &leak_check
    cart_test.cc: |
      #include <gtest/gtest.h>
      TEST(Shop, Banner) { FAIL(); }
      TEST(Shop, Cart) {}
      int main(int argc, char** argv) {
        testing::InitGoogleTest(&argc, argv);
        if (RUN_ALL_TESTS() != 0) return 1;
        if (!getenv("LEAK")) return 0;
        puts("3 buffers were not freed");
        return 1;
      }
  env: {LEAK: shown}
  known: &banner [{subject: '*Banner'}]
  expect: fail

known_test_beside_passing_leak_check:
  source: as above
  command: ./cart_test
  files: *leak_check
  known: *banner
  expect: pass

known_test_beside_failed_environment:
  source: a global environment checks the database in TearDown()
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      TEST(Shop, Banner) { FAIL(); }
      struct Audit : testing::Environment { void TearDown() override { ADD_FAILURE(); } };
      auto* audit = testing::AddGlobalTestEnvironment(new Audit);
  known: *banner
  expect: fail
