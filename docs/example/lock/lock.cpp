// A lease-based lock service and its clients in under a hundred lines. A lease lasts one second.
// `./lock run` shows two simultaneous holders after a pause that outlasts a lease.
#include <map>

#include "ordeal/protocols/api/simple_protocol.hpp"
#include "ordeal/tools/cli/cli.hpp"

namespace {

using namespace ordeal;
using namespace std::chrono_literals;
using protocols::Function;
using protocols::Outcome;

struct Done {
  bool is_yes = false;
};
BOOST_DESCRIBE_STRUCT(Done, (), (is_yes))

struct Acquire {
  using Reply = Done;
  std::string lock;
  int holder = 0;
};
BOOST_DESCRIBE_STRUCT(Acquire, (), (lock, holder))

struct Release {
  using Reply = Done;
  std::string lock;
  int holder = 0;
};
BOOST_DESCRIBE_STRUCT(Release, (), (lock, holder))

class LockService {
 public:
  using Handles = sim::Handles<Acquire, Release>;
  explicit LockService(sim::Node& node) : node_(node) {}

  Done on(const Acquire& asked, sim::NodeId /*from*/) {
    Lease& lease = leases_[asked.lock];
    const sim::Duration now = node_.clock().monotonic();
    if (now < lease.until && lease.holder != asked.holder) return {false};
    lease = {asked.holder, now + 1s};
    return {true};
  }
  Done on(const Release& asked, sim::NodeId /*from*/) {
    Lease& lease = leases_[asked.lock];
    if (lease.holder != asked.holder) return {false};
    lease = {};
    return {true};
  }

 private:
  struct Lease {
    int holder = 0;
    sim::Duration until{};
  };

  sim::Node& node_;
  std::map<std::string, Lease> leases_;
};

Outcome perform(const protocols::Request& request) {
  const bool acquires = request.operation.function == Function::acquire;
  const std::string& lock = request.operation.key;
  const auto answer = acquires ? request.ask(Acquire{lock, request.process})
                               : request.ask(Release{lock, request.process});
  if (!answer) return Outcome::in_doubt("timeout");
  return answer->is_yes ? Outcome::ok() : Outcome::refused("somebody else has it");
}

}  // namespace

int main(int argc, char** argv) {
  protocols::ProtocolSpec spec =
      protocols::simple_protocol<LockService>("lock", "locks with leases", {"lock"}, &perform);
  spec.unserved = {"write"};
  return tools::run_cli(argc, argv, {spec});
}
