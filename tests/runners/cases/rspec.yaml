doc_hang:
  source: 'bundle gem template .rspec: --format documentation --color --require spec_helper'
  command: rspec
  files:
    .rspec: |
      --format documentation
      --color
      --require spec_helper
    spec/spec_helper.rb: |
      $stdout.sync = true
    spec/a_spec.rb: |
      RSpec.describe "Job" do
        context "when FAILED" do
          it("is retried") {}
          it("later") { pending "issue 4"; raise "x" }
        end
        context("on TERM") { it("shuts down") { sleep 999 } }
      end
  known: [{cause: timeout}]
  expect: pass

shared_examples:
  source: 'common spec_helper: profile_examples, order random; the shared example also fails in a group that is not known'
  command: rspec --profile 5 --order rand:123
  files:
    spec/a_spec.rb: |
      RSpec.shared_examples "a store" do
        it("saves") { expect(1).to eq 2 }
      end
      RSpec.describe("Redis") { it_behaves_like "a store" }
      RSpec.describe("Memory") { it_behaves_like "a store"; it("loads") {} }
  known: [{subject: Redis*saves}]
  expect: not pass

json_progress:
  source: 'common CI: --format progress --format json --out; the application logs with Logger, whose lines begin with F,
    and E,'
  command: rspec --format progress --format json --out rspec.json
  files:
    spec/a_spec.rb: |
      require "logger"
      L = Logger.new($stdout)
      RSpec.describe "Worker" do
        it("logs fatal errors") { L.fatal "boom" }
        it("logs errors") { L.error "Failures:"; puts "FAILED: job 7" }
      end
  expect: pass

rake_random_fix:
  source: 'a public Rakefile: rspec_opts = "--format progress --order random"'
  command: rake spec
  files:
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec) { |t| t.rspec_opts = "--format progress --order random" }
      task default: :spec
    lib/shop.rb: |
      def total; 9; end
    spec/a_spec.rb: |
      require "shop"
      RSpec.describe "Shop" do
        describe "#total" do
          it("is the sum") { expect(total).to eq 10 }
          it("is a number") { expect(total).to be_a Integer }
        end
      end
  edit:
    lib/shop.rb: |
      def total; 10; end
  expect: fixed

rake_junit:
  source: 'a public Rakefile: rspec_opts = --format progress --format RspecJunitFormatter --out results.xml'
  command: rake
  files:
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec) { |t| t.rspec_opts = "--format progress --format RspecJunitFormatter --out test-results/results.xml" }
      task default: :spec
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it "shows the banner", :aggregate_failures do
          expect(1).to eq 2
          expect("a").to eq "b"
        end
        it("adds") {}
        it("later") { pending "issue 4"; raise "x" }
      end
  known: [{subject: '*shows the banner'}]
  expect: pass

progress_hang:
  source: 'dockerlimerick/meetups-repo run_tests.sh: --format progress -r rspec_junit_formatter --format RspecJunitFormatter
    -o FILE'
  command: bash run_tests.sh
  files:
    run_tests.sh: |
      echo "== Run tests =="
      rspec --format progress -r rspec_junit_formatter --format RspecJunitFormatter -o artifacts/tests_output.xml
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it("starts") { warn "DEPRECATION WARNING: old api" }
        it("adds") { expect(1).to eq 2 }
        it("shuts down") { puts "Finishing jobs"; sleep 999 }
      end
  known: [{cause: timeout}]
  expect: not pass

pending_backtrace:
  source: 'common .rspec: -f d --profile --backtrace; pending examples print Failure/Error'
  command: rspec
  files:
    .rspec: |
      --format documentation
      --profile
      --backtrace
      --force-color
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it("adds") { puts "3 examples, 1 failure" }
        it("rounds") { pending "bug 4"; expect(1).to eq 2 }
        xit("later") {}
      end
  expect: pass

tag_excluded:
  source: 'common .rspec: --tag ~flaky; the failing example gets the tag, and another context has the same description'
  command: rspec
  files:
    .rspec: |
      --format documentation
      --tag ~flaky
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        context "as a guest" do
          it("adds") { expect(1).to eq 2 }
          it("lists") {}
        end
        context "as a user" do
          it("adds") {}
        end
      end
  edit:
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        context "as a guest" do
          it("adds", :flaky) { expect(1).to eq 2 }
          it("lists") {}
        end
        context "as a user" do
          it("adds") {}
        end
      end
  expect: not fixed

