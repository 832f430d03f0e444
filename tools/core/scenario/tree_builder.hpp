#pragma once
// Builds a `Value` tree from yaml-cpp's parser events.

#include <string>

#include "tools/core/scenario/document.hpp"

namespace ordeal::tools {

/// Parses `source` into `root`. Reports errors to `document`. `set` is the index of the --set
/// option that supplied the text, or -1. Returns false if the text is not YAML or uses tags, or
/// syntax that `dialect` lacks; `root` is then incomplete and must not be interpreted.
bool build_tree(Document& document, const SourceText& source, int set, Value& root,
                YamlDialect dialect = YamlDialect::scenario);

}  // namespace ordeal::tools
