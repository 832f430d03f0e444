#include <random>
#include <set>

#include "node.hpp"

enum class Role { follower, candidate, leader };

Node node;
long term = 0;
std::string vote;  // the candidate voted for in this term; empty if none
Role role = Role::follower;
std::set<std::string> voters;  // nodes that voted for this node in this term
long given = 0;                // ids generated in this term
long last_alarm = 0;
std::mt19937 luck;

std::vector<std::string> others() {
  std::vector<std::string> others = node.ids;
  std::erase(others, node.id);
  return others;
}

// Returns a random election timeout, in seconds.
double patience() { return std::uniform_real_distribution<>(0.15, 0.3)(luck); }

void stand();

// Resets the election timer. When it expires, this node starts an election.
void set_alarm() {
  node.after(patience(), [number = ++last_alarm] {
    if (number == last_alarm) stand();
  });
}

// Becomes a follower in `other_term` if that term is later than the current term.
void notice(long other_term) {
  if (other_term <= term) return;
  if (role == Role::leader) set_alarm();
  term = other_term;
  vote.clear();
  role = Role::follower;
}

void beat(long of_term) {
  if (role != Role::leader || term != of_term) return;
  for (const std::string& other : others()) {
    node.ask(other, {{"type", "AppendEntries"}, {"term", term}},
             [](const Json& answer) { notice(answer["body"]["term"]); });
  }
  node.after(0.05, [of_term] { beat(of_term); });
}

void count_vote(const Json& answer) {
  const Json& body = answer["body"];
  notice(body["term"]);
  if (role != Role::candidate || body["term"] != term || !body["granted"]) return;
  voters.insert(answer["src"]);
  if (voters.size() <= node.ids.size() / 2) return;
  role = Role::leader;
  given = 0;
  beat(term);
}

// Starts an election in a new term.
void stand() {
  if (role == Role::leader) return;
  ++term;
  vote = node.id;
  role = Role::candidate;
  voters = {node.id};
  set_alarm();  // the election may end without a winner
  for (const std::string& other : others()) {
    node.ask(other, {{"type", "RequestVote"}, {"term", term}}, count_vote);
  }
}

int main() {
  node.on("generate", [](const Json& message) {
    if (role != Role::leader) return node.error(message, 11, "ask another node");
    node.reply(message, {{"type", "generate_ok"}, {"id", term * 1'000'000 + ++given}});
  });

  node.on("RequestVote", [](const Json& message) {
    const Json& body = message["body"];
    notice(body["term"]);
    const bool granted = body["term"] == term && (vote.empty() || vote == message["src"]);
    if (granted) {
      vote = message["src"];
      set_alarm();
    }
    node.reply(message, {{"type", "voted"}, {"term", term}, {"granted", granted}});
  });

  node.on("AppendEntries", [](const Json& message) {
    const Json& body = message["body"];
    notice(body["term"]);
    if (body["term"] == term) {
      role = Role::follower;
      set_alarm();
    }
    node.reply(message, {{"type", "appended"}, {"term", term}});
  });

  node.on_start([] {
    const char* seed = std::getenv("SIM_SEED");
    const std::string text = node.id + (seed == nullptr ? "" : seed);
    std::seed_seq seeds(text.begin(), text.end());
    luck.seed(seeds);  // makes runs reproducible
    set_alarm();
  });
  node.run();
}
