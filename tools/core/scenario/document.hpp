#pragma once
// Represents a scenario file as a tree in which every key and value has a source location. yaml-cpp
// does the parsing, but its node type is not used because it loses duplicate keys and quoting, and
// because `--set` options must be merged into the tree.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/diagnostic.hpp"
#include "tools/core/scenario/source_text.hpp"

namespace ordeal::tools {

/// One `--set path.to.key=value` option. A numeric path component is a 1-based list index.
struct SetOption {
  std::string path;   ///< "workload.keys"
  std::string value;  ///< YAML: "8", "[a, b]", "{kind: exponential, mean: 5ms}"
};

/// Splits "path.to.key=value" at the first '='. Returns false and leaves `option` unchanged if
/// there is no '=' or the path is invalid.
bool read_set_option(std::string_view text, SetOption& option);

/// The source location of a key or value.
struct YamlLocation {
  int line = 0;    ///< 1-based; 0 if it came from a --set option
  int column = 0;  ///< 1-based, in characters
  int length = 1;  ///< in characters
  int set = -1;    ///< index of the --set option, or -1
};

struct Key {
  std::string text;
  YamlLocation location;
};

/// A node of the YAML tree.
struct Value {
  enum class Kind { null, scalar, list, map };
  Kind kind = Kind::null;
  std::string text;          ///< a scalar's text; "null" or "~" for an explicit null
  bool is_quoted = false;    ///< distinguishes the string "no" from the boolean no
  bool is_reported = false;  ///< already reported as invalid; suppresses further errors
  YamlLocation location;
  std::vector<Key> keys;     ///< maps only; the value of keys[i] is items[i]
  std::vector<Value> items;  ///< list elements or map values

  bool is_scalar() const { return kind == Kind::scalar; }
  bool is_list() const { return kind == Kind::list; }
  bool is_map() const { return kind == Kind::map; }
  /// Returns the value of `key` in this map, or null if it is absent.
  const Value* find(std::string_view key) const;
  /// Returns the keys of this map that appear in `tokens`, in file order.
  std::vector<const Key*> keys_among(const std::vector<std::string>& tokens) const;
};

/// The kind of a YAML file. Only a compose file may have anchors, aliases, merge keys and tabs.
enum class YamlDialect { scenario, compose };

/// A scenario file being loaded: its tree and the diagnostics reported so far.
class Document {
 public:
  /// Parses `source` and applies `sets`. If no usable tree results, has_tree() is false and
  /// diagnostics() gives the reason.
  Document(SourceText source, std::vector<SetOption> sets,
           YamlDialect dialect = YamlDialect::scenario);

  /// Returns a document without diagnostics for `root`, a map of the same file. The `--set` options
  /// are applied to it where they fit, except those for the keys in `skipped`.
  Document nested(Value root, const std::vector<std::string>& skipped) const;

  bool has_tree() const { return has_tree_; }
  const Value& root() const { return root_; }
  const SourceText& source() const { return source_; }
  const std::vector<Diagnostic>& diagnostics() const { return diagnostics_; }
  std::size_t error_count() const { return error_count_; }

  /// Adds an error or a warning at `location`. The returned reference is valid until the next
  /// diagnostic is added.
  Diagnostic& error(std::string_view code, const YamlLocation& location, std::string message,
                    std::string help = "");
  Diagnostic& warning(std::string_view code, const YamlLocation& location, std::string message,
                      std::string help = "");
  /// Adds a diagnostic about another file, which the scenario refers to.
  void add(Diagnostic diagnostic);
  /// Converts `location` to a location that names the file or the `--set` option.
  SourceLocation source_location(const YamlLocation& location) const;

 private:
  Diagnostic& add(Severity severity, std::string_view code, const YamlLocation& location,
                  std::string message, std::string help);
  bool reject_invalid_text(YamlDialect dialect);
  void apply_set_option(int set);

  SourceText source_;
  std::vector<SetOption> sets_;
  Value root_;
  bool has_tree_ = false;
  std::size_t error_count_ = 0;
  std::vector<Diagnostic> diagnostics_;
};

}  // namespace ordeal::tools
