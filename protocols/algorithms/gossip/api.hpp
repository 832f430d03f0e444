#pragma once
// Exports the phi accrual failure detector to systems that are built on it.

#include "protocols/algorithms/gossip/phi_accrual.hpp"  // IWYU pragma: export
