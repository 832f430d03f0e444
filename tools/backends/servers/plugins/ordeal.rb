# Reports the tests of RSpec and Minitest to Ordeal; see runner_events.hpp for the events.

own_options = ENV["RUBYOPT"].to_s.sub(/\A-r#{Regexp.escape(__FILE__)} ?/, "")
ENV["RUBYOPT"] = own_options.empty? ? nil : own_options

module OrdealPlugin
  # Tests replace these methods.
  OPEN = File.method(:open)
  PID = Process.method(:pid)
  NAME = Module.instance_method(:name)

  @reporter = nil
  @process = nil
  @has_created_test = false
  @has_failed = false

  class << self
    attr_writer :has_created_test

    # The runs that tests make themselves are not reported.
    def begin_run(reporter)
      return false if @reporter
      @reporter = reporter
      @process = PID.call
      send_event(reporter, "begin")
      true
    end

    def end_run(reporter)
      send_event(reporter, "end")
      @reporter = nil if @reporter.equal?(reporter)
    end

    # The block returns the name, the file and the origin of a test.
    def send_event(reporter, kind)
      return unless @reporter.equal?(reporter) && @process == PID.call
      name, path, origin = (yield if block_given?)
      @has_failed ||= kind == "failed"
      write(kind, name, "", path, origin)
    end

    # Returns true if the run of `reporter`, or the one that has just ended, may count its failed
    # tests as passed.
    def mask?(reporter = nil)
      @has_failed && @reporter.equal?(reporter) && @process == PID.call && write("mask")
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

    # Minitest runs nothing if no file requires minitest/autorun.
    def report_unrun_minitest
      return if @process || @has_created_test || !defined?(Minitest::Test) || autorun?
      types = Minitest::Runnable.runnables
      return if types.none? { |type| type.public_instance_methods.grep(/^test_/).any? }
      begin_run(self)
      send_event(self, "dry")
      end_run(self)
    end

    def patch(type)
      case NAME.bind(type).call
      when "RSpec::Core::Reporter" then type.prepend(RSpecReporter)
      when "RSpec::Core::Configuration" then type.prepend(RSpecConfiguration)
      when "RSpec::Core::Runner" then type.prepend(RSpecRunner)
      when "Minitest::CompositeReporter" then type.prepend(MinitestReporter)
      when "Minitest::Test" then type.prepend(MinitestTest)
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
      super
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
  end

  # An after(:suite) hook can learn the result only from the examples.
  module RSpecConfiguration
    def with_suite_hooks
      hidden = {}
      super do
        result = yield
        if OrdealPlugin.mask?(reporter)
          reporter.failed_examples.each { |example| hidden[example] = example.exception }.clear
          hidden.each_key { |example| ordeal_set_outcome(example, :passed, nil) }
        end
        result
      end
    ensure
      hidden.each { |example, error| ordeal_set_outcome(example, :failed, error) }
      reporter.failed_examples.concat(hidden.keys) if hidden.any?
    end

    private

    def ordeal_set_outcome(example, status, error)
      example.instance_variable_set(:@exception, error)
      example.execution_result.status = status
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
      @ordeal_failed << result if kind == "failed" && defined?(@ordeal_failed)
      super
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

  # The options -r of the command line are loaded before this file.
  patch(RSpec::Core::Configuration) if defined?(RSpec::Core::Configuration)
  patch(RSpec::Core::Reporter) if defined?(RSpec::Core::Reporter)
  patch(RSpec::Core::Runner) if defined?(RSpec::Core::Runner)
  patch(Minitest::CompositeReporter) if defined?(Minitest::CompositeReporter)
  patch(Minitest::Test) if defined?(Minitest::Test)
  TracePoint.new(:class) { |point| patch(point.self) }.enable
  first_process = PID.call
  at_exit { $! ? report_crash($!) : report_unrun_minitest if PID.call == first_process }
end
