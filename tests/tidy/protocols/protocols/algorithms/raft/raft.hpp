#include "protocols/algorithms/raft/raft.hpp"
// Raft, from memory.
