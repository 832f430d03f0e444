#pragma once
// Exports the quorum store's consistent hashing to systems that are built on it.

#include "protocols/algorithms/lww_quorum/ring.hpp"  // IWYU pragma: export
