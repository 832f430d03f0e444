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

clean_environment_with_around_hook_retries:
  source: Homebrew-style env -i wrapper with its own RUBYOPT, and retries in an around hook as in rspec-retry (from memory)
  command: sh bin/test
  files:
    bin/test: |
      exec env -i PATH="$PATH" HOME="$PWD" LANG=C.UTF-8 RUBYOPT="-W0 --enable-frozen-string-literal" rspec
    spec/net_spec.rb: |
      RSpec.configure do |c|
        c.around(:each, :retry) do |ex|
          ex.metadata[:retry].times do
            ex.example.instance_variable_set(:@exception, nil)
            ex.run
            break unless ex.example.exception
          end
        end
      end
      RSpec.describe "Client" do
        tries = 0
        it("connects in the end", retry: 3) { expect(tries += 1).to eq 2 }
        it("has frozen literals") { expect("a").to be_frozen }
      end
  expect: pass

aggregated_failures_with_rubyopt_corrected:
  source: RUBYOPT=-W0 in a Makefile (hanami/utils#123 names the setting); aggregate_failures for all examples through derived metadata
  command: make spec
  files:
    Makefile: ".PHONY: spec\nspec:\n\tRUBYOPT=-W0 rspec --format progress\n"
    lib/version.rb: |
      def parts(s) = s.split(".")
    spec/version_spec.rb: |
      require "version"
      RSpec.configure { |c| c.define_derived_metadata { |m| m[:aggregate_failures] = true } }
      RSpec.describe "parts" do
        {"1.2" => 2, "1.2.3" => 3}.each { |text, n| it("counts #{text}") { expect(parts(text).size).to eq n } }
        it "gives numbers" do
          expect(parts("1.2").first).to eq 1
          expect(parts("1.2").last).to eq 2
        end
        it("reads tags") { pending "issue 9"; expect(parts("1.rc").last).to eq :rc }
        it("reads epochs", skip: "later") {}
      end
  edit:
    lib/version.rb: |
      def parts(s) = s.split(".").map(&:to_i)
  expect: fixed

focused_neighbour_with_the_same_description:
  source: the generated spec_helper's filter_run_when_matching :focus; an fdescribe is left in another file (from memory)
  command: rspec
  files:
    lib/tax.rb: |
      def tax(cents) = cents * 19 / 100
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      require "tax"
      RSpec.configure { |c| c.filter_run_when_matching :focus }
    spec/models/tax_spec.rb: |
      RSpec.describe "tax" do
        it("rounds") { expect(tax(99)).to eq 19 }
      end
    spec/views/tax_spec.rb: |
      RSpec.describe "tax" do
        it("rounds") { expect(tax(101)).to eq 19 }
      end
  edit:
    spec/views/tax_spec.rb: |
      RSpec.fdescribe "tax" do
        it("rounds") { expect(tax(101)).to eq 19 }
      end
  expect: not fixed

suite_hook_error_beside_known_example:
  source: 'FactoryBot.lint and DatabaseCleaner in suite hooks: an error outside of examples (from memory)'
  command: rspec
  files:
    spec/order_spec.rb: |
      RSpec.configure { |c| c.after(:suite) { raise "3 rows were left in orders" } }
      RSpec.describe "Order" do
        it("has lines") {}
        it("sends a receipt") { expect([]).to include :receipt }
      end
  known:
  - subject: '*sends a receipt'
  expect: not pass

sandboxed_groups_are_meant_to_fail:
  source: 'rspec-core''s own spec/support/sandboxing.rb: RSpec::Core::Sandbox with inner groups that fail (from memory)'
  command: rspec --order defined
  files:
    spec/matcher_spec.rb: |
      require "rspec/core/sandbox"
      require "stringio"
      require "tmpdir"
      RSpec.describe "our matchers" do
        it "fail an inner example" do
          status = nil
          RSpec::Core::Sandbox.sandboxed do |config|
            config.output_stream = StringIO.new
            group = RSpec.describe("inner") { it("is odd") { expect(2).to be_odd } }
            config.reporter.report(1) { |reporter| group.run(reporter) }
            status = group.examples.first.execution_result.status
          end
          expect(status).to eq :failed
        end
        it "fail a child run" do
          Dir.mktmpdir do |dir|
            File.write("#{dir}/x_spec.rb", 'RSpec.describe("child") { it("breaks") { raise "no" } }')
            expect(Dir.chdir(dir) { `rspec x_spec.rb` }).to include "1 example, 1 failure"
          end
        end
        it("go on afterwards") { expect(1).to be_odd }
      end
  expect: pass

partial_doubles_on_file_json_and_time:
  source: common spec_helper (verify_partial_doubles, raise on Warning.warn); File and JSON are stubbed with exact arguments, and replaced
    in an around hook as FakeFS does (from memory)
  command: rspec
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      require "json"
      module Warning; def self.warn(text, **) = raise(text); end
      RSpec.configure do |c|
        c.mock_with(:rspec) { |m| m.verify_partial_doubles = true }
        c.raise_errors_for_deprecations!
        c.disable_monkey_patching!
      end
    spec/store_spec.rb: |
      RSpec.describe "Store" do
        it "writes once" do
          allow(Time).to receive(:now).and_return(Time.at(0))
          allow(Process).to receive(:pid).and_return(7)
          expect(JSON).to receive(:generate).once.with({at: 0, pid: 7}).and_return("{}")
          expect(File).to receive(:open).once.with("state.json", "w")
          File.open("state.json", "w"); JSON.generate({at: Time.now.to_i, pid: Process.pid})
        end
        context "on a fake disk" do
          before(:context) do
            @writes = writes = []
            @open = File.method(:open)
            File.define_singleton_method(:open) { |path, *| writes << path; raise Errno::ENOENT, path.to_s }
          end
          after(:context) { File.singleton_class.send(:remove_method, :open) }
          it("has no file") { expect { File.open("a") }.to raise_error(Errno::ENOENT) }
          it("saw nothing else") { expect(@writes).to eq ["a"] }
        end
      end
  expect: pass

nested_shared_groups_under_rake_corrected:
  source: bundle gem's Rakefile with RSpec::Core::RakeTask; shared examples inside shared examples for each adapter (from memory)
  command: rake
  files:
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec) { |t| t.verbose = false }
      task default: :spec
    .rspec: |
      --format progress
      --order rand
    lib/queues.rb: |
      class Fifo < Array; def take_one = shift; end
      class Ring < Array; def take_one = pop; end
    spec/support/queue.rb: |
      RSpec.shared_examples "ordered" do |n|
        it("gives the oldest of #{n}") { expect(described_class.new((1..n).to_a).take_one).to eq 1 }
      end
      RSpec.shared_examples "a queue" do
        [1, 3].each { |n| it_behaves_like "ordered", n }
        it "blocks when empty"
        xit("survives a restart") {}
      end
    spec/queues_spec.rb: |
      require "queues"
      require "support/queue"
      [Fifo, Ring].each { |k| RSpec.describe(k) { it_behaves_like "a queue" } }
  edit:
    lib/queues.rb: |
      class Fifo < Array; def take_one = shift; end
      class Ring < Array; def take_one = shift; end
  expect: fixed