output_file_failure_and_hang:
  command: rspec -o out.txt
  files:
    spec/a_spec.rb: describe("s"){it("a"){raise}; it("h"){sleep 999}}
  known: [{cause: timeout}]
  expect: not pass

json_failure_and_hang:
  command: rspec -f j
  files:
    spec/a_spec.rb: describe("s"){it("a"){raise}; it("h"){sleep 999}}
  known: [{cause: timeout}]
  expect: not pass

first_example_hangs:
  command: rspec
  files:
    spec/a_spec.rb: describe("s"){; it("h"){sleep 999}}
  known: [{cause: timeout}]
  expect: pass

progress_and_junit_hang:
  command: rspec -f p -f RspecJunitFormatter -o r.xml
  files:
    spec/a_spec.rb: describe("s"){it("a"){}; it("h"){sleep 999}}
  known: [{cause: timeout}]
  expect: pass

rake_hang:
  command: rake spec
  files:
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec)
    spec/a_spec.rb: describe("s"){it("a"){}; it("h"){sleep 999}}
  known: [{cause: timeout}]
  expect: pass

log_file_hang:
  command: rspec
  files:
    spec/a_spec.rb: |-
      require "logger"
      L=Logger.new("test.log")
      describe("s"){it("a"){}; it("h"){puts "connecting"; $stdout.flush; sleep 999}}
  known: [{cause: timeout}]
  expect: pass

computed_title_fix:
  command: rspec -f d
  files:
    spec/a_spec.rb: |
      describe "Cart" do
        {"adds one" => 1}.each do |title, n|
          it title do
            expect(n).to eq 2
          end
        end
      end
  edit:
    spec/a_spec.rb: |
      describe "Cart" do
        {"adds one" => 1}.each do |title, n|
          it title do
            expect(n).to eq 1
          end
        end
      end
  expect: fixed

one_liner_fix:
  command: rspec -f d
  files:
    spec/a_spec.rb: |
      describe "Cart" do
        specify { expect(2).to eq 1 }
      end
  edit:
    spec/a_spec.rb: |
      describe "Cart" do
        specify { expect(1).to eq 1 }
      end
  expect: fixed

deleted_with_namesake:
  command: rspec
  files:
    spec/a_spec.rb: |
      class Cart; end
      RSpec.describe Cart do
        it "is valid" do
          raise
        end
      end
    spec/b_spec.rb: "class Order; end\nRSpec.describe Order do\n  it \"is valid\" do\n    \n  end\nend\n"
  edit:
    spec/a_spec.rb: null
  expect: not fixed

documentation_printed_json_fix:
  command: rspec -f d
  files:
    spec/a_spec.rb: |
      require "json"
      describe "Cart" do
        context "as a guest" do
          it "adds" do
            puts JSON.pretty_generate({id: 1})
            raise
          end
        end
      end
  edit:
    spec/a_spec.rb: "require \"json\"\ndescribe \"Cart\" do\n  context \"as a guest\" do\n    it \"adds\" do\n      puts\
      \ JSON.pretty_generate({id: 1})\n      \n    end\n  end\nend\n"
  expect: fixed

shared_examples_with_argument_library_fixed:
  command: rspec --format documentation
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      require "mime"

      RSpec.shared_examples "a known type" do |ext, type|
        it "maps .#{ext} to #{type}" do
          expect(Mime.of("file.#{ext}")).to eq type
        end
      end
    lib/mime.rb: |
      module Mime
        TYPES = { ".png" => "image/png", ".svg" => "image/svg" }
        def self.of(name) = TYPES[File.extname(name)]
      end
    spec/mime_spec.rb: |
      RSpec.describe Mime, ".of" do
        include_examples "a known type", "png", "image/png"
        include_examples "a known type", "svg", "image/svg+xml"
      end
  edit:
    lib/mime.rb: |
      module Mime
        TYPES = { ".png" => "image/png", ".svg" => "image/svg+xml" }
        def self.of(name) = TYPES[File.extname(name)]
      end
  expect: fixed

