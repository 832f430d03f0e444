#include <memory>

#include "node.hpp"

Node node;
std::map<long, Json> lists;

std::string shard_of(const Json& part) {
  return node.ids[part[1].get<std::size_t>() % node.ids.size()];
}

// Applies `parts` to `lists`, and returns them with the results of the reads filled in.
Json apply_operations(Json parts, std::map<long, Json>& lists) {
  for (Json& part : parts) {
    Json& list = lists[part[1].get<long>()];
    if (part[0] == "append") {
      list.push_back(part[2]);
    } else {
      part[2] = list;
    }
  }
  return parts;
}

struct Transaction {
  Json request;
  std::map<std::string, Json> parts;  // by shard
  std::map<std::string, Json> votes;  // each shard's results
};

void count(Transaction& transaction, const Json& answer) {
  // TODO(1): if all vote yes, send commit. Otherwise send abort, and reply to the client:
  // node.error(transaction.request, 30, "conflict, or a shard is unreachable")
  transaction.votes[answer["src"]] = answer["body"]["parts"];
  if (transaction.votes.size() < transaction.parts.size()) return;
  Json done = transaction.request["body"]["txn"];
  for (Json& part : done) {
    Json& of_shard = transaction.votes[shard_of(part)];
    part = of_shard.front();
    of_shard.erase(0);
  }
  node.reply(transaction.request, {{"type", "txn_ok"}, {"txn", done}});
}

void begin(const Json& message) {
  const auto transaction = std::make_shared<Transaction>();
  transaction->request = message;
  for (const Json& part : message["body"]["txn"]) {
    transaction->parts[shard_of(part)].push_back(part);
  }
  for (const auto& [shard, parts] : transaction->parts) {
    node.call(shard, {{"type", "prepare"}, {"parts", parts}},
              [transaction](const Json& answer) { count(*transaction, answer); });
  }
  // TODO(1): treat a vote that is missing after 0.2 seconds as no
  // TODO(3): a yes that arrives later must not change the decision
}

int main() {
  node.on("txn", begin);

  node.on("prepare", [](const Json& message) {
    // TODO(1): only prepare the operations and return the reads. Apply them at commit
    // TODO(2): vote no if another prepared transaction uses any of the same lists
    // TODO(4): a prepared node must learn the outcome, even if that message is lost
    // TODO(5): yes votes and the coordinator's decisions must survive a crash
    node.reply(message,
               {{"type", "yes"}, {"parts", apply_operations(message["body"]["parts"], lists)}});
  });

  node.on("commit", [](const Json& message) {
    // TODO(1)
  });

  node.on("abort", [](const Json& message) {
    // TODO(1)
  });

  node.watch([] { return Json{{"lists", lists}}; });  // shown in diagrams
  node.run();
}