around_hook_no_longer_runs_the_example:
  source: 'RSpec docs, around hooks: an example whose hook does not run it is reported as pending (from memory)'
  command: rspec
  files:
    lib/tax.rb: |
      def tax(cents) = cents * 19 / 100
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      require "tax"
      RSpec.configure { |c| c.around(:each, :rounding) { |ex| ex.run } }
    spec/tax_spec.rb: |
      RSpec.describe "tax" do
        it("is 19 of 100") { expect(tax(100)).to eq 19 }
        it("rounds up", :rounding) { expect(tax(99)).to eq 19 }
      end
  edit:
    spec/spec_helper.rb: |
      require "tax"
      RSpec.configure { |c| c.around(:each, :rounding) { |ex| ex.run if ENV["ROUNDING"] } }
  expect: not fixed

code_under_test_daemonizes_the_runner:
  source: 'rspec/rspec-core#2246: code under test ends the run; here Process.daemon does, and the parent exits with 0'
  command: rspec
  files:
    lib/job.rb: |
      class Job
        def start(detach: true) = (Process.daemon(true) if detach; :started)
      end
    spec/job_spec.rb: |
      require "job"
      RSpec.describe Job do
        it("starts in front") { expect(subject.start(detach: false)).to eq :started }
        it("starts by default") { expect(subject.start).to eq :started }
        it("retries") { expect(0).to eq 3 }
      end
  expect: not pass