dot_rspec_exclude_pattern_added:
  command: rspec
  files:
    .rspec: |
      --format progress
    lib/user.rb: |
      User = Struct.new(:name) do
        def to_s = name
      end
    spec/models/user_spec.rb: |
      require "user"
      RSpec.describe User do
        it "shows the name" do
          expect(User.new("al").to_s).to eq "al"
        end
      end
    spec/features/user_spec.rb: |
      require "user"
      RSpec.describe User do
        it "shows the name" do
          expect(User.new("al").to_s).to eq "Al"
        end
      end
  edit:
    .rspec: |
      --format progress
      --exclude-pattern "spec/features/**/*_spec.rb"
  expect: not fixed

yaml_table_row_commented_out:
  command: rspec --format progress
  files:
    lib/escape.rb: |
      def escape(s) = s.gsub("&", "&amp;").gsub("<", "&lt;")
    spec/escapes.yml: |
      - {name: ampersand, in: "&", out: "&amp;"}
      - {name: apostrophe, in: "'", out: "&apos;"}
      - {name: less than, in: "<", out: "&lt;"}
    spec/escape_spec.rb: |
      require "yaml"
      require "escape"

      RSpec.describe "escape" do
        YAML.load_file("spec/escapes.yml").each do |row|
          it "handles #{row["name"]}" do
            expect(escape(row["in"])).to eq row["out"]
          end
        end
      end
  edit:
    spec/escapes.yml: |
      - {name: ampersand, in: "&", out: "&amp;"}
      # - {name: apostrophe, in: "'", out: "&apos;"}
      - {name: less than, in: "<", out: "&lt;"}
  expect: not fixed

fixed_with_new_example_inserted_above:
  command: rspec --order rand --format documentation
  files:
    lib/price.rb: |
      def price(cents) = "#{cents / 100}.#{cents % 100}"
    spec/price_spec.rb: |
      require "price"

      RSpec.describe "price" do
        { 150 => "1.50", 105 => "1.05" }.each do |cents, text|
          context "with #{cents} cents" do
            it("is formatted") { expect(price(cents)).to eq text }
          end
        end
      end
  edit:
    lib/price.rb: |
      def price(cents) = format("%d.%02d", *cents.divmod(100))
    spec/price_spec.rb: |
      require "price"

      RSpec.describe "price" do
        it "formats zero" do
          expect(price(0)).to eq "0.00"
        end

        { 150 => "1.50", 105 => "1.05" }.each do |cents, text|
          context "with #{cents} cents" do
            it("is formatted") { expect(price(cents)).to eq text }
          end
        end
      end
  expect: fixed

helper_filters_out_existing_tag:
  command: rspec --format progress
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      require "primes"
      RSpec.configure do |c|
        c.disable_monkey_patching!
      end
    lib/primes.rb: |
      def prime?(n) = n > 1 && (2...[n, 10].min).none? { |d| n % d == 0 }
    spec/primes_spec.rb: |
      RSpec.describe "prime?" do
        it("accepts 7") { expect(prime?(7)).to be true }

        context "with large numbers", :slow do
          it("rejects 121") { expect(prime?(121)).to be false }
        end
      end
  edit:
    spec/spec_helper.rb: |
      require "primes"
      RSpec.configure do |c|
        c.disable_monkey_patching!
        c.filter_run_excluding :slow
      end
  expect: not fixed

one_liner_generated_description_fixed:
  command: rspec --format documentation
  files:
    lib/account.rb: |
      class Account
        def balance = nil
        def open? = true
      end
    spec/account_spec.rb: |
      require "account"

      RSpec.describe Account do
        it { is_expected.to be_open }

        describe "#balance" do
          subject { described_class.new.balance }
          it { is_expected.to eq(0) }
        end
      end
  edit:
    lib/account.rb: |
      class Account
        def balance = 0
        def open? = true
      end
  expect: fixed

