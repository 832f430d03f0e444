#pragma once
// Creates a directory atomically. Files are written to a temporary sibling directory (the draft),
// which is renamed when complete. A killed process leaves at most a draft behind, never a partial
// result.

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

class FolderDraft {
 public:
  /// Creates the draft for the destination `destination`, including parent directories.
  explicit FolderDraft(std::filesystem::path destination);
  FolderDraft(const FolderDraft&) = delete;
  FolderDraft& operator=(const FolderDraft&) = delete;
  /// Removes the draft, unless it was published.
  ~FolderDraft();

  /// Returns the temporary path of the file `name` in the draft.
  std::filesystem::path file(const std::string& name) const { return draft_ / name; }
  void write(const std::string& name, const std::string& contents);
  /// Returns the names and sizes in bytes of the files written so far, sorted by name.
  std::vector<std::pair<std::string, std::uintmax_t>> files() const;

  const std::filesystem::path& destination() const { return destination_; }
  /// Renames the draft to its destination. Returns false if the destination is occupied, and the
  /// first error if any operation on the draft has failed.
  Result<bool> try_publish();
  /// Like try_publish(), but an occupied destination is an error, and errors name the destination.
  Status publish() { return naming_destination(try_publish()); }
  /// Like publish(), but replaces an existing destination.
  Status replace() { return naming_destination(try_replace()); }
  /// Like try_publish(), but replaces an existing destination. The exchange is atomic if the file
  /// system supports it, so that either the old or the new directory always exists.
  Result<bool> try_replace();
  /// Changes the destination.
  /// REQUIRES: `destination` has the same parent directory as the original destination.
  void move_to(std::filesystem::path destination) { destination_ = std::move(destination); }

  /// Returns the first error of any operation on the draft.
  const Status& status() const { return status_; }
  /// Records `reason` as the error, unless there already is one.
  void fail(const std::string& reason);

 private:
  Status naming_destination(const Result<bool>& published) const;

  std::filesystem::path destination_;
  std::filesystem::path draft_;
  Status status_;
  bool published_ = false;
};

/// Atomically points the symbolic link `link` at `target`, which is stored verbatim.
Status replace_symlink(const std::filesystem::path& link, const std::filesystem::path& target);

}  // namespace ordeal::tools