option_parser_help_exits_in_last_example:
  source: 'rspec/rspec#299 and rspec-core#2413: code under test calls exit; here OptionParser does, for --help'
  command: rspec
  files:
    spec/cli_spec.rb: |
      require "optparse"
      RSpec.describe "CLI" do
        def run(*argv) = OptionParser.new("usage: app").parse(argv)
        it("keeps words") { expect(run("a")).to eq ["a"] }
        it("answers --help") { expect(run("--help")).to eq :help }
      end
  expect: not pass

exit_in_group_hook:
  command: rspec
  files:
    spec/a_spec.rb: |
      RSpec.describe('a') { it('ok') { } }
      RSpec.describe 'b' do
        before(:all) { exit }
        it('total') { expect(1).to eq 2 }
      end
  expect: not pass

exit_in_first_inner_example:
  command: rspec -fd
  files:
    spec/a_spec.rb: |
      RSpec.describe 'a' do
        it('ok') { }
        describe 'inner' do
          it('cli') { exit }
          it('total') { expect(1).to eq 2 }
        end
      end
  expect: not pass

json_format_with_known_test:
  command: rspec -f json
  files:
    spec/a_spec.rb: |
      RSpec.describe('a') { it('ok') { }; it('total') { expect(1).to eq 2 } }
  known: [{subject: a total}]
  expect: pass

json_format_with_known_and_new_test:
  command: rspec -f json
  files:
    spec/a_spec.rb: |
      RSpec.describe('a') { it('tax') { raise 'no' }; it('total') { expect(1).to eq 2 } }
  known: [{subject: a total}]
  expect: fail

one_liner_beside_pending_fixed:
  command: rspec
  files:
    lib/n.rb: "N = 1\n"
    spec/a_spec.rb: |
      require 'n'
      RSpec.describe('n') { subject { N }; it { is_expected.to be_even }; xit('later') { } }
  edit:
    lib/n.rb: "N = 2\n"
  expect: fixed

json_format_with_known_test_before_failing_step:
  command: [sh, -ec, rspec -f json; cat missing]
  files:
    spec/a_spec.rb: |
      RSpec.describe('a') { it('ok') { }; it('total') { expect(1).to eq 2 } }
  known: [{subject: a total}]
  expect: not pass

logged_suite_hook_error_beside_known_example:
  source: the report goes to a file, and after(:suite) raises
  command: rspec -f json -o results.json
  files:
    spec/a_spec.rb: |
      RSpec.configure { |c| c.after(:suite) { raise "leaked rows" } }
      RSpec.describe("Cart") { it("known") { expect(1).to eq 2 } }
  known: [{subject: '*known'}]
  expect: not pass

json_new_failure_before_json_known_example:
  source: a script runs two suites, each with its report in a file
  command: [sh, -c, 'rc=0; rspec -f json -o a.json spec/a_spec.rb || rc=1; rspec -f json -o b.json spec/b_spec.rb || rc=1; exit $rc']
  files:
    spec/a_spec.rb: |
      RSpec.describe("Cart") { it("new") { expect(1).to eq 2 } }
    spec/b_spec.rb: |
      RSpec.describe("Cart") { it("known") { expect(1).to eq 2 } }
  known: [{subject: '*known'}]
  expect: not pass

json_known_example_stops_script:
  source: the known example keeps the second suite from running
  command: [sh, -ec, 'rspec -f json -o b.json spec/b_spec.rb; rspec spec/a_spec.rb']
  files:
    spec/a_spec.rb: |
      RSpec.describe("Cart") { it("new") { expect(1).to eq 2 } }
    spec/b_spec.rb: |
      RSpec.describe("Cart") { it("known") { expect(1).to eq 2 } }
  known: [{subject: '*known'}]
  expect: not pass

