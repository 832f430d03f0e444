#pragma once
// Defines the list of protocols that a program offers. Names and descriptions are always at hand,
// whereas a built-in protocol's code is loaded when its specification is first requested.

#include <string_view>
#include <utility>
#include <vector>

namespace ordeal::protocols {

struct ProtocolSpec;

/// One protocol of a catalog. Exactly one of `spec` and `load` is set.
struct ProtocolEntry {
  std::string_view name;
  std::string_view about;
  const ProtocolSpec* spec = nullptr;
  const ProtocolSpec& (*load)(const ProtocolEntry& entry) = nullptr;

  /// Returns the specification. In a checkout, this may build and load a module.
  const ProtocolSpec& get() const { return spec != nullptr ? *spec : load(*this); }
};

/// A list of protocols. It does not own their specifications, which must outlive it.
class ProtocolCatalog {
 public:
  ProtocolCatalog() = default;
  explicit ProtocolCatalog(std::vector<ProtocolEntry> entries) : entries_(std::move(entries)) {}
  ProtocolCatalog(const ProtocolSpec& spec);                // NOLINT(*-explicit-*)
  ProtocolCatalog(const std::vector<ProtocolSpec>& specs);  // NOLINT(*-explicit-*)

  auto begin() const { return entries_.begin(); }
  auto end() const { return entries_.end(); }

 private:
  std::vector<ProtocolEntry> entries_;
};

/// Returns the protocol named `name`, or null if there is none. Loads no other protocol.
const ProtocolSpec* find_protocol(const ProtocolCatalog& catalog, std::string_view name);

}  // namespace ordeal::protocols
