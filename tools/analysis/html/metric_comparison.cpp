#include "tools/analysis/html/metric_comparison.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using Runs = std::vector<std::vector<Metric>>;

// Adds the metrics missing from `all`, each after its predecessor in `more`.
void merge(std::vector<Metric>& all, const std::vector<Metric>& more) {
  auto place = all.begin();
  for (const Metric& number : more) {
    const auto found = std::ranges::find(all, number.name, &Metric::name);
    place = (found != all.end() ? found : all.insert(place, number)) + 1;
  }
}

std::optional<std::int64_t> median_in(const Runs& runs, const Metric& wanted) {
  std::vector<std::int64_t> values;
  for (const std::vector<Metric>& run : runs) {
    if (const auto value = metric_value(run, wanted)) values.push_back(*value);
  }
  if (values.empty()) return std::nullopt;
  std::ranges::sort(values);
  return quantile(values, 50);
}

// Formats `second / first` with a resolution of 0.01. Returns an empty string if `first` is not
// positive, the values are equal, or the computation would overflow.
std::string ratio_text(std::int64_t first, std::int64_t second) {
  if (first <= 0 || first == second || second > INT64_MAX / 100) return "";
  const std::int64_t hundredths = (second * 100 + first / 2) / first;
  return "x " + (hundredths == 0 && second > 0 ? "< 0.01" : hundredths_text(hundredths));
}

std::string seeds_apart(const Runs& a, const Runs& b, const Metric& wanted) {
  std::uint64_t more = 0, less = 0;
  for (std::size_t i = 0; i < a.size(); ++i) {
    const auto first = metric_value(a[i], wanted), second = metric_value(b[i], wanted);
    if (first && second && *first < *second) ++more;
    if (first && second && *first > *second) ++less;
  }
  std::string text = more == 0 ? "" : grouped(more) + " more";
  if (less != 0) text += (text.empty() ? "" : ", ") + grouped(less) + " less";
  return text;
}

}  // namespace

std::optional<std::int64_t> metric_value(const std::vector<Metric>& run, const Metric& wanted) {
  if (const Metric* number = find_metric(run, wanted.name)) return number->value;
  const bool has_ended = !run.empty();
  return has_ended && wanted.unit == Unit::count ? std::optional<std::int64_t>(0) : std::nullopt;
}

std::string number_text(const Metric& number) {
  switch (number.unit) {
    case Unit::count:
      return grouped(static_cast<std::uint64_t>(number.value));
    case Unit::nanoseconds:
      return number.value == 0 ? "0 s" : latency_text(number.value);
    case Unit::hundredths:
      return hundredths_text(number.value);
  }
  return "?";
}

std::vector<ComparedMetric> compare_metrics(const Runs& a, const Runs& b) {
  std::vector<Metric> all;
  for (const Runs* runs : {&a, &b}) {
    for (const std::vector<Metric>& run : *runs) merge(all, run);
  }
  std::vector<ComparedMetric> rows;
  for (const Metric& number : all) {
    const auto first = median_in(a, number), second = median_in(b, number);
    const auto text = [&](std::optional<std::int64_t> value) {
      return value ? number_text({number.name, number.unit, *value}) : "";
    };
    rows.push_back({number.name,
                    {text(first), text(second)},
                    first && second ? ratio_text(*first, *second) : "",
                    a.size() > 1 ? seeds_apart(a, b, number) : "",
                    number.unit,
                    {first, second}});
  }
  return rows;
}

}  // namespace ordeal::tools
