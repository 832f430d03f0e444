// Stores a call graph in flat settings, and converts those to the fields of a Graph.
#include <algorithm>

#include "protocols/patterns/services/keys.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols::services {
namespace {

std::vector<std::string> split_names(const std::string& text) {
  std::vector<std::string> names;
  for (std::size_t end = 0, begin = 0;
       (begin = text.find_first_not_of("[], ", end)) != text.npos;) {
    end = std::min(text.find_first_of("], ", begin), text.size());
    names.push_back(text.substr(begin, end - begin));
  }
  return names;
}

sim::Duration to_duration(const std::string& text) {
  sim::Duration duration = kForever;
  sim::require(text == "unlimited" || sim::parse_duration(text, duration), "a valid graph entry");
  return duration;
}

// Returns a million times the decimal number at the start of `text`.
std::int64_t to_millionths(const std::string& text) {
  return to_duration(text.substr(0, text.find_first_of("%/")) + "ms").count();
}

std::int64_t to_integer(GraphKey::Type type, const std::string& text) {
  if (text == "unlimited") return kUnlimited;
  const std::int64_t millionths = text.empty() ? 0 : to_millionths(text);
  if (type == GraphKey::Type::count || text.ends_with("/min")) return millionths / kMillion;
  if (text.ends_with("/s")) return millionths / 1000 * 60 / 1000;
  return text.ends_with('%') ? millionths / 100 : millionths;
}

sim::Distribution to_distribution(const Settings& settings, const std::string& path,
                                  const std::string& text) {
  using sim::Distribution;
  if (const std::size_t dots = text.find(".."); dots != text.npos) {
    return Distribution::uniform(to_duration(text.substr(0, dots)),
                                 to_duration(text.substr(dots + 2)));
  }
  if (text != kMapEntry) return Distribution::constant(to_duration(text));
  const auto part = [&](const char* key) { return to_duration(settings.at(path + key)); };
  const std::string& kind = settings.at(path + ".kind");
  if (kind == "constant") return Distribution::constant(part(".value"));
  const sim::Duration low = settings.contains(path + ".min") ? part(".min") : sim::Duration{};
  if (kind == "uniform") return Distribution::uniform(low, part(".max"));
  if (kind == "exponential") return Distribution::exponential(part(".mean"), low);
  const auto sigma = static_cast<std::uint32_t>(to_millionths(settings.at(path + ".sigma")) / 1000);
  return {Distribution::Kind::lognormal, low, part(".median"), sigma};
}

template <class T>
T& field_of(const GraphKey& key) {
  return *static_cast<T*>(key.variable);
}

void read_entry(const GraphKey& key, const Settings& settings, const std::string& path) {
  using enum GraphKey::Type;
  const auto entry = settings.find(path);
  const std::string text = entry != settings.end() ? entry->second : std::string(key.default_value);
  if (key.type == section) {
    if (key.variable != nullptr) field_of<bool>(key) = entry != settings.end();
    read_entries(key.keys, settings, path + '.');
  } else if (key.type == dictionary) {
    for (const std::string& name : entry_names(settings, path)) {
      read_entries(key.add_item(name), settings, path + '.' + name + '.');
    }
  } else if (key.type == choice) {
    const auto index = std::ranges::find(key.choices, text) - key.choices.begin();
    field_of<unsigned char>(key) = static_cast<unsigned char>(index);
  } else if (key.type == duration) {
    field_of<sim::Duration>(key) = to_duration(text);
  } else if (key.type == distribution) {
    field_of<sim::Distribution>(key) = to_distribution(settings, path, text);
  } else if (key.type == flag) {
    field_of<bool>(key) = text == "true";
  } else if (key.type == service) {
    field_of<std::string>(key) = text;
  } else if (key.type == classes) {
    field_of<std::vector<std::string>>(key) = split_names(text);
  } else {
    field_of<std::int64_t>(key) = to_integer(key.type, text);
  }
}

}  // namespace

// The entry "PATH." lists the keys of the map at PATH, because the order of calls matters.
void set_entry(Settings& settings, const std::string& path, const std::string& text) {
  const std::size_t dot = path.rfind('.');
  if (!settings.emplace(path, text).second || dot == path.npos) return;
  set_entry(settings, path.substr(0, dot));
  settings[path.substr(0, dot + 1)] += path.substr(dot + 1) + ' ';
}

std::vector<std::string> entry_names(const Settings& settings, const std::string& path) {
  const auto names = settings.find(path + '.');
  return split_names(names == settings.end() ? "" : names->second);
}

void read_entries(const std::vector<GraphKey>& keys, const Settings& settings,
                  const std::string& prefix) {
  for (const GraphKey& key : keys) read_entry(key, settings, prefix + std::string(key.name));
}

}  // namespace ordeal::protocols::services
