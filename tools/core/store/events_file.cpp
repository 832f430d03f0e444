#include "tools/core/store/events_file.hpp"

#include <nlohmann/json.hpp>

#include "sim/core/time.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/store/event_line.hpp"

namespace ordeal::tools {
namespace {

std::string exact_time_text(const std::string& line) {
  const Json json = Json::parse(line, nullptr, false);
  return json.is_object() && json.contains("t") ? "  at " + compact_json(json["t"]) + " ns" : "";
}

Json without_text(const std::string& line) {
  Json event = Json::parse(line, nullptr, false);
  if (event.is_object()) event.erase("text");
  return event;
}

}  // namespace

EventsWriter::EventsWriter(std::ostream& output, const std::string& scenario, std::uint64_t seed)
    : output_(output) {
  output_ << R"({"format":"sim-events","version":1,"scenario":)" << compact_json(scenario)
          << ",\"seed\":" << seed << ",\"digest\":\"";
  digest_at_ = output_.tellp();
  output_ << sim::digest_text(0) << "\"}\n";
}

void EventsWriter::add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
  line_.clear();
  add_event_line(line_, index, event, names);
  line_ += '\n';
  output_.write(line_.data(), static_cast<std::streamsize>(line_.size()));
}

void EventsWriter::finish(std::uint64_t digest) {
  output_.seekp(digest_at_);
  output_ << sim::digest_text(digest);
  output_.seekp(0, std::ios::end);
}

EventsComparison::EventsComparison(std::istream& stored) : stored_(stored) {
  std::getline(stored_, stored_line_);  // skip the header
}

void EventsComparison::add(std::uint64_t index, const sim::TraceEvent& event,
                           sim::NodeNames names) {
  seen_ = index;
  if (difference_) return;
  line_.clear();
  add_event_line(line_, index, event, names);
  const bool has_stored = static_cast<bool>(std::getline(stored_, stored_line_));
  if (has_stored && stored_line_ == line_) return;
  // The detail of an emitted event is its hash, so its text may change between versions.
  if (event.kind == sim::EventKind::emit && without_text(stored_line_) == without_text(line_))
    return;
  // Do not compare failure messages: they may contain the scenario file's path, which is not part
  // of the digest.
  const bool is_failure = event.kind == sim::EventKind::failure;
  if (is_failure && stored_line_.contains("\"kind\":\"failure\"")) return;
  difference_ = {index, has_stored ? event_text(stored_line_) : "", event_text(line_)};
  if (difference_->stored != difference_->now) return;
  // The times differ by less than the text shows.
  difference_->stored += exact_time_text(stored_line_);
  difference_->now += exact_time_text(line_);
}

std::optional<EventDifference> EventsComparison::finish() {
  if (!difference_ && std::getline(stored_, stored_line_)) {
    difference_ = {seen_ + 1, event_text(stored_line_), ""};
  }
  return difference_;
}

std::string event_text(const std::string& line) {
  const Json json = Json::parse(line, nullptr, false);
  if (!json.is_object() || !json.contains("t") || !json["t"].is_number_integer()) return line;
  const auto word = [&](const char* member) {
    return json.contains(member) && json[member].is_string() ? json[member].get<std::string>()
                                                             : std::string();
  };
  std::string text = sim::seconds_text(sim::Duration(json["t"].get<std::int64_t>()));
  if (!word("node").empty()) text += "  " + word("node");
  if (!word("peer").empty()) text += (word("kind") == "send" ? " > " : " < ") + word("peer");
  text += "  " + word("kind");
  for (const char* member : {"label", "text"}) {
    if (!word(member).empty()) text += ' ' + word(member);
  }
  if (json.contains("detail")) text += "  detail " + compact_json(json["detail"]);
  if (json.contains("cause")) text += "  cause " + compact_json(json["cause"]);
  return text;
}

}  // namespace ordeal::tools
