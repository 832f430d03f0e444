#include "sim/core/decision.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace ordeal::sim {

Decisions::Decisions(std::uint64_t seed, const Overrides& overrides, Randomness randomness) {
  for (const auto& [name, value] : overrides) {
    overrides_[Name::parse(name).key()] = OverrideEntry{name, value};
  }
  reseed(seed, randomness);
}

void Decisions::reseed(std::uint64_t seed, Randomness randomness) {
  seed_ = seed;
  seed_key_ = mix(seed ^ 0x6f7264656131ULL);
  randomness_ = randomness;
  update_fast_path();
}

void Decisions::use_input_bytes(std::span<const std::uint8_t> bytes) {
  input_bytes_ = bytes;
  update_fast_path();
}

void Decisions::start_recording() {
  recording_ = true;
  update_fast_path();
}

// Consumes one input byte and returns it as the top 8 of 64 random bits.
// REQUIRES: input_bytes_ is not empty.
std::uint64_t Decisions::next_input_bits(Name name) {
  const std::uint64_t input_byte = input_bytes_.front();
  input_bytes_ = input_bytes_.subspan(1);
  if (input_bytes_.empty()) update_fast_path();
  return input_byte << 56 | bits(name) >> 8;
}

std::vector<std::string> Decisions::unused() const {
  std::vector<std::string> names;
  for (const auto& [key, entry] : overrides_) {
    if (!entry.used) names.push_back(entry.name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

const std::string* Decisions::find_override(Name name) {
  const auto found = overrides_.find(name.key());
  if (found == overrides_.end()) return nullptr;
  found->second.used = true;
  return &found->second.value;
}

void Decisions::reject_override(const std::string& name, const std::string& value,
                                std::string expected) {
  const bool known = std::any_of(bad_.begin(), bad_.end(),
                                 [&](const BadOverride& bad) { return bad.name == name; });
  if (!known) bad_.push_back({name, value, std::move(expected)});
}

void Decisions::record_decision(std::string name, std::string value, bool overridden) {
  if (recording_) records_.push_back({std::move(name), std::move(value), overridden});
}

bool Decisions::chance_slow_path(Name name, Probability probability, std::string text) {
  bool value = draw_randomly(name, probability);
  const std::string* override_text = find_override(name);
  if (override_text != nullptr) {
    if (*override_text == "true" || *override_text == "false") {
      value = *override_text == "true";
    } else {
      reject_override(text, *override_text, "true or false");
      override_text = nullptr;
    }
  }
  record_decision(std::move(text), value ? "true" : "false",
                  override_text != nullptr || value != by_seed(name, probability));
  return value;
}

Duration Decisions::duration_slow_path(Name name, const Distribution& distribution,
                                       std::string text) {
  Duration value = draw_randomly(name, distribution);
  const std::string* override_text = find_override(name);
  if (override_text != nullptr) {
    Duration read{};
    // Cannot overflow when added to the current time.
    constexpr Duration longest{std::int64_t{1} << 61};
    if (parse_duration(*override_text, read) && read >= Duration::zero() && read <= longest) {
      value = read;
    } else {
      reject_override(text, *override_text, "a duration such as 5ms");
      override_text = nullptr;
    }
  }
  record_decision(std::move(text), duration_text(value),
                  override_text != nullptr || value != by_seed(name, distribution));
  return value;
}

std::uint64_t Decisions::index_slow_path(Name name, std::uint64_t count, std::string text) {
  std::uint64_t value = draw_randomly(name, count);
  const std::string* override_text = find_override(name);
  if (override_text != nullptr) {
    std::uint64_t read = 0;
    const char* end = override_text->data() + override_text->size();
    const auto [stop, error] = std::from_chars(override_text->data(), end, read);
    if (error == std::errc{} && stop == end && read < count) {
      value = read;
    } else {
      reject_override(text, *override_text, "a whole number below " + std::to_string(count));
      override_text = nullptr;
    }
  }
  record_decision(std::move(text), std::to_string(value),
                  override_text != nullptr || value != by_seed(name, count));
  return value;
}

std::size_t Decisions::choice(Name name, const std::vector<std::string>& choices,
                              const std::string& text) {
  std::size_t value = draw_randomly(name, choices.size());
  const std::string* override_text = find_override(name);
  if (override_text != nullptr) {
    const auto found = std::find(choices.begin(), choices.end(), *override_text);
    if (found != choices.end()) {
      value = static_cast<std::size_t>(found - choices.begin());
    } else {
      std::string expected = "one of";
      for (const std::string& choice : choices) expected += " " + choice;
      reject_override(text, *override_text, expected);
      override_text = nullptr;
    }
  }
  record_decision(text, choices[value],
                  override_text != nullptr || value != by_seed(name, choices.size()));
  return value;
}

}  // namespace ordeal::sim
