#include "tools/commands/compare/comparison_text.hpp"

#include <algorithm>

#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kMargin = "      ";

std::string flush_right(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, columns_of(text)), ' ') + text;
}

std::string events_of(const std::string& label, const std::vector<std::string>& events) {
  if (events.empty()) return std::string(kMargin) + label + "(end of run)\n";
  std::string text;
  for (const std::string& event : events) {
    text += clipped(std::string(kMargin) + label + event, terminal().columns) + '\n';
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

std::string metrics_table(const std::string& title, const std::vector<ComparedMetric>& all,
                          std::uint64_t seeds) {
  std::size_t name_columns = columns_of(title), value_columns = 0, ratio_columns = 0;
  for (const ComparedMetric& number : all) {
    name_columns = std::max(name_columns, kMargin.size() + columns_of(number.name));
    for (const std::string& value : number.values) {
      value_columns = std::max(value_columns, columns_of(value));
    }
    ratio_columns = std::max(ratio_columns, columns_of(number.ratio));
  }
  const auto line = [&](const std::string& name, const ComparedMetric& number) {
    std::string text = padded(name, name_columns);
    for (const std::string& value : number.values) text += "  " + flush_right(value, value_columns);
    text += "  " + padded(number.ratio, ratio_columns) + "  " + number.seeds;
    return text.substr(0, text.find_last_not_of(' ') + 1) + '\n';
  };
  std::string text =
      '\n' + line(title, {"", {"A", "B"}, "", seeds > 1 ? "of " + counted(seeds, "seed") : ""});
  for (const ComparedMetric& number : all) text += line(std::string(kMargin) + number.name, number);
  return text;
}

std::string describe_divergence(const std::optional<Divergence>& divergence, std::uint64_t events) {
  if (!divergence) return "\n  The runs are identical: " + counted(events, "event") + ".\n";
  std::string text = "\n  The runs diverge at event " + grouped(divergence->event) + ":\n";
  if (!divergence->before.empty()) text += events_of("both  ", divergence->before);
  text += events_of("A     ", divergence->after[0]) + events_of("B     ", divergence->after[1]);
  if (divergence->nodes.empty()) return text;
  text += "\n  Node states before the divergence:\n";
  return text + events_of("", divergence->nodes);
}

}  // namespace ordeal::tools
