#pragma once
// Splits the title of a failure, which a property may make as long as it likes.

#include <string>

namespace ordeal::tools {

struct Headline {
  std::string text;
  std::string rest;  ///< Empty if the whole title fits.
};

/// Returns the start of `title` that fits in two lines of `columns` columns, and the rest. Splits
/// after a clause if there is one. Otherwise the text ends in "...", and the rest is the whole
/// title.
Headline headline_of(const std::string& title, std::size_t columns);

}  // namespace ordeal::tools
