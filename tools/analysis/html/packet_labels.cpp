#include "tools/analysis/html/packet_labels.hpp"

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the words of `bytes`. Of binary data it returns the longer strings, as strings(1) does.
std::string readable_text(std::string_view bytes, bool is_text) {
  constexpr std::size_t kBytesMax = 2000;
  std::string text, run;
  const auto end_run = [&] {
    const auto is_plain = [](char c) { return is_word_character(c, ""); };
    if (std::ranges::count_if(run, is_plain) < (is_text ? 0 : 4)) run.clear();
    for (const std::string& word : split_at(std::exchange(run, {}), ' ')) {
      if (!word.empty()) text += (text.empty() ? "" : " ") + word;
    }
  };
  for (const char c : bytes.substr(0, kBytesMax)) {
    const bool is_printable = (c >= ' ' && c <= '~') || (is_text && (c & 0x80) != 0);
    is_printable ? run.push_back(c) : end_run();
  }
  end_run();
  return text;
}

}  // namespace

PacketLabels::Key PacketLabels::key_of(const sim::Segment& segment) {
  return {segment.endpoint, segment.sequence, sim::hash_bytes(segment.bytes)};
}

void PacketLabels::add(const sim::TraceEvent& event) {
  constexpr std::size_t kPacketsMax = 100'000, kBytesMax = 64 << 20;
  const sim::Segment* segment = event.kind == sim::EventKind::send ? segment_of(event) : nullptr;
  if (segment == nullptr || sent_.size() >= kPacketsMax || bytes_ >= kBytesMax) return;
  if (segment->bytes.empty() && segment->kind != sim::SegmentKind::syn) return;
  if (!labels_.try_emplace(key_of(*segment)).second) return;
  sent_.push_back(event);
  bytes_ += segment->bytes.size();
}

void PacketLabels::decode() {
  if (sent_.empty()) return;
  auto labels = dissect_packets(sent_);
  lacks_tshark_ = !labels;
  for (std::size_t i = 0; labels && i < sent_.size(); ++i)
    labels_[key_of(*segment_of(sent_[i]))] = std::move((*labels)[i]);
  sent_.clear();
}

bool PacketLabels::is_overhead(const sim::Segment& segment) const {
  const auto found = labels_.find(key_of(segment));
  return found != labels_.end() && found->second.is_overhead;
}

PacketLabel PacketLabels::of(const sim::Segment& segment) const {
  const auto found = labels_.find(key_of(segment));
  if (found == labels_.end() || found->second.protocol.empty())
    return {"", readable_text(segment.bytes, !is_binary(segment.bytes))};
  return {found->second.protocol, readable_text(found->second.summary, true)};
}

}  // namespace ordeal::tools
