#include "tools/backends/containers/image_source.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <fstream>

#include "tools/backends/containers/image.hpp"
#include "tools/backends/containers/image_files.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

struct ImageTransport {
  std::string_view prefix;
  bool is_local;
};

// The first prefix includes the slashes, because "docker:27" is the short name of an image.
constexpr ImageTransport kImageTransports[] = {{"docker://", false},
                                               {"docker-daemon:", false},
                                               {"containers-storage:", false},
                                               {"docker-archive:", true},
                                               {"oci-archive:", true},
                                               {"oci:", true},
                                               {"dir:", true}};

const ImageTransport* transport_of(const std::string& name) {
  for (const ImageTransport& transport : kImageTransports) {
    if (name.starts_with(transport.prefix)) return &transport;
  }
  return nullptr;
}

bool has_bytes_at(const fs::path& file, std::streamoff offset, std::string_view expected) {
  std::string bytes(expected.size(), '\0');
  std::ifstream(file).seekg(offset).read(bytes.data(), std::ssize(bytes));
  return bytes == expected;
}

bool is_gzip_file(const fs::path& file) { return has_bytes_at(file, 0, "\x1f\x8b"); }
bool is_tar_file(const fs::path& file) { return has_bytes_at(file, 257, "ustar"); }

// Returns the canonical path and the identity of an archive, or of a folder's index. Reproducible
// builds fix the time of modification, but no program can set the time of the last status change.
std::string file_version(fs::path path) {
  std::error_code ignored;
  for (const char* index : {"index.json", "manifest.json"}) {
    if (fs::exists(path / index, ignored)) path /= index;
  }
  struct stat status {};
  ::stat(path.c_str(), &status);
  return fs::canonical(path, ignored).string() + ' ' + std::to_string(status.st_size) + ' ' +
         std::to_string(status.st_ctim.tv_sec) + '.' + std::to_string(status.st_ctim.tv_nsec);
}

// Docker ignores the tag in NAME:TAG@DIGEST, but skopeo refuses it.
std::string without_redundant_tag(std::string reference) {
  const std::size_t digest = reference.find('@');
  if (digest == std::string::npos) return reference;
  const std::size_t tag = reference.find_last_of(":/", digest);
  if (tag != std::string::npos && reference[tag] == ':') reference.erase(tag, digest - tag);
  return reference;
}

// Makes the archive or layout `path` available as `scratch`/source, because skopeo cannot name a
// path that contains a colon. Returns skopeo's name for it, relative to `scratch`.
Result<std::string> stage_local_image(const fs::path& path, const fs::path& scratch) {
  std::error_code ignored;
  const bool is_compressed = is_gzip_file(path);  // skopeo 1.9 cannot read such a Docker archive
  fs::create_symlink(path, scratch / (is_compressed ? "source.gz" : "source"), ignored);
  if (is_compressed) ORDEAL_TRY(run_image_tool({"gzip", "-df", "source.gz"}, scratch, scratch));
  if (fs::is_directory(path, ignored)) {
    if (fs::exists(path / "oci-layout", ignored)) return std::string("oci:source");
    return Error{ExitCode::invalid_file, "the folder has no file oci-layout"};
  }
  if (!is_tar_file(scratch / "source"))
    return Error{ExitCode::invalid_file, "it is not an archive"};
  const std::string listing =
      ORDEAL_TRY(run_image_tool({"tar", "-tf", "source"}, scratch, scratch));
  const auto contains = [&](const std::string& member) {
    return std::ranges::any_of(split_at(listing, '\n'), [&](const std::string& line) {
      return line == member || line == "./" + member;
    });
  };
  // An archive of Docker 25 or later is in both formats.
  if (contains("manifest.json")) return std::string("docker-archive:source");
  if (contains("oci-layout")) return std::string("oci-archive:source");
  return Error{ExitCode::invalid_file, "the archive has neither manifest.json nor oci-layout"};
}

Status run_skopeo_copy(const ImageSource& source, const fs::path& scratch) {
  std::vector<std::string> argv = {"skopeo", "--override-os=linux", "--override-arch=amd64",
                                   "--tmpdir=" + scratch.string()};
  if (source.is_local) argv.emplace_back("--insecure-policy");
  // Uncompressed layers would be faster, but skopeo 1.9 labels them as gzip, and umoci then fails.
  argv.insert(argv.end(), {"copy", "--quiet", "--remove-signatures", "--dest-compress-format=gzip",
                           "--dest-compress-level=1"});
  if (source.path.empty()) {
    argv.insert(argv.end(), {source.reference, "oci:" + (scratch / "oci:image").string()});
    ORDEAL_TRY(run_image_tool(argv, scratch));
    return {};
  }
  const std::string staged = ORDEAL_TRY(stage_local_image(source.path, scratch));
  argv.insert(argv.end(), {staged, "oci:oci:image"});
  ORDEAL_TRY(run_image_tool(argv, scratch, scratch));
  return {};
}

}  // namespace

bool is_image_path(const std::string& source, const std::string& folder) {
  if (source.empty() || transport_of(source) != nullptr) return false;
  if (source.starts_with('/') || source.starts_with('.')) return true;
  for (const char* suffix : {".tar", ".tar.gz", ".tgz"}) {
    if (source.ends_with(suffix)) return true;
  }
  const fs::path path = fs::path(folder) / source;
  std::error_code ignored;
  return fs::exists(path / "oci-layout", ignored) ||
         (fs::is_regular_file(path, ignored) && (is_tar_file(path) || is_gzip_file(path)));
}

std::size_t image_transport_length(const std::string& source) {
  const ImageTransport* transport = transport_of(source);
  return transport != nullptr && transport->is_local ? transport->prefix.size() : 0;
}

Result<ImageSource> identify_image_source(const std::string& name) {
  ImageSource source;
  source.name = name;
  if (is_image_path(name, ".")) {
    std::error_code error;
    source.path = fs::canonical(name, error);
    if (error) {
      return Error{ExitCode::not_found,
                   "cannot read the image " + name + ": " + error.message() +
                       "; correct the path, or create the file with `docker save IMAGE -o FILE`"};
    }
    source.is_local = true;
    source.key = file_version(source.path);
    return source;
  }
  const ImageTransport* transport = transport_of(name);
  source.reference = transport != nullptr ? name : "docker://" + without_redundant_tag(name);
  source.key = source.reference;
  source.is_local = transport != nullptr && transport->is_local;
  if (source.is_local) {
    const std::string rest = name.substr(transport->prefix.size());
    source.key += ' ' + file_version(rest.substr(0, rest.find(':')));
  }
  return source;
}

Status copy_to_oci_layout(const ImageSource& source, const fs::path& scratch) {
  const Status copied = run_skopeo_copy(source, scratch);
  if (copied.ok() || copied.error().exit == ExitCode::unavailable) return copied;
  const std::string problem = " the image " + source.name + ": " + copied.error().message;
  if (source.is_local) {
    return Error{ExitCode::invalid_file,
                 "cannot read" + problem +
                     "; use an archive or an OCI layout with one image, such as the output of "
                     "`docker save IMAGE -o FILE`"};
  }
  return Error{ExitCode::not_found,
               "cannot pull" + problem +
                   "; in the scenario's `nodes`, `image` can instead be an archive that `docker "
                   "save` wrote, or `image: host` with a `command` runs a program of this machine"};
}

}  // namespace ordeal::tools
