#pragma once
// Unpacks container images with skopeo and umoci, without a daemon or root, and caches them by
// digest. Source: Open Container Initiative, Image Format Specification 1.1.

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Docker's PATH for an image that sets none.
inline constexpr const char* kImageSearchPath =
    "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// An unpacked image and its configuration.
struct Image {
  std::string digest;  ///< Of its manifest, e.g. "sha256:1f0c...".
  std::string root;    ///< The canonical path of its files on the host. They must not be changed.
  std::vector<std::string> entrypoint;
  std::vector<std::string> command;
  std::vector<std::pair<std::string, std::string>> environment;
  std::string working_folder;        ///< "/" if the image names none.
  std::string user;                  ///< As in `docker run --user`; empty for root.
  std::string stop_signal;           ///< E.g. "SIGINT"; empty if the image names none.
  std::vector<std::string> volumes;  ///< Absolute paths, sorted.
  std::vector<std::uint16_t> ports;  ///< The exposed TCP ports, sorted.
  /// The user id and the group id of each file that does not belong to root:root, by its absolute
  /// path in the image. On the host, all files belong to the current user.
  std::map<std::string, std::pair<std::uint32_t, std::uint32_t>> owners;
};

/// Returns true if `source` names a file or a folder, and not a reference: if it begins with "/" or
/// ".", ends in ".tar", ".tar.gz" or ".tgz", or exists relative to `folder` as an archive or an OCI
/// layout. A name with a transport of skopeo, such as "oci-archive:shop.tar", is a reference.
bool is_image_path(const std::string& source, const std::string& folder);

/// Returns the length of a prefix such as "oci-archive:", after which `source` has a path, or 0.
std::size_t image_transport_length(const std::string& source);

/// Returns the image `source`, and unpacks it first unless it is cached. `source` is the path of a
/// Docker archive, an OCI archive or an OCI layout, or a reference that skopeo can copy, such as
/// "postgres:16" or "docker-daemon:shop:latest". A cached reference is not pulled again. Concurrent
/// processes may share the cache. The error has only a message, which includes the remedy.
Result<std::shared_ptr<const Image>> load_image(const std::string& source);

/// A user of an image.
struct Account {
  std::uint32_t user = 0;
  std::uint32_t group = 0;
  std::vector<std::uint32_t> groups = {};  ///< The supplementary groups.
  std::string home = "/";
};

/// Resolves "", "USER" or "USER:GROUP", with names or numbers, through the image's /etc/passwd and
/// /etc/group, as Docker does. Returns an error if a name is unknown.
Result<Account> find_account(const Image& image, const std::string& user);

}  // namespace ordeal::tools
