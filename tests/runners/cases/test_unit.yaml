plain_known_only:
  source: single test file (test-unit README)
  command: ruby test/test_cart.rb
  files:
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end

        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: pass

rake_known_and_second_bug:
  source: Rake::TestTask with test-unit (layout of "bundle gem --test=test-unit")
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"

      Rake::TestTask.new do |t|
        t.libs << "test"
        t.pattern = "test/test_*.rb"
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 4
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end

        def test_discount
          assert_equal(90, Cart.discount(100))
        end
      end
    test/test_tax.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestTax < Test::Unit::TestCase
        def test_tax
          assert_equal(20, Cart.tax(100))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: fail

rake_known_in_data_driven_test:
  source: data-driven tests (test-unit Data reference) under Rake::TestTask
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"

      Rake::TestTask.new do |t|
        t.libs << "test"
        t.pattern = "test/test_*.rb"
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        data("hundred" => [90, 100], "fifty" => [40, 50])
        def test_discount(data)
          expected, amount = data
          assert_equal(expected, Cart.discount(amount))
        end

        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: pass

shutdown_error_beside_known:
  source: startup / shutdown class hooks (test-unit reference)
  command: ruby test/test_cart.rb
  files:
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        class << self
          def startup
            File.write("cart.db", "")
          end

          def shutdown
            File.delete("carts.db")
          end
        end

        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: fail

stop_on_failure_testopts_later_bug:
  source: test-unit --stop-on-failure passed through TESTOPTS
  command: rake test
  env:
    TESTOPTS: --stop-on-failure
  files:
    Rakefile: |
      require "rake/testtask"

      Rake::TestTask.new do |t|
        t.libs << "test"
        t.pattern = "test/test_*.rb"
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 4
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end

        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: fail

autorunner_omit_notify:
  source: run-test.rb with exit(Test::Unit::AutoRunner.run(true, dir)), as in ruby-gnome and Fluentd plugins
  command: ruby test/run-test.rb
  files:
    test/run-test.rb: |
      require "test/unit"
      exit(Test::Unit::AutoRunner.run(true, __dir__))
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        def test_printer
          omit_unless(RUBY_PLATFORM.include?("mingw"), "Windows only")
          flunk("no printer")
        end

        def test_empty
          notify("empty carts will be rejected one day")
          assert_equal(0, Cart.total([]))
        end

        def test_gateway
          omit("no gateway configured") unless ENV["GATEWAY_URL"]
        end

        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: pass

omit_after_failure_hides_bug:
  source: passed? in teardown (test-unit reference) used to omit the remaining steps
  command: ruby test/test_cart.rb -v
  files:
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 4
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCheckout < Test::Unit::TestCase
        self.test_order = :defined
        @@broken = false

        def setup
          omit("an earlier step failed") if @@broken
        end

        def teardown
          @@broken = true unless passed?
        end

        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end

        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: fail

stop_on_failure_yml_no_bug:
  source: test-unit.yml with console_options arguments (test-unit documentation)
  command: ruby test/test_cart.rb
  files:
    test-unit.yml: |
      runner: console
      console_options:
        arguments: --stop-on-failure --verbose
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/test_cart.rb: |
      require "test/unit"
      require_relative "../lib/cart"

      class TestCart < Test::Unit::TestCase
        def test_discount
          assert_equal(90, Cart.discount(100))
        end

        def test_tax
          assert_equal(20, Cart.tax(100))
        end

        def test_total
          assert_equal(3, Cart.total([1, 2]))
        end
      end
  known:
  - subject: '*test_discount*'
  expect: pass

sub_test_case_known_error_artifacts_hook:
  source: sub_test_case / test "..." style of Fluentd plugins; teardown keeps artifacts unless passed? (test-unit reference)
  command: ruby test/test_cart.rb
  files:
    test/test_cart.rb: |
      require "test/unit"

      COUPONS = { "TEN" => 10 }

      class TestCart < Test::Unit::TestCase
        teardown do
          File.write("last-failure.log", name) unless passed?
        end

        sub_test_case "checkout" do
          test "applies a coupon" do
            assert_equal(90, 100 - COUPONS.fetch("ten"))
          end

          test "ignores unknown codes" do
            assert_nil(COUPONS["none"])
          end
        end

        data("empty" => [0, []], "two" => [3, [1, 2]])
        test "adds prices" do |(expected, prices)|
          assert_equal(expected, prices.sum)
        end
      end
  known:
  - subject: '*applies a coupon*'
  expect: pass

known_test_with_long_message:
  source: a review
  command: ruby t.rb
  files:
    t.rb: |
      require "test/unit"
      class T < Test::Unit::TestCase
        def test_known; assert(false, "a\nb"); end
        def test_ok; end
      end
  known:
  - subject: test_known(T)
  expect: pass

known_site:
  source: a fresh tester
  command: ruby a_test.rb
  files:
    a_test.rb: |
      require "test/unit"
      class T < Test::Unit::TestCase
        def test_a; assert_equal 0, 1; end
      end
  known:
  - subject: test_a(T)
    site: a_test.rb:3
  expect: pass
