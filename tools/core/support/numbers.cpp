#include "tools/core/support/numbers.hpp"

#include <charconv>

#include "sim/trace/trace.hpp"

namespace ordeal::tools {
namespace {

constexpr std::int64_t kMillisecond = 1'000'000;
constexpr std::int64_t kSecond = 1000 * kMillisecond;

// Formats `count` / 10^`decimals`, where `decimals` is 1, 2 or 3.
std::string decimal(std::int64_t count, int decimals) {
  const std::int64_t unit = decimals == 3 ? 1000 : decimals == 2 ? 100 : 10;
  std::string fraction = std::to_string(count % unit);
  fraction.insert(0, static_cast<std::size_t>(decimals) - fraction.size(), '0');
  return grouped(static_cast<std::uint64_t>(count / unit)) + '.' + fraction;
}

}  // namespace

std::string grouped(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t at = text.size(); at > 3;) {
    at -= 3;
    text.insert(at, 1, ',');
  }
  return text;
}

std::string percent_text(std::uint64_t part, std::uint64_t total) {
  const std::uint64_t tenths = total == 0 ? 0 : part * 1000 / total;
  return decimal(static_cast<std::int64_t>(tenths), 1) + '%';
}

std::string simulated_text(std::int64_t nanoseconds) {
  if (nanoseconds < 600 * kSecond) return decimal(nanoseconds / (kSecond / 10), 1) + " s";
  if (nanoseconds < 7200 * kSecond) return decimal(nanoseconds / (6 * kSecond), 1) + " min";
  return decimal(nanoseconds / (360 * kSecond), 1) + " h";
}

std::string instant_text(sim::Time instant) {
  return sim::seconds_text(instant.time_since_epoch());
}

std::string wall_text(std::int64_t nanoseconds) {
  if (nanoseconds < 100 * kMillisecond) return std::to_string(nanoseconds / kMillisecond) + " ms";
  if (nanoseconds < 100 * kSecond) return decimal(nanoseconds / (10 * kMillisecond), 2) + " s";
  return decimal(nanoseconds / (6 * kSecond), 1) + " min";
}

std::string latency_text(std::int64_t nanoseconds) {
  if (nanoseconds < kSecond) return decimal(nanoseconds / 1000, 3) + " ms";
  return decimal(nanoseconds / kMillisecond, 3) + " s";
}

std::string hundredths_text(std::int64_t hundredths) { return decimal(hundredths, 2); }

std::string rate_text(std::uint64_t count, std::int64_t nanoseconds) {
  const auto microseconds = static_cast<std::uint64_t>(nanoseconds / 1000);
  const std::uint64_t hundredths = microseconds == 0 ? 0 : count * 100'000'000 / microseconds;
  if (hundredths == 0 || hundredths >= 100) return grouped(hundredths / 100);
  return (hundredths < 10 ? "0.0" : "0.") + std::to_string(hundredths);
}

std::string short_digest(std::uint64_t digest) { return sim::digest_text(digest).substr(0, 8); }

bool parse_digest(const std::string& text, std::uint64_t& digest) {
  std::uint64_t number = 0;
  const char* end = text.data() + text.size();
  const auto [at, error] = std::from_chars(text.data(), end, number, 16);
  if (text.size() != 16 || error != std::errc() || at != end) return false;
  digest = number;
  return true;
}

std::string counted(std::uint64_t count, const std::string& noun) {
  return grouped(count) + ' ' + noun + (count == 1 ? "" : "s");
}

std::string enumerated(const std::vector<std::string>& items) {
  std::string text;
  for (std::size_t i = 0; i < items.size(); ++i) {
    text += (i == 0 ? "" : i + 1 == items.size() ? " and " : ", ") + items[i];
  }
  return text;
}

}  // namespace ordeal::tools
