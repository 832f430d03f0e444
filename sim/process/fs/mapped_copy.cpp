#include "sim/process/fs/mapped_copy.hpp"

#include <algorithm>

namespace ordeal::sim::process {

std::string& MappedCopy::page_at(std::uint64_t offset) {
  return pages_.try_emplace(offset / kCachePage, kCachePage, '\0').first->second;
}

// Forgets the pages that begin in `hole`, and reports those that held more than zeros.
void MappedCopy::update_hole(ByteRange hole, std::uint64_t file_size, const OnChange& on_change) {
  auto page = pages_.lower_bound(hole.begin / kCachePage);
  for (; page != pages_.end() && page->first * kCachePage < hole.end; page = pages_.erase(page)) {
    const std::uint64_t offset = page->first * kCachePage;
    std::string old_bytes = page->second.substr(0, file_size - offset);
    if (on_change && old_bytes.find_first_not_of('\0') != std::string::npos)
      on_change(offset, std::move(old_bytes));
  }
}

void MappedCopy::update(const Descriptor& file, ByteRange range, const OnChange& on_change) {
  constexpr std::uint64_t kPagesPerRead = 32;
  const auto size = static_cast<std::uint64_t>(
      checked(::lseek(file.number(), 0, SEEK_END), "find the size of a node's file"));
  std::string buffer;
  for (std::uint64_t at = range.begin - range.begin % kCachePage; at < range.end;) {
    const off_t found = ::lseek(file.number(), static_cast<off_t>(at), SEEK_DATA);
    const std::uint64_t hole_end = found < 0 ? size : static_cast<std::uint64_t>(found);
    update_hole({at, std::min(hole_end, range.end)}, size, on_change);  // See MADV_REMOVE.
    if (found < 0 || hole_end >= range.end) return;
    at = hole_end;  // A multiple of the page size.
    buffer.resize(std::min((range.end - at - 1) / kCachePage + 1, kPagesPerRead) * kCachePage);
    const ssize_t count =
        checked(::pread(file.number(), buffer.data(), buffer.size(), found), "read a node's file");
    const std::string_view contents(buffer.data(), static_cast<std::size_t>(count));
    for (std::size_t done = 0; done < contents.size(); done += kCachePage) {
      const std::string_view now = contents.substr(done, kCachePage);
      std::string& page = page_at(at + done);
      if (page.starts_with(now)) continue;
      if (on_change) on_change(at + done, page.substr(0, now.size()));
      page.replace(0, now.size(), now);
    }
    at += buffer.size();
  }
}

void MappedCopy::write(std::uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::string_view part = bytes.substr(0, kCachePage - offset % kCachePage);
    page_at(offset).replace(offset % kCachePage, part.size(), part);
    offset += part.size();
    bytes.remove_prefix(part.size());
  }
}

void MappedCopy::truncate(std::uint64_t size) {
  pages_.erase(pages_.upper_bound(size / kCachePage), pages_.end());
  write(size, std::string(kCachePage - size % kCachePage, '\0'));
}

void MappedCopy::flip(std::uint64_t bit) {
  char& byte = page_at(bit / 8)[bit / 8 % kCachePage];
  byte = static_cast<char>(byte ^ 1 << bit % 8);
}

}  // namespace ordeal::sim::process
