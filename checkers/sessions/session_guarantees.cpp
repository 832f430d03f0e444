// Decides the four session guarantees in one pass over each session.
//   c0: write x=1, write y=2     c1: read y -> 2, read x -> 0
// After reading y, c1 must observe c0's earlier write of x, so this violates monotonic writes.

#include <algorithm>

#include "checkers/sessions/deciders.hpp"

namespace ordeal::checkers {
namespace {

class GuaranteeScan {
 public:
  GuaranteeScan(const SessionTable& table, const SessionQuery& query)
      : table_(table),
        model_(query.model),
        code_(query.code),
        propagated_(table.session_count()),
        by_key_(table.writes_by_key().size()),
        last_read_(table.writes_by_key().size()),
        session_key_of_(table.size(), kNoNode) {
    // All writes of one session to one key share an entry of `by_session_key_`.
    for (const std::vector<NodeId>& writes : table.writes_by_key()) {
      for (std::size_t i = 0; i < writes.size(); ++i) {
        const bool is_next =
            i > 0 && table.node(writes[i]).session == table.node(writes[i - 1]).session;
        if (!is_next) by_session_key_.emplace_back();
        session_key_of_[writes[i]] = static_cast<std::uint32_t>(by_session_key_.size() - 1);
      }
    }
  }

  std::optional<Occurrence> run() {
    for (reader_ = 0; reader_ < table_.session_count() && !violation_; ++reader_) scan();
    return std::move(violation_);
  }

 private:
  // A lower bound for the reads of session `reader`: they must not return a value older than
  // `write`. `because` is the operation that imposes the bound, and `seen` is the reader's
  // operation through which the bound applies.
  struct VersionBound {
    std::uint32_t reader = kNoNode;
    NodeId write = kNoNode;
    NodeId because = kNoNode;
    NodeId seen = kNoNode;
  };

  void scan() {
    std::fill(propagated_.begin(), propagated_.end(), 0);
    for (NodeId id = table_.begin(reader_); id < table_.begin(reader_ + 1) && !violation_; ++id) {
      const SessionNode& node = table_.node(id);
      if (node.is_write) {
        if (model_ == SessionModel::read_your_writes) learn(id, id, id);
        continue;
      }
      evaluate(id);
      if (node.writer == kNoNode) continue;
      if (model_ == SessionModel::monotonic_reads) {
        learn(node.writer, id, id);
        last_read_[node.key] = {reader_, node.writer, id, id};
      } else if (model_ != SessionModel::read_your_writes) {
        follow(id);
      }
    }
  }

  void learn(NodeId write, NodeId because, NodeId seen) {
    VersionBound& bound = by_session_key_[session_key_of_[write]];
    const bool is_news =
        bound.reader != reader_ || table_.node(bound.write).position < table_.node(write).position;
    if (is_news) bound = {reader_, write, because, seen};
    VersionBound& key = by_key_[table_.node(write).key];
    if (key.reader != reader_) key = {reader_, write, because, seen};
  }

  // Raises the reader's lower bounds using the operations that precede the source of `read` in the
  // writer's session.
  void follow(NodeId read) {
    const SessionNode& write = table_.node(table_.node(read).writer);
    if (write.session == reader_) return;
    for (std::uint32_t& position = propagated_[write.session]; position < write.position;
         ++position) {
      const NodeId before = table_.begin(write.session) + position;
      const SessionNode& node = table_.node(before);
      const bool wanted = node.is_write == (model_ == SessionModel::monotonic_writes);
      const NodeId known = node.is_write ? before : node.writer;
      if (wanted && known != kNoNode) learn(known, before, read);
    }
  }

  void evaluate(NodeId read) {
    const SessionNode& node = table_.node(read);
    if (node.writer == kNoNode) {
      const VersionBound& bound = by_key_[node.key];
      if (bound.reader == reader_) report(bound, read);
      return;
    }
    const SessionNode& writer = table_.node(node.writer);
    const VersionBound& bound = by_session_key_[session_key_of_[node.writer]];
    if (bound.reader == reader_ && table_.node(bound.write).position > writer.position) {
      return report(bound, read);
    }
    const VersionBound& last = last_read_[node.key];
    const bool comes_back = model_ == SessionModel::monotonic_reads && last.reader == reader_ &&
                            last.write != node.writer && bound.reader == reader_ &&
                            bound.write == node.writer;
    if (!comes_back) return;
    found({read, bound.seen, last.seen},
          {table_.opening(bound.seen) + " came first.",
           table_.opening(last.seen) +
               " came after that: the process had left the former value behind.",
           table_.opening(read) + " came back to it."});
  }

  void report(const VersionBound& bound, NodeId read) {
    const Sentence first = table_.opening(bound.because) + " came first";
    std::vector<Sentence> reasons = {first + '.'};
    if (bound.because != bound.seen) {
      reasons = {first + ", in the process of " + table_.ending(table_.node(bound.seen).writer),
                 table_.opening(bound.seen) + " saw that."};
    }
    const NodeId writer = table_.node(read).writer;
    reasons.push_back(table_.opening(read) + " came after that in its process, and saw " +
                      (writer == kNoNode
                           ? "the initial value, older than "
                           : table_.inside(writer) + ", which its process wrote before ") +
                      table_.ending(bound.write));
    found({read, bound.write, bound.because, bound.seen}, std::move(reasons));
  }

  // Records a violation whose witness consists of `nodes` and their sources.
  void found(std::initializer_list<NodeId> nodes, std::vector<Sentence> reasons) {
    violation_ = {code_, {}, std::move(reasons)};
    for (const NodeId node : nodes) {
      violation_->operations.push_back(table_.node(node).id);
      const NodeId writer = table_.node(node).writer;
      if (writer != kNoNode) violation_->operations.push_back(table_.node(writer).id);
    }
  }

  const SessionTable& table_;
  SessionModel model_;
  std::string_view code_;
  std::uint32_t reader_ = 0;
  std::vector<std::uint32_t> propagated_;  // by session: nodes already handled by `follow()`
  std::vector<VersionBound> by_key_;
  std::vector<VersionBound> last_read_;  // by key
  std::vector<VersionBound> by_session_key_;
  std::vector<std::uint32_t> session_key_of_;  // by write: index into `by_session_key_`
  std::optional<Occurrence> violation_;
};

}  // namespace

SessionResult decide_guarantee(const SessionTable& table, const SessionQuery& query) {
  SessionResult decision{GuaranteeScan(table, query).run()};
  const bool proves = !decision.violation && query.options.keep_order;
  if (proves) decision.proof.emplace().is_by_definition = true;
  return decision;
}

}  // namespace ordeal::checkers
