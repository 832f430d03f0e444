#include "protocols/algorithms/raft/vote_file.hpp"

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::raft {
namespace {

// The longest encoding fits. With a constant size, each write replaces both copies completely.
constexpr std::size_t kVotePayloadSize = 39;
constexpr std::size_t kVoteFrameSize = 56;

}  // namespace

VoteFile::VoteFile(sim::Node& node) : file_(node, "vote"), codec_(node, file_.name()) {
  const FrameScan scan = scan_file(node, file_.name());
  std::string_view payload = scan.frames.empty() ? "" : scan.payload(scan.frames.front());
  const bool is_readable = sim::decode(payload, saved_);
  sim::require(is_readable || scan.frames.empty(), "an intact copy of the vote must be decodable");
  if (!scan.damage) {
    if (is_readable) record_size(node.disk(), file_.name());
    return;
  }
  node.report_damage(file_.name(), *scan.damage,
                     is_readable ? sim::DamageResponse::repair : sim::DamageResponse::stop);
  if (!is_readable) return;
  save(saved_);
  sync();
  if (file_.size() > 2 * kVoteFrameSize) {  // Only after both copies are durable.
    file_.truncate(2 * kVoteFrameSize);
    sync();
  }
}

void VoteFile::save(const TermAndVote& saved) {
  saved_ = saved;
  std::string payload;
  sim::encode(payload, saved_);
  payload.resize(kVotePayloadSize);
  std::string bytes;
  for (int copy = 0; copy < 2; ++copy) codec_.encode(bytes, payload, bytes.size());
  file_.rewrite(bytes);
}

}  // namespace ordeal::protocols::raft