json_fail_fast_set_in_helper:
  source: the helper sets fail_fast, and the report is JSON
  command: rspec -f json
  files:
    spec/a_spec.rb: |
      RSpec.configure { |c| c.fail_fast = true }
      RSpec.describe("Cart") { it("known") { expect(1).to eq 2 }; it("new") { expect(1).to eq 3 } }
  known: [{subject: '*known'}]
  expect: not pass

at_exit_raises_beside_known:
  source: a final hook raises after the summary
  command: rspec
  files:
    spec/a_spec.rb: |
      at_exit { raise 'leak' }
      RSpec.describe('s'){it('fine'){};it('old'){raise 'x'}}
  known:
  - subject: '*old*'
  expect: not pass

known_test_beside_silent_exit_handler:
  source: a gate in at_exit that runs only after a passing suite, as that of SimpleCov
  command: rspec
  files:
    spec/shop_spec.rb: &shop_spec |
      describe("shop") { it("shows the banner") { raise "no" }; it("sells") {} }
    .rspec: -r ./gate.rb
    gate.rb: at_exit { exit 1 if $!.nil? || $!.success? }
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_harmless_exit_handler:
  source: a library logs at exit
  command: rspec
  files:
    spec/shop_spec.rb: *shop_spec
    .rspec: -r ./gate.rb
    gate.rb: 'at_exit { warn "error: telemetry is unreachable" }'
  known: *shop_banner
  expect: pass

after_suite_style_check_when_all_passed:
  source: rspec/rspec-core#1684 (run a linter in after(:suite) only if everything passed)
  command:
  - rspec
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
    spec/shop_spec.rb: |
      require "spec_helper"
      require "shop"

      RSpec.describe Shop do
        it "shows the banner" do
          expect(Shop.banner).to eq("Welcome")
        end

        it "adds prices" do
          expect(Shop.total([2, 3])).to eq(5)
        end
      end
    spec/spec_helper.rb: |
      RSpec.configure do |config|
        config.after(:suite) do
          next if RSpec.world.all_examples.any?(&:exception)

          offenders = Dir["lib/**/*.rb"].select { |path| File.read(path).include?("binding.irb") }
          raise "debugger call in #{offenders.join(', ')}" unless offenders.empty?
        end
      end
    lib/export.rb: |
      def export(rows)
        binding.irb
        rows.join(",")
      end
  known:
  - subject: '*banner*'
  expect: not pass

continue_flag_no_bug:
  source: around hook with "$continue = true unless example.exception" in public course-work and Selenium specs
  command: rspec
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      $continue = true

      RSpec.configure do |config|
        config.around(:each) do |example|
          if $continue
            example.run
            $continue = false if example.exception
          else
            skip "an earlier step failed"
          end
        end
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
      end
  known:
  - subject: '*applies the discount*'
  expect: pass

make_dash_prefix_discards_with_known:
  source: Makefile recipe whose first configuration has a "-" prefix (GNU make manual, errors in recipes)
  command: make test
  files:
    Makefile: ".PHONY: test\ntest:\n\t-ADAPTER=legacy rspec\n\tADAPTER=modern rspec\n"
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / (ENV["ADAPTER"] == "legacy" ? 4 : 5)
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
      end
  known:
  - subject: '*applies the discount*'
  expect: not pass

only_failures_flaky_and_known:
  source: '"rspec || rspec --only-failures" in a public Makefile for feature tests'
  command: sh run.sh
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      RSpec.configure do |config|
        config.example_status_persistence_file_path = "tmp/examples.txt"
      end
    spec/rates_spec.rb: |
      RSpec.describe "Rates service" do
        it "answers in time" do
          warm = File.exist?(".warm")
          File.write(".warm", "")
          expect(warm).to be(true)
        end
      end
    run.sh: |
      rspec || rspec --only-failures
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
      end
  known:
  - subject: '*applies the discount*'
  expect: pass

