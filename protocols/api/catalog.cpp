#include "protocols/api/catalog.hpp"

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols {

ProtocolCatalog::ProtocolCatalog(const ProtocolSpec& spec)
    : entries_{{spec.name, spec.about, &spec}} {}

ProtocolCatalog::ProtocolCatalog(const std::vector<ProtocolSpec>& specs) {
  for (const ProtocolSpec& spec : specs) entries_.push_back({spec.name, spec.about, &spec});
}

const ProtocolSpec* find_protocol(const ProtocolCatalog& catalog, std::string_view name) {
  for (const ProtocolEntry& entry : catalog) {
    if (entry.name == name) return &entry.get();
  }
  return nullptr;
}

}  // namespace ordeal::protocols
