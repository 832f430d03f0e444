// Finds the messages, emitted events and log lines that stand out, whether or not they are on the
// causal chain of the failure.

#include <set>
#include <tuple>

#include "checkers/history/describe.hpp"
#include "sim/process/thread_events.hpp"
#include "tools/analysis/html/explanation_candidates.hpp"
#include "tools/analysis/html/failed_run_events.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

class EventSearch : FailedRunEvents {
 public:
  EventSearch(const FailedRun& run, const EventScope& scope)
      : FailedRunEvents(run), scope_(scope) {}

  EventRanks run() && {
    rank_lost_and_late();
    if (!result_.history.operations().empty()) rank_witness_values();
    if (has_witness() && has_packets()) rank_races();
    rank_emitted();
    rank_log();
    if (!has_witness()) rank_last_packets();
    if (run_.is_shrunk) rank_few_messages();
    return std::move(ranks_);
  }

 private:
  std::string_view type_of(std::size_t position) const {
    return event(position).payload ? event(position).payload.type().name : "";
  }
  template <class T>
  bool emits(std::size_t position) const {
    return event(position).kind == Event::emit && event(position).payload &&
           event(position).payload.holds<T>();
  }

  // Ranks all messages of a small counterexample, so that a missing message is evident.
  void rank_few_messages() {
    constexpr std::size_t kFew = 16;
    for (std::size_t i = 0; i <= end_ && messages_ <= kFew; ++i) {
      if (is_message(i) && !is_overhead(i)) ranks_.add(i, kDetail + 1);
    }
  }

  // TCP repairs a random loss.
  static bool is_retransmitted(const sim::TraceEvent& each) {
    return each.label == "lost" && segment_of(each) != nullptr &&
           segment_of(each)->kind != sim::SegmentKind::datagram;
  }

  // Ranks the first lost or late message of each type on each link. A lost SYN or control frame
  // counts only if the two nodes lost no data.
  void rank_lost_and_late() {
    std::set<std::tuple<sim::NodeId, sim::NodeId, std::string_view, Event>> seen;
    std::set<std::pair<sim::NodeId, sim::NodeId>> links;
    for (const bool wants_overhead : {false, true}) {
      for (std::size_t i = 0; i <= end_; ++i) {
        const sim::TraceEvent& each = event(i);
        if (each.time < scope_.begin || !is_message(i) || is_overhead(i) != wants_overhead)
          continue;
        if (each.kind != Event::drop && (wants_overhead || delay_of(i) <= slow_)) continue;
        if (wants_overhead && segment_of(each)->kind != sim::SegmentKind::syn &&
            segment_of(each)->bytes.empty())
          continue;
        if (is_other_request(i) || is_retransmitted(each)) continue;
        if (!links.insert(std::minmax(each.peer, each.node)).second && wants_overhead) continue;
        if (!seen.emplace(each.peer, each.node, type_of(i), each.kind).second) continue;
        const std::size_t rank = (wants_overhead ? kMessage : kContext) +
                                 seen.size() * (segment_of(each) != nullptr ? 2 : 1);
        ranks_.add(i, rank);
        if (each.kind == Event::deliver && rank < kDetail) rank_overtaking(i, rank + 1);
      }
    }
    // A message that was sent by the time of the failure may be dropped slightly later.
    for (std::size_t i = end_ + 1; i < events_.size() && event(i).time <= end_time_ + slow_; ++i) {
      const bool is_lost = is_message(i) && !is_overhead(i) && event(i).kind == Event::drop;
      if (is_lost && seen.empty() && event(i).time - delay_of(i) <= end_time_)
        ranks_.add(i, kMessage);
    }
  }

  // Ranks the first and last messages that overtook a late one of the same type or sender.
  void rank_overtaking(std::size_t late, std::size_t rank) {
    std::vector<std::size_t> earlier;
    const std::size_t sent = cause_of(late).value();
    for (std::size_t i = sent; i < late; ++i) {
      if (event(i).kind != Event::deliver || !is_message(i) || is_overhead(i) ||
          is_other_request(i))
        continue;
      const bool is_similar = type_of(i) == type_of(late) || event(i).peer == event(late).peer;
      if (event(i).node == event(late).node && is_similar && cause_of(i) > sent)
        earlier.push_back(i);
    }
    if (earlier.empty()) return;
    ranks_.add(earlier.back(), rank);
    ranks_.add(earlier.front(), rank + 2);
  }

