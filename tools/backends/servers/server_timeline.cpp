#include "tools/backends/servers/server_timeline.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/net/segment.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

namespace {

constexpr const char* kFault = "fault";  // In place of a node's name.
constexpr std::ptrdiff_t kBannerEntriesMax = 3;
constexpr std::size_t kEntriesMax = 32;
constexpr sim::Duration kMergedSpanMax = std::chrono::seconds(1);
constexpr std::size_t kLinesPerEntryMax = (kTimelineLinesMax - 1) / kEntriesMax;

}  // namespace

ServerTimeline::ServerTimeline(const RunResult& result, const CheckResult& check,
                               const std::vector<std::string>& servers)
    : result_(result), shows_data_(check.check.load() == nullptr) {
  for (const std::string& server : servers) banners_.try_emplace(server);
  const Window window = window_of(result, check);
  const auto cause = distant_cause_time(result, check);
  window_ = {window.begin - std::chrono::seconds(1),
             cause ? *cause + std::chrono::milliseconds(100) : window.end};
  bool has_fault = false;
  for (const sim::FaultRecord& fault : result.faults) {
    if (!fault.affected_any_node || fault.began > window.end) continue;
    if (fault.began <= window.begin) window_.begin = fault.began;
    if (std::exchange(has_fault, true) || fault.began <= window_.end) continue;
    // The first fault came long after the lost write, so it is the likely cause.
    window_ = {fault.began, fault.ended.value_or(fault.began) + std::chrono::seconds(1)};
  }
}

void ServerTimeline::add(const sim::TraceEvent& event) {
  if (event.time > window_.end) return;
  if (event.kind == sim::EventKind::fault) {
    for (auto& [server, banner] : banners_) banner.is_first = false;
    return add_entry(event, event.label);
  }
  if (!event.payload) return;
  if (event.payload.holds<ServerEvent>())
    return add_server_event(event, event.payload.get<ServerEvent>());
  if (event.payload.holds<Log>()) return add_log(event, event.payload.get<Log>().line);
  if (event.time < window_.begin) return;
  if (event.payload.holds<sim::Segment>() && event.node != event.peer) add_segment(event);
}

void ServerTimeline::add_server_event(const sim::TraceEvent& event, const ServerEvent& action) {
  using enum ServerEvent::Kind;
  const std::string& node = result_.node_names[event.node.value];
  if (banners_.contains(node)) {
    if (action.kind == started) banners_.at(node).is_open = true;
    if (action.kind == ready || action.kind == ended) end_banner(node, action.kind == ready);
  }
  if (action.kind != state_read) add_entry(event, action.line());
}

void ServerTimeline::add_log(const sim::TraceEvent& event, const std::string& line) {
  const std::string& node = result_.node_names[event.node.value];
  const auto server = banners_.find(node);
  if (node == kTestRunner) return;  // The output of a test has a section of its own.
  if (line.find_first_not_of(" \t\r") == std::string::npos) return;
  if (server == banners_.end()) {
    if (!skips_traceback(node, line)) add_entry(event, line);
    return;
  }
  Banner& banner = server->second;
  if (banner.is_first) banner.lines.insert(strip_digits(line));
  banner.is_open = banner.is_open && banner.lines.contains(strip_digits(line));
  const std::size_t count = entries_.size();
  add_entry(event, line);
  if (entries_.size() > count) entries_.back().is_banner = banner.is_open;
}

// Returns true for the lines of a traceback other than the exception, which follows the frames.
// A client normally ends this way when a fault breaks its connection.
bool ServerTimeline::skips_traceback(const std::string& client, const std::string& line) {
  if (line == "Traceback (most recent call last):") {
    in_traceback_.insert(client);
  } else if (!line.starts_with(' ')) {
    in_traceback_.erase(client);
  }
  return in_traceback_.contains(client) ||
         line.starts_with("During handling of the above exception") ||
         line.starts_with("The above exception was the direct cause");
}

// Replaces the server's banner with one entry, unless it is short or the start-up has failed.
void ServerTimeline::end_banner(const std::string& server, bool is_ready) {
  banners_.at(server).is_first = banners_.at(server).is_open = false;
  const auto is_banner = [&](const Entry& each) { return each.is_banner && each.node == server; };
  if (is_ready && std::ranges::count_if(entries_, is_banner) > kBannerEntriesMax) {
    Entry& first = *std::ranges::find_if(entries_, is_banner);
    first = {first.time, server, "(start-up output omitted; see " + server + ".log)"};
    std::erase_if(entries_, is_banner);
  }
  for (Entry& each : entries_) each.is_banner = each.is_banner && each.node != server;
}

