// Redis, and servers that speak its protocol. If an address is a sentinel's, requests go to the
// master that it names. In a Redis Cluster, requests follow MOVED and ASK redirects, and one
// address is enough. Otherwise reads go to the client's home address, even if that is a replica;
// sets are read at the master, because only lost elements count there.

#include <algorithm>
#include <array>
#include <map>
#include <sstream>
#include <utility>

#include "tools/backends/drivers/drivers.hpp"
#include "tools/backends/drivers/redis_operation.hpp"
#include "tools/backends/drivers/store_address.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;
using Command = RedisConnection::Command;

constexpr int kRedisPort = 6379;
constexpr int kRedirectsMax = 5;

// Returns true if the error guarantees that the command had no effect. Other errors can occur after
// it took effect.
bool did_nothing(const RedisReply& reply) {
  constexpr std::string_view kKnown[] = {
      "READONLY",    "LOADING", "MASTERDOWN", "NOREPLICAS", "MISCONF",   "OOM",  "MOVED",   "ASK",
      "CLUSTERDOWN", "NOAUTH",  "NOPERM",     "WRONGTYPE",  "EXECABORT", "BUSY", "TRYAGAIN"};
  return std::ranges::find(kKnown, reply.text.substr(0, reply.text.find(' '))) != std::end(kKnown);
}

// Matches "MOVED 3999 127.0.0.1:6381" and "ASK 3999 127.0.0.1:6381".
bool is_redirect(const RedisReply& reply) {
  return reply.is_error() && (reply.text.starts_with("MOVED ") || reply.text.starts_with("ASK "));
}

// Returns the address of the cluster member "host:port" with the credentials of `known`. A member
// without a host is on the host of `known`.
std::string member_address(const std::string& known, const std::string& member) {
  const std::size_t at = known.rfind('@');
  const std::string prefix = at == std::string::npos ? "redis://" : known.substr(0, at + 1);
  return prefix + (member.starts_with(':') ? read_store_address(known).host : "") + member;
}

class RedisDriver final : public Driver {
 public:
  explicit RedisDriver(const DriverContext& context) : context_(context) {}

  Outcome run(const Operation& operation, const std::string& id) override {
    const bool reads = is_read_only(operation);
    const RedisRequest request =
        redis_request(operation, context_.workload, context_.deduplicates && !reads ? id : "");
    const std::string owner = owners_[request.hash_tag];
    const Result<std::string> address =
        owner.empty() ? address_for(!reads || context_.workload == "set") : owner;
    Outcome outcome = address.ok() ? send(operation, request, *address)
                                   : Outcome::failed(address.error().message);
    if (reads && outcome.type == OutcomeType::info) outcome.type = OutcomeType::fail;
    if (!outcome.is_served()) {  // there may have been a failover
      nodes_.clear();
      owners_.clear();
    }
    return outcome;
  }

 private:
  struct Node {
    std::unique_ptr<RedisConnection> link;
    bool accepts_writes = false;
  };

  // Sends the request and follows redirects. A node that redirects has executed nothing: within
  // MULTI it redirects each command and then aborts the transaction.
  Outcome send(const Operation& operation, const RedisRequest& request, std::string address) {
    bool is_asking = false;
    for (int redirects = 0; redirects <= kRedirectsMax; ++redirects) {
      Node* node = &nodes_[address];
      const Status connected = connect(address, *node);
      if (!connected.ok()) return Outcome::failed(connected.error().message);
      std::vector<Command> commands = request.commands;
      if (is_asking) commands.insert(commands.begin(), Command{"ASKING"});
      const std::vector<RedisReply> replies = node->link->execute(commands);
      const auto redirect = std::ranges::find_if(replies, is_redirect);
      Outcome outcome = replies.size() < commands.size() ? Outcome::in_doubt(node->link->why())
                                                         : outcome_of(operation, replies.back());
      outcome.served_by = node->link->node();
      if (outcome.type != OutcomeType::fail || redirect == replies.end()) return outcome;
      address = member_address(address, redirect->text.substr(redirect->text.rfind(' ') + 1));
      log_debug("Redis redirect: ", redirect->text);
      is_asking = redirect->text.starts_with("ASK");  // applies to this request alone
      if (!is_asking) owners_[request.hash_tag] = address;
    }
    return Outcome::failed("too many redirects");
  }

  // The prefix ERR is also used for errors about the condition of the server.
  static bool is_data_error(const std::string& error) {
    constexpr std::array kPhrases = {"WRONGTYPE",      "already exists",  "no such key",
                                     "out of range",   "not an integer",  "not a valid float",
                                     "would overflow", "equal or smaller"};
    return std::ranges::any_of(kPhrases, [&](const char* each) { return error.contains(each); });
  }