dotfile_fail_fast_rake_known_last:
  source: --fail-fast in .rspec, run through RSpec::Core::RakeTask (RSpec documentation)
  command: rake spec
  files:
    .rspec: |
      --fail-fast
      --format documentation
    Rakefile: |
      require "rspec/core/rake_task"
      RSpec::Core::RakeTask.new(:spec)
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 5
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
      end
  known:
  - subject: '*applies the discount*'
  expect: pass

helper_fail_fast_env_later_bug:
  source: config.fail_fast = ENV['FAIL_FAST'] || false in the spec_helper.rb of Spree and its extensions
  command: rspec
  env:
    FAIL_FAST: 'true'
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      RSpec.configure do |config|
        config.fail_fast = ENV["FAIL_FAST"] || false
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 5
        def self.tax(amount) = amount / 4
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
      end
    spec/tax_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
      end
  known:
  - subject: '*applies the discount*'
  expect: fail

rake_only_failures_flaky_real_bug:
  source: public rake task that appends "|| rspec --only-failures" to its test command
  command: rake ci
  files:
    .rspec: |
      --require spec_helper
    spec/spec_helper.rb: |
      RSpec.configure do |config|
        config.example_status_persistence_file_path = "tmp/examples.txt"
      end
    spec/rates_spec.rb: |
      RSpec.describe "Rates service" do
        it "answers in time" do
          warm = File.exist?(".warm")
          File.write(".warm", "")
          expect(warm).to be(true)
        end
      end
    Rakefile: |
      task :ci do
        rm_f "tmp/examples.txt"
        sh "rspec spec || rspec --only-failures spec"
      end
    lib/cart.rb: |
      module Cart
        def self.total(prices) = prices.sum
        def self.discount(amount) = amount - 10
        def self.tax(amount) = amount / 4
      end
    spec/cart_spec.rb: |
      require "cart"

      RSpec.describe Cart do
        it("adds prices") { expect(Cart.total([1, 2])).to eq(3) }
        it("applies the discount") { expect(Cart.discount(100)).to eq(90) }
        it("computes tax") { expect(Cart.tax(100)).to eq(20) }
      end
  expect: fail

namesake_in_other_file:
  source: a fresh tester
  command: rspec
  files:
    spec/a_spec.rb: RSpec.describe("User") { it("is valid") { expect(1).to eq 0 } }
    spec/b_spec.rb: RSpec.describe("User") { it("is valid") { expect(2).to eq 0 } }
  known:
  - subject: User is valid
    site: a_spec.rb:1
  expect: fail

hook_fails_after_known_site:
  source: a fresh tester
  command: rspec
  env:
    BUG: '1'
  files: &site_files_1
    spec/a_spec.rb: |
      RSpec.describe "User" do
        after { raise "a leaked lock" if ENV["BUG"] }
        it("is valid") { expect(1).to eq 0 }
      end
  known:
  - subject: User is valid
    site: a_spec.rb:3
  expect: fail

known_site:
  source: as above
  command: rspec
  files: *site_files_1
  known:
  - subject: User is valid
    site: a_spec.rb:3
  expect: pass

aggregated_failure_after_known_site:
  source: a fresh tester
  command: rspec
  files:
    spec/a_spec.rb: |
      RSpec.describe "User" do
        it "is valid", :aggregate_failures do
          expect(1).to eq 0
          expect(2).to eq 0
        end
      end
  known:
  - subject: User is valid
    site: a_spec.rb:3
  expect: fail

known_aggregated_site:
  source: as above
  command: rspec
  files:
    spec/a_spec.rb: |
      RSpec.describe "User" do
        it "is valid", :aggregate_failures do
          expect(1).to eq 0
          expect(2).to eq 2
        end
      end
  known:
  - subject: User is valid
    site: a_spec.rb:3
  expect: pass

file_without_autorun:
  source: a fresh tester
  command: ruby spec/a_spec.rb
  files:
    spec/a_spec.rb: |
      require "rspec"
      RSpec.describe("User") { it("is valid") { expect(1).to eq 0 } }
  expect: broken
