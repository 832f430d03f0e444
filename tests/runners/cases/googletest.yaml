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

env_fail_fast_later_bug:
  source: GTEST_FAIL_FAST (GoogleTest advanced guide)
  command: ./cart_test
  env:
    GTEST_FAIL_FAST: '1'
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>

      static int Discount(int amount) { return amount - 5; }
      static int Tax(int amount) { return amount / 4; }

      TEST(Cart, AppliesDiscount) { EXPECT_EQ(Discount(100), 90); }
      TEST(Cart, NoTaxOnNothing) { EXPECT_EQ(Tax(0), 0); }
      TEST(Invoice, ComputesTax) { EXPECT_EQ(Tax(100), 20); }
  known:
  - subject: '*AppliesDiscount*'
  expect: fail

hasfailure_teardown_no_bug:
  source: TearDown that returns early on HasFailure() (GoogleTest advanced guide)
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>

      static int locks = 0;
      static int Discount(int amount) { ++locks; int r = amount - 5; --locks; return r; }
      static int Tax(int amount) { return amount / 5; }

      class Cart : public ::testing::Test {
       protected:
        void TearDown() override {
          if (HasFailure()) return;
          EXPECT_EQ(locks, 0);
        }
      };

      TEST_F(Cart, AppliesDiscount) { EXPECT_EQ(Discount(100), 90); }
      TEST_F(Cart, Prints) { GTEST_SKIP() << "no printer"; }
      TEST_F(Cart, ComputesTax) { EXPECT_EQ(Tax(100), 20); }
  known:
  - subject: '*AppliesDiscount*'
  expect: pass

main_asks_for_failures:
  source: a review
  command: ./cart_test --gtest_fail_fast
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      TEST(Shop, Banner) { FAIL(); }
      TEST(Shop, Total) {}
      int main(int argc, char** argv) {
        testing::InitGoogleTest(&argc, argv);
        (void)!RUN_ALL_TESTS();
        const auto* unit = testing::UnitTest::GetInstance();
        printf("%d of %d failed\n", unit->failed_test_count(), unit->total_test_count());
        return unit->Failed() || !unit->Passed();
      }
  known:
  - subject: '*Banner'
  expect: pass

fail_fast_in_code:
  source: a review
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      TEST(Shop, Banner) { FAIL(); }
      TEST(Shop, Total) { FAIL(); }
      int main(int argc, char** argv) {
        testing::InitGoogleTest(&argc, argv);
        GTEST_FLAG_SET(fail_fast, true);
        return RUN_ALL_TESTS();
      }
  known:
  - subject: '*Banner'
  expect: not pass

skip_after_known_test:
  source: a review
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      TEST(Cart, Banner) { EXPECT_EQ(1,2); }
      TEST(Cart, Todo) { GTEST_SKIP(); }
  known:
  - subject: '*Banner'
  expect: pass

environment_checks_only_if_passed:
  source: siodb test environment (TearDown cleans up only if UnitTest::GetInstance()->Passed())
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      static int connections = 0;
      static std::string banner() { return "Welcom"; }
      static int total(int n) { ++connections; return n; }
      struct Database : testing::Environment {
        void TearDown() override {
          if (!testing::UnitTest::GetInstance()->Passed()) { puts("keeping the database for inspection"); return; }
          EXPECT_EQ(0, connections) << "connections are still open";
        }
      };
      static auto* const database = testing::AddGlobalTestEnvironment(new Database);
      TEST(Cart, Banner) { EXPECT_EQ("Welcome", banner()); }
      TEST(Cart, Total) { EXPECT_EQ(10, total(10)); }
      int main(int argc, char** argv) { testing::InitGoogleTest(&argc, argv); return RUN_ALL_TESTS(); }
  known:
  - subject: '*Banner'
  expect: not pass

environment_keeps_files_on_failure:
  source: siodb test environment (TearDown cleans up only if UnitTest::GetInstance()->Passed()); no second bug
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      static int connections = 0;
      static std::string banner() { return "Welcom"; }
      static int total(int n) { ++connections; --connections; return n; }
      struct Database : testing::Environment {
        void TearDown() override {
          if (!testing::UnitTest::GetInstance()->Passed()) { puts("keeping the database for inspection"); return; }
          EXPECT_EQ(0, connections) << "connections are still open";
        }
      };
      static auto* const database = testing::AddGlobalTestEnvironment(new Database);
      TEST(Cart, Banner) { EXPECT_EQ("Welcome", banner()); }
      TEST(Cart, Total) { EXPECT_EQ(10, total(10)); }
      int main(int argc, char** argv) { testing::InitGoogleTest(&argc, argv); return RUN_ALL_TESTS(); }
  known:
  - subject: '*Banner'
  expect: pass

fixture_checks_only_without_failure:
  source: ours
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      static bool dirty = false;
      struct Cart : testing::Test {
        void TearDown() override { dirty |= HasFailure(); }
      };
      TEST_F(Cart, Banner) { EXPECT_EQ(1, 2); }
      TEST_F(Cart, Total) { if (!dirty) EXPECT_EQ(10, 9); }
  known:
  - subject: Banner
  expect: fail

body_leaves_after_known_failure:
  source: ours
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      static void open(int*& p) { ASSERT_NE(p, nullptr); }
      TEST(Cart, Banner) { int* p = nullptr; open(p); if (HasFatalFailure()) return; *p = 1; }
      TEST(Cart, Total) {}
  known:
  - subject: Banner
  expect: pass

tear_down_after_failed_set_up:
  source: ours
  command: ./cart_test
  files:
    cart_test.cc: |
      #include <gtest/gtest.h>
      struct Cart : testing::Test { int* p=nullptr;
       void SetUp() override { ASSERT_NE(p,nullptr); }
       void TearDown() override { if (HasFatalFailure()) return; *p=0; } };
      TEST_F(Cart, Banner) {}
      TEST(Other, Total) {}
  known:
  - subject: Banner
  expect: pass
