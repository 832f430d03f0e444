// The cache of images. Its folder holds:
//
//   sha256-HEX/   an image: rootfs/, its configuration config.json, and the table `owners`
//   index/HASH    the digest and the key of a source; see ImageSource::key
//   lock          locked by the one process that may unpack
//   scratch/      that process's temporary files; the next one removes them after a kill
//
// Images and index entries appear by rename and never change, so readers need no lock.

#include "tools/backends/containers/image.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <mutex>
#include <nlohmann/json.hpp>

#include "tools/backends/containers/image_files.hpp"
#include "tools/backends/containers/image_owners.hpp"
#include "tools/backends/containers/image_source.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

Error cache_failure(const fs::path& cache, const std::string& reason) {
  return {ExitCode::output_lost, "cannot write the image cache " + cache.string() + ": " + reason +
                                     "; set ORDEAL_CACHE to a writable folder"};
}

// Creates the cache if necessary, and returns its canonical path.
Result<fs::path> open_image_cache() {
  for (const auto& [variable, suffix] : {std::pair{"ORDEAL_CACHE", "images"},
                                         {"XDG_CACHE_HOME", "ordeal/images"},
                                         {"HOME", ".cache/ordeal/images"}}) {
    const char* value = std::getenv(variable);
    if (value == nullptr || *value == '\0') continue;
    const fs::path cache = fs::path(value) / suffix;
    std::error_code error;
    fs::create_directories(cache / "index", error);
    if (error) return cache_failure(cache, error.message());
    return fs::canonical(cache);
  }
  return cache_failure("~/.cache/ordeal/images", "HOME is not set");
}

fs::path index_entry(const fs::path& cache, const std::string& key) {
  return cache / "index" / std::to_string(std::hash<std::string>{}(key));
}

// Returns `digest` with `separator` in place of its colon.
std::string digest_as_path(std::string digest, char separator) {
  std::ranges::replace(digest, ':', separator);
  return digest;
}

// Returns the digest of the cached image for `key`, or nullopt if there is none.
std::optional<std::string> cached_digest(const fs::path& cache, const std::string& key) {
  const std::string entry = read_file_or_empty(index_entry(cache, key));
  const std::string digest = entry.substr(0, entry.find('\n'));
  if (entry != digest + '\n' + key) return std::nullopt;
  if (!fs::exists(cache / digest_as_path(digest, '-') / "config.json")) return std::nullopt;
  return digest;
}

// Returns the member `name`, or `absent` if it is missing or null.
template <class T>
T config_member(const Json& object, const char* name, T absent = {}) {
  return object.contains(name) && !object[name].is_null() ? object[name].get<T>() : absent;
}

void read_ports_and_volumes(const Json& config, Image& image) {
  using Members = std::map<std::string, Json>;
  for (const auto& [path, unused] : config_member<Members>(config, "Volumes")) {
    const fs::path volume = (fs::path("/") / path / "").lexically_normal().parent_path();
    image.volumes.push_back(volume);
  }
  for (const auto& [port, unused] : config_member<Members>(config, "ExposedPorts")) {
    std::uint64_t number = 0;
    if (parse_unsigned(port.substr(0, port.find("/tcp")), number) && number <= UINT16_MAX) {
      image.ports.push_back(static_cast<std::uint16_t>(number));
    }
  }
  std::ranges::sort(image.volumes);
  std::ranges::sort(image.ports);
}

Image read_cached_image(const fs::path& cache, const std::string& digest) {
  using Texts = std::vector<std::string>;
  const fs::path folder = cache / digest_as_path(digest, '-');
  const Json config =
      config_member<Json>(Json::parse(read_file_or_empty(folder / "config.json")), "config");
  Image image;
  image.digest = digest;
  image.root = folder / "rootfs";
  image.entrypoint = config_member<Texts>(config, "Entrypoint");
  image.command = config_member<Texts>(config, "Cmd");
  for (const std::string& entry : config_member<Texts>(config, "Env")) {
    const std::size_t equals = entry.find('=');
    if (equals == std::string::npos) continue;
    image.environment.emplace_back(entry.substr(0, equals), entry.substr(equals + 1));
  }
  image.working_folder = config_member<std::string>(config, "WorkingDir");
  if (!image.working_folder.starts_with('/')) image.working_folder.insert(0, "/");
  image.user = config_member<std::string>(config, "User");
  image.stop_signal = config_member<std::string>(config, "StopSignal");
  read_ports_and_volumes(config, image);
  image.owners = decode_owners(read_file_or_empty(folder / "owners"));
  return image;
}

fs::path blob_path(const fs::path& scratch, const Json& descriptor) {
  return scratch / "oci/blobs" / digest_as_path(descriptor.at("digest"), '/');
}

