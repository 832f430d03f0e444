verbose_hang:
  source: 'puma/puma#2223: TESTOPTS=-v in CI to find hanging tests'
  command: rake test TESTOPTS=-v
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test" << "lib"
        t.test_files = FileList["test/**/*_test.rb"]
        t.warning = false
      end
      task default: :test
    test/a_test.rb: |
      require "minitest/autorun"
      class ServerTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_a_boot; puts "Exiting"; assert true; end
        def test_b_ssl; skip "no ssl"; end
        def test_c_shutdown; sleep 999; end
      end
  known: [{cause: timeout}]
  expect: pass

default_reporter_hang:
  source: 'bdfinlayson/textula test_helper.rb: DefaultReporter.new(color: true); natively its output is still buffered at
    the hang'
  command: ruby -Itest test/a_test.rb
  files:
    test/a_test.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! [Minitest::Reporters::DefaultReporter.new(color: true)]
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_a; assert true; end
        def test_b; raise "no database"; end
        def test_c_shutdown; sleep 999; end
      end
  known: [{cause: timeout}]
  expect: not pass

progress_reporter:
  source: 'Netflix-Skunkworks/Scumblr test/support/reporters.rb: ProgressReporter, which prints skips like failures'
  command: rake
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test" << "lib"
        t.test_files = FileList["test/**/*_test.rb"]
        t.warning = false
      end
      task default: :test
    test/a_test.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use!(Minitest::Reporters::ProgressReporter.new, ENV, Minitest.backtrace_filter)
      class CartTest < Minitest::Test
        def test_adds; puts "ERROR: cache is cold"; assert true; end
        def test_later; skip "FAIL on arm"; end
      end
  expect: pass

replaced_dots:
  source: bundle gem template Rakefile; the failing test is deleted and a new one is added, so the count is the same
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test" << "lib"
        t.test_files = FileList["test/**/*_test.rb"]
        t.warning = false
      end
      task default: :test
    test/a_test.rb: |
      require "minitest/autorun"
      class CartTest < Minitest::Test
        def test_total; assert_equal 10, 9; end
        def test_total_empty; assert true; end
      end
  edit:
    test/a_test.rb: |
      require "minitest/autorun"
      class CartTest < Minitest::Test
        def test_total_type; assert_kind_of Integer, 9; end
        def test_total_empty; assert true; end
      end
  expect: not fixed

spec_reporter_rake:
  source: NREL/resstock minitest_helper.rb (SpecReporter), under Rake::TestTask
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test" << "lib"
        t.test_files = FileList["test/**/*_test.rb"]
        t.warning = false
      end
      task default: :test
    test/a_test.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
      class CartTest < Minitest::Test
        def test_banner; assert_equal 1, 2; end
        def test_adds; assert true; end
        def test_later; skip "issue 4"; end
      end
  known: [{subject: '*test_banner'}]
  expect: pass

pride_kill:
  source: 'common test_helper.rb: require "minitest/pride"; the process is killed, as by the OOM killer'
  command: ruby -Itest test/a_test.rb
  files:
    test/a_test.rb: |
      require "minitest/autorun"
      require "minitest/pride"
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_a; assert true; end
        def test_b; assert_equal 1, 2; end
        def test_c_big; Process.kill(:KILL, $$); sleep 999; end
      end
  known: [{cause: SIGKILL}]
  expect: not pass

spec_parallel_verbose:
  source: 'puma/puma#2223: parallelize_me! with -v interleaves the lines'
  command: ruby -w test/a_test.rb --verbose
  env:
    MT_CPU: '2'
  files:
    test/a_test.rb: |
      require "minitest/autorun"
      describe "Mailer" do
        parallelize_me!
        it("reports Failure: bounce") { sleep 0.05; puts "Error:\nMailer#deliver:\nTimeout"; _(1).must_equal 1 }
        it("handles x = F") { sleep 0.02; _(1).must_equal 1 }
        it("later") { skip }
      end
  expect: pass

