#pragma once

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>

namespace ordeal::checkers::testing {

// Returns the path of `folder` in the collection of third-party histories, which is not part of
// this repository. The collection is at `ORDEAL_SHARED_DATA` or, by default, at ../shared/data
// relative to the repository root, where tests run.
inline std::filesystem::path shared_data(const std::string& folder) {
  const char* named = std::getenv("ORDEAL_SHARED_DATA");
  return std::filesystem::path(named != nullptr ? named : "../shared/data") / folder;
}

// Returns true if `folder` exists. Otherwise prints a message that makes ctest count the test as
// skipped.
inline bool has_shared_data(const std::string& folder) {
  if (std::filesystem::is_directory(shared_data(folder))) return true;
  std::cout << "SKIPPED: the third-party histories are not in " << shared_data("").string()
            << "; run these tests with: ORDEAL_SHARED_DATA=FOLDER ./dev test" << std::endl;
  return false;
}

}  // namespace ordeal::checkers::testing