Status check_platform(const ImageSource& source, const Json& config) {
  const std::string platform = config_member<std::string>(config, "os") + '/' +
                               config_member<std::string>(config, "architecture");
  if (platform == "linux/amd64") return {};
  return Error{ExitCode::invalid_file,
               "the image " + source.name + " is for " + platform +
                   ", and only linux/amd64 can be simulated; build or pull it with `--platform "
                   "linux/amd64`"};
}

// Unpacks the layout `scratch`/oci into the new folder `draft`.
Status unpack_layout(const ImageSource& source, const Json& manifest, const fs::path& scratch,
                     const fs::path& draft) {
  const std::string config = read_file_or_empty(blob_path(scratch, manifest.at("config")));
  ORDEAL_TRY(check_platform(source, Json::parse(config)));
  fs::create_directory(draft);
  // `raw` omits the runtime bundle, for which umoci would compute a checksum of every file.
  const auto unpacked = run_image_tool(
      {"umoci", "raw", "unpack", "--rootless", "--image", "oci:image", draft / "rootfs"}, scratch,
      scratch);
  if (!unpacked.ok()) {
    if (unpacked.error().exit == ExitCode::unavailable) return unpacked.error();
    return Error{ExitCode::invalid_file,
                 "cannot unpack the image " + source.name + ": " + unpacked.error().message +
                     "; check that the disk has space, and that no layer is compressed with zstd"};
  }
  std::vector<fs::path> layers;
  for (const Json& layer : manifest.at("layers")) layers.push_back(blob_path(scratch, layer));
  const ImageOwners owners = ORDEAL_TRY(read_layer_owners(layers, draft / "rootfs", scratch));
  ORDEAL_TRY(write_file_atomically(draft / "owners", encode_owners(owners)));
  return write_file_atomically(draft / "config.json", config);
}

// Adds the image and its index entry to the cache, and returns its digest.
// REQUIRES: the caller holds the cache's lock.
Result<std::string> add_to_cache(const ImageSource& source, const fs::path& cache,
                                 const fs::path& scratch) {
  std::cerr << (source.is_local ? "unpacking the image " : "pulling the image ") + source.name +
                   '\n';
  ORDEAL_TRY(copy_to_oci_layout(source, scratch));
  const Json index = Json::parse(read_file_or_empty(scratch / "oci/index.json"));
  const Json& descriptor = index.at("manifests").at(0);
  const std::string digest = descriptor.at("digest");
  const fs::path folder = cache / digest_as_path(digest, '-');
  if (!fs::exists(folder / "config.json")) {
    const Json manifest = Json::parse(read_file_or_empty(blob_path(scratch, descriptor)));
    ORDEAL_TRY(unpack_layout(source, manifest, scratch, scratch / "draft"));
    remove_image_tree(folder);  // the rest of an image that the user has partly deleted
    fs::rename(scratch / "draft", folder);
  }
  ORDEAL_TRY(write_file_atomically(index_entry(cache, source.key), digest + '\n' + source.key));
  return digest;
}

// Returns the digest of the image, after adding it to the cache if it is missing.
Result<std::string> ensure_cached(const ImageSource& source, const fs::path& cache) {
  if (const auto digest = cached_digest(cache, source.key)) return *digest;
  const Descriptor lock(::open((cache / "lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666));
  if (lock.number() < 0 || ::flock(lock.number(), LOCK_EX) != 0) {
    return cache_failure(cache, std::strerror(errno));
  }
  if (const auto digest = cached_digest(cache, source.key)) return *digest;
  const fs::path scratch = cache / "scratch";
  remove_image_tree(scratch);
  fs::create_directory(scratch);
  Result<std::string> digest = add_to_cache(source, cache, scratch);
  remove_image_tree(scratch);
  return digest;
}

Result<std::shared_ptr<const Image>> load_through_cache(const ImageSource& source) {
  const fs::path cache = ORDEAL_TRY(open_image_cache());
  try {
    const std::string digest = ORDEAL_TRY(ensure_cached(source, cache));
    return std::make_shared<const Image>(read_cached_image(cache, digest));
  } catch (const fs::filesystem_error& error) {
    return cache_failure(cache, error.code().message());
  } catch (const Json::exception& error) {
    return Error{ExitCode::invalid_file, "the metadata of the image " + source.name +
                                             " is invalid: " + error.what() +
                                             "; rebuild the image, or remove " + cache.string()};
  }
}

}  // namespace

Result<std::shared_ptr<const Image>> load_image(const std::string& source) {
  static std::mutex mutex;
  static std::map<std::string, std::shared_ptr<const Image>> loaded;
  const ImageSource identified = ORDEAL_TRY(identify_image_source(source));
  const std::scoped_lock guard(mutex);
  std::shared_ptr<const Image>& image = loaded[identified.key];
  if (!image) image = ORDEAL_TRY(load_through_cache(identified));
  return image;
}

}  // namespace ordeal::tools
