#include "tools/core/scenario/tree_builder.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

#include "tools/core/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kNoAliases = "anchors and aliases are not supported in scenarios";
// Limits the values that aliases copy, because nested aliases grow exponentially.
constexpr std::size_t kAliasedValuesMax = 100'000;

std::size_t count_values(const Value& value) {
  std::size_t count = 1;
  for (const Value& item : value.items) count += count_values(item);
  return count;
}

class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(Document& document, const SourceText& source, int set, YamlDialect dialect)
      : document_(document),
        source_(source),
        set_(set),
        is_compose_(dialect == YamlDialect::compose) {}

  std::optional<Value> take_root() { return std::move(root_); }
  const YamlLocation& document_start() const { return document_start_; }
  bool has_unsupported_syntax() const { return has_unsupported_syntax_; }

  void OnDocumentStart(const YAML::Mark& mark) override { document_start_ = location(mark); }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    Value value = make(Value::Kind::null, mark, "", anchor);
    value.text = null_spelling(value.location);
    value.location.length = std::max(1, static_cast<int>(value.text.size()));
    finish(std::move(value), anchor);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    Value value = make(Value::Kind::null, mark, "", 1);
    if (is_compose_) expand_alias(anchor, value);
    finish(std::move(value));
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    Value value = make(Value::Kind::scalar, mark, tag, anchor);
    value.text = text;
    value.is_quoted = tag == "!";
    value.location.length = scalar_length(value);
    if (value.is_quoted && set_ < 0 && !is_closed(value.location)) {
      document_.error(codes::kNotYaml, value.location, "not YAML: this quote is never closed");
      value.is_reported = true;
    }
    finish(std::move(value), anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open_.push_back({make(Value::Kind::list, mark, tag, anchor), anchor, false});
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open_.push_back({make(Value::Kind::map, mark, tag, anchor), anchor, true});
  }
  void OnMapEnd() override { close(); }

  YamlLocation location(const YAML::Mark& mark) const {
    YamlLocation at;
    at.set = set_;
    if (set_ >= 0) return at;
    at.line = std::clamp(mark.line + 1, 1, std::max(1, source_.line_count()));
    const int offset = mark.line + 1 > source_.line_count() && source_.line_count() > 0
                           ? static_cast<int>(source_.line(at.line).size())
                           : std::max(0, mark.column);
    at.column = source_.column(at.line, static_cast<std::size_t>(offset));
    return at;
  }

 private:
  struct Open {
    Value value;
    YAML::anchor_t anchor;
    bool awaits_key;
    bool is_key_bad = false;  // if so, the value is dropped without a further error
  };

  Value make(Value::Kind kind, const YAML::Mark& mark, const std::string& tag,
             YAML::anchor_t anchor) {
    Value value;
    value.kind = kind;
    value.location = location(mark);
    const bool is_tagged = !tag.empty() && tag != "?" && tag != "!";
    if (is_tagged) {
      reject(value, is_compose_ ? "tags are not supported" : "tags are not supported in scenarios");
    } else if (anchor != 0 && !is_compose_) {
      reject(value, kNoAliases);
    }
    return value;
  }

  void reject(Value& value, const char* message) {
    document_.error(codes::kUnsupportedYaml, value.location, message, "write the value out");
    value.is_reported = true;
    has_unsupported_syntax_ = true;
  }

  // Returns the null literal ("null", "~", ...) at `at`, or an empty string if the value was
  // omitted.
  std::string null_spelling(const YamlLocation& at) const {
    const std::vector<std::string> line = characters_of(source_.line(at.line));
    std::string token;
    for (std::size_t i = static_cast<std::size_t>(std::max(1, at.column)) - 1; i < line.size();
         ++i) {
      const bool belongs = line[i] == "~" || (line[i][0] >= 'A' && line[i][0] <= 'z');
      if (!belongs) break;
      token += line[i];
    }
    return token == "~" || token == "null" || token == "Null" || token == "NULL" ? token : "";
  }

  // Returns true if the quoted string at `begin` has a closing quote. yaml-cpp accepts the end of
  // the file in its place.
  bool is_closed(const YamlLocation& begin) const {
    std::string quote;
    for (int line = begin.line; line <= source_.line_count(); ++line) {
      const std::vector<std::string> text = characters_of(source_.line(line));
      std::size_t at = 0;
      if (line == begin.line) {
        at = static_cast<std::size_t>(begin.column - 1);
        if (at >= text.size()) return true;
        quote = text[at++];
        if (quote != "'" && quote != "\"") return true;  // literal or folded block
      }
      for (; at < text.size(); ++at) {
        if (text[at] == "\\" && quote == "\"") {
          ++at;
        } else if (text[at] == quote) {
          if (quote != "'" || at + 1 >= text.size() || text[at + 1] != "'") return true;
          ++at;  // '' is an escaped quote
        }
      }
    }
    return false;
  }

  // Returns the number of characters to underline: the text of a plain scalar, or the source span
  // of a quoted one, limited to its first line.
  int scalar_length(const Value& value) const {
    const std::vector<std::string> text = characters_of(value.text);
    const int length = std::max(1, static_cast<int>(text.size()));
    if (value.location.line == 0) return length;
    const std::vector<std::string> line = characters_of(source_.line(value.location.line));
    const auto begin = static_cast<std::size_t>(value.location.column - 1);
    const int rest = std::max(1, static_cast<int>(line.size()) - static_cast<int>(begin));
    if (!value.is_quoted || begin >= line.size()) return std::min(length, rest);
    for (std::size_t i = begin + 1; i < line.size(); ++i) {
      if (line[i] == "\\" && line[begin] == "\"") {
        ++i;
      } else if (line[i] == line[begin] && line[i] == "'" && i + 1 < line.size() &&
                 line[i + 1] == "'") {
        ++i;
      } else if (line[i] == line[begin]) {
        return static_cast<int>(i - begin) + 1;
      }
    }
    return rest;
  }

  void expand_alias(YAML::anchor_t anchor, Value& value) {
    const auto found = anchored_.find(anchor);
    if (found == anchored_.end()) return reject(value, "this alias is inside of its own anchor");
    if (aliased_values_ > kAliasedValuesMax) return;  // already reported
    aliased_values_ += count_values(found->second);
    if (aliased_values_ > kAliasedValuesMax) return reject(value, "aliases copy too many values");
    value = found->second;
  }

  // Replaces the key `<<` with those entries of its maps whose keys `map` does not have yet.
  void apply_merge_key(Value& map) {
    const auto key = std::ranges::find(map.keys, "<<", &Key::text);
    if (key == map.keys.end()) return;
    const auto item = map.items.begin() + (key - map.keys.begin());
    std::vector<Value> sources = item->is_list() ? item->items : std::vector<Value>{*item};
    map.keys.erase(key);
    map.items.erase(item);
    for (Value& source : sources) {
      if (!source.is_map() && !source.is_reported) reject(source, "only maps can be merged");
      for (std::size_t i = 0; i < source.keys.size(); ++i) {
        if (map.find(source.keys[i].text) != nullptr) continue;
        map.keys.push_back(source.keys[i]);
        map.items.push_back(std::move(source.items[i]));
      }
    }
  }

  void finish(Value&& value, YAML::anchor_t anchor = 0) {
    if (anchor != 0 && is_compose_) anchored_[anchor] = value;
    if (open_.empty()) {
      root_ = std::move(value);
      return;
    }
    Open& parent = open_.back();
    if (!parent.value.is_map()) {
      parent.value.items.push_back(std::move(value));
    } else if (parent.awaits_key) {
      parent.awaits_key = false;
      if (value.text == "<<" && !value.is_quoted && !value.is_reported && !is_compose_) {
        reject(value, "merge keys are not supported in scenarios");
      }
      parent.is_key_bad = !value.is_scalar() || value.is_reported;
      if (parent.is_key_bad && !value.is_reported) {
        document_.error(codes::kUnsupportedYaml, value.location, "a key is a single word");
      }
      if (!parent.is_key_bad) parent.value.keys.push_back({value.text, value.location});
    } else {
      parent.awaits_key = true;
      if (parent.is_key_bad) return;
      // yaml-cpp locates an omitted value at the next token. Use the key's location, which is where
      // users look.
      const bool is_missing = value.kind == Value::Kind::null && value.text.empty();
      if (is_missing) value.location = parent.value.keys.back().location;
      parent.value.items.push_back(std::move(value));
    }
  }

  void close() {
    Value value = std::move(open_.back().value);
    const YAML::anchor_t anchor = open_.back().anchor;
    open_.pop_back();
    drop_duplicates(value);
    if (is_compose_) apply_merge_key(value);
    finish(std::move(value), anchor);
  }

  void drop_duplicates(Value& map) {
    for (std::size_t i = 1; i < map.keys.size();) {
      const auto first = std::find_if(map.keys.begin(), map.keys.end(),
                                      [&](const Key& key) { return key.text == map.keys[i].text; });
      const auto original = static_cast<std::size_t>(first - map.keys.begin());
      if (original == i) {
        ++i;
        continue;
      }
      document_.error(
          codes::kDuplicateKey, map.keys[i].location,
          "the key \"" + map.keys[i].text + "\" appears twice",
          set_ >= 0 ? "" : "it first appears on line " + std::to_string(first->location.line));
      map.keys.erase(map.keys.begin() + static_cast<std::ptrdiff_t>(i));
      map.items.erase(map.items.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }

  Document& document_;
  const SourceText& source_;
  int set_;
  bool is_compose_;
  std::map<YAML::anchor_t, Value> anchored_;
  std::size_t aliased_values_ = 0;
  YamlLocation document_start_;
  std::vector<Open> open_;
  std::optional<Value> root_;
  bool has_unsupported_syntax_ = false;
};

std::string syntax_help(const std::string& message) {
  const auto mentions = [&](const char* part) { return message.contains(part); };
  if (mentions("end of map flow") || mentions("flow map")) return "a { is not closed by a }";
  if (mentions("end of sequence flow") || mentions("flow sequence"))
    return "a [ is not closed by a ]";
  if (mentions("end of map not found") || mentions("end of sequence not found")) {
    return "this line is indented differently from the rest of its block";
  }
  if (mentions("illegal map value")) return "quote a string that contains a colon";
  return "";
}

}  // namespace

bool build_tree(Document& document, const SourceText& source, int set, Value& root,
                YamlDialect dialect) {
  TreeBuilder builder(document, source, set, dialect);
  try {
    std::istringstream text(source.text());
    YAML::Parser parser(text);
    if (!parser.HandleNextDocument(builder)) return true;
    std::optional<Value> first = builder.take_root();
    if (first) root = std::move(*first);
    if (parser.HandleNextDocument(builder)) {
      document.error(codes::kSecondDocument, builder.document_start(),
                     "a file holds one scenario, and a second document begins here");
    }
  } catch (const YAML::Exception& exception) {
    if (dialect == YamlDialect::scenario &&
        exception.msg.starts_with("the referenced anchor is not defined")) {
      document.error(codes::kUnsupportedYaml, builder.location(exception.mark), kNoAliases,
                     "write the value out, or quote a string that begins with *");
      return false;
    }
    document.error(codes::kNotYaml, builder.location(exception.mark), "not YAML: " + exception.msg,
                   syntax_help(exception.msg));
    return false;
  }
  return !builder.has_unsupported_syntax();
}

}  // namespace ordeal::tools
