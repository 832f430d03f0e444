#pragma once
// Lists the executable and the shared libraries of this process.

#include <link.h>

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

namespace ordeal::sim {

/// The paths of ELF objects by load bias, which is the difference between an address in memory and
/// the same address in the file.
using LoadedObjects = std::map<std::uintptr_t, std::string>;

inline LoadedObjects loaded_objects() {
  const auto add = [](dl_phdr_info* object, std::size_t, void* out) {
    const char* name = *object->dlpi_name != '\0' ? object->dlpi_name : "/proc/self/exe";
    std::error_code error;
    const std::string path = std::filesystem::canonical(name, error);
    static_cast<LoadedObjects*>(out)->emplace(object->dlpi_addr, error ? name : path);
    return 0;
  };
  LoadedObjects objects;
  ::dl_iterate_phdr(add, &objects);
  return objects;
}

}  // namespace ordeal::sim
