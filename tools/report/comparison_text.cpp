#include "tools/report/comparison_text.hpp"

#include <algorithm>

#include "tools/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kMargin = "      ";

std::string flush_right(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, columns_of(text)), ' ') + text;
}

std::string events_of(const std::string& who, const std::vector<std::string>& events) {
  if (events.empty()) return std::string(kMargin) + who + "(end of run)\n";
  std::string text;
  for (const std::string& event : events) {
    text += clipped(std::string(kMargin) + who + event, terminal().columns) + '\n';
  }
  return text;
}

}  // namespace

std::string differences_text(const Style& style, const std::vector<ScenarioDifference>& all) {
  if (all.empty()) return "\n  The scenarios are identical.\n";
  std::string text = "\n  Scenario differences:\n";
  const auto side = [](const std::string& value) { return value.empty() ? "nothing" : value; };
  for (const auto& [path, a, b] : all) {
    text += hanging(std::string(kMargin) + path + ": ",
                    side(a) + ' ' + style.right_arrow() + ' ' + side(b));
  }
  return text;
}

std::string numbers_text(const std::string& title, const std::vector<ComparedNumber>& all,
                         std::uint64_t seeds) {
  std::size_t name_columns = columns_of(title), value_columns = 0, ratio_columns = 0;
  for (const ComparedNumber& number : all) {
    name_columns = std::max(name_columns, kMargin.size() + columns_of(number.name));
    for (const std::string& value : number.values) {
      value_columns = std::max(value_columns, columns_of(value));
    }
    ratio_columns = std::max(ratio_columns, columns_of(number.ratio));
  }
  const auto line = [&](const std::string& name, const ComparedNumber& number) {
    std::string text = padded(name, name_columns);
    for (const std::string& value : number.values) text += "  " + flush_right(value, value_columns);
    text += "  " + padded(number.ratio, ratio_columns) + "  " + number.seeds;
    return text.substr(0, text.find_last_not_of(' ') + 1) + '\n';
  };
  std::string text =
      '\n' + line(title, {"", {"A", "B"}, "", seeds > 1 ? "of " + counted(seeds, "seed") : ""});
  for (const ComparedNumber& number : all) text += line(std::string(kMargin) + number.name, number);
  return text;
}

std::string describe_divergence(const std::optional<Divergence>& found_divergence,
                                std::uint64_t events) {
  if (!found_divergence) return "\n  The runs are identical: " + counted(events, "event") + ".\n";
  std::string text = "\n  The runs diverge at event " + grouped(found_divergence->event) + ":\n";
  if (!found_divergence->before.empty()) text += events_of("both  ", found_divergence->before);
  text += events_of("A     ", found_divergence->after[0]) +
          events_of("B     ", found_divergence->after[1]);
  if (found_divergence->nodes.empty()) return text;
  text += "\n  Node states before the divergence:\n";
  return text + events_of("", found_divergence->nodes);
}

}  // namespace ordeal::tools
