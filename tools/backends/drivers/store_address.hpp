#pragma once
// Parses URLs such as "redis://user:password@host:6379/name", for stores whose client libraries do
// not.

#include <string>
#include <string_view>

namespace ordeal::tools {

struct StoreAddress {
  std::string user, password;
  std::string host;  ///< as written; may be empty
  int port = 0;      ///< 0 means the store's default port
  std::string name;  ///< the path after the slash, e.g. a database name
};

/// Parses `text`, leaving missing or malformed parts empty. Decodes percent escapes such as "%40"
/// in the user, password and name.
StoreAddress read_store_address(std::string_view text);

}  // namespace ordeal::tools
