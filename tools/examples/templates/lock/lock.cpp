// A lease-based lock service and its clients in under a hundred lines. A lease lasts one second.
// `./lock run` shows two simultaneous holders after a pause that outlasts a lease.
#include <map>

#include "ordeal/ordeal.hpp"

namespace {

using namespace ordeal;
using namespace std::chrono_literals;
using protocols::Function;
using protocols::Outcome;

struct Done {
  bool succeeded = false;
};
BOOST_DESCRIBE_STRUCT(Done, (), (succeeded))

struct Acquire {
  using Reply = Done;
  std::string lock;
  protocols::ProcessNumber holder = 0;
};
BOOST_DESCRIBE_STRUCT(Acquire, (), (lock, holder))

struct Release {
  using Reply = Done;
  std::string lock;
  protocols::ProcessNumber holder = 0;
};
BOOST_DESCRIBE_STRUCT(Release, (), (lock, holder))

class LockService {
 public:
  using Handles = sim::Handles<Acquire, Release>;
  explicit LockService(sim::Node& node) : node_(node) {}

  Done on(const Acquire& request, sim::NodeId /*from*/) {
    Lease& lease = leases_[request.lock];
    const sim::Duration now = node_.clock().monotonic();
    if (now < lease.until && lease.holder != request.holder) return {false};
    lease = {request.holder, now + 1s};
    return {true};
  }
  Done on(const Release& request, sim::NodeId /*from*/) {
    Lease& lease = leases_[request.lock];
    if (lease.holder != request.holder) return {false};
    lease = {};
    return {true};
  }

 private:
  struct Lease {
    protocols::ProcessNumber holder = 0;
    sim::Duration until{};
  };

  sim::Node& node_;
  std::map<std::string, Lease> leases_;
};

Outcome perform(const protocols::Request& request) {
  const bool acquires = request.operation.function == Function::acquire;
  const std::string& lock = request.operation.key;
  const auto response = acquires ? request.call(Acquire{lock, request.process})
                                 : request.call(Release{lock, request.process});
  if (!response) return Outcome::in_doubt("timeout");
  return response->succeeded ? Outcome::ok() : Outcome::refused("held by another client");
}

}  // namespace

int main(int argc, char** argv) {
  protocols::ProtocolSpec spec =
      protocols::simple_protocol<LockService>("lock", "locks with leases", {"lock"}, &perform);
  spec.clients.unsupported_functions = {"write"};
  return tools::run_cli(argc, argv, {spec});
}
