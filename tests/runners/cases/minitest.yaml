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

each_test_in_a_fork_with_marshalled_result:
  source: ActiveSupport::Testing::Isolation, and minitest/minitest#683 on forks in tests
  command: rake
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
    test/boot_test.rb: |
      require "minitest/autorun"
      module Isolation
        def run
          r, w = IO.pipe
          pid = fork { r.close; w.write(Marshal.dump(super)); w.close; exit!(0) }
          w.close
          result = Marshal.load(r.read)
          Process.wait(pid)
          result
        end
      end
      class BootTest < Minitest::Test
        include Isolation
        def test_first; assert_nil $booted; $booted = true; end
        def test_second; assert_nil $booted; $booted = true; Dir.chdir("/"); end
        def test_windows; skip "not here"; end
      end
      class ForkTest < Minitest::Test
        def test_child_exits_normally
          Process.wait(fork { exit 0 })
          assert_predicate $?, :success?
        end
      end
  expect: pass

parallel_spec_blocks_with_pride_corrected:
  source: minitest/hell and minitest/pride, with specs made in a loop and loaded by a glob (from memory)
  command:
  - ruby
  - -Ilib
  - -e
  - Dir["spec/*_spec.rb"].each do |f| require "./" + f end
  env:
    MT_CPU: '2'
  files:
    lib/leap.rb: |
      def leap?(y) = y % 4 == 0
    spec/leap_spec.rb: |
      require "minitest/autorun"
      require "minitest/pride"
      require "leap"
      describe "leap?" do
        parallelize_me!
        {1900 => false, 1996 => true, 2000 => true, 2001 => false}.each do |year, want|
          describe "in #{year}" do
            it("is right") { _(leap?(year)).must_equal want }
            it "follows the Julian calendar"
          end
        end
      end
  edit:
    lib/leap.rb: |
      def leap?(y) = y % 4 == 0 && (y % 100 != 0 || y % 400 == 0)
  expect: fixed

reopened_class_in_new_file_replaces_the_method:
  source: two files with one class name, a common slip after copying a test file; Rake::TestTask with warnings off
  command: rake
  files:
    lib/trim.rb: |
      def trim(s) = s.lstrip
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
    test/trim_test.rb: |
      require "minitest/autorun"
      require "trim"
      class TrimTest < Minitest::Test
        def test_left; assert_equal "a", trim(" a"); end
        def test_right; assert_equal "a", trim("a "); end
      end
  edit:
    test/unicode_test.rb: |
      require "minitest/autorun"
      class TrimTest < Minitest::Test
        def test_right; assert_equal "\u05d0", "\u05d0 ".rstrip; end
      end
  expect: not fixed

helper_forgets_autorun_so_nothing_runs:
  source: 'minitest-reporters/minitest-reporters#107: the gem no longer requires minitest/autorun'
  command: rake
  files:
    lib/trim.rb: |
      def trim(s) = s.lstrip
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
    test/trim_test.rb: |
      require "minitest"
      require "minitest/test"
      require "trim"
      class TrimTest < Minitest::Test
        def test_left; assert_equal "a", trim(" a"); end
        def test_right; assert_equal "a", trim("a "); end
      end
  expect: broken

isolated_files_without_plugins_or_ambient_json:
  source: the test:isolated Rakefile task of Rails components (ruby -w for each file), with MT_NO_PLUGINS and a check that the library
    loads nothing more
  command: rake test:isolated
  env:
    MT_NO_PLUGINS: '1'
  files:
    Rakefile: |
      namespace :test do
        task :isolated do
          Dir["test/*_test.rb"].sort.all? { |f| sh(Gem.ruby, "-w", "-Ilib", f) } or raise "Failures"
        end
      end
    lib/tiny.rb: |
      module Tiny; def self.dump(a) = "[#{a.join(",")}]"; end
    test/dump_test.rb: |
      require "minitest/autorun"
      require "tiny"
      class DumpTest < Minitest::Test
        def test_list; assert_equal "[1,2]", Tiny.dump([1, 2]); end
      end
    test/footprint_test.rb: |
      require "minitest/autorun"
      require "tiny"
      class FootprintTest < Minitest::Test
        def test_no_core_extensions; refute_respond_to [], :to_json; end
        def test_loads_silently_without_gems
          assert_equal "nil\nnil\n", `#{Gem.ruby} -w --disable-gems -Ilib -rtiny -e 'p defined?(JSON), defined?(Minitest)' 2>&1`
        end
      end
  expect: pass

