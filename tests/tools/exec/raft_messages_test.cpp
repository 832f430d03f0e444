#include "tools/course/checks/raft_messages.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <vector>

namespace ordeal::tools {
namespace {

// Three servers whose messages are written by hand.
struct RaftConversation {
  using Rule = RaftMessages::Rule;
  std::vector<Rule> violated;
  RaftMessages messages{3, [this](Rule rule, bool holds, const auto&) {
                          if (!holds) violated.push_back(rule);
                        }};
  int last_id = 0;

  // Sends a request. Unless `response` is null, it is delivered and answered.
  void call(const std::string& from, const std::string& to, Json request, Json response) {
    request["msg_id"] = ++last_id;
    messages.on_sent(from, to, request);
    if (response.is_null()) return;
    messages.on_delivered(to, from, request);
    response.update({{"type", "response"}, {"in_reply_to", last_id}, {"term", request["term"]}});
    messages.on_sent(to, from, response);
  }
  void vote(const std::string& voter, const std::string& candidate, unsigned term, bool granted) {
    call(candidate, voter, {{"type", "RequestVote"}, {"term", term}}, {{"voteGranted", granted}});
  }
  // `fields` has the keys other than "type". The message is lost if `success` is empty.
  void append(const std::string& from, const std::string& to, const std::string& fields,
              std::optional<bool> success = {}) {
    call(from, to, Json::parse(R"({"type": "AppendEntries", )" + fields + '}'),
         success ? Json{{"success", *success}} : Json());
  }
  bool has_only(Rule rule) const { return violated == std::vector{rule}; }
};

std::string append_fields(int term, int index, int index_term, const std::string& entries,
                          int commit) {
  return R"("term": )" + std::to_string(term) + R"(, "prev_log_index": )" + std::to_string(index) +
         R"(, "prev_log_term": )" + std::to_string(index_term) + R"(, "entries": [)" + entries +
         R"(], "leader_commit": )" + std::to_string(commit);
}

TEST_CASE_FIXTURE(RaftConversation, "Raft's messages reveal wrong elections") {
  vote("n2", "n1", 1, true);
  append("n1", "n2", R"("term": 1)");
  REQUIRE(violated.empty());
  SUBCASE("a second vote") {
    vote("n2", "n3", 1, true);
    CHECK(has_only(Rule::one_vote));
  }
  SUBCASE("a vote by a candidate") {
    vote("n1", "n3", 1, true);
    CHECK(has_only(Rule::one_vote));
  }
  SUBCASE("a pre-vote is no vote") {
    call("n3", "n2", {{"type", "RequestVote"}, {"term", 1U}, {"pre_vote", true}},
         {{"granted", true}});
    CHECK(violated.empty());
  }
  SUBCASE("a second leader") {
    append("n3", "n2", R"("term": 1)");
    CHECK(violated == std::vector{Rule::one_leader, Rule::majority_voted});
  }
  SUBCASE("a refused vote, and one of an earlier term") {
    vote("n3", "n1", 2, false);
    append("n1", "n2", R"("term": 2)");
    CHECK(has_only(Rule::majority_voted));
  }
}

TEST_CASE_FIXTURE(RaftConversation, "Raft's messages reveal wrong commits") {
  const std::string entry = R"([1, "a"])";
  SUBCASE("an entry that was lost or rejected") {
    append("n1", "n2", append_fields(1, 0, 0, entry, 0));
    append("n1", "n3", append_fields(1, 0, 0, entry, 0), false);
    append("n1", "n2", append_fields(1, 1, 1, "", 1));
    CHECK(has_only(Rule::majority_stores));
  }
  SUBCASE("an entry of an earlier term") {
    append("n1", "n2", append_fields(3, 0, 0, entry, 0), true);
    append("n1", "n2", append_fields(3, 1, 1, "", 1));
    CHECK(has_only(Rule::majority_stores));
  }
  SUBCASE("a commit that is announced only in a later term") {
    append("n1", "n2", append_fields(1, 0, 0, entry, 0), true);
    append("n1", "n2", append_fields(3, 1, 1, "", 1));
    CHECK(violated.empty());
  }
  SUBCASE("a leader without a committed entry") {
    append("n1", "n2", append_fields(1, 0, 0, entry, 0), true);
    append("n1", "n2", append_fields(1, 1, 1, "", 1));
    append("n3", "n2", append_fields(2, 0, 0, R"({"term": 2})", 0));
    CHECK(has_only(Rule::leader_completeness));
  }
  SUBCASE("one entry after two different entries") {
    append("n1", "n2", append_fields(3, 1, 1, R"([3, "c"])", 0));
    append("n2", "n3", append_fields(4, 1, 2, R"([3, "c"])", 0));
    CHECK(has_only(Rule::log_matching));
  }
  SUBCASE("entries in an unknown format are not checked") {
    append("n1", "n2", append_fields(1, 0, 0, R"("a")", 0), true);
    append("n1", "n2", append_fields(1, 1, 1, "", 1));
    CHECK(violated.empty());
  }
}

}  // namespace
}  // namespace ordeal::tools
