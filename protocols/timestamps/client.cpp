#include "protocols/timestamps/client.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "protocols/lib/apply_part.hpp"
#include "protocols/lib/ask_until.hpp"
#include "protocols/timestamps/true_time.hpp"

namespace ordeal::protocols::timestamps {

TimestampClient::TimestampClient(sim::Node& machine, int process, const ClientOptions& client,
                                 const Options& options)
    : machine_(machine),
      client_(client),
      options_(options),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome TimestampClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the nodes execute transactions");
  const bool only_reads = std::ranges::all_of(operation.parts, [](const MicroOperation& part) {
    return part.function == MicroFunction::read;
  });
  return try_until_done(machine_, client_, options_.answer_timeout, [&](sim::Duration deadline) {
    return only_reads ? read(operation.parts, deadline) : change(operation.parts, deadline);
  });
}

// Runs a read-only transaction at TT.now().latest, which exceeds the timestamp of every commit
// acknowledged earlier. With hybrid logical clocks, the read timestamp only covers this client's
// own observations, so the read may miss commits that other clients have seen.
AttemptResult TimestampClient::read(const std::vector<MicroOperation>& parts,
                                    sim::Duration deadline) {
  known_ = std::max(known_, true_time(machine_, options_.uncertainty).latest);
  const Stamp moment = known_;
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : parts) {
    const auto seen = ask_until(machine_, options_.owner_of(part.key), ReadAt{part.key, moment},
                                deadline, 2 * options_.answer_timeout);
    if (!seen) return {Outcome::failed("timeout")};
    outcome.parts.push_back(seen->value);
  }
  return {std::move(outcome)};
}

AttemptResult TimestampClient::change(const std::vector<MicroOperation>& parts,
                                      sim::Duration deadline) {
  Commit request{{session_, ++attempts_}, 0, known_, {}};
  std::map<std::string, Value> values;
  Outcome outcome = Outcome::ok();
  const sim::NodeId coordinator = options_.owner_of(parts.front().key);
  for (const MicroOperation& part : parts) {
    if (!values.contains(part.key)) {
      const auto seen = ask_until(machine_, options_.owner_of(part.key), Read{part.key}, deadline,
                                  options_.answer_timeout);
      if (!seen) return {Outcome::failed("timeout")};
      if (values.empty()) request.life = seen->life;
      request.accesses[part.key].seen = seen->stamp;
      values[part.key] = seen->value;
    }
    Value& value = values[part.key];
    outcome.parts.emplace_back();
    if (part.function == MicroFunction::read) {
      outcome.parts.back() = value;
      continue;
    }
    if (!apply_part(part, value)) return {Outcome::refused("aborted: overdrawn")};
    request.accesses[part.key].value = value;
  }
  const auto known =
      ask_until(machine_, coordinator, request, deadline, 4 * options_.answer_timeout);
  if (!known) return {Outcome::in_doubt("timeout")};
  if (known->fate != Fate::committed) return {Outcome::failed("aborted: conflict"), true};
  known_ = std::max(known_, known->stamp);
  return {std::move(outcome)};
}

}  // namespace ordeal::protocols::timestamps
