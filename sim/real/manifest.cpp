#include "sim/real/manifest.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>
#include <sstream>

#include "sim/core/hash.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

constexpr const char* kManifestFile = ".manifest";
constexpr std::size_t kLineSize = 512;

[[noreturn]] void refuse(const std::filesystem::path& path, const std::string& problem) {
  throw SetupError(kBadDataDirectory,
                   path.string() + ' ' + problem +
                       ", so lost files and lost data cannot be detected. If the other files are "
                       "known to be complete, run: echo reset >" +
                       path.string());
}

}  // namespace

bool Manifest::lists_files(const std::filesystem::path& directory) {
  const std::filesystem::path path = directory / kManifestFile;
  return std::filesystem::exists(path) && std::filesystem::file_size(path) > kLineSize;
}

Manifest::Manifest(const std::filesystem::path& directory, const std::string& owner, bool is_new)
    : checksum_seed_(hash_bytes(owner)) {
  const std::filesystem::path path = directory / kManifestFile;
  file_ =
      process::Descriptor(::open(path.c_str(), O_RDWR | O_CLOEXEC | (is_new ? O_CREAT : 0), 0666));
  if (!file_ && errno == ENOENT) refuse(path, "is missing");
  process::checked(file_.number(), "open its manifest");
  std::ifstream in(path);
  const std::string bytes(std::istreambuf_iterator<char>(in), {});
  if (is_new || bytes == "reset\n") {
    process::checked(set(kManifestFile, kLineSize) ? 0 : -1, "write its manifest");
  } else {
    load(path, bytes);
  }
}

// Returns the name, the size and a checksum of both and of the owner. An unused line is blank.
std::string Manifest::line_of(const std::string& name, std::uint64_t size) const {
  const std::uint64_t checksum = fold(fold(checksum_seed_, hash_bytes(name)), size);
  std::string line;
  if (size != 0) line = name + ' ' + std::to_string(size) + ' ' + std::to_string(checksum);
  line.resize(kLineSize - 1, ' ');
  return line + '\n';
}

void Manifest::load(const std::filesystem::path& path, const std::string& bytes) {
  std::uint64_t synced = kLineSize;
  for (std::uint64_t offset = 0; offset < std::max<std::uint64_t>(bytes.size(), synced);
       offset += kLineSize) {
    const std::string line = bytes.substr(offset, kLineSize);
    std::string name;
    std::uint64_t size = 0;
    std::istringstream(line) >> name >> size;
    const bool is_torn = offset >= synced && line == std::string(kLineSize, '\0');
    const bool is_valid = line == line_of(name, size) && (offset == 0) == (name == kManifestFile);
    if ((!is_valid && !is_torn) || entries_.contains(name))
      refuse(path, "is damaged at offset " + std::to_string(offset));
    if (offset == 0) synced = size;
    if (size == 0) free_offsets_.push_back(offset);
    if (size != 0) entries_[name] = {offset, size};
  }
}

bool Manifest::sync() const { return ::fdatasync(file_.number()) == 0; }

std::uint64_t Manifest::size(const std::string& name) const {
  const auto found = entries_.find(name);
  return found == entries_.end() ? 0 : found->second.size;
}

std::uint64_t Manifest::total_size() const {
  std::uint64_t total = 0;
  for (const auto& [name, entry] : entries_) total += name.starts_with('.') ? 0 : entry.size;
  return total;
}

bool Manifest::set(const std::string& name, std::uint64_t size) {
  const std::uint64_t before = this->size(name);
  if (size == before) return true;
  if (before == 0) {
    if (free_offsets_.empty()) free_offsets_.push_back(entries_.size() * kLineSize);
    entries_[name].offset = free_offsets_.back();
    free_offsets_.pop_back();
  }
  const std::uint64_t offset = entries_[name].offset;
  entries_[name].size = size;
  if (size == 0) {
    entries_.erase(name);
    free_offsets_.push_back(offset);
  }
  const std::string line = line_of(name, size);
  errno = ENOSPC;  // in case of a short write
  if (::pwrite(file_.number(), line.data(), kLineSize, static_cast<off_t>(offset)) != kLineSize)
    return false;
  if (before != 0 && size > before) return true;
  return sync() && set(kManifestFile, std::max(this->size(kManifestFile), offset + kLineSize));
}

}  // namespace ordeal::sim::real
