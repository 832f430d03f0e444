#include "protocols/algorithms/paxos/paxos.hpp"
#include "checkers/check.hpp"