// `event.node` is the receiver. The ephemeral port is left out, so that retries have the same text.
void ServerTimeline::add_segment(const sim::TraceEvent& event) {
  using enum sim::SegmentKind;
  const sim::Segment& segment = event.payload.get<sim::Segment>();
  const bool is_lost = event.kind == sim::EventKind::drop;
  if (event.kind != sim::EventKind::deliver && !(is_lost && segment.kind == syn)) return;
  if (segment.bytes.empty() && segment.kind != reset && !is_lost) return;
  const std::string from = "<- " + result_.node_names[event.peer.value] + ' ';
  if (segment.kind == bytes || segment.kind == datagram) {
    if (!shows_data_) return;
    return add_entry(event, from + event.payload.text({&result_.node_names}), true);
  }
  const std::uint16_t port =
      segment.kind == syn ? segment.port : std::min(segment.port, segment.source_port);
  add_entry(event,
            from + std::string(event.payload.type().name) + ", port " + std::to_string(port) +
                (is_lost ? ", lost" : ""),
            false, true);
}

void ServerTimeline::add_entry(const sim::TraceEvent& event, std::string text, bool is_data,
                               bool is_handshake) {
  if (event.time < window_.begin) return;
  constexpr std::ptrdiff_t kDataMax = 4;
  const std::size_t columns = is_data ? 68 : 160;
  if (text.size() > columns) {
    std::size_t end = columns;
    while (end > 0 && (text[end] & 0xc0) == 0x80) --end;  // Do not split a UTF-8 sequence.
    text.replace(end, std::string::npos, " ...");
  }
  Entry entry{event.time, event.node == sim::kNoNode ? "" : result_.node_names[event.node.value],
              std::move(text), is_data, is_handshake};
  const bool is_fault = event.kind == sim::EventKind::fault;
  if (is_fault) entry.node = kFault;
  // Only the node's previous entry is merged, so that the order of its entries stays true. A line
  // that recurs after a fault is news, as when a server starts again.
  const auto previous = std::ranges::find_if(entries_.rbegin(), entries_.rend(), [&](auto& each) {
    return each.node == entry.node || each.node == kFault;
  });
  if (!is_data && !is_fault && previous != entries_.rend() && previous->node == entry.node &&
      previous->text == entry.text && entry.time - previous->time < kMergedSpanMax)
    return void(++previous->count);
  if (is_data && data_count_++ >= kDataMax) {
    auto oldest = entries_.end();
    for (std::ptrdiff_t seen = 0; seen < kDataMax;) seen += (--oldest)->is_data;
    entries_.erase(oldest);
  }
  entries_.push_back(std::move(entry));
}

std::vector<protocols::Diagnostic> ServerTimeline::diagnostics() const {
  if (entries_.empty()) return {};
  return {{"Logs and connections", lines()}};
}

std::vector<std::string> ServerTimeline::lines() const {
  constexpr std::size_t kFirst = kEntriesMax / 2 - 1;
  constexpr std::size_t kColumns = 96;
  std::vector<Entry> entries = entries_;
  if (entries.size() > kEntriesMax) std::erase_if(entries, std::mem_fn(&Entry::is_handshake));
  const bool has_handshakes = entries.size() == entries_.size();
  const std::size_t omitted = entries.size() > kEntriesMax ? entries.size() - kEntriesMax + 1 : 0;
  std::size_t width = 0;
  for (const Entry& entry : entries) width = std::max(width, entry.node.size());
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (i == kFirst && omitted != 0) {
      lines.push_back("... " + counted(omitted, "line") + " omitted");
      i += omitted;
    }
    const Entry& entry = entries[i];
    std::string lead = instant_text(entry.time) + "  " + padded(entry.node, width) + "  ";
    const std::string count = entry.count == 1 ? "" : " (" + counted(entry.count, "time") + ')';
    std::vector<std::string> parts =
        wrapped(entry.text + count, kColumns - std::min(lead.size(), kColumns / 2));
    parts.resize(std::min(parts.size(), kLinesPerEntryMax));
    for (const std::string& part : parts) {
      lines.push_back(lead + part);
      lead.assign(lead.size(), ' ');
    }
  }
  if (!has_handshakes)
    lines.push_back('(' + counted(entries_.size() - entries.size(), "line") +
                    " about connections omitted)");
  return lines;
}

}  // namespace ordeal::tools
