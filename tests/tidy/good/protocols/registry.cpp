#include "protocols/algorithms/paxos/paxos.hpp"
auto entry = built_in<paxos::spec>();
