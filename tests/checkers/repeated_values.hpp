#pragma once

#include <string>

#include "checkers/history/history.hpp"
#include "tests/checkers/splitmix.hpp"

namespace ordeal::checkers::testing {

// Returns a random sequential register history in which values, including the initial one, are
// written repeatedly. It has up to three processes, one or two keys, two or three values and an
// occasional indeterminate CAS.
History random_repeated(Splitmix& rng);

// Returns a PRAM-consistent history of `operations` operations. Four processes each write one of
// four values to their own replicas of two registers, and apply each other process's writes in
// order after some delay.
History late_news(Splitmix& rng, std::size_t operations);

// Returns true if `history` satisfies `model` for some assignment of reads to writes. Tries every
// assignment, makes the values unique accordingly and calls oracle_of_sessions(). A read is
// assigned a later write of its own process only if there is no other candidate. Use it for at most
// a dozen operations.
bool oracle_of_repeated(const History& history, const std::string& model, Value initial = {});

}  // namespace ordeal::checkers::testing
