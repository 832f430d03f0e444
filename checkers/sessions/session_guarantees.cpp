// Decides the four session guarantees in one pass over each session.
//   c0: write x=1, write y=2     c1: read y -> 2, read x -> 0
// After reading y, c1 must observe c0's earlier write of x, so this violates monotonic writes.

#include <algorithm>

#include "checkers/sessions/deciders.hpp"

namespace ordeal::checkers {
namespace {

class GuaranteeScan {
 public:
  GuaranteeScan(const SessionTable& table, const SessionQuestion& question)
      : table_(table),
        model_(question.model),
        code_(question.code),
        followed_(table.session_count()),
        by_key_(table.writes_by_key().size()),
        last_read_(table.writes_by_key().size()),
        row_of_(table.size(), kNoNode) {
    // All writes of one session to one key share an entry of `by_row_`.
    for (const std::vector<NodeId>& writes : table.writes_by_key()) {
      for (std::size_t i = 0; i < writes.size(); ++i) {
        const bool is_next =
            i > 0 && table.node(writes[i]).session == table.node(writes[i - 1]).session;
        if (!is_next) by_row_.emplace_back();
        row_of_[writes[i]] = static_cast<std::uint32_t>(by_row_.size() - 1);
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
  struct Mark {
    std::uint32_t reader = kNoNode;
    NodeId write = kNoNode;
    NodeId because = kNoNode;
    NodeId seen = kNoNode;
  };

  void scan() {
    std::fill(followed_.begin(), followed_.end(), 0);
    for (NodeId id = table_.begin(reader_); id < table_.begin(reader_ + 1) && !violation_; ++id) {
      const SessionNode& node = table_.node(id);
      if (node.is_write) {
        if (model_ == SessionModel::kReadYourWrites) learn(id, id, id);
        continue;
      }
      evaluate(id);
      if (node.writer == kNoNode) continue;
      if (model_ == SessionModel::kMonotonicReads) {
        learn(node.writer, id, id);
        last_read_[node.key] = {reader_, node.writer, id, id};
      } else if (model_ != SessionModel::kReadYourWrites) {
        follow(id);
      }
    }
  }

  void learn(NodeId write, NodeId because, NodeId seen) {
    Mark& row = by_row_[row_of_[write]];
    const bool is_news =
        row.reader != reader_ || table_.node(row.write).place < table_.node(write).place;
    if (is_news) row = {reader_, write, because, seen};
    Mark& key = by_key_[table_.node(write).key];
    if (key.reader != reader_) key = {reader_, write, because, seen};
  }

  // Raises the reader's lower bounds using the operations that precede the source of `read` in the
  // writer's session.
  void follow(NodeId read) {
    const SessionNode& write = table_.node(table_.node(read).writer);
    if (write.session == reader_) return;
    for (std::uint32_t& place = followed_[write.session]; place < write.place; ++place) {
      const NodeId before = table_.begin(write.session) + place;
      const SessionNode& node = table_.node(before);
      const bool wanted = node.is_write == (model_ == SessionModel::kMonotonicWrites);
      const NodeId known = node.is_write ? before : node.writer;
      if (wanted && known != kNoNode) learn(known, before, read);
    }
  }

  void evaluate(NodeId read) {
    const SessionNode& node = table_.node(read);
    if (node.writer == kNoNode) {
      const Mark& mark = by_key_[node.key];
      if (mark.reader == reader_) report(mark, read);
      return;
    }
    const SessionNode& writer = table_.node(node.writer);
    const Mark& mark = by_row_[row_of_[node.writer]];
    if (mark.reader == reader_ && table_.node(mark.write).place > writer.place) {
      return report(mark, read);
    }
    const Mark& last = last_read_[node.key];
    const bool comes_back = model_ == SessionModel::kMonotonicReads && last.reader == reader_ &&
                            last.write != node.writer && mark.reader == reader_ &&
                            mark.write == node.writer;
    if (!comes_back) return;
    found({read, mark.seen, last.seen},
          {table_.opening(mark.seen) + " came first.",
           table_.opening(last.seen) +
               " came after that: the process had left the former value behind.",
           table_.opening(read) + " came back to it."});
  }

  void report(const Mark& mark, NodeId read) {
    const std::string first = table_.opening(mark.because) + " came first";
    std::vector<std::string> reasons = {first + '.'};
    if (mark.because != mark.seen) {
      reasons = {first + ", in the process of " + table_.ending(table_.node(mark.seen).writer),
                 table_.opening(mark.seen) + " saw that."};
    }
    const NodeId writer = table_.node(read).writer;
    reasons.push_back(table_.opening(read) + " came after that in its process, and saw " +
                      (writer == kNoNode
                           ? "the initial value, older than "
                           : table_.inside(writer) + ", which its process wrote before ") +
                      table_.ending(mark.write));
    found({read, mark.write, mark.because, mark.seen}, std::move(reasons));
  }

  // Records a violation whose witness consists of `nodes` and their sources.
  void found(std::initializer_list<NodeId> nodes, std::vector<std::string> reasons) {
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
  std::vector<std::uint32_t> followed_;  // by session: nodes already handled by `follow()`
  std::vector<Mark> by_key_;
  std::vector<Mark> last_read_;  // by key
  std::vector<Mark> by_row_;
  std::vector<std::uint32_t> row_of_;  // by write: index into `by_row_`
  std::optional<Occurrence> violation_;
};

}  // namespace

SessionAnswer decide_guarantee(const SessionTable& table, const SessionQuestion& question) {
  SessionAnswer answer{GuaranteeScan(table, question).run()};
  const bool proves = !answer.violation && question.options.keep_order;
  if (proves) answer.proof.emplace().is_by_definition = true;
  return answer;
}

}  // namespace ordeal::checkers