  // Follows each value of the witness to the servers that it reached, or failed to reach.
  void rank_witness_values() {
    std::set<std::tuple<std::string, sim::NodeId, sim::NodeId, Event>> seen;
    std::map<std::string, std::size_t> counts;
    for (std::size_t i = last_until(scope_.witness_begin); i <= end_; ++i) {
      const sim::TraceEvent& each = event(i);
      if ((!is_message(i) && each.kind != Event::emit) || is_client(each.node) || is_overhead(i))
        continue;
      const std::string value = scope_.labels.witness_value_in(each);
      if (!value.empty() && seen.emplace(value, each.peer, each.node, each.kind).second)
        ranks_.add(i, each.kind == Event::drop ? kContext : kContext + 1 + counts[value]++ / 3);
    }
  }

  // An operation of a client program may consist of several requests. If operations of the witness
  // overlap, the order of the requests for their common keys shows the race.
  void rank_races() {
    constexpr std::size_t kWitnessMax = 8;
    if (report_->witness.size() > kWitnessMax) return;
    const checkers::History& history = result_.history;
    const auto words_of = [&](const checkers::Operation& each) {
      return words_in(checkers::operation_text(history, each) + ' ' +
                      history.value_text(each.output));
    };
    for (const checkers::OperationId id : report_->witness) {
      const checkers::Operation& own = history.operation(id);
      const auto words = words_of(own);
      std::set<std::string> common;
      for (const checkers::OperationId other_id : report_->witness) {
        const checkers::Operation& other = history.operation(other_id);
        if (other_id == id || end_of(other) <= instant(own.invoked_ns) ||
            end_of(own) <= instant(other.invoked_ns))
          continue;
        for (const std::string& word : words_of(other)) {
          if (std::ranges::contains(words, word)) common.insert(word);
        }
      }
      if (!common.empty()) rank_requests(own, common);
    }
  }

  // Ranks the requests that contain one of `words` with their responses, and the last request,
  // which commits a transaction.
  void rank_requests(const checkers::Operation& operation, const std::set<std::string>& words) {
    const std::string client = client_of(result_.history, operation);
    std::optional<std::size_t> last;
    std::size_t count = 0;
    const std::size_t end = last_until(end_of(operation));
    for (std::size_t i = last_until(instant(operation.invoked_ns)) + 1; i <= end; ++i) {
      if (!is_message(i) || segment_of(event(i)) == nullptr || is_overhead(i) ||
          is_retransmitted(event(i)) || name(event(i).peer) != client ||
          scope_.labels.is_opaque(event(i)))
        continue;
      last = i;
      const auto is_wanted = [&](const std::string& word) { return words.contains(word); };
      if (std::ranges::none_of(words_in(scope_.labels.full_text(event(i))), is_wanted)) continue;
      const std::size_t rank = kContext + count++ / 4;
      ranks_.add(i, rank);
      if (const auto response = response_to(i)) ranks_.add(*response, rank + 1);
    }
    if (last) ranks_.add(*last, kContext);
  }

  sim::Time end_of(const checkers::Operation& operation) const {
    return operation.is_pending() ? end_time_
                                  : std::min(end_time_, instant(operation.completed_ns));
  }

  // Ranks the events whose type is rare in the run, or on a node that the failure names.
  void rank_emitted() {
    constexpr std::size_t kRareMax = 3;
    std::size_t pauses = 0;
    std::map<std::pair<std::string_view, sim::NodeId>, std::vector<std::size_t>> emitted;
    for (std::size_t i = 0; i <= end_; ++i) {
      const sim::TraceEvent& each = event(i);
      if (each.kind != Event::emit || is_client(each.node) || emits<Log>(i) ||
          emits<ServerEvent>(i))
        continue;
      if (has_trigger_ && i == end_) ranks_.add(i, kContext + 1);
      // Reported states and lost changes have rows of their own.
      if (each.time < scope_.begin || emits<StateReport>(i) || emits<sim::process::LostChange>(i))
        continue;
      if (emits<sim::process::ThreadPause>(i) &&
          (is_during_witness(each.time) ||
           each.time + each.payload.get<sim::process::ThreadPause>().length + slow_ >= end_time_))
        ranks_.add(i, kMessage + 2 * pauses++);
      emitted[{type_of(i), sim::kNoNode}].push_back(i);
      if (scope_.labels.is_in_title(name(each.node)) && !emits<sim::process::ThreadPause>(i))
        emitted[{type_of(i), each.node}].push_back(i);
    }
    std::set<std::size_t, std::greater<>> named;
    for (const auto& [key, positions] : emitted) {
      if (key.second != sim::kNoNode && !has_trigger_) ranks_.add(positions.front(), kDetail - 1);
      if (positions.size() > kRareMax) continue;
      if (key.second != sim::kNoNode) named.insert(positions.back());
      for (const std::size_t i : positions) ranks_.add(i, kDetail + 2 * positions.size());
    }
    std::map<sim::NodeId, std::size_t> later;
    for (const std::size_t i : named) ranks_.add(i, kMessage + later[event(i).node]++);
  }

