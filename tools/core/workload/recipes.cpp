// The recipes workload exercises primitives built on ZooKeeper (P. Hunt et al. 2010, section 2.4):
// a read-write lock, group membership, two-party barriers and a watched configuration. After
// acquiring or joining, a client's next operation is the release. The protocol's properties check
// the results.

#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::Operation;

class Recipes final : public Generator {
 public:
  Recipes(const Workload& workload, std::size_t clients) : mix_(workload.mix), held_(clients) {}

  Operation next(const RequestContext& context) override {
    if (!held_[context.index].empty()) return {Function::release, held_[context.index]};
    const std::string word = draw_word(context.machine);
    if (word == "acquire") return {Function::acquire, "lock"};
    if (word == "write") {
      return {Function::write, "config",
              unique_value(context.issued + 1, context.index, held_.size())};
    }
    Operation operation{Function::other, word == "share"   ? "lock"
                                         : word == "watch" ? "config"
                                                           : "group"};
    operation.name = word;
    if (word == "enter") {  // a barrier opens only once, so use a new one every second
      operation.key =
          "barrier" + std::to_string(context.machine.clock().monotonic() / std::chrono::seconds(1));
      operation.value = 2;
    }
    return operation;
  }

  void on_completion(const RequestContext& context, const Operation& operation,
                     const protocols::Outcome& outcome) override {
    const bool takes = operation.function == Function::acquire || operation.name == "share" ||
                       operation.name == "join" || operation.name == "enter";
    held_[context.index] = takes && outcome.type == protocols::OutcomeType::ok ? operation.key : "";
  }
  void on_new_process(std::size_t client) override { held_[client].clear(); }
  bool holds_resource(std::size_t client) const override { return !held_[client].empty(); }

 private:
  std::string draw_word(sim::Node& machine) const {
    auto rest = static_cast<int>(machine.draw_below("function", 100));
    auto share = mix_.begin();
    while (rest >= share->second) rest -= (share++)->second;
    return share->first;
  }

  const std::map<std::string, int> mix_;
  std::vector<std::string> held_;  // key held by each client; empty if none
};

}  // namespace

WorkloadSpec recipes_workload() {
  return {.name = "recipes",
          .about = "uses shared and exclusive locks, groups, barriers and watches",
          .records = "acquire, share, join, members, enter, release, write, watch",
          .functions = {Function::acquire, Function::release, Function::read, Function::write,
                        Function::remove, Function::other},
          .mix = {{"acquire", 20},
                  {"share", 25},
                  {"join", 5},
                  {"members", 10},
                  {"enter", 20},
                  {"write", 15},
                  {"watch", 5}},
          .make = &make_generator<Recipes>};
}

}  // namespace ordeal::tools
