#include "protocols/systems/corda/client.hpp"

#include <algorithm>
#include <map>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/corda/messages.hpp"

namespace ordeal::protocols::corda {
namespace {

class BankClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    if (!operation.through.empty())
      return Outcome::failed("corda does not support `through`: each account has one party");
    start_timeout();
    const std::vector<MicroOperation>& parts = operation.parts;
    const auto are_all = [&](MicroFunction function) {
      return std::ranges::all_of(parts, [&](const MicroOperation& part) {
        return part.function == function && (function == MicroFunction::add || part.value >= 0);
      });
    };
    if (are_all(MicroFunction::read)) return audit(parts);
    if (are_all(MicroFunction::write)) return issue(parts);
    if (!are_all(MicroFunction::add) || parts.size() != 2 || parts[1].value <= 0 ||
        parts[0].value != -parts[1].value)
      return Outcome::failed("expected only reads, only writes, or [add PAYER -N, add PAYEE N]");
    const std::string id = 'p' + std::to_string(process_) + '.' + std::to_string(++payments_);
    return run_flow(options_.holder_of(parts[0].key),
                    {id, parts[0].key, {{parts[1].key, parts[1].value}}});
  }

 private:
  template <class M>
  std::optional<typename M::Reply> call(sim::NodeId party, const M& request) {
    if (client_.retries) return call_until_deadline(party, request, options_.resend_after);
    return has_time() ? machine_.call(party, request, time_left()) : std::nullopt;
  }

  Outcome issue(const std::vector<MicroOperation>& parts) {
    StartFlow request{"issue", "", {}};
    for (const MicroOperation& part : parts) {
      request.id += ' ' + part.key + '=' + std::to_string(part.value);
      request.outputs.push_back({part.key, part.value});
    }
    return run_flow(options_.parties.front(), request);
  }

  Outcome run_flow(sim::NodeId party, const StartFlow& request) {
    const auto verdict = call(party, request);
    if (!verdict) return Outcome::in_doubt("timeout");
    const bool is_ok = verdict->status == Status::accepted;
    Outcome outcome = is_ok ? Outcome::ok() : Outcome::refused(status_text(verdict->status));
    if (is_ok) outcome.parts.resize(request.payer.empty() ? request.outputs.size() : 2);
    outcome.served_by = machine_.kernel().name_of(party);
    return outcome;
  }

  Outcome audit(const std::vector<MicroOperation>& parts) {
    std::set<sim::NodeId> holders;
    for (const MicroOperation& part : parts) holders.insert(options_.holder_of(part.key));
    for (const sim::NodeId party : holders) {
      const auto list = call(party, ListTransactions{fetched_[party]});
      if (!list) return Outcome::failed("timeout");
      fetched_[party] += list->transactions.size();
      for (const Transaction& transaction : list->transactions) seen_.add(transaction);
    }
    Outcome outcome = Outcome::ok();
    for (const MicroOperation& part : parts) {
      std::vector<std::int64_t>& balance = outcome.parts.emplace_back();
      const auto states = seen_.unconsumed().find(part.key);
      if (states == seen_.unconsumed().end()) continue;
      balance.push_back(0);
      for (const auto& [ref, state] : states->second) balance.front() += state.amount;
    }
    return outcome;
  }

  std::uint64_t payments_ = 0;
  Ledger seen_;
  std::map<sim::NodeId, std::uint64_t> fetched_;  // the number of transactions from each party
};

}  // namespace

std::unique_ptr<Client> make_client(sim::Node& machine, ProcessNumber process,
                                    const Options& options, const ClientOptions& client) {
  return std::make_unique<BankClient>(machine, process, options, client);
}

}  // namespace ordeal::protocols::corda
