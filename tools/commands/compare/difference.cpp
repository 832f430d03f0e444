#include "tools/commands/compare/difference.hpp"

#include <algorithm>
#include <array>

#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {
namespace {

constexpr std::array<std::string_view, 4> kNoDifference = {"scenario", "about", "seeds", "limits"};

// Formats `value` as single-line YAML.
std::string flow_text(const Value* value) {
  if (value == nullptr) return "";
  if (value->is_scalar()) return value->is_quoted ? yaml_quoted(value->text) : value->text;
  std::string text;
  for (std::size_t i = 0; i < value->items.size(); ++i) {
    text += text.empty() ? "" : ", ";
    if (value->is_map()) text += value->keys[i].text + ": ";
    text += flow_text(&value->items[i]);
  }
  return value->is_map() ? '{' + text + '}' : '[' + text + ']';
}

bool is_list_of_collections(const Value& value) {
  return value.is_list() && std::ranges::any_of(value.items, &Value::is_map);
}

class Differences {
 public:
  void compare(const Value* a, const Value* b, const std::string& path) {
    const std::string text_a = flow_text(a), text_b = flow_text(b);
    if (text_a == text_b) return;
    const bool has_both = a != nullptr && b != nullptr;
    if (has_both && a->is_map() && b->is_map()) {
      compare_keys(*a, *b, path);
    } else if (has_both && is_list_of_collections(*a) && is_list_of_collections(*b)) {
      compare_items(*a, *b, path);
    } else {
      found.push_back({path, text_a, text_b});
    }
  }

  std::vector<ScenarioDifference> found;

 private:
  void compare_keys(const Value& a, const Value& b, const std::string& path) {
    const auto below = [&](const Key& key) {
      return path.empty() ? key.text : path + '.' + key.text;
    };
    for (const Key& key : a.keys) {
      const bool is_specified =
          !path.empty() || std::ranges::find(kNoDifference, key.text) == kNoDifference.end();
      if (is_specified) compare(a.find(key.text), b.find(key.text), below(key));
    }
    for (const Key& key : b.keys) {
      if (a.find(key.text) == nullptr) compare(nullptr, b.find(key.text), below(key));
    }
  }

  // If the lengths differ, matches list items by value: an inserted item must not make all later
  // items differ.
  void compare_items(const Value& a, const Value& b, const std::string& path) {
    const auto has = [](const Value& list, const Value& item) {
      return std::ranges::any_of(
          list.items, [&](const Value& other) { return flow_text(&other) == flow_text(&item); });
    };
    if (a.items.size() == b.items.size()) {
      for (std::size_t i = 0; i < a.items.size(); ++i) {
        compare(&a.items[i], &b.items[i], path + '.' + std::to_string(i + 1));
      }
      return;
    }
    for (const Value& item : a.items) {
      if (!has(b, item)) found.push_back({path, flow_text(&item), ""});
    }
    for (const Value& item : b.items) {
      if (!has(a, item)) found.push_back({path, "", flow_text(&item)});
    }
  }
};

}  // namespace

std::vector<ScenarioDifference> differences_of(const Scenario& a, const Scenario& b) {
  const Document first(SourceText("A", a.resolved), {});
  const Document second(SourceText("B", b.resolved), {});
  Differences differences;
  differences.compare(&first.root(), &second.root(), "");
  return std::move(differences.found);
}

}  // namespace ordeal::tools
