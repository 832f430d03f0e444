// The properties use messages rather than reported state, because only a message commits a node to
// anything. They do not depend on the order in which an acceptor's threads send their responses. A
// proposer may call its own acceptor without a message; that acceptor is then assumed to have given
// the most favorable response.

#include "tools/course/checks/paxos_messages.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {
namespace {

class PaxosMessageProperties final : public MessageProperties {
 public:
  PaxosMessageProperties(const protocols::Cluster& cluster, ExecState& state)
      : MessageProperties(cluster, state, std::chrono::seconds(10)) {}

 private:
  using Ballot = std::int64_t;
  using Names = std::set<std::string>;

  // The accepted proposal that a promise reports. The ballot is 0 if there is none.
  struct Report {
    Ballot ballot = 0;
    Json value = {};
  };
  struct Acceptor {
    std::set<std::pair<Ballot, Ballot>> promises;  // the promised and the reported ballot
    std::set<Ballot> accepted;
  };
  // One proposer's use of one ballot.
  struct Round {
    bool prepares_itself = false;  // by a message
    bool has_proposed = false;
    std::multimap<std::string, Report> promises;  // those received, by acceptor
  };
  struct Proposal {
    Json value;
    Names voters = {};         // the acceptors that have received it and were allowed to accept it
    Names silent_voters = {};  // its proposers, unless they have sent it to themselves
  };
  struct Instance {
    std::string name;  // e.g. "key 3"
    std::map<std::string, Acceptor> acceptors;
    std::map<std::string, std::map<Ballot, Round>> rounds;  // by proposer
    std::map<Ballot, Proposal> proposals;
    Json learned;  // the first value that a client was given
  };

  static std::string text(Ballot ballot) { return "ballot " + std::to_string(ballot); }
  static std::string text(const Report& report) {
    return report.ballot == 0 ? "no value"
                              : compact_json(report.value) + " from " + text(report.ballot);
  }
  static Report report_in(const Json& promise) {
    const Json value = promise.value("accepted_value", Json());
    return {value.is_null() ? 0 : integer_field(promise, "accepted_ballot").value_or(0), value};
  }

  Instance& instance_of(const Json& body) {
    const std::int64_t key = *integer_field(body, "key");
    Instance& instance = instances_[key];
    if (instance.name.empty()) instance.name = "key " + std::to_string(key);
    return instance;
  }
  std::size_t majority() const { return cluster_.nodes.size() / 2 + 1; }

  // Returns the field that `body` lacks, if any.
  static std::optional<std::string> missing_field(const std::string& type, const Json& body) {
    if (!integer_field(body, "key")) return R"(an integer "key")";
    if (integer_field(body, "ballot").value_or(0) < 1) return R"(a positive integer "ballot")";
    if (type == "accept" && !body.contains("value")) return R"(a "value")";
    const Report report = report_in(body);
    if (type == "promise" && !report.value.is_null() && report.ballot < 1) {
      return R"(a positive integer "accepted_ballot" with its "accepted_value")";
    }
    return std::nullopt;
  }

  void on_message(const ObservedMessage& message) override {
    const Json& body = message.body;
    const std::string type = body["type"];
    if (type != "prepare" && type != "promise" && type != "accept" && type != "accepted") return;
    const auto missing = missing_field(type, body);
    expect(well_formed_, !missing, [&] {
      return (message.is_sent ? message.node : message.peer) + " sent " + compact_json(body) +
             ", which needs " + *missing;
    });
    if (missing) return;
    Instance& instance = instance_of(body);
    const Ballot ballot = *integer_field(body, "ballot");
    if (!message.is_sent) {
      if (type == "accept") on_accept_received(instance, message, ballot);
      if (type != "promise") return;
      instance.rounds[message.node][ballot].promises.emplace(message.peer, report_in(body));
    } else if (type == "prepare") {
      instance.rounds[message.node][ballot].prepares_itself |= message.peer == message.node;
    } else if (type == "promise") {
      on_promise(instance, message.node, ballot, report_in(body));
    } else if (type == "accept") {
      on_accept(instance, message, ballot);
    } else {
      on_accepted(instance, message.node, ballot);
    }
  }

  void on_promise(Instance& instance, const std::string& node, Ballot ballot,
                  const Report& report) {
    Acceptor& acceptor = instance.acceptors[node];
    acceptor.promises.emplace(ballot, report.ballot);
    const auto subject = [&] {
      return node + " promised " + text(ballot) + " of " + instance.name + " and reported " +
             text(report);
    };
    const auto later = acceptor.accepted.upper_bound(report.ballot);
    expect(reports_accepted_, later == acceptor.accepted.end() || *later >= ballot,
           [&] { return subject() + ", although it had accepted " + text(*later); });
    if (report.ballot == 0) return;
    // A node may have accepted its own proposal and crashed before it sent it.
    const auto proposal = instance.proposals.find(report.ballot);
    const bool was_proposed = proposal != instance.proposals.end()
                                  ? proposal->second.value == report.value
                                  : instance.rounds[node].contains(report.ballot);
    expect(reports_accepted_, was_proposed,
           [&] { return subject() + ", but that value was not proposed in that ballot"; });
    if (proposal != instance.proposals.end()) return;
    instance.proposals.emplace(report.ballot, Proposal{report.value, {node}});
  }

