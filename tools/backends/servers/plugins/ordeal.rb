# Reports the tests of RSpec, Minitest and test-unit to Ordeal; see runner_events.hpp for the events.

own_options = ENV["RUBYOPT"].to_s.sub(/\A-r#{Regexp.escape(__FILE__)} ?/, "")
ENV["RUBYOPT"] = own_options.empty? ? nil : own_options

module OrdealPlugin
  # Tests replace these methods.
  OPEN = File.method(:open)
  PID = Process.method(:pid)
  NAME = Module.instance_method(:name)

  IS_EMPTY_RAKE_TASK = $0.end_with?("/rake_test_loader.rb") && ARGV.all? { |each| each.start_with?("-") }
  HIDDEN_FAILURES = {}.compare_by_identity # Maps each running Minitest test to its known failures.

  @reporter = nil
  @process = nil
  @has_created_test = false
  @has_failed = false
  @keeps_going = false

  class << self
    attr_writer :has_created_test

    # The runs that tests make themselves are not reported.
    def begin_run(reporter)
      return false if @reporter
      @reporter = reporter
      @process = PID.call
      send_event(reporter, "begin")
      @keeps_going = send_event(reporter, "keep_going")
      true
    end

    # Returns true if the run of `reporter` must not stop at a failure.
    def keeps_going?(reporter)
      @keeps_going && @reporter.equal?(reporter)
    end

    # `backtrace` is that of a failed assertion, or nil for any other exception.
    def send_site(reporter, name, backtrace)
      frame = (backtrace || []).map { |each| each.to_s.b }.find { |each| each !~ %r{/gems/[^/]+-\d|/(lib/ruby|vendor_ruby)/|\A<internal:} }
      send_event(reporter, "site") { [name, nil, frame.to_s[%r{[^/:]+:\d+}]] }
    end

    def known?(name, reporter = @reporter)
      reporter && keeps_going?(reporter) && send_event(reporter, "known") { [name] }
    end

    def end_run(reporter)
      send_event(reporter, "end")
      @reporter = nil if @reporter.equal?(reporter)
    end

    # The block returns the name, the file and the origin of a test.
    def send_event(reporter, kind)
      return unless @reporter.equal?(reporter) && @process == PID.call
      name, path, origin = (yield if block_given?)
      @has_failed ||= kind == "failed" || (kind == "error" && !!name)
      write(kind, name, "", path, origin)
    end

    # Returns true if the run that has just ended may count its failed tests as passed.
    def mask?
      @has_failed && !@reporter && @process == PID.call && write("mask")
    end

    def write(*fields)
      text = fields.map { |field| field.to_s.b.delete("\0") }.join("\0")
      OPEN.call("/dev/.channel", 1) { |channel| channel.syswrite(text) }
    rescue SystemCallError
      nil # A run without the event `end` is incomplete.
    end

    def autorun?
      defined?(Minitest) && Minitest.class_variable_defined?(:@@installed_at_exit) &&
        Minitest.class_variable_get(:@@installed_at_exit)
    end

    # A script may report the failed tests with `abort`, but minitest/autorun does not.
    def report_crash(error)
      is_exit = error.is_a?(SystemExit) && (error.message == "exit" || !autorun?)
      write("crash") if @has_failed && !is_exit
    end

    # Minitest and RSpec run nothing if no file requires their autorun, and Rake may find no file.
    def report_unrun_tests
      return if @process || !(has_unrun_minitest? || has_unrun_rspec? || IS_EMPTY_RAKE_TASK)
      begin_run(self)
      send_event(self, "dry")
      end_run(self)
    end

    def has_unrun_minitest?
      return false if @has_created_test || !defined?(Minitest::Test) || autorun?
      Minitest::Runnable.runnables.any? { |type| type.public_instance_methods.grep(/^test_/).any? }
    end

    def has_unrun_rspec?
      $0.end_with?("_spec.rb") && defined?(RSpec.world) && RSpec.world.example_groups.any?
    end

    def patch(type)
      case NAME.bind(type).call
      when "RSpec::Core::Reporter" then type.prepend(RSpecReporter)
      when "RSpec::Core::Example" then type.prepend(RSpecExample)
      when "RSpec::Core::Runner" then type.prepend(RSpecRunner)
      when "Minitest::CompositeReporter" then type.prepend(MinitestReporter)
      when "Minitest::Test" then type.prepend(MinitestTest)
      when "Test::Unit::UI::TestRunnerMediator" then type.prepend(TestUnitMediator)
      when "Test::Unit::TestCase" then type.prepend(TestUnitCase)
      end
    end
  end

  module RSpecReporter
    def start(*)
      @ordeal_earlier_error = $!
      @ordeal_is_dry = @configuration.respond_to?(:dry_run?) && @configuration.dry_run?
      OrdealPlugin.send_event(self, "dry") if OrdealPlugin.begin_run(self) && @ordeal_is_dry
      super
    end

    def example_passed(example)
      ordeal_send("passed", example) unless @ordeal_is_dry
      super
    end

    def example_failed(example)
      ordeal_send("failed", example)
      ordeal_send_sites(example.full_description, example.exception)
      super
      return unless OrdealPlugin.known?(example.full_description, self)
      ordeal_hidden << [failed_examples.size - 1, failed_examples.pop, example.exception]
      ordeal_set_outcome(example, :passed, nil)
    end

    def fail_fast_limit_met?
      !OrdealPlugin.keeps_going?(self) && super
    end

    def example_pending(example)
      ordeal_send("skipped", example) unless @ordeal_is_dry
      super
    end

    def notify_non_example_exception(*)
      OrdealPlugin.send_event(self, "error")
      super
    end

    # RSpec also calls this while an exception such as SystemExit ends the process.
    def finish
      ordeal_hidden.reverse_each do |position, example, error|
        failed_examples.insert(position, example)
        ordeal_set_outcome(example, :failed, error)
      end.clear
      return super unless $!.equal?(@ordeal_earlier_error)
      if RSpec.world.wants_to_quit
        OrdealPlugin.send_event(self, "abort")
        unrun = RSpec.world.filtered_examples.values.flatten - examples
        unrun.each { |example| ordeal_send("unrun", example) unless example.skip }
      end
      super.tap { OrdealPlugin.end_run(self) }
    end

    private

    def ordeal_send(kind, example)
      OrdealPlugin.send_event(self, kind) do
        metadata = example.metadata
        [example.full_description, metadata[:rerun_file_path], metadata[:location]]
      end
    end

    def ordeal_send_sites(name, error)
      return error.all_exceptions.each { |each| ordeal_send_sites(name, each) } if error.respond_to?(:all_exceptions)
      is_assertion = NAME.bind(error.class).call =~ /ExpectationNotMetError|MockExpectationError|Minitest::Assertion/
      OrdealPlugin.send_site(self, name, is_assertion && error.backtrace)
    end

    # The known examples, which count as passed until the summary.
    def ordeal_hidden
      @ordeal_hidden ||= []
    end

    def ordeal_set_outcome(example, status, error)
      example.instance_variable_set(:@exception, error)
      example.execution_result.status = status
      example.execution_result.exception = error
    end
  end

  # The hooks of a known example do not see its exception.
  module RSpecExample
    private

    def run_after_example
      if exception
        assign_generated_description if defined?(::RSpec::Matchers)
        @ordeal_error, @exception = @exception, nil if OrdealPlugin.known?(full_description, @reporter)
      end
      super
    end

    def mocks_need_verification?
      !defined?(@ordeal_error) && super
    end

    def finish(*)
      if defined?(@ordeal_error)
        later, @exception = @exception, remove_instance_variable(:@ordeal_error)
        set_exception(later) if later
      end
      super
    end
  end

  module RSpecRunner
    def run_specs(*)
      code = super
      code != 0 && OrdealPlugin.mask? ? 0 : code
    end
  end

  module MinitestTest
    def initialize(*)
      OrdealPlugin.has_created_test = true
      super
    end

    # The tear-down of a known test does not see its failures.
    def capture_exceptions(*)
      super
    ensure
      hidden = HIDDEN_FAILURES[self]
      if hidden && failure && !skipped? && OrdealPlugin.known?("#{self.class.name}##{name}")
        hidden.concat(failures)
        failures.clear
      end
    end

    def time_it(*)
      return super if HIDDEN_FAILURES.key?(self)
      hidden = HIDDEN_FAILURES[self] = []
      begin
        super
      ensure
        HIDDEN_FAILURES.delete(self)
        failures.unshift(*hidden) if hidden.any?
      end
    end
  end

  module MinitestReporter
    def start
      OrdealPlugin.begin_run(self)
      @ordeal_names = []
      @ordeal_failed = []
      @ordeal_begun = 0
      super
    end

    def prerecord(*)
      @ordeal_begun += 1 if defined?(@ordeal_begun)
      super
    end

    def record(result)
      suite = result.respond_to?(:klass) ? result.klass : result.class.name
      kind = result.skipped? ? "skipped" : result.passed? ? "passed" : "failed"
      location = result.source_location if result.respond_to?(:source_location)
      ordeal_send(kind, "#{suite}##{result.name}", location)
      (kind == "failed" ? result.failures : []).each do |each|
        OrdealPlugin.send_site(self, "#{suite}##{result.name}", (each.backtrace unless each.is_a?(Minitest::UnexpectedError)))
      end
      @ordeal_failed << result if kind == "failed" && defined?(@ordeal_failed)
      return super unless kind == "failed" && OrdealPlugin.keeps_going?(self)
      reporters.each { |reporter| ordeal_record(reporter, result) }
    rescue Interrupt # This is how a reporter stops the run at a failure.
      OrdealPlugin.send_event(self, "abort")
      ordeal_send_unrun(suite)
      raise
    end

    # Minitest also calls this after a test has raised Interrupt.
    def report
      OrdealPlugin.send_event(self, "abort") if defined?(@ordeal_begun) && @ordeal_begun > @ordeal_names.size
      super
    ensure
      OrdealPlugin.end_run(self)
      ordeal_mask if defined?(@ordeal_failed) && @ordeal_failed.any? && OrdealPlugin.mask?
    end

    private

    def ordeal_record(reporter, result)
      reporter.record(result)
    rescue Interrupt
      nil
    end

    # The run passes if each reporter has recorded only skipped and passed tests.
    def ordeal_mask
      @ordeal_failed.each { |result| result.define_singleton_method(:skipped?) { true } }
    end

    def ordeal_send(kind, name, location)
      OrdealPlugin.send_event(self, kind) do
        @ordeal_names << name
        [name, location && location.first, location && location.join(":")]
      end
    end

    def ordeal_send_unrun(suite)
      Minitest::Runnable.runnables.select { |type| type.name == suite }.each do |type|
        type.methods_matching(/^test_/).each do |method|
          name = "#{suite}##{method}"
          location = type.instance_method(method).source_location
          ordeal_send("unrun", name, location) unless @ordeal_names.to_a.include?(name)
        end
      end
    end
  end

  module TestUnitCase
    def passed?
      super || !!OrdealPlugin.known?(name)
    end
  end

  module TestUnitMediator
    def run
      return super unless OrdealPlugin.begin_run(self)
      ordeal_listen
      result = super
      OrdealPlugin.end_run(self)
      result.define_singleton_method(:passed?) { true } if OrdealPlugin.mask?
      result
    end

    private

    def ordeal_listen
      test = outcome = nil
      add_listener(self.class::STARTED) { |result| ordeal_intercept_stop(result) }
      add_listener(Test::Unit::TestCase::STARTED_OBJECT) { |started| test, outcome = started, "passed" }
      add_listener(Test::Unit::TestResult::FAULT) do |fault|
        if fault.is_a?(Test::Unit::Failure) || fault.is_a?(Test::Unit::Error)
          ordeal_send(test && outcome != "failed" ? "failed" : "error", fault.test_name, test)
          OrdealPlugin.send_site(self, fault.test_name, (fault.location if fault.is_a?(Test::Unit::Failure)))
          outcome = "failed"
        elsif outcome == "passed" && !fault.is_a?(Test::Unit::Notification)
          outcome = "skipped"
        end
      end
      add_listener(Test::Unit::TestCase::FINISHED_OBJECT) do |finished|
        ordeal_send(outcome, finished.name, finished) unless outcome == "failed"
        test = nil
      end
    end

    def ordeal_intercept_stop(result)
      mediator = self
      result.define_singleton_method(:stop) do
        return if OrdealPlugin.keeps_going?(mediator) && !passed?
        OrdealPlugin.send_event(mediator, "abort")
        super()
      end
    end

    def ordeal_send(kind, name, test)
      OrdealPlugin.send_event(self, kind) do
        location = test.class.attributes(test.method_name).to_h[:source_location] if test
        location ||= test.class.instance_method(test.method_name).source_location if test
        [name, location && location.first, location && location.join(":")]
      end
    end
  end

  # The options -r of the command line are loaded before this file.
  patch(RSpec::Core::Example) if defined?(RSpec::Core::Example)
  patch(RSpec::Core::Reporter) if defined?(RSpec::Core::Reporter)
  patch(RSpec::Core::Runner) if defined?(RSpec::Core::Runner)
  patch(Minitest::CompositeReporter) if defined?(Minitest::CompositeReporter)
  patch(Minitest::Test) if defined?(Minitest::Test)
  patch(Test::Unit::UI::TestRunnerMediator) if defined?(Test::Unit::UI::TestRunnerMediator)
  patch(Test::Unit::TestCase) if defined?(Test::Unit::TestCase)
  TracePoint.new(:class) { |point| patch(point.self) }.enable
  first_process = PID.call
  at_exit { $! ? report_crash($!) : report_unrun_tests if PID.call == first_process }
end
