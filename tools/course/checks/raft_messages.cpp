#include "tools/course/checks/raft_messages.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {
namespace {

// Returns the field whose name, in lower case and without separators, is `name`; or null.
const Json* paper_field(const Json& body, std::string_view name) {
  for (const auto& [key, value] : body.items()) {
    std::string plain;
    for (const char c : key) {
      if (c != '_' && c != '-') plain += c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c;
    }
    if (plain == name) return &value;
  }
  return nullptr;
}

std::optional<std::uint64_t> paper_number(const Json& body, std::string_view name) {
  const Json* value = paper_field(body, name);
  if (value == nullptr || !value->is_number_unsigned()) return std::nullopt;
  return value->get<std::uint64_t>();
}

std::optional<bool> paper_flag(const Json& body, std::string_view name) {
  const Json* value = paper_field(body, name);
  return value != nullptr && value->is_boolean() ? std::optional(value->get<bool>()) : std::nullopt;
}

// A pre-vote (Ongaro 2014, section 9.6) is a RequestVote with an additional flag, and binds no one.
bool is_vote_request(const Json& body) {
  const auto is_set = [](const Json& value) { return value.is_boolean() && value.get<bool>(); };
  return body["type"] == "RequestVote" && std::none_of(body.begin(), body.end(), is_set);
}

// Returns the terms of the entries in AppendEntries, or nothing if their format is unknown.
std::optional<std::vector<std::uint64_t>> entry_terms(const Json& body) {
  const Json* entries = paper_field(body, "entries");
  if (entries == nullptr || !paper_number(body, "prevlogindex")) return std::nullopt;
  std::vector<std::uint64_t> terms;
  for (const Json& entry : *entries) {
    const bool is_pair = entry.is_array() && entry.size() == 2 && !entry[1].is_number();
    const Json* term = is_pair             ? &entry[0]
                       : entry.is_object() ? paper_field(entry, "term")
                                           : nullptr;
    if (term == nullptr || !term->is_number_unsigned()) return std::nullopt;
    terms.push_back(term->get<std::uint64_t>());
  }
  return terms;
}

}  // namespace

std::optional<std::pair<const char*, std::uint64_t>> RaftMessages::on_sent(const std::string& node,
                                                                           const std::string& to,
                                                                           const Json& body) {
  const std::optional<Term> term = paper_number(body, "term");
  if (const auto id = integer_field(body, "in_reply_to")) {
    const auto request = requests_.extract({node, to, *id});
    if (!request) return std::nullopt;
    on_response(node, to, request.mapped(), body);
    if (request.mapped().is_vote || term != request.mapped().term) return std::nullopt;
    return std::pair("follower", *term);
  }
  if (!term) return std::nullopt;
  if (is_vote_request(body)) {
    on_vote(node, node, *term);
    return std::pair("candidate", *term);
  }
  if (body["type"] != "AppendEntries") return std::nullopt;
  on_leads(node, *term);
  on_entries(*term, body);
  return std::pair("leader", *term);
}

void RaftMessages::on_delivered(const std::string& node, const std::string& from,
                                const Json& body) {
  const std::optional<Term> term = paper_number(body, "term");
  const bool is_vote = is_vote_request(body);
  if (!term || body.contains("in_reply_to") || (!is_vote && body["type"] != "AppendEntries"))
    return;
  Request request{*term, is_vote};
  if (const auto terms = entry_terms(body); terms && !terms->empty()) {
    const Index last = *paper_number(body, "prevlogindex") + terms->size();
    longest_[node] = std::max(longest_[node], last);
    Index& received = leaderships_[*term].received[node];
    request.received_before = received;
    if (terms->back() == *term) received = std::max(received, last);
    // A later request may have been accepted by the time an earlier one is answered.
    for (auto& [key, earlier] : requests_) {
      if (std::get<0>(key) == node) earlier.received_before.reset();
    }
  }
  if (const auto id = integer_field(body, "msg_id")) requests_[{node, from, *id}] = request;
}

void RaftMessages::on_response(const std::string& node, const std::string& to,
                               const Request& request, const Json& body) {
  if (!request.is_vote) {
    if (request.received_before && paper_flag(body, "success") == false) {
      leaderships_[request.term].received[node] = *request.received_before;
    }
    return;
  }
  are_votes_visible_ = true;
  std::optional<bool> is_granted = paper_flag(body, "granted");
  if (!is_granted) is_granted = paper_flag(body, "votegranted");
  if (is_granted == false) return;
  // A vote that answers a stale request is valid in the voter's term.
  const Term term = paper_number(body, "term").value_or(request.term);
  voters_[{request.term, to}].insert(node);
  if (is_granted) voters_[{term, to}].insert(node);
  if (is_granted && term == request.term) on_vote(node, to, term);
}

