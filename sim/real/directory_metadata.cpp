// Implements the part of Directory that handles the runtime's own files.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>

#include "sim/core/hash.hpp"
#include "sim/real/directory.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

namespace fs = std::filesystem;
using process::checked;

constexpr const char* kOwnerFile = ".owner";
constexpr const char* kId = ".id";  // The manifest's copy of the id in kOwnerFile.
constexpr std::string_view kFormatSuffix = ", format ";
constexpr std::string_view kIdSuffix = ", id ";

std::string owner_line(const std::string& owner, int format, std::uint64_t id) {
  return owner + std::string(kFormatSuffix) + std::to_string(format) + std::string(kIdSuffix) +
         std::to_string(id);
}

// Removes the last occurrence of `suffix` and all that follows from `line`, and returns the latter.
std::string take_suffix(std::string& line, std::string_view suffix, const char* if_absent) {
  const std::size_t found = line.rfind(suffix);
  if (found == std::string::npos) return if_absent;
  return std::exchange(line, line.substr(0, found)).substr(found + suffix.size());
}

// The manifest has the only other copy of the id, without which the files cannot be read.
std::string remedy_for_lost_owner(const fs::path& path, const std::string& owner, int format) {
  try {
    return "write this line into it: " +
           owner_line(owner, format, Manifest(path, owner, false).size(kId));
  } catch (const SetupError&) {
    return "the manifest is damaged too, or does not belong to " + owner +
           ". Check --node and the peers file, and do not reset the manifest";
  }
}

std::string checksum_line(const std::string& text, std::uint64_t directory_id) {
  return "checksum " + std::to_string(fold(hash_bytes(text), directory_id)) + '\n';
}

void write_synced(const fs::path& path, const std::string& bytes) {
  const std::string action = "write " + path.string();
  const Descriptor file(checked(
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666), action.c_str()));
  errno = ENOSPC;  // in case of a short write
  checked(::write(file.number(), bytes.data(), bytes.size()) == std::ssize(bytes) ? 0 : -1,
          action.c_str());
  checked(::fsync(file.number()), action.c_str());
}

}  // namespace

void Directory::open_manifest(const std::string& owner, int format, bool is_empty) {
  id_ = recorded_id(owner, format, is_empty);
  manifest_.emplace(path_, owner, id_ == 0);
  if (id_ == 0) claim(owner, format);
  if (const std::uint64_t copy = manifest_->size(kId); copy != 0 && copy != id_) {
    throw SetupError(kBadDataDirectory,
                     "data directory " + path_.string() +
                         ": .owner and .manifest have different ids. If .manifest comes from "
                         "another directory, replace its contents with the line \"reset\". "
                         "Otherwise, write this line into .owner: " +
                         owner_line(owner, format, copy));
  }
  checked(manifest_->set(kId, id_) ? 0 : -1, "write its manifest");
}

// Checks the recorded owner, and returns 0 if the directory is new. A crash may leave an incomplete
// record, but only in a directory that has no other files.
std::uint64_t Directory::recorded_id(const std::string& owner, int format, bool is_empty) const {
  std::ifstream in(path_ / kOwnerFile);
  std::string recorded;
  const bool is_recorded = std::getline(in, recorded) && !in.eof();
  const std::uint64_t id = std::strtoull(take_suffix(recorded, kIdSuffix, "").c_str(), nullptr, 10);
  const std::string recorded_format = take_suffix(recorded, kFormatSuffix, "1");
  if (is_recorded && recorded == owner) {
    if (recorded_format == std::to_string(format)) return std::max<std::uint64_t>(id, 1);
    throw SetupError(
        kBadDataDirectory,
        "the data directory " + path_.string() + " has format " + recorded_format +
            ", but this program reads format " + std::to_string(format) +
            "; run the version that wrote it, or copy the data into a new cluster with a client");
  }
  if (!is_recorded && Manifest::lists_files(path_)) {
    throw SetupError(kBadDataDirectory, (path_ / kOwnerFile).string() +
                                            " is missing or incomplete; " +
                                            remedy_for_lost_owner(path_, owner, format));
  }
  if (is_recorded || !is_empty) {
    throw SetupError(kBadDataDirectory,
                     "the data directory " + path_.string() + " holds the files of " +
                         (is_recorded ? recorded : "another program") + ", but this is " + owner +
                         "; name this node's directory, or an empty one for a new cluster");
  }
  return 0;
}

void Directory::claim(const std::string& owner, int format) {
  id_ = std::max<std::uint64_t>(random_bits(), 1);
  checked(::fsync(directory_->descriptor.number()), "sync");  // An owner implies a manifest.
  write_synced(path_ / kOwnerFile, owner_line(owner, format, id_) + '\n');
  checked(::fsync(directory_->descriptor.number()), "sync");  // The manifest's id implies an owner.
  // The user may have just created the directory.
  ::fsync(Descriptor(::open((path_ / "..").c_str(), O_RDONLY | O_CLOEXEC)).number());
}

std::optional<std::string> Directory::read_metadata(const std::string& name,
                                                    const std::string& remedy) const {
  std::ifstream file(path_ / name);
  if (!file && files_.empty() && position_ == 0) return std::nullopt;
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  const std::string text = bytes.substr(0, bytes.rfind("checksum "));
  if (bytes == text + checksum_line(text, id_)) return text;
  throw SetupError(kBadDataDirectory,
                   (path_ / name).string() + (file ? " is damaged. " : " is missing. ") + remedy);
}

void Directory::write_metadata(const std::string& name, const std::string& text) const {
  write_synced(path_ / (name + ".new"), text + checksum_line(text, id_));
  fs::rename(path_ / (name + ".new"), path_ / name);
  checked(::fsync(directory_->descriptor.number()), "sync the data directory");
}

}  // namespace ordeal::sim::real