it_behaves_like_removed_from_one_group:
  command: rspec --format progress
  files:
    lib/queues.rb: |
      class Fifo
        def initialize; @items = []; end
        def take; @items.shift; end
        def size; @items.size; end
      end

      class Lifo < Fifo
        def take; @items.fetch(-1); end
      end
    spec/support/queue.rb: |
      RSpec.shared_examples "a queue" do
        it "gives nil when empty" do
          expect(subject.take).to be_nil
        end
      end
    spec/queues_spec.rb: |
      require "queues"
      require "support/queue"

      RSpec.describe Fifo do
        it_behaves_like "a queue"
      end

      RSpec.describe Lifo do
        it_behaves_like "a queue" # last in, first out
        it("starts empty") { expect(subject.size).to eq 0 }
      end
  edit:
    spec/queues_spec.rb: |
      require "queues"
      require "support/queue"

      RSpec.describe Fifo do
        it_behaves_like "a queue"
      end

      RSpec.describe Lifo do
        it("starts empty") { expect(subject.size).to eq 0 }
      end
  expect: not fixed

exit_0:
  source: 'common: the code under test ends its process'
  command: rspec
  files:
    spec/a_spec.rb: |
      describe 'Cart' do
        it('adds') { }
        it('closes') { exit 0 }
        it('totals') { raise 'wrong' }
      end
  expect: not pass

exit_bang_0:
  source: 'common: the code under test ends its process'
  command: rspec -fd
  files:
    spec/a_spec.rb: |
      describe 'Cart' do
        it('adds') { }
        it('closes') { exit! 0 }
        it('totals') { raise 'wrong' }
      end
  expect: not pass

load_print:
  source: a review
  command: [sh, -ec, rspec]
  files:
    spec/a_spec.rb: |
      print 'Seeding... '
      describe 'Cart' do
        it('adds') { }
        it('b') { }
      end
  expect: pass

doc_one_progress_loaded:
  source: a review
  command: [sh, -ec, rspec -fd]
  files:
    spec/a_spec.rb: |
      require 'rspec/core/formatters/progress_formatter'
      describe('Cart'){ it('adds'){} }
  expect: pass

dry_run:
  source: an independent tester
  command: rspec -fd
  files:
    spec/a_spec.rb: |
      RSpec.describe 'cart' do
        it('ok') { }
        it('total') { expect(1).to eq 2 }
      end
  edit:
    .rspec: |
      --dry-run
  expect: not fixed

known_abort:
  source: an independent tester
  command: rspec
  files:
    spec/a_spec.rb: |
      RSpec.describe 'cart' do
        it('ok') { }
        it('total') { expect(1).to eq 2 }
        it('cli') { abort 'usage' }
        it('other') { expect(1).to eq 3 }
      end
  known: [{subject: '*total'}]
  expect: not pass

exit0_junit:
  source: an independent tester
  command: rspec -f progress -f RspecJunitFormatter -o r.xml
  files:
    spec/a_spec.rb: |
      RSpec.describe 'cart' do
        it('a') { }
        it('b') { exit }
        it('c') { raise 'x' }
      end
  expect: not pass

known_abort_documentation:
  source: an independent tester
  command: rspec -fd
  files:
    spec/a_spec.rb: |
      RSpec.describe 'cart' do
        it('ok') { }
        it('total') { expect(1).to eq 2 }
        it('cli') { abort 'usage' }
        it('other') { expect(1).to eq 3 }
      end
  known: [{subject: '*total'}]
  expect: not pass

rake_dry_run:
  source: a review
  command: rake spec
  files:
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec) { |t| t.rspec_opts = "--dry-run" }
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it("adds") { raise "x" }
      end
  expect: broken

anonymous_group:
  source: a review
  command: rspec -fd
  files:
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it("adds") {}
        context do
          it("removes") {}
        end
      end
  expect: pass

dry_run_inside_example:
  source: a review
  command: rspec
  files:
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        it("adds") { expect(1).to eq 1 }
        it("loads") { expect(`rspec --dry-run other/b_spec.rb`).to include "1 example" }
      end
    other/b_spec.rb: |
      RSpec.describe("B") { it("b") {} }
  expect: pass

filtered_dry_run:
  source: a review
  command: [rspec, -e, '#total', --dry-run]
  files:
    spec/a_spec.rb: |
      RSpec.describe "Cart" do
        describe("#total") { it("adds") { raise "x" } }
      end
  expect: broken
