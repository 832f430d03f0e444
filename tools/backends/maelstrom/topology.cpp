#include "tools/backends/maelstrom/topology.hpp"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

namespace ordeal::tools {
namespace {

bool are_neighbours(const std::string& shape, std::size_t node, std::size_t other,
                    std::size_t width) {
  const std::size_t low = std::min(node, other);
  const std::size_t high = std::max(node, other);
  if (shape == "line") return high - low == 1;
  if (shape == "grid") {
    return high - low == width || (high - low == 1 && high / width == low / width);
  }
  if (shape == "total") return true;
  const auto children = static_cast<std::size_t>(shape.back() - '0');
  return (high - 1) / children == low;
}

}  // namespace

Json topology_of(const std::string& shape, const std::vector<std::string>& nodes) {
  std::size_t width = 1;
  while (width * width < nodes.size()) ++width;
  Json topology = Json::object();
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    Json& neighbours = topology[nodes[i]] = Json::array();
    for (std::size_t other = 0; other < nodes.size(); ++other) {
      if (i != other && are_neighbours(shape, i, other, width)) neighbours.push_back(nodes[other]);
    }
  }
  return topology;
}

}  // namespace ordeal::tools
