#include "tools/commands/check/check_stream.hpp"

#include <chrono>
#include <utility>

#include "tools/commands/check/live_input.hpp"
#include "tools/commands/check/stream_observer.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/stop_signal.hpp"

namespace ordeal::tools {
namespace {

using StreamClock = std::chrono::steady_clock;

// A pipe that ends this soon after a violation is reported in full, like a file.
constexpr auto kGracePeriod = std::chrono::milliseconds(500);
// Inputs up to this size are checked a second time as a file, which adds the other consistency
// models and hints about assumptions, and can show operations that the stream has discarded.
constexpr std::uint64_t kRecheckedBytesMax = 16 << 20;
constexpr checkers::EventNumber kRecheckedEventsMax = 200'000;
constexpr std::size_t kBeginningBytes = 64 << 10;

// Ends a history before a given event.
class EventLimit final : public checkers::HistoryObserver {
 public:
  explicit EventLimit(checkers::EventNumber end) : end_(end) {}
  void begin(checkers::HistoryBuilder&, const checkers::Semantics&) override {}
  bool after_event(checkers::HistoryBuilder& builder, checkers::EventOrder) override {
    return builder.next_event() < end_;
  }

 private:
  checkers::EventNumber end_;
};

class StreamCheck {
 public:
  StreamCheck(const CheckInput& input, const CheckRequest& request, int descriptor,
              Environment& env)
      : input_(input),
        request_(request),
        env_(env),
        bytes_(descriptor, request.follows && input.name != "-" ? input.name : ""),
        observer_(request, false) {}

  CheckedFile run() {
    std::optional<StopSignal> signals;
    if (request_.follows) signals.emplace();
    bytes_.set_poll([this] { return should_continue(); });
    format_ = wait_for_format();
    checkers::HistoryFile read;
    if (format_ != nullptr && format_->is_streamable) {
      LiveStream stream(bytes_, true);
      read = checkers::read_history(stream, format_->name, &observer_);
      observer_.check_now();
    }
    const int signal = signals ? StopSignal::first() : 0;
    signals.reset();
    bytes_.set_poll({});
    CheckedFile file = request_.follows ? result_of_following(read) : result_of_pipe(read);
    if (format_ != nullptr && file.format.empty()) file.format = format_->name;
    file.signal = signal;
    return file;
  }

 private:
  // Waits for the first invocation, or for enough bytes to detect the format as for a file.
  const checkers::HistoryFormat* wait_for_format() {
    std::vector<char> buffer(kBeginningBytes);
    std::string beginning;
    while (const std::size_t count = bytes_.read(beginning.size(), buffer, true)) {
      beginning.append(buffer.data(), count);
      if (beginning.size() >= kBeginningBytes) break;
      const std::string_view lines(beginning.data(), beginning.rfind('\n') + 1);
      const checkers::HistoryFormat* format = checkers::detect_format(lines, request_.format);
      if (format == nullptr && lines.size() >= checkers::kFormatSniffBytes) return nullptr;
      if (format != nullptr && (!format->is_streamable || lines.contains("invoke"))) return format;
    }
    return checkers::detect_format(beginning, request_.format);
  }

  // Returns false if the first bytes to arrive suggested another format than the file has.
  bool is_format_confirmed() {
    std::string beginning(kBeginningBytes, '\0');
    LiveStream stream(bytes_, false);
    beginning.resize(
        static_cast<std::size_t>(stream.read(beginning.data(), kBeginningBytes).gcount()));
    return checkers::detect_format(beginning, request_.format) == format_;
  }

  bool should_continue() {
    observer_.poll();
    const bool continues = request_.follows ? should_follow() : should_read_pipe();
    if (!continues) observer_.stop();
    return continues;
  }

  bool should_follow() {
    if (observer_.is_exhausted() && !std::exchange(has_warned_, true)) {
      env_.err << list_item_line("warning: ",
                                 "a key exceeded --budget or --memory, and is checked again only "
                                 "when following ends");
    }
    return observer_.violation() == nullptr && StopSignal::first() == 0 &&
           (!request_.time || StreamClock::now() < started_at_ + *request_.time);
  }

  bool should_read_pipe() {
    if (observer_.violation() == nullptr) return true;
    if (!violated_at_) violated_at_ = StreamClock::now();
    if (StreamClock::now() < *violated_at_ + kGracePeriod) return true;
    const bool is_certain = !observer_.depends_on_initial_value();
    if (is_certain && observer_.is_order_final() && is_format_confirmed()) return false;
    if (!std::exchange(has_warned_, true)) print_provisional_violation(is_certain);
    return true;
  }

