#include "tools/core/report/listing.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tools/core/support/json.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

void add_list_lines(const ListEntries& entries, std::size_t indent, std::string& out) {
  constexpr std::size_t kNameMax = 44;
  std::size_t width = 0;
  for (const ListEntry& entry : entries) width = std::max(width, columns_of(entry.name));
  width = std::min(width, kNameMax);
  const std::string margin(indent, ' ');
  for (const ListEntry& entry : entries) {
    if (columns_of(entry.name) > width) {
      out +=
          margin + entry.name + '\n' + hanging(margin + std::string(width + 2, ' '), entry.about);
    } else {
      out += hanging(margin + padded(entry.name, width + 2), entry.about);
    }
    add_list_lines(entry.parts, indent + 4, out);
  }
}

Json list_entries_json(const ListEntries& entries) {
  Json list = Json::array();
  for (const ListEntry& entry : entries) {
    Json json = {{"name", entry.name}, {"about", entry.about}};
    if (!entry.parts.empty()) json["parts"] = list_entries_json(entry.parts);
    list.push_back(std::move(json));
  }
  return list;
}

}  // namespace

std::string listing_text(const ListEntries& entries) {
  std::string out;
  add_list_lines(entries, 0, out);
  return out;
}

std::string listing_json(const std::string& topic, const ListEntries& entries) {
  return json_document("sim-list", {{topic, list_entries_json(entries)}});
}

}  // namespace ordeal::tools
