#include "protocols/algorithms/paxos/paxos.hpp"
#include "checkers/judge.hpp"
