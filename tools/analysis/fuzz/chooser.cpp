#include "tools/analysis/fuzz/chooser.hpp"

#include <algorithm>

namespace ordeal::tools {

Chooser Chooser::operator/(std::string_view part) const {
  Chooser view = *this;
  view.name_ = name(part);
  if (!decisions_->is_fast_path()) view.prefix_ = path(part);
  return view;
}

sim::Name Chooser::name(std::string_view purpose) const {
  sim::Name result = name_;
  for (std::size_t slash; (slash = purpose.find('/')) != std::string_view::npos;) {
    result = result / purpose.substr(0, slash);
    purpose.remove_prefix(slash + 1);
  }
  return result / purpose;
}

std::size_t Chooser::index(std::string_view purpose,
                           const std::vector<std::string>& choices) const {
  if (decisions_->is_fast_path()) return below(purpose, choices.size());
  return decisions_->choice(name(purpose), choices, path(purpose));
}

std::size_t Chooser::below(std::string_view purpose, std::size_t count) const {
  return decisions_->index(name(purpose), count, [&] { return path(purpose); });
}

std::int64_t Chooser::number(std::string_view purpose,
                             const std::vector<std::int64_t>& choices) const {
  if (decisions_->is_fast_path()) return choices[below(purpose, choices.size())];
  std::vector<std::string> texts;
  for (const std::int64_t choice : choices) texts.push_back(std::to_string(choice));
  return choices[index(purpose, texts)];
}

sim::Duration Chooser::duration(std::string_view purpose,
                                const std::vector<sim::Duration>& choices) const {
  if (decisions_->is_fast_path()) return choices[below(purpose, choices.size())];
  std::vector<std::string> texts;
  for (const sim::Duration choice : choices) texts.push_back(sim::duration_text(choice));
  return choices[index(purpose, texts)];
}

sim::Duration Chooser::between(std::string_view purpose, sim::Duration least,
                               sim::Duration greatest) const {
  const sim::Duration drawn = decisions_->duration(
      name(purpose), sim::Distribution::uniform(least, greatest), [&] { return path(purpose); });
  const sim::Duration unit = drawn < std::chrono::milliseconds(10) ? std::chrono::microseconds(100)
                                                                   : std::chrono::milliseconds(1);
  return std::max(drawn - drawn % unit, unit);
}

bool Chooser::chance(std::string_view purpose, std::uint32_t percent) const {
  return decisions_->chance(name(purpose), sim::Probability::per_million(percent * 10'000),
                            [&] { return path(purpose); });
}

}  // namespace ordeal::tools
