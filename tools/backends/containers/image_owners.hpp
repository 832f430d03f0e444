#pragma once
// Computes and stores the owners of an image's files.
//
// The owners are read from the layers. umoci also records them, in the extended attribute
// user.rootlesscontainers, but that is missing on symbolic links, on read-only files unless root
// unpacks them, and on file systems without extended attributes.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/backends/containers/image.hpp"

namespace ordeal::tools {

using ImageOwners = decltype(Image::owners);

/// Lists the archives `layers`, lowest first, and returns the owners of the files that remain in
/// the unpacked tree `root`. For `scratch` and the errors, see run_image_tool().
Result<ImageOwners> read_layer_owners(const std::vector<std::filesystem::path>& layers,
                                      const std::filesystem::path& root,
                                      const std::filesystem::path& scratch);

/// Returns one record "USER/GROUP PATH" for each file, terminated by a NUL byte.
std::string encode_owners(const ImageOwners& owners);
ImageOwners decode_owners(const std::string& records);

}  // namespace ordeal::tools
