#include "tools/core/support/json.hpp"

#include <nlohmann/json.hpp>

namespace ordeal::tools {

std::string compact_json(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string json_document(const std::string& format, Json members) {
  Json document = {{"format", format}, {"version", 1}};
  for (auto member = members.begin(); member != members.end(); ++member)
    document[member.key()] = std::move(*member);
  return document.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

}  // namespace ordeal::tools
