#pragma once
// Stands in for a C library under test, which is linked both as a shared and as a static library.

#include <cstddef>

extern "C" {
/// Allocates blocks with each allocation function, never frees them, and returns their total size.
std::size_t leak_with_every_function();
char* allocate(std::size_t size);
/// Returns a combination of the results of all random functions.
unsigned long long roll();
/// Returns the time of day in seconds if all functions agree on it, and -1 otherwise.
long seconds_of_day();
}