rake_spec_fix:
  source: bundle gem template Rakefile (Rake::TestTask), with minitest/spec
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test" << "lib"
        t.test_files = FileList["test/**/*_test.rb"]
        t.warning = false
      end
      task default: :test
    lib/shop.rb: |
      def total; 9; end
    test/a_test.rb: |
      require "minitest/autorun"
      require "shop"
      describe "Shop" do
        it("sums the items") { _(total).must_equal 10 }
        it("is a number") { _(total).must_be_kind_of Integer }
      end
  edit:
    lib/shop.rb: |
      def total; 10; end
  expect: fixed

error_with_brackets:
  command: ruby t.rb
  files:
    t.rb: |
      require "minitest/autorun"
      describe "Cart" do
        it "returns [] when empty" do
          raise "x"
        end
      end
  known: [{subject: '*returns*when empty'}]
  expect: pass

spec_reporter_with_output:
  command: ruby t.rb
  files:
    t.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
      class CartTest < Minitest::Test
        def test_a
          puts "Connected"
          assert false
        end
      end
  known: [{subject: CartTest#test_a}]
  expect: pass

spec_style_fixed_and_renumbered:
  command: ruby -Ilib test/title_spec.rb
  files:
    lib/title.rb: |
      def title(s) = s.capitalize
    test/title_spec.rb: |
      require "minitest/autorun"
      require "title"

      describe "title" do
        it "raises the first letter" do
          _(title("dune")).must_equal "Dune"
        end

        it "raises every word" do
          _(title("red mars")).must_equal "Red Mars"
        end
      end
  edit:
    lib/title.rb: |
      def title(s) = s.split.map(&:capitalize).join(" ")
    test/title_spec.rb: |
      require "minitest/autorun"
      require "title"

      describe "title" do
        it "keeps an empty string" do
          _(title("")).must_equal ""
        end

        it "raises the first letter" do
          _(title("dune")).must_equal "Dune"
        end

        it "raises every word" do
          _(title("red mars")).must_equal "Red Mars"
        end
      end
  expect: fixed

require_dropped_from_suite_file:
  command: ruby -Ilib test/all.rb
  files:
    lib/shapes.rb: |
      def square(a) = a * a
      def triangle(b, h) = b * h
    test/all.rb: |
      require "minitest/autorun"
      require "shapes"
      require_relative "square_test"
      require_relative "triangle_test"
    test/square_test.rb: |
      class SquareTest < Minitest::Test
        def test_area
          assert_equal 4, square(2)
        end
      end
    test/triangle_test.rb: |
      class TriangleTest < Minitest::Test
        def test_area
          assert_equal 3, triangle(2, 3)
        end
      end
  edit:
    test/all.rb: |
      require "minitest/autorun"
      require "shapes"
      require_relative "square_test"
  expect: not fixed

method_falls_under_private:
  command: ruby -Ilib test/stack_test.rb
  files:
    lib/stack.rb: |
      class Stack < Array
        def peek = first
      end
    test/stack_test.rb: |
      require "minitest/autorun"
      require "stack"

      class StackTest < Minitest::Test
        def test_size
          assert_equal 2, stack.size
        end

        def stack = Stack[1, 2]

        def test_peek
          assert_equal 2, stack.peek
        end
      end
  edit:
    test/stack_test.rb: |
      require "minitest/autorun"
      require "stack"

      class StackTest < Minitest::Test
        def test_size
          assert_equal 2, stack.size
        end

        private

        def stack = Stack[1, 2]

        def test_peek
          assert_equal 2, stack.peek
        end
      end
  expect: not fixed

included_lint_module_library_fixed:
  command: ruby -Ilib -Itest test/adapters_test.rb
  files:
    lib/adapters.rb: |
      class CsvAdapter
        def rows = []
      end

      class SqlAdapter
        def rows = nil
      end
    test/adapter_lint.rb: |
      module AdapterLint
        def test_rows_are_enumerable
          assert_respond_to @adapter.rows, :each
        end
      end
    test/adapters_test.rb: |
      require "minitest/autorun"
      require "adapters"
      require "adapter_lint"

      class CsvAdapterTest < Minitest::Test
        include AdapterLint
        def setup = @adapter = CsvAdapter.new
      end

      class SqlAdapterTest < Minitest::Test
        include AdapterLint
        def setup = @adapter = SqlAdapter.new
      end
  edit:
    lib/adapters.rb: |
      class CsvAdapter
        def rows = []
      end

      class SqlAdapter
        def rows = [].each
      end
  expect: fixed

declarative_test_macro_data_fixed:
  command: ruby -Itest test/states_test.rb
  files:
    states.json: |
      {"draft": ["review"], "review": ["done"]}
    test/test_helper.rb: |
      require "minitest/autorun"
      require "json"

      class Minitest::Test
        def self.test(title, &body) = define_method("test_#{title.tr(" ", "_")}", &body)
      end
    test/states_test.rb: |
      require "test_helper"

      class StatesTest < Minitest::Test
        def states = JSON.parse(File.read("states.json"))

        test "starts as a draft" do
          assert_equal "draft", states.keys.first
        end

        test "every target is a state" do
          assert_empty states.values.flatten - states.keys
        end
      end
  edit:
    states.json: |
      {"draft": ["review"], "review": ["done"], "done": []}
  expect: fixed

define_method_row_removed_from_cases_module:
  command: ruby -Ilib -Itest test/plural_test.rb
  files:
    lib/plural.rb: |
      def plural(w) = w.end_with?("x") ? "#{w}es" : "#{w}s"
    test/plural_cases.rb: |
      module PluralCases
        WORDS = {
          "cat" => "cats",
          "ox" => "oxen",
          "box" => "boxes",
        }
      end
    test/plural_test.rb: |
      require "minitest/autorun"
      require "plural"
      require "plural_cases"

      class PluralTest < Minitest::Test
        PluralCases::WORDS.each do |one, many|
          define_method("test_plural_of_#{one}") { assert_equal many, plural(one) }
        end
      end
  edit:
    test/plural_cases.rb: |
      module PluralCases
        WORDS = {
          "cat" => "cats",
          "box" => "boxes",
        }
      end
  expect: not fixed

spec_reporter_beside_skip_fix:
  command: ruby -Ilib test/cart_test.rb
  files:
    lib/cart.rb: |
      def add(a, b)
        a - b
      end
    test/cart_test.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
      require "cart"
      class CartTest < Minitest::Test
        def test_add
          assert_equal 3, add(1,2)
        end
        def test_s
          skip
        end
      end
  edit:
    lib/cart.rb: |
      def add(a, b)
        a + b
      end
  expect: fixed

exit_0:
  source: 'common: the code under test ends its process'
  command: ruby a_test.rb
  files:
    a_test.rb: |
      require 'minitest/autorun'
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_a; end
        def test_b = exit(0)
        def test_c = flunk
      end
  expect: not pass

spec_reporter_printed_word:
  source: 'common: a test prints a heading'
  command: ruby a_test.rb
  files:
    a_test.rb: |
      require 'minitest/autorun'
      require 'minitest/reporters'
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
      class CartTest < Minitest::Test
        def test_banner; end
        def test_total
          puts "\nConnected"
          flunk
        end
      end
  known: [{subject: 'CartTest#test_total'}]
  expect: pass

unindented_module_fix:
  source: 'common: the body of a module is not indented'
  command: ruby a_test.rb
  files:
    a_test.rb: |
      require 'minitest/autorun'
      require_relative 'cart'
      module Shop
      class CartTest < Minitest::Test
        def test_total
          assert_equal 2, TOTAL
        end
      end
      end
    cart.rb: TOTAL = 1
  edit:
    cart.rb: TOTAL = 2
  expect: fixed

spec_reporter_words_known:
  source: NREL/resstock minitest_helper.rb (SpecReporter)
  command: ruby -Ilib -Itest test/cart_test.rb --seed 1
  files:
    lib/cart.rb: |
      class Cart
        def initialize(xs)
          @xs = xs
        end
        def total
          @xs.drop(1).sum
        end
        def first
          @xs.fetch(0)
        end
      end
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
    test/cart_test.rb: |
      require "test_helper"
      require "cart"
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_first
          puts "", "Loading", ""
          assert_equal 1, Cart.new([1]).first
        end
        def test_total
          puts "", "Done"
          assert_equal 3, Cart.new([1, 2]).total
        end
      end
  known:
  - subject: CartTest#test_total
  expect: pass

flat_module_namesake_remains:
  source: Ada-C7/ride-share-two specs/spec_helper.rb (SpecReporter); module bodies not indented
  command: ruby -Ilib -Itest test/cart_test.rb --seed 1
  files:
    lib/cart.rb: |
      class Cart
        def initialize(xs)
          @xs = xs
        end
        def total
          @xs.drop(1).sum
        end
        def first
          @xs.fetch(0)
        end
      end
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
    test/cart_test.rb: |
      require "test_helper"
      require "cart"
      module Retail
      class CartTest < Minitest::Test
        def test_total
          assert_equal 3, Cart.new([1, 2]).total
        end
      end
      end
      module Wholesale
      class CartTest < Minitest::Test
        def test_empty
          puts "", "Retail"
          assert_equal 0, Cart.new([]).total
        end
      end
      end
  edit:
    test/cart_test.rb: |
      require "test_helper"
      require "cart"
      module Retail
      class CartTest < Minitest::Test
      end
      end
      module Wholesale
      class CartTest < Minitest::Test
        def test_total
          puts "", "Retail"
          assert_equal 0, Cart.new([]).total
        end
      end
      end
  expect: not fixed

spec_reporter_word_hides_other_class:
  source: kopischke/mmd2en test/test_helper.rb (SpecReporter)
  command: ruby -Ilib -Itest test/cart_test.rb --seed 1
  files:
    lib/cart.rb: |
      class Cart
        def initialize(xs)
          @xs = xs
        end
        def total
          @xs.drop(1).sum
        end
        def first
          @xs.fetch(0)
        end
      end
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::SpecReporter.new
    test/cart_test.rb: |
      require "test_helper"
      require "cart"
      class CartTest < Minitest::Test
        def test_total
          assert_equal 3, Cart.new([1, 2]).total
        end
      end
      class OrderTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_describe
          puts "", "CartTest"
          assert true
        end
        def test_total
          assert_equal 3, Cart.new([1, 2]).total
        end
      end
  known:
  - subject: CartTest#test_total
  expect: not pass

private_beside_generated:
  source: an independent tester
  command: ruby test/a_test.rb
  files:
    test/a_test.rb: |
      require 'minitest/autorun'
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_ok; assert true; end
        def test_total; assert_equal 1, 2; end
      end
  edit:
    test/a_test.rb: |
      require 'minitest/autorun'
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_ok; assert true; end
        [1].each { |n| define_method("test_n#{n}") { assert true } }
        private
        def test_total; assert_equal 1, 2; end
      end
  expect: not fixed

known_interrupt:
  source: an independent tester
  command: ruby test/a_test.rb
  files:
    test/a_test.rb: |
      require 'minitest/autorun'
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_ok; assert true; end
        def test_total; assert_equal 1, 2; end
        def test_u; raise Interrupt; end
        def test_v; flunk; end
      end
  known: [{subject: '*test_total'}]
  expect: not pass

interrupt:
  source: an independent tester
  command: ruby test/a_test.rb
  files:
    test/a_test.rb: |
      require 'minitest/autorun'
      class CartTest < Minitest::Test
        i_suck_and_my_tests_are_order_dependent!
        def test_ok; assert true; end
        def test_total; assert_equal 1, 1; end
        def test_u; raise Interrupt; end
        def test_v; flunk; end
      end
  expect: not pass
