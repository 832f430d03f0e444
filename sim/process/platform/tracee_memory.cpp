// Implements the methods of Tracee that need no ptrace(2): its memory, and its files in /proc.

#include <fcntl.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cinttypes>
#include <climits>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "sim/process/platform/tracee.hpp"
#include "sim/process/platform/vdso.hpp"

namespace ordeal::sim::process {
namespace {

// Returns the parts of `pieces` that hold at most `limit` bytes after the first `skip`.
std::vector<iovec> slice(std::span<const iovec> pieces, std::size_t skip, std::size_t& limit) {
  std::vector<iovec> parts;
  std::size_t total = 0;
  for (const iovec& piece : pieces) {
    const std::size_t skipped = std::min(skip, piece.iov_len);
    const std::size_t size = std::min(piece.iov_len - skipped, limit - total);
    skip -= skipped;
    total += size;
    const Address begin = reinterpret_cast<Address>(piece.iov_base) + skipped;
    if (size > 0) parts.push_back({reinterpret_cast<void*>(begin), size});
  }
  limit = total;
  return parts;
}

void require_transferred(ssize_t count, std::size_t size) {
  if (count != static_cast<ssize_t>(size)) throw BadAddress{};
}

}  // namespace

void Tracee::read(Address address, void* out, std::size_t size) const {
  if (size == 0) return;
  const iovec local{out, size}, remote{reinterpret_cast<void*>(address), size};
  require_transferred(::process_vm_readv(id_, &local, 1, &remote, 1, 0), size);
}

void Tracee::write(Address address, std::string_view bytes) const {
  const iovec piece{reinterpret_cast<void*>(address), bytes.size()};
  scatter({&piece, 1}, 0, bytes);
}

std::string Tracee::gather(std::span<const iovec> pieces, std::size_t skip,
                           std::size_t limit) const {
  const std::vector<iovec> parts = slice(pieces, skip, limit);
  std::string bytes(limit, '\0');
  if (limit == 0) return bytes;
  const iovec local{bytes.data(), limit};
  require_transferred(::process_vm_readv(id_, &local, 1, parts.data(), parts.size(), 0), limit);
  return bytes;
}

void Tracee::scatter(std::span<const iovec> pieces, std::size_t skip,
                     std::string_view bytes) const {
  std::size_t size = bytes.size();
  const std::vector<iovec> parts = slice(pieces, skip, size);
  if (size == 0) return;
  const iovec local{const_cast<char*>(bytes.data()), size};
  require_transferred(::process_vm_writev(id_, &local, 1, parts.data(), parts.size(), 0), size);
}

std::string Tracee::read_string(Address address) const {
  std::string text;
  while (text.size() < PATH_MAX) {
    char chunk[256];
    const Address at = address + text.size();
    const std::size_t size = std::min(sizeof chunk, kPageBytes - at % kPageBytes);
    read(at, chunk, size);
    const std::size_t length = ::strnlen(chunk, size);
    text.append(chunk, length);
    if (length < size) break;
  }
  return text;
}

std::vector<MemoryRegion> Tracee::regions(std::string_view access_suffix) const {
  std::vector<MemoryRegion> found;
  std::ifstream maps(proc_path("maps"));
  for (std::string line; std::getline(maps, line);) {
    const std::string access = line.substr(line.find(' ') + 1, 4);
    if (!access.ends_with(access_suffix)) continue;
    MemoryRegion& region = found.emplace_back();
    unsigned device_major = 0, device_minor = 0;
    int path_at = 0;
    std::sscanf(line.c_str(), "%" SCNx64 "-%" SCNx64 " %*s %" SCNx64 " %x:%x %" SCNu64 " %n",
                &region.begin, &region.end, &region.offset, &device_major, &device_minor,
                &region.inode, &path_at);
    region.access = access;
    region.device = makedev(device_major, device_minor);
    region.path = line.substr(static_cast<std::size_t>(path_at));
  }
  return found;
}

std::string Tracee::proc_path(const std::string& entry) const {
  return "/proc/" + std::to_string(id_) + '/' + entry;
}

std::string Tracee::descriptor_link(int descriptor) const {
  return proc_path(descriptor == AT_FDCWD ? "cwd" : "fd/" + std::to_string(descriptor));
}

std::string Tracee::path_of(int descriptor) const {
  std::error_code ignored;
  return std::filesystem::read_symlink(descriptor_link(descriptor), ignored);
}

}  // namespace ordeal::sim::process