  // Ranks the last log lines, those that report a problem, and those written during the witness.
  void rank_log() {
    constexpr const char* kProblems[] = {"error",     "fatal",     "panic", "warn",
                                         "[err]",     "[wrn]",     "fail",  "corrupt",
                                         "exception", "timed out", "retry"};
    std::set<std::pair<sim::NodeId, std::string>> patterns;
    std::size_t lines = 0, problems = 0, concurrent = 0;
    for (std::size_t i = end_ + 1; i-- > 0 && event(i).time >= scope_.begin;) {
      if (!emits<Log>(i) || is_client(event(i).node)) continue;
      const std::string line = strip_digits(lower_case(event(i).payload.get<Log>().line));
      if (is_during_witness(event(i).time)) ranks_.add(i, kMessage + 1 + concurrent++ / 2);
      if (!patterns.emplace(event(i).node, line).second && lines > 1) continue;
      const auto has = [&](const char* word) { return line.contains(word); };
      ranks_.add(i, kMessage + 2 * (std::ranges::any_of(kProblems, has) ? problems++ : lines++));
    }
  }

  // Returns true if an operation of the witness is pending, of `client` unless that is `kNoNode`.
  bool is_during_witness(sim::Time time, sim::NodeId client = sim::kNoNode) const {
    return has_witness() && std::ranges::any_of(report_->witness, [&](checkers::OperationId id) {
             const checkers::Operation& operation = result_.history.operation(id);
             return instant(operation.invoked_ns) <= time && time <= end_of(operation) &&
                    (client == sim::kNoNode ||
                     client_of(result_.history, operation) == name(client));
           });
  }

  // Returns true if the message belongs to an operation that is unrelated to the witness. In a
  // minimal counterexample, every operation matters.
  bool is_other_request(std::size_t position) const {
    const sim::NodeId client = std::max(event(position).node, event(position).peer);
    return has_witness() && is_client(client) &&
           result_.history.operations().size() > report_->witness.size() + kOtherOperationsMax &&
           !is_during_witness(event(position).time - delay_of(position), client);
  }

  // A program may notice a failure long after the exchange that caused it, and without a causal
  // chain between the two. Packets with a value from the failure message come first, and periodic
  // ones are passed over.
  void rank_last_packets() {
    constexpr std::size_t kScannedMax = 2000, kRepeatsMax = 3, kLastMin = 6;
    std::vector<std::pair<std::size_t, std::string>> packets;
    std::map<std::string, std::size_t> counts;
    for (std::size_t i = end_ + 1; i-- > 0 && packets.size() < kScannedMax;) {
      if (!is_message(i) || segment_of(event(i)) == nullptr || is_overhead(i) ||
          scope_.labels.is_opaque(event(i)))
        continue;
      ++counts[packets.emplace_back(i, scope_.labels.of(event(i))).second];
    }
    if (!packets.empty() && event(packets[0].first).time + slow_ >= end_time_)
      ranks_.add(packets[0].first, kContext + 1);
    std::size_t later = 0, related = 0;
    for (const auto& [position, label] : packets) {
      if (!scope_.labels.witness_value_in(event(position)).empty()) {
        const std::size_t rank = kContext + 1 + related++ / 2;
        ranks_.add(position, rank);
        if (const auto response = response_to(position)) ranks_.add(*response, rank + 1);
      } else if (counts[label] <= kRepeatsMax || later < kLastMin) {
        ranks_.add(position, kMessage + 1 + later++ / 3);
      }
    }
  }

  // Returns the next data in the opposite direction, if the packet goes to the lower port.
  std::optional<std::size_t> response_to(std::size_t position) const {
    const sim::Segment& request = *segment_of(event(position));
    for (std::size_t i = position; i <= end_ && request.port < request.source_port; ++i) {
      const sim::Segment* other = is_message(i) ? segment_of(event(i)) : nullptr;
      if (other != nullptr && other->endpoint == (request.endpoint ^ 1) && !is_overhead(i))
        return i;
    }
    return std::nullopt;
  }

  const EventScope& scope_;
  EventRanks ranks_;
};

}  // namespace

EventRanks notable_events(const FailedRun& run, const EventScope& scope) {
  return EventSearch(run, scope).run();
}

}  // namespace ordeal::tools
