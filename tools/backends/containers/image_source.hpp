#pragma once
// Identifies the source of an image, and copies it to an OCI layout with skopeo.
// Source: containers-transports(5).

#include <filesystem>
#include <string>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

struct ImageSource {
  std::string name;            ///< As the user wrote it.
  std::filesystem::path path;  ///< The canonical path, if `name` is a path.
  std::string reference;       ///< Otherwise skopeo's name for the image, with a transport.
  bool is_local = false;       ///< Whether the image is read from files of this machine.
  /// Identifies the image in the cache's index. It changes whenever a local source does.
  std::string key;
};

/// Interprets the argument of load_image(). Fails if it is a path that does not exist. Starts no
/// subprocess.
Result<ImageSource> identify_image_source(const std::string& name);

/// Copies the image to the new OCI layout `scratch`/oci, with the tag "image".
Status copy_to_oci_layout(const ImageSource& source, const std::filesystem::path& scratch);

}  // namespace ordeal::tools
