#pragma once

#include <string>
#include <vector>

namespace ordeal::checkers::testing {

struct SampleFile {
  std::string format;
  std::string text;
};

// Returns a small valid file in every format, including rare features such as comments, tags,
// escapes and nemesis events. The files are in the order of history_formats() and serve as seeds
// for corruption tests.
std::vector<SampleFile> sample_files();

}  // namespace ordeal::checkers::testing