  void on_accepted(Instance& instance, const std::string& node, Ballot ballot) {
    Acceptor& acceptor = instance.acceptors[node];
    acceptor.accepted.insert(ballot);
    const auto broken = std::ranges::find_if(acceptor.promises, [&](const auto& promise) {
      return promise.second < ballot && ballot < promise.first;
    });
    expect(promise_kept_, broken == acceptor.promises.end(), [&] {
      return node + " accepted " + text(ballot) + " of " + instance.name +
             ", although it had promised " + text(broken->first);
    });
  }

  void on_accept_received(Instance& instance, const ObservedMessage& message, Ballot ballot) {
    // A proposal is new here only if the operator has sent it.
    Proposal& proposal =
        instance.proposals.try_emplace(ballot, Proposal{message.body["value"]}).first->second;
    const auto& promises = instance.acceptors[message.node].promises;
    if (promises.empty() || promises.rbegin()->first <= ballot)
      proposal.voters.insert(message.node);
  }

  void on_accept(Instance& instance, const ObservedMessage& message, Ballot ballot) {
    const Json& value = message.body["value"];
    const auto subject = [&] {
      return message.node + " proposed " + compact_json(value) + " in " + text(ballot) + " of " +
             instance.name;
    };
    Proposal& proposal = instance.proposals.try_emplace(ballot, Proposal{value}).first->second;
    expect(one_value_, proposal.value == value, [&] {
      return subject() + ", but " + compact_json(proposal.value) +
             " was proposed in that ballot before";
    });
    Round& round = instance.rounds[message.node][ballot];
    if (!std::exchange(round.has_proposed, true)) {
      proposal.silent_voters.insert(message.node);
      expect(proposal_safe_, is_safe(instance, message.node, ballot, value),
             [&] { return subject() + promises_text(round); });
    }
    if (message.peer == message.node) proposal.silent_voters.erase(message.node);
  }

  // Returns true if, in some majority of the promises, the highest report is `value` or no value.
  bool is_safe(Instance& instance, const std::string& proposer, Ballot ballot,
               const Json& value) const {
    const std::map<Ballot, Round>& rounds = instance.rounds[proposer];
    auto promises = rounds.at(ballot).promises;
    if (!rounds.at(ballot).prepares_itself) {
      promises.emplace(proposer, Report{});
      for (const auto& [earlier, proposal] : instance.proposals) {
        if (earlier < ballot) promises.emplace(proposer, Report{earlier, proposal.value});
      }
      for (const auto& [earlier, round] : rounds) {
        if (earlier < ballot && !round.has_proposed)
          promises.emplace(proposer, Report{earlier, value});
      }
    }
    return std::ranges::any_of(promises, [&](const auto& highest) {
      if (highest.second.ballot != 0 && highest.second.value != value) return false;
      Names quorum;
      for (const auto& [acceptor, report] : promises) {
        if (report.ballot <= highest.second.ballot) quorum.insert(acceptor);
      }
      return quorum.size() >= majority();
    });
  }

  std::string promises_text(const Round& round) const {
    std::string list;
    std::string previous;
    for (const auto& [acceptor, report] : round.promises) {
      if (std::exchange(previous, acceptor) == acceptor) continue;
      list += (list.empty() ? "" : ", ") + acceptor + " (" + text(report) + ')';
    }
    return ". That needs promises for this ballot from " + std::to_string(majority()) +
           " nodes, and the value with the highest ballot among them. It had received " +
           (list.empty() ? "no promise" : "the promises of " + list);
  }

  bool may_be_chosen(const Proposal& proposal) const {
    Names voters = proposal.voters;
    voters.insert(proposal.silent_voters.begin(), proposal.silent_voters.end());
    return voters.size() >= majority();
  }

  void on_response(const std::string& node, const Json& request, const Json& response) override {
    const bool is_write = request["type"] == "write";
    const bool is_refusal = response["type"] == "error";
    const Json value = (is_write ? request : response).value("value", Json());
    if (value.is_null()) return;
    Instance& instance = instance_of(request);
    const bool is_chosen = std::ranges::any_of(instance.proposals, [&](const auto& entry) {
      return (entry.second.value != value) == is_refusal && may_be_chosen(entry.second);
    });
    const auto subject = [&] {
      const std::string action = !is_write    ? " returned "
                                 : is_refusal ? " refused the write of "
                                              : " acknowledged the write of ";
      return node + action + compact_json(value) + " for " + instance.name;
    };
    expect(learned_is_chosen_, is_chosen, [&] {
      return subject() + ", but no majority had accepted " +
             (is_refusal ? "another value" : "that value") + " in one ballot";
    });
    if (is_refusal) return;
    if (instance.learned.is_null()) instance.learned = value;
    expect(agreement_, instance.learned == value, [&] {
      return subject() + ", but " + compact_json(instance.learned) + " had been chosen";
    });
  }

  std::map<std::int64_t, Instance> instances_;  // by key

  // Reports show the first violated property, so causes precede their effects.
  using enum protocols::PropertyKind;
  const std::size_t well_formed_ = declare("messages-well-formed", always);
  const std::size_t promise_kept_ = declare("promise-kept", always);
  const std::size_t one_value_ = declare("one-value-per-ballot", always);
  const std::size_t reports_accepted_ = declare("promise-reports-accepted", always);
  const std::size_t proposal_safe_ = declare("proposal-is-safe", always);
  const std::size_t learned_is_chosen_ = declare("learned-is-chosen", always);
  const std::size_t agreement_ = declare("agreement", always);
};

}  // namespace

std::unique_ptr<protocols::Properties> make_paxos_message_properties(
    const protocols::Cluster& cluster, ExecState& state) {
  return std::make_unique<PaxosMessageProperties>(cluster, state);
}

}  // namespace ordeal::tools
