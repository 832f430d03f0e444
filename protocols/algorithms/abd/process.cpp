#include "protocols/algorithms/abd/process.hpp"

#include <algorithm>
#include <memory>

#include "protocols/algorithms/abd/events.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::abd {
namespace {

constexpr const char* kNoMajority = "no majority";

Outcome served(std::optional<std::int64_t> value = std::nullopt) {
  Outcome outcome = Outcome::ok(value);
  outcome.served_by = "a majority";
  return outcome;
}

}  // namespace

Process::Process(sim::Node& machine, ProcessNumber number, const Options& options,
                 const ClientOptions& client)
    : ProtocolClient(machine, number, options, client),
      quorum_(options.rules.quorum_is_majority
                  ? options.replicas.size() / 2 + 1
                  : std::max<std::size_t>(options.replicas.size() / 2, 1)) {}

Outcome Process::perform(const Operation& operation) {
  sim::require(operation.function == Function::read || operation.function == Function::write,
               "ABD supports only reads and writes");
  if (!operation.through.empty()) return Outcome::failed("asks all replicas, not one");
  start_timeout();
  machine_.emit(OperationStarted{operation.key});
  return operation.function == Function::read ? read(operation.key)
                                              : write(operation.key, operation.value);
}

Outcome Process::read(const std::string& key) {
  const std::optional<Tagged> newest = query(key);
  if (!newest) return Outcome::failed(kNoMajority);
  if (options_.rules.read_writes_back && !update(key, *newest)) return Outcome::failed(kNoMajority);
  machine_.emit(OperationFinished{key, *newest, true});
  return served(newest->value);
}

Outcome Process::write(const std::string& key, std::int64_t value) {
  if (options_.rules.write_reads_first) {
    const std::optional<Tagged> newest = query(key);
    if (!newest) return Outcome::failed(kNoMajority);
    // Pitfall: the query can miss an earlier write of this process that reached only a minority.
    // Reusing its tag would give two values the same tag.
    last_tag_number_ = std::max(newest->tag.number, in_doubt_[key]);
  }
  const Tagged tagged{{++last_tag_number_, id_}, value};
  machine_.emit(TagChosen{key, tagged});
  if (!update(key, tagged)) {
    in_doubt_[key] = tagged.tag.number;
    return Outcome::in_doubt(kNoMajority);
  }
  machine_.emit(OperationFinished{key, tagged, false});
  return served();
}

std::optional<Tagged> Process::query(const std::string& key) {
  const auto round = call_majority(Query{key});
  if (!round) return std::nullopt;
  const auto [least, greatest] =
      std::minmax_element(round->responses().begin(), round->responses().end(),
                          [](const auto& a, const auto& b) { return a.reply.tag < b.reply.tag; });
  if (least->reply.tag != greatest->reply.tag) machine_.emit(QuorumDisagreed{key});
  return greatest->reply;
}

bool Process::update(const std::string& key, const Tagged& tagged) {
  return call_majority(Update{key, tagged}) != nullptr;
}

// Sends `request` to all replicas until a majority replies. Returns that round, or null if the
// operation times out. Requests are idempotent, so retries and delayed copies are harmless.
template <class Request>
std::shared_ptr<Round<Request>> Process::call_majority(const Request& request) {
  while (true) {
    const sim::Duration left = deadline_ - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return nullptr;
    const sim::Duration response_timeout =
        client_.retries ? std::min(left, options_.round_timeout) : left;
    const auto round = call_all(machine_, options_.replicas, request, response_timeout);
    if (round->wait_for(quorum_)) return round;
  }
}

}  // namespace ordeal::protocols::abd
