#include "protocols/algorithms/paxos/paxos.hpp"
auto all() { return always("chosen once"); }
