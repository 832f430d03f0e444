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
  command: rspec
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
  command: rspec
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