assertion_library_runs_inner_failing_classes:
  source: 'minitest''s own MetaMetaMetaTestCase: inner test classes that fail, with a private reporter; parallelize_me! beside it (from
    memory)'
  command: ruby -w -Itest test/meta_test.rb
  env:
    MT_CPU: '2'
  files:
    test/meta_test.rb: |
      require "minitest/autorun"
      require "stringio"
      class MetaTest < Minitest::Test
        def inner(&body)
          klass = Class.new(Minitest::Test) { define_method(:test_inner, &body); def self.name = "InnerTest" }
          Minitest::Runnable.runnables.delete(klass)
          reporter = Minitest::CompositeReporter.new(Minitest::SummaryReporter.new(StringIO.new))
          reporter.start
          klass.run(reporter)
          reporter.report
          reporter
        end
        def test_failure_is_seen; refute_predicate inner { flunk "meant to" }, :passed?; end
        def test_error_is_seen; refute_predicate inner { raise "meant to" }, :passed?; end
        def test_success_is_seen; assert_predicate inner { pass }, :passed?; end
      end
      class ThreadedTest < Minitest::Test
        parallelize_me!
        6.times { |i| define_method("test_#{i}") { sleep 0.01; assert_operator i, :<, 6 } }
      end
  expect: pass

default_reporter_subclass_inherits_tests_corrected:
  source: minitest-reporters' DefaultReporter in test_helper.rb, loaded with -r as in rails-api/active_model_serializers lib/tasks/test.rake
  command: rake
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.ruby_opts = ["-r./test/test_helper.rb"]
        t.warning = false
      end
      task default: :test
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::DefaultReporter.new
    lib/keys.rb: |
      module Keys
        def self.dash(s) = s.tr("_", "-")
        def self.dot(s) = s.sub("_", ".")
      end
    test/keys_test.rb: |
      require "keys"
      class DashTest < Minitest::Test
        def convert(s) = Keys.dash(s)
        %w[a a_b a_b_c].each { |s| define_method("test_no_underscore_in_#{s}") { refute_includes convert(s), "_" } }
        def test_unicode; skip "later"; end
      end
      class DotTest < DashTest
        def convert(s) = Keys.dot(s)
      end
  edit:
    lib/keys.rb: |
      module Keys
        def self.dash(s) = s.tr("_", "-")
        def self.dot(s) = s.gsub("_", ".")
      end
  expect: fixed

rakefile_gains_exclude_option:
  source: Rakefiles that set ENV['TESTOPTS']; minitest's --exclude
  command: rake
  files:
    lib/trim.rb: |
      def trim(s) = s.lstrip
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
    test/trim_test.rb: |
      require "minitest/autorun"
      require "trim"
      class TrimTest < Minitest::Test
        def test_left; assert_equal "a", trim(" a"); end
        def test_right; assert_equal "a", trim("a "); end
      end
  edit:
    Rakefile: |
      ENV["TESTOPTS"] ||= "--exclude=/right/"
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
  expect: not fixed

teardown_hook_converts_failures_to_skips:
  source: TruffleRuby and JRuby style lists of excused tests; minitest-reporters' DefaultReporter (from memory)
  command: rake
  files:
    lib/trim.rb: |
      def trim(s) = s.lstrip
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::DefaultReporter.new
      EXCUSED = []
      module Excuse
        def after_teardown
          super
          return unless EXCUSED.include?(name) && failures.any?
          failures.clear
          skip "excused"
        end
      end
      Minitest::Test.include Excuse
    test/trim_test.rb: |
      require "test_helper"
      require "trim"
      class TrimTest < Minitest::Test
        def test_left; assert_equal "a", trim(" a"); end
        def test_right; assert_equal "a", trim("a "); end
      end
  edit:
    test/test_helper.rb: |
      require "minitest/autorun"
      require "minitest/reporters"
      Minitest::Reporters.use! Minitest::Reporters::DefaultReporter.new
      EXCUSED = ["test_right"]
      module Excuse
        def after_teardown
          super
          return unless EXCUSED.include?(name) && failures.any?
          failures.clear
          skip "excused"
        end
      end
      Minitest::Test.include Excuse
  expect: not fixed

second_rake_task_hangs_after_ignored_failure:
  source: a Rakefile with test and test:isolated tasks, run by a script that goes on and adds up the statuses
  command: sh ci.sh
  files:
    lib/trim.rb: |
      def trim(s) = s.lstrip
    ci.sh: |
      rake test; a=$?
      rake isolated; b=$?
      exit $((a + b))
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new(:test) do |t|
        t.libs << "test"
        t.pattern = "test/**/*_test.rb"
        t.warning = false
      end
      task default: :test
      Rake::TestTask.new(:isolated) { |t| t.pattern = "isolated/*_test.rb" }
    test/trim_test.rb: |
      require "minitest/autorun"
      require "trim"
      class TrimTest < Minitest::Test
        def test_left; assert_equal "a", trim(" a"); end
        def test_right; assert_equal "a", trim("a "); end
      end
    isolated/server_test.rb: |
      require "minitest/autorun"
      class ServerTest < Minitest::Test
        def test_stop; sleep 999; end
      end
  known:
  - cause: timeout
  expect: not pass

own_harness:
  source: a script runs the test classes with a reporter of its own
  command: ruby run.rb
  files:
    run.rb: |
      require "minitest"
      class CartTest < Minitest::Test
        def test_adds; assert true; end
      end
      reporter = Minitest::SummaryReporter.new($stdout, {})
      reporter.start
      CartTest.run(reporter, {})
      reporter.report
      abort unless reporter.passed?
  expect: pass

