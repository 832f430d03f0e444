#pragma once
// Defines a server that stores objects in memory and executes requests one at a time.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/world.hpp"

namespace ordeal::tools::simulated {

using Numbers = std::vector<std::int64_t>;

// The response to an `ObjectRequest`.
struct Told {
  bool done = true;  // false if the request was rejected
  Numbers numbers{};
  std::string text{};
};
BOOST_DESCRIBE_STRUCT(Told, (), (done, numbers, text))

// A request to apply `function` to the object `key`.
struct Ask {
  using Reply = Told;
  std::string function{};
  std::string key{};
  std::int64_t client = 0;
  Numbers numbers{};
  std::string text{};
};
BOOST_DESCRIBE_STRUCT(Ask, (), (function, key, client, numbers, text))

// Message type names are part of decision names, so renaming the structs would change every run.
using ObjectRequest = Ask;
using ObjectResponse = Told;

// The server's state. The function name of a request selects the kind of object and the members
// that it uses.
class Objects {
 public:
  ObjectResponse perform(const ObjectRequest& request) {
    Numbers& inside = lists_[request.key];
    const std::string& f = request.function;
    if (f == "enqueue" || f == "push" || f == "append" || f == "send") return put(inside, request);
    if (f == "dequeue") return take(inside, inside.begin());
    if (f == "least") return take(inside, std::ranges::min_element(inside));
    if (f == "pop") return take(inside, inside.empty() ? inside.end() : inside.end() - 1);
    if (f == "all") return {true, inside, ""};
    if (f == "poll") return poll(inside, positions_[{request.client, request.key}]);
    if (f == "echo") return {true, request.numbers, ""};
    if (f == "generate") return {true, {++last_}, ""};
    if (f == "acquire" || f == "release" || f == "write") return lock(request);
    if (f == "insert") return {taken_.insert(request.numbers[0]).second, {}, ""};
    if (f == "vote" || f == "decide") return commit(request);
    return text(request);
  }

 private:
  static ObjectResponse put(Numbers& inside, const ObjectRequest& request) {
    const auto place = static_cast<std::int64_t>(inside.size());
    inside.push_back(request.numbers[0]);
    return {true, {place}, ""};
  }

  static ObjectResponse take(Numbers& inside, Numbers::iterator at) {
    if (at == inside.end()) return {};
    const std::int64_t taken = *at;
    inside.erase(at);
    return {true, {taken}, ""};
  }

  // Returns the offset of the first message, followed by at most three messages.
  static ObjectResponse poll(const Numbers& log, std::size_t& position) {
    const std::size_t count = std::min<std::size_t>(3, log.size() - position);
    Numbers polled = {static_cast<std::int64_t>(position)};
    for (std::size_t i = 0; i < count; ++i) polled.push_back(log[position++]);
    return {true, polled, ""};
  }

  ObjectResponse lock(const ObjectRequest& request) {
    if (request.function == "write") {
      const bool is_let_in = request.numbers[0] >= greatest_;
      if (is_let_in) greatest_ = request.numbers[0];
      return {is_let_in, {}, ""};
    }
    const bool is_free = !holder_;
    if (request.function == "acquire" && is_free) holder_ = request.client;
    if (request.function == "acquire") return {is_free, {is_free ? ++last_ : 0}, ""};
    const bool is_holder = holder_ == request.client;
    if (is_holder) holder_.reset();
    return {is_holder, {}, ""};
  }

  // Records a vote or returns the decision. The first request for the decision fixes it: commit if
  // all three participants have voted yes by then, otherwise abort.
  ObjectResponse commit(const ObjectRequest& request) {
    Numbers& yes = lists_[request.key];
    std::string& decision = texts_[request.key];
    if (request.function == "vote") {
      if (request.text == "yes") yes.push_back(request.client);
      return {};
    }
    if (decision.empty()) decision = yes.size() == 3 ? "commit" : "abort";
    return {true, {}, decision};
  }

  ObjectResponse text(const ObjectRequest& request) {
    std::string& held = texts_[request.key];
    if (request.function == "put") held = request.text;
    if (request.function == "extend") held += request.text;
    return {true, {}, held};
  }

  std::map<std::string, Numbers> lists_;
  std::map<std::string, std::string> texts_;
  std::map<std::pair<std::int64_t, std::string>, std::size_t> positions_;
  std::set<std::int64_t> taken_;
  std::optional<std::int64_t> holder_;
  std::int64_t last_ = 1000;
  std::int64_t greatest_ = 0;
};

// The node program that serves requests from `Objects`.
class ObjectServer {
 public:
  using Handles = sim::Handles<ObjectRequest>;
  explicit ObjectServer(sim::Node&) {}
  ObjectResponse on(const ObjectRequest& request, sim::NodeId) { return objects_.perform(request); }

 private:
  Objects objects_;
};

}  // namespace ordeal::tools::simulated