  void print_provisional_violation(bool is_certain) {
    const Style style = style_for(env_, "auto", env_.err_is_terminal);
    const CheckedFile file = observer_.violation_result();
    const std::string reason =
        is_certain ? "a later line with an earlier time would change the order of the events"
                   : "the key may have had a value before the history began (see --initial)";
    env_.err << for_terminal(style,
                             check_report(style, "stdin", std::string(format_->name), *file.history,
                                          file.reports[0], nullptr, file.extent))
             << list_item_line("note: ", "reading on for the final verdict, because " + reason +
                                             ". To stop at the first violation, add --follow")
             << std::flush;
  }

  CheckedFile result_of_pipe(const checkers::HistoryFile& read) {
    if (bytes_.is_stopped()) return result_of_violation();
    if (read.history && observer_.obstacle().empty() && bytes_.status().ok() &&
        (bytes_.received() > kRecheckedBytesMax || !bytes_.can_replay()) && is_format_confirmed()) {
      if (observer_.violation() != nullptr && !observer_.depends_on_initial_value())
        return result_of_violation();
      if (auto valid = observer_.valid_result()) return std::move(*valid);
    }
    if (!bytes_.can_replay()) {
      if (!read.history && read.error.has_position())
        return check_read_file(input_, request_, read);
      return unreadable(
          "this history has to be read twice, but there was no space for a copy in $TMPDIR; save "
          "it to a file, and check the file");
    }
    bytes_.stop_copying();
    LiveStream stream(bytes_, true);
    checkers::HistoryFile whole = checkers::read_history(stream, request_.format);
    if (!bytes_.status().ok()) return unreadable(bytes_.status().error().message);
    return check_read_file(input_, request_, std::move(whole));
  }

  CheckedFile result_of_following(const checkers::HistoryFile& read) {
    constexpr const char* kAdvice =
        ". Check the complete history without --follow, which works for every input";
    if (observer_.violation() != nullptr) return result_of_violation();
    if (!bytes_.status().ok()) return unreadable(bytes_.status().error().message);
    if (format_ != nullptr && !format_->is_streamable) {
      return unreadable("--follow needs a log of invocations and completions, and the format " +
                        std::string(format_->name) + " is not one" + kAdvice);
    }
    if (!observer_.obstacle().empty()) {
      return unreadable("--follow checks the linearizability of registers, but " +
                        observer_.obstacle() + kAdvice);
    }
    if (bytes_.is_stopped() && observer_.event_end() == 0 &&
        (format_ != nullptr || bytes_.received() < checkers::kFormatSniffBytes)) {
      return unreadable("no operation arrived while it was followed");
    }
    if (format_ == nullptr) return result_of_pipe(read);  // reports the unknown format
    if (!bytes_.is_stopped() && !read.history) return check_read_file(input_, request_, read);
    const checkers::EventNumber end = observer_.event_end();
    std::optional<CheckedFile> file;
    if (end > kRecheckedEventsMax || !bytes_.can_replay()) file = observer_.valid_result();
    if (!file && !bytes_.can_replay()) return result_of_pipe(read);
    if (!file) file = recheck_until(end, request_);
    if (bytes_.is_stopped()) file->extent.last_event = end - 1;
    return std::move(*file);
  }

  CheckedFile result_of_violation() {
    const checkers::StreamViolation& violation = *observer_.violation();
    const bool is_short = violation.event < kRecheckedEventsMax;
    const bool is_certain = !observer_.depends_on_initial_value();
    if (!bytes_.can_replay() || (is_certain && !is_short)) return observer_.violation_result();
    CheckRequest request = request_;
    request.checkers = {violation.report.checker};
    request.options.model = violation.report.model;
    CheckedFile file = recheck_until(violation.event + 1, request);
    if (is_certain && file.verdict() != checkers::Verdict::invalid) {  // out of budget
      return observer_.violation_result();
    }
    file.extent.last_event = violation.event;
    return file;
  }

  CheckedFile recheck_until(checkers::EventNumber end, const CheckRequest& request) {
    LiveStream stream(bytes_, false);
    EventLimit limit(end);
    return check_read_file(input_, request, checkers::read_history(stream, format_->name, &limit));
  }

  static CheckedFile unreadable(std::string message) {
    CheckedFile file;
    file.outcome = CheckedFile::Outcome::unreadable;
    file.error.message = std::move(message);
    return file;
  }

  const CheckInput& input_;
  const CheckRequest& request_;
  Environment& env_;
  LiveInput bytes_;
  StreamObserver observer_;
  const checkers::HistoryFormat* format_ = nullptr;
  StreamClock::time_point started_at_ = StreamClock::now();
  std::optional<StreamClock::time_point> violated_at_;
  bool has_warned_ = false;
};

}  // namespace

CheckedFile check_stream(const CheckInput& input, const CheckRequest& request, int descriptor,
                         Environment& env) {
  return StreamCheck(input, request, descriptor, env).run();
}

}  // namespace ordeal::tools
