#pragma once
// Finds the writes that programs make through shared mappings, which involve no system call, by
// comparing a file with a copy. This takes about 0.1 ms per MB and works on every kernel;
// dirty-page tracking with userfaultfd would be faster for large files, but needs Linux 6.7.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/disk/durability.hpp"
#include "sim/process/descriptor.hpp"

namespace ordeal::sim::process {

/// The contents of a file without the writes through mappings that have not been noticed yet.
class MappedCopy {
 public:
  /// Receives the offset of a page and its earlier bytes, which end where the file ends.
  using OnChange = std::function<void(std::uint64_t offset, std::string old_bytes)>;

  /// Copies from `file` the pages that overlap `range`, and calls `on_change`, unless it is null,
  /// for each that differed. Holes in the file cost nothing.
  void update(const Descriptor& file, ByteRange range, const OnChange& on_change);
  /// These three repeat a change that the tracer makes to the file.
  void write(std::uint64_t offset, std::string_view bytes);
  void truncate(std::uint64_t size);
  void flip(std::uint64_t bit);

 private:
  std::string& page_at(std::uint64_t offset);
  void update_hole(ByteRange hole, std::uint64_t file_size, const OnChange& on_change);

  std::map<std::uint64_t, std::string> pages_;  // By index. A missing page holds zeros.
};

}  // namespace ordeal::sim::process
