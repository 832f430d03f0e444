#include "tools/backends/containers/image_owners.hpp"

#include <charconv>

#include "tools/backends/containers/image_files.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Parses the "USER/GROUP" at the start of `text`.
ImageOwners::mapped_type parse_owner(std::string_view text) {
  ImageOwners::mapped_type owner;
  const char* end = text.data() + text.size();
  const char* slash = std::from_chars(text.data(), end, owner.first).ptr;
  if (slash != end) std::from_chars(slash + 1, end, owner.second);
  return owner;
}

// Decodes the C string literal whose opening quote precedes `text`.
std::string unquote_tar_name(std::string_view text) {
  constexpr std::string_view kLetters = "abfnrtv";
  std::string name;
  for (std::size_t i = 0; i + 1 < text.size() && text[i] != '"'; ++i) {
    if (text[i] != '\\') {
      name += text[i];
    } else if (const std::size_t letter = kLetters.find(text[++i]); letter != text.npos) {
      name += "\a\b\f\n\r\t\v"[letter];
    } else if (text[i] >= '0' && text[i] <= '3' && i + 2 < text.size()) {
      unsigned byte = 0;
      std::from_chars(&text[i], &text[i] + 3, byte, 8);
      name += static_cast<char>(byte);
      i += 2;
    } else {
      name += text[i];
    }
  }
  return name;
}

// Applies lines such as `drwx------ 999/999 0 2024-01-01 00:00 "var/lib/redis/"` to `owners`.
void apply_layer_listing(const std::string& listing, const fs::path& root, ImageOwners& owners) {
  std::map<fs::path, fs::path> resolved_folders;  // A layer may write to /bin, a link to /usr/bin.
  for (const std::string& line : split_at(listing, '\n')) {
    const std::size_t quote = line.find('"');
    if (quote == std::string::npos) continue;
    fs::path path = fs::path('/' + unquote_tar_name(line.substr(quote + 1))).lexically_normal();
    if (!path.has_filename()) path = path.parent_path();
    const auto [folder, is_new] = resolved_folders.try_emplace(path.parent_path());
    if (is_new) folder->second = resolve_in_image(root, folder->first);
    if (folder->second.empty()) continue;
    path = folder->second / path.filename();
    const auto owner = parse_owner(line.substr(line.find_first_of("0123456789")));
    if (owner.first == 0 && owner.second == 0) {
      owners.erase(path);
    } else {
      owners[path] = owner;
    }
  }
}

// `umoci insert` 0.4.7 does not pad the last file of a layer. skopeo and umoci accept such a layer,
// but GNU tar does so only once the padding is added.
Result<std::string> list_layer(const fs::path& layer, const fs::path& scratch) {
  const std::string list = "tar --numeric-owner --quoting-style=c -tvf ";
  const auto run = [&](const std::string& script) {
    return run_image_tool({"sh", "-c", script, layer}, scratch);
  };
  const Result<std::string> listing = run("exec " + list + "\"$0\"");
  if (listing.ok()) return listing;
  return run("{ gzip -dcf \"$0\"; head -c 1536 /dev/zero; } | " + list + '-');
}

}  // namespace

Result<ImageOwners> read_layer_owners(const std::vector<fs::path>& layers, const fs::path& root,
                                      const fs::path& scratch) {
  ImageOwners owners;
  for (const fs::path& layer : layers) {
    const std::string listing = ORDEAL_TRY(list_layer(layer, scratch));
    apply_layer_listing(listing, root, owners);
  }
  std::erase_if(owners, [&](const auto& entry) {  // whiteouts, and the files that they removed
    std::error_code ignored;
    return fs::symlink_status(root.string() + entry.first, ignored).type() ==
           fs::file_type::not_found;
  });
  return owners;
}

std::string encode_owners(const ImageOwners& owners) {
  std::string records;
  for (const auto& [path, owner] : owners) {
    records += std::to_string(owner.first) + '/' + std::to_string(owner.second) + ' ' + path + '\0';
  }
  return records;
}

ImageOwners decode_owners(const std::string& records) {
  ImageOwners owners;
  for (const std::string& record : split_at(records, '\0')) {
    if (record.empty()) continue;
    owners.emplace_hint(owners.end(), record.substr(record.find(' ') + 1), parse_owner(record));
  }
  return owners;
}

}  // namespace ordeal::tools
