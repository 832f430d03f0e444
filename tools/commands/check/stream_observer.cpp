#include "tools/commands/check/stream_observer.hpp"

#include <algorithm>
#include <utility>

#include "tools/commands/check/check_assumptions.hpp"

namespace ordeal::tools {
namespace {

constexpr checkers::EventNumber kEventsPerListDiscard = 1 << 12;
constexpr auto kStreamPollInterval = std::chrono::milliseconds(50);

}  // namespace

std::optional<std::string> flag_against_streaming(const CheckRequest& request) {
  for (const std::string& name : request.checkers) {
    if (checkers::find_checker(name)->name != "linearizable") return "--checker " + name;
  }
  const std::string& model = request.options.model;
  const bool classifies =
      request.model_bounds &&
      request.model_bounds->operations_max == checkers::kUnboundedModelLimits.operations_max;
  const std::pair<bool, std::string> flags[] = {
      {request.checkers.size() > 1, "a second --checker"},
      {!model.empty() && model != "register" && model != "cas-register", "--model " + model},
      {request.verify, "--verify"},
      {request.diagram, "--diagram"},
      {classifies, "--classify"},
      {request.missing.has_value(), "--missing"},
      {request.info != CheckRequest().info, "--info " + request.info},
      {std::ranges::contains(request.initial, "unknown"), "--initial unknown"}};
  for (const auto& [is_given, flag] : flags) {
    if (is_given) return flag;
  }
  return std::nullopt;
}

void StreamObserver::begin(checkers::HistoryBuilder& builder,
                           const checkers::Semantics& semantics) {
  names_ = builder.names();
  if (!names_.has_real_time()) obstacle_ = "the history has no real-time order";
  options_ = request_.options;
  options_.semantics = semantics;
  if (!request_.initial.empty()) set_initial(request_.initial, names_, options_.semantics);
  for (const auto& [name, value] : request_.switches) {
    checkers::set_switch(name, value, options_.semantics);
  }
  checker_.emplace(names_, options_, checkers::StreamOptions{.is_eager = false});
  builder.set_listener([this](const checkers::Operation& operation) { add(operation); });
  if (!keeps_history_) builder.discard_operations();
}

void StreamObserver::add(const checkers::Operation& operation) {
  using checkers::Function;
  if (is_stopped_ || !obstacle_.empty()) return;
  const bool is_read = operation.function == Function::read;
  const bool has_list = operation.input.is_list() || operation.output.is_list() ||
                        (!is_read && operation.expected.is_list()) ||
                        names_.key_value(operation.key).is_list();
  const bool is_known = operation.function <= Function::cas;
  if (has_list || !is_known) {
    check_now();
    obstacle_ = "event " + std::to_string(event_end_) +
                (is_known ? " has a list as its key or value"
                          : " is \"" + std::string(names_.function_name(operation.function)) +
                                "\", and not a read, write or cas");
    return;
  }
  checker_->add(operation);
  if (!checker_->refusal().empty()) obstacle_ = checker_->refusal();
  event_end_ = (operation.is_pending() ? operation.invoke_event : operation.complete_event) + 1;
  operations_ += operation.is_pending();
  has_update_ = has_update_ || !is_read;
  if (!operation.is_ok()) return;
  if (!std::ranges::contains(samples_, operation.function, &checkers::Operation::function)) {
    samples_.push_back(operation);
  }
  if (is_read) return;
  if (operation.output.is_string() && names_.values().text_of(operation.output) == "false") {
    has_refused_cas_ = true;
    return;
  }
  const auto key = static_cast<std::size_t>(operation.key);
  if (key >= written_at_.size()) written_at_.resize(key + 1, checkers::kNever);
  written_at_[key] = std::min(written_at_[key], operation.complete_event);
}

bool StreamObserver::after_event(checkers::HistoryBuilder& builder, checkers::EventOrder order) {
  order_ = order;
  if (order == checkers::EventOrder::unsorted && obstacle_.empty()) {
    checker_.reset();  // its verdict is for another order
    obstacle_ = "event " + std::to_string(event_end_ - 1) +
                " has an earlier time than the one before it, so the log is not in time order";
  }
  if (keeps_history_) return true;
  // Lists are only the wrappers of arguments, such as [from to].
  if (event_end_ % kEventsPerListDiscard == 0) builder.values().discard_lists();
  return obstacle_.empty() && !is_stopped_;
}

void StreamObserver::check_now() {
  if (checker_) checker_->check_now();
}

void StreamObserver::poll() {
  const auto start = std::chrono::steady_clock::now();
  if (start < next_poll_) return;
  check_now();
  const auto duration = std::chrono::steady_clock::now() - start;
  next_poll_ = start + kStreamPollInterval + 10 * duration;
}

const checkers::StreamViolation* StreamObserver::violation() const {
  return checker_ && checker_->violation() && is_of_registers() ? &*checker_->violation() : nullptr;
}

// See find_initial_values(): only an operation that began before the key's first update completed
// can reveal an initial value, and nil is none. In a map of strings, "" is the initial value.
bool StreamObserver::depends_on_initial_value() const {
  const checkers::StreamViolation& found = *violation();
  return std::ranges::any_of(found.history.operations(), [&](const checkers::Operation& operation) {
    if (operation.function == checkers::Function::write) return false;
    const auto key = static_cast<std::size_t>(operation.key);
    if (key < written_at_.size() && written_at_[key] < operation.invoke_event) return false;
    if (operation.is_pending()) return !options_.semantics.is_initial_specified;
    if (operation.complete_event != found.event) return false;
    const checkers::Value seen =
        operation.function == checkers::Function::read ? operation.output : operation.expected;
    if (seen.is_string() && names_.values().text_of(seen).empty()) return true;
    return !options_.semantics.is_initial_specified && !seen.is_nil();
  });
}

CheckedFile StreamObserver::result_of(checkers::History history, checkers::Report report) const {
  record_info(request_.info, report);
  if (request_.model_bounds) {  // only what the verdict implies, as for any long history
    checkers::HistoryChecker history_checker(history, options_);
    find_model_bounds(history_checker, {.operations_max = 0}, report);
  }
  CheckedFile file;
  file.history = std::move(history);
  file.reports.push_back(std::move(report));
  return file;
}

CheckedFile StreamObserver::violation_result() const {
  CheckedFile file = result_of(violation()->history, violation()->report);
  file.extent = {.last_event = violation()->event, .is_window = true};
  return file;
}

std::optional<CheckedFile> StreamObserver::valid_result() {
  if (!checker_ || !obstacle_.empty() || !is_of_registers() || has_refused_cas_ ||
      written_at_.empty())
    return std::nullopt;
  checkers::Report report = checker_->finish();
  if (report.verdict != checkers::Verdict::valid) return std::nullopt;
  std::ranges::sort(samples_, {}, &checkers::Operation::invoke_event);
  CheckedFile file = result_of(names_.with_operations(samples_), std::move(report));
  file.extent.operations = operations_;
  return file;
}

}  // namespace ordeal::tools
