#include "tools/analysis/fuzz/chooser.hpp"

#include <algorithm>

namespace ordeal::tools {

std::size_t Chooser::index(const std::string& purpose,
                           const std::vector<std::string>& choices) const {
  const std::string full = name(purpose);
  return decisions_->choice(sim::Name::parse(full), choices, full);
}

std::size_t Chooser::below(const std::string& purpose, std::size_t count) const {
  const std::string full = name(purpose);
  return decisions_->index(sim::Name::parse(full), count, [&] { return full; });
}

std::int64_t Chooser::number(const std::string& purpose,
                             const std::vector<std::int64_t>& choices) const {
  std::vector<std::string> texts;
  for (const std::int64_t choice : choices) texts.push_back(std::to_string(choice));
  return choices[index(purpose, texts)];
}

sim::Duration Chooser::duration(const std::string& purpose,
                                const std::vector<sim::Duration>& choices) const {
  std::vector<std::string> texts;
  for (const sim::Duration choice : choices) texts.push_back(sim::duration_text(choice));
  return choices[index(purpose, texts)];
}

sim::Duration Chooser::between(const std::string& purpose, sim::Duration least,
                               sim::Duration greatest) const {
  const std::string full = name(purpose);
  const sim::Duration drawn = decisions_->duration(
      sim::Name::parse(full), sim::Distribution::uniform(least, greatest), [&] { return full; });
  const sim::Duration unit = drawn < std::chrono::milliseconds(10) ? std::chrono::microseconds(100)
                                                                   : std::chrono::milliseconds(1);
  return std::max(drawn - drawn % unit, unit);
}

bool Chooser::chance(const std::string& purpose, std::uint32_t percent) const {
  const std::string full = name(purpose);
  return decisions_->chance(sim::Name::parse(full), sim::Probability::per_million(percent * 10'000),
                            [&] { return full; });
}

}  // namespace ordeal::tools