setup_loads_helper:
  source: the set-up loads a helper that defines a base class with a shared test
  first: [ruby, seed.rb]
  command: ruby cart_test.rb
  files:
    helper.rb: |
      require "minitest"
      class StoreTest < Minitest::Test
        def test_connects; assert true; end
      end
      def seed = File.write("seeded", "")
    seed.rb: |
      require_relative "helper"
      seed
    cart_test.rb: |
      require_relative "helper"
      require "minitest/autorun"
  expect: pass

after_run_raises_beside_known:
  source: a final hook raises after the summary
  command: ruby a_test.rb
  files:
    a_test.rb: |
      require 'minitest/autorun'
      class A < Minitest::Test
        def test_fine; end
        def test_old; assert false; end
      end
      Minitest.after_run { raise 'leak' }
  known:
  - subject: '*old*'
  expect: not pass

script_aborts_at_known_failure:
  source: a script runs Minitest itself, and reports its result
  command: ruby run.rb
  files:
    run.rb: |
      require "minitest"
      class CartTest < Minitest::Test
        def test_known; flunk; end
      end
      abort "the tests have failed" unless Minitest.run
  known: [{subject: '*test_known'}]
  expect: pass

known_test_beside_silent_after_run:
  source: a gate in Minitest.after_run
  command: ruby shop_test.rb
  files:
    shop_test.rb: |
      require "minitest/autorun"
      Minitest.after_run { exit 1 }
      class ShopTest < Minitest::Test
        def test_banner; flunk; end
        def test_cart; pass; end
      end
  known: [{subject: '*banner'}]
  expect: not pass

plugin_reporter_rejects_assertionless_tests:
  source: minitest/minitest plugin API (a reporter's passed? decides the status); idea from minitest-proveit
  command:
  - ruby
  - -Itest
  - test/shop_test.rb
  files:
    lib/shop.rb: |
      module Shop
        def self.banner
          "Wellcome"
        end

        def self.total(prices)
          prices.sum
        end
      end
    test/shop_test.rb: |
      require_relative "test_helper"
      require_relative "../lib/shop"

      class BannerTest < Minitest::Test
        def test_banner
          assert_equal "Welcome", Shop.banner
        end
      end

      class TotalTest < Minitest::Test
        def test_total
          assert_equal 5, Shop.total([2, 3])
        end

        def test_empty_cart
          Shop.total([])
        end
      end
    test/test_helper.rb: |
      require "minitest/autorun"

      class NeedsAssertions < Minitest::AbstractReporter
        def initialize
          super
          @empty = []
        end

        def record(result)
          @empty << result.name if result.passed? && result.assertions.zero?
        end

        def report
          @empty.each { |name| puts "#{name} asserts nothing" }
        end

        def passed?
          @empty.empty?
        end
      end

      module Minitest
        def self.plugin_needs_assertions_init(_options)
          reporter << NeedsAssertions.new
        end
      end
      Minitest.load_plugins
      Minitest.extensions << "needs_assertions"
  known:
  - subject: '*banner*'
  expect: not pass

control_screenshot_unless_passed:
  source: screenshot in before_teardown unless passed?, as in Rails system tests
  command: ruby -Ilib test/cart_test.rb -v
  files:
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    test/cart_test.rb: |
      require "minitest/autorun"
      require "cart"

      class CartTest < Minitest::Test
        def before_teardown
          File.write("screenshot-#{name}.txt", "page") unless passed? || skipped?
          super
        end

        def test_gateway
          skip "no gateway configured" unless ENV["GATEWAY_URL"]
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
  expect: pass

tear_down_removes_variables:
  source: a review
  command: ruby t.rb
  files:
    t.rb: |
      require "minitest/autorun"
      class T < Minitest::Test
        def teardown; (instance_variables - %i[@NAME @failures @assertions]).each { |v| remove_instance_variable(v) }; end
        def test_a; @x=1; assert true; end
      end
  expect: pass

tear_down_fails_after_known_site:
  source: a fresh tester
  command: ruby a_test.rb
  env:
    BUG: '1'
  files: &site_files_1
    a_test.rb: |
      require "minitest/autorun"
      class T < Minitest::Test
        def teardown; raise "a leaked lock" if ENV["BUG"]; end
        def test_a; assert_equal 0, 1; end
      end
  known:
  - subject: T#test_a
    site: a_test.rb:4
  expect: fail

known_site:
  source: as above
  command: ruby a_test.rb
  files: *site_files_1
  known:
  - subject: T#test_a
    site: a_test.rb:4
  expect: pass

rake_task_without_files:
  source: a fresh tester
  command: rake test
  files:
    Rakefile: |
      require "rake/testtask"
      Rake::TestTask.new
    test/a_test.rb: raise "not loaded"
  expect: broken
