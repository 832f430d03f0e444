#include "protocols/algorithms/raft/raft.hpp"
