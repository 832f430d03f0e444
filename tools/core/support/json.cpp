#include "tools/core/support/json.hpp"

#include <nlohmann/json.hpp>

namespace ordeal::tools {

std::string compact_json(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace ordeal::tools