void RaftMessages::on_vote(const std::string& voter, const std::string& candidate, Term term) {
  const std::string& first = votes_.try_emplace({term, voter}, candidate).first->second;
  verdict_(Rule::one_vote, first == candidate, [&] {
    return voter + " voted for " + first + " and then for " + candidate + " in term " +
           std::to_string(term);
  });
}

void RaftMessages::on_leads(const std::string& node, Term term) {
  std::string& leader = leaderships_[term].leader;
  if (leader == node) return;
  const std::string in_term = "term " + std::to_string(term);
  verdict_(Rule::one_leader, leader.empty(),
           [&] { return leader + " and " + node + " both lead " + in_term; });
  leader = node;
  if (!are_votes_visible_) return;
  std::set<std::string>& voters = voters_[{term, node}];
  voters.insert(node);
  verdict_(Rule::majority_voted, voters.size() > size_ / 2, [&] {
    return node + " became leader of " + in_term + " with the votes of only " +
           std::to_string(voters.size()) + " of " + std::to_string(size_) + " nodes in that term";
  });
}

void RaftMessages::on_entries(Term term, const Json& body) {
  const auto terms = entry_terms(body);
  if (!terms) {
    // The commit index cannot be checked if some entries went unrecognized.
    if (paper_field(body, "entries") != nullptr) commit_ = UINT64_MAX;
    return;
  }
  const std::string& leader = leaderships_[term].leader;
  Index index = *paper_number(body, "prevlogindex");
  std::optional<Term> before = paper_number(body, "prevlogterm");
  if (before.value_or(0) != 0) on_entry(term, index, *before);
  for (const Term entry_term : *terms) {
    on_entry(term, ++index, entry_term);
    if (before) {
      const Term first = preceding_.try_emplace({index, entry_term}, *before).first->second;
      verdict_(Rule::log_matching, first == *before, [&] {
        return "entry " + std::to_string(index) + " of term " + std::to_string(entry_term) +
               " was appended after an entry of term " + std::to_string(first) +
               ", but follows an entry of term " + std::to_string(*before) + " at " + leader;
      });
    }
    before = entry_term;
  }
  longest_[leader] = std::max(longest_[leader], index);
  if (const auto commit = paper_number(body, "leadercommit")) on_commit(term, *commit);
}

void RaftMessages::on_entry(Term term, Index index, Term entry_term) {
  Leadership& leadership = leaderships_[term];
  leadership.log[index] = entry_term;
  const auto committed = committed_.find(index);
  if (committed == committed_.end() || committed->second.second > term) return;
  verdict_(Rule::leader_completeness, committed->second.first == entry_term, [&] {
    return leadership.leader + ", the leader of term " + std::to_string(term) +
           ", has an entry of term " + std::to_string(entry_term) + " at index " +
           std::to_string(index) + ", where an entry of term " +
           std::to_string(committed->second.first) + " was committed";
  });
}

// An index is committed once a majority has an entry at or after it, received in the entry's own
// term, or once all nodes have it (section 5.4.2).
void RaftMessages::on_commit(Term term, Index commit) {
  if (commit <= commit_) return;
  const Leadership& own = leaderships_[term];
  for (auto entry = own.log.upper_bound(commit_); entry != own.log.upper_bound(commit); ++entry) {
    committed_[entry->first] = {entry->second, term};
  }
  commit_ = commit;
  const auto count = [&](const std::map<std::string, Index>& last) {
    return static_cast<std::size_t>(
        std::ranges::count_if(last, [&](const auto& each) { return each.second >= commit; }));
  };
  const bool is_safe = count(longest_) == size_ ||
                       std::any_of(leaderships_.rbegin(), leaderships_.rend(), [&](const auto& of) {
                         return count(of.second.received) + 1 > size_ / 2;
                       });
  const auto entry = own.log.find(commit);
  const bool is_old = entry != own.log.end() && entry->second < term;
  verdict_(Rule::majority_stores, is_safe, [&] {
    return own.leader + " committed entry " + std::to_string(commit) + " in term " +
           std::to_string(term) + " before a majority had accepted " +
           (is_old ? "an entry of that term, so a later leader could replace it" : "it");
  });
}

}  // namespace ordeal::tools
