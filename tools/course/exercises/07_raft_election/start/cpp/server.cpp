#include <random>

#include "node.hpp"

enum class Role { follower, candidate, leader };
constexpr const char* kRoleNames[] = {"follower", "candidate", "leader"};

Node node;
long term = 0;
std::string vote;  // the candidate voted for in this term; empty if none
Role role = Role::follower;
long given = 0;  // ids generated in this term
std::mt19937 rng;

std::vector<std::string> others() {
  std::vector<std::string> others = node.ids;
  std::erase(others, node.id);
  return others;
}

// Returns a random election timeout, in seconds.
double election_timeout() { return std::uniform_real_distribution<>(0.15, 0.3)(rng); }

void count_vote(const Json& answer) {
  // TODO(1): become leader on receiving votes from a majority
  // TODO(3): if no candidate wins, repeat the election
  // TODO(4): check that this reply belongs to the current term
}

// Starts an election in a new term.
void start_election() {
  ++term;
  role = Role::candidate;
  for (const std::string& other : others()) {
    node.call(other, {{"type", "RequestVote"}, {"term", term}}, count_vote);
  }
}

// Lets the simulator draw this node's state and check Raft's properties on it.
Json state() {
  return Json{{"role", kRoleNames[static_cast<int>(role)]}, {"term", term}, {"vote", vote}};
}

int main() {
  node.on("generate", [](const Json& message) {
    if (role != Role::leader) return node.error(message, 11, "try another node");
    node.reply(message, {{"type", "generate_ok"}, {"id", term * 1'000'000 + ++given}});
  });

  node.on("RequestVote", [](const Json& message) {
    // TODO(1): grant the vote
    // TODO(3): grant at most one vote per term
    node.reply(message, {{"type", "voted"}, {"granted", false}});
  });

  node.on("AppendEntries", [](const Json& message) {
    // TODO(2): the leader sends this every 0.05 seconds; the receiver does not start an election
    // TODO(4): unless the sender is a stale leader, which must learn of the new term
    node.reply(message, {{"type", "appended"}});
  });

  node.on_start([] {
    const char* seed = std::getenv("SIM_SEED");
    const std::string text = node.id + (seed == nullptr ? "" : seed);
    std::seed_seq seeds(text.begin(), text.end());
    rng.seed(seeds);  // makes runs reproducible
    node.after(election_timeout(), start_election);
  });
  node.watch(state);
  node.run();
}