  static Outcome outcome_of(const Operation& operation, const RedisReply& reply) {
    if (!reply.is_error()) return redis_outcome(operation, reply);
    if (is_user_command(operation) && is_data_error(reply.text))
      return failed_precondition(reply.text);
    // No checker reads the outcome of a user's command, and a twin run needs a definite one.
    return did_nothing(reply) || is_user_command(operation) ? Outcome::failed(reply.text)
                                                            : Outcome::in_doubt(reply.text);
  }

  // Returns the home address, or the next one that is reachable and suitable.
  Result<std::string> address_for(bool writes) {
    Status last;
    const std::size_t count = context_.addresses->size();
    for (std::size_t i = 0; i < count; ++i) {
      std::string address = (*context_.addresses)[(context_.preferred_address + i) % count];
      Node& node = nodes_[address];
      const Status connected = connect(address, node);
      if (connected.ok() && (!writes || node.accepts_writes)) return address;
      if (!connected.ok()) last = connected;
      if (last.ok()) last = Error{ExitCode::inconclusive, node.link->node() + " is read-only"};
    }
    return last.error();
  }

  // Connects `node` to the address `text`, unless it is connected.
  Status connect(const std::string& text, Node& node) const {
    if (node.link != nullptr) return {};
    const StoreAddress address = read_store_address(text);
    const std::string host = address.host.empty() ? "127.0.0.1" : address.host;
    auto link = open(host, address.port == 0 ? kRedisPort : address.port, address);
    RedisReply role = link->execute({"ROLE"});
    if (is_called(role, "sentinel")) {
      const std::vector<RedisReply>& known = role.elements.back().elements;
      const std::string name =
          !address.name.empty() || known.empty() ? address.name : known[0].text;
      const RedisReply master = link->execute({"SENTINEL", "GET-MASTER-ADDR-BY-NAME", name});
      if (master.elements.size() != 2) {
        return Error{ExitCode::inconclusive,
                     link->node() + " does not monitor the master \"" + name + '"'};
      }
      link = open(master.elements[0].text, std::stoi(master.elements[1].text), address);
      role = link->execute({"ROLE"});
    } else if (!role.is_error() && !address.name.empty()) {
      RedisReply selected = link->execute({"SELECT", address.name});
      if (selected.is_error()) role = std::move(selected);
    }
    if (role.is_error()) return Error{ExitCode::inconclusive, role.text};
    node.accepts_writes = discover_cluster(*link, text) || !is_called(role, "slave");
    node.link = std::move(link);
    return {};
  }

  // Adds the other members of the node's cluster to the shared addresses, so that clients go on
  // when the user's addresses are down. Returns false if the node is not in a cluster.
  bool discover_cluster(RedisConnection& link, const std::string& address) const {
    const RedisReply members = link.execute(Command{"CLUSTER", "NODES"});
    if (members.kind != RedisReply::Kind::text) return false;
    std::istringstream lines(members.text);
    for (std::string line; std::getline(lines, line);) {
      std::string name, endpoint;  // "07c37dfe 127.0.0.1:30004@31004 slave ..."
      std::istringstream(line) >> name >> endpoint;
      if (endpoint.empty() || endpoint.starts_with(':')) continue;
      const std::string member = member_address(address, endpoint.substr(0, endpoint.find('@')));
      if (!std::ranges::contains(*context_.addresses, member))
        context_.addresses->push_back(member);
    }
    return true;
  }

  std::unique_ptr<RedisConnection> open(const std::string& host, int port,
                                        const StoreAddress& address) const {
    auto link = std::make_unique<RedisConnection>(host, port, *context_.waiting);
    if (address.password.empty()) return link;
    Command login = {"AUTH", address.password};
    if (!address.user.empty()) login.insert(login.begin() + 1, address.user);
    link->execute(login);  // a failed login shows up in the next reply
    return link;
  }

  static bool is_called(const RedisReply& role, std::string_view name) {
    return !role.elements.empty() && role.elements[0].text == name;
  }

  DriverContext context_;
  std::map<std::string, Node> nodes_;          // by address
  std::map<std::string, std::string> owners_;  // by hash tag: the address that MOVED named
};

}  // namespace

std::unique_ptr<Driver> make_redis(const DriverContext& context) {
  return std::make_unique<RedisDriver>(context);
}

}  // namespace ordeal::tools
