#include "tools/core/support/folder_draft.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <fstream>
#include <system_error>

#include "tools/core/support/log.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns a unique suffix. It includes the time because processes in different containers may have
// the same pid.
std::string draft_suffix() {
  const auto now = std::chrono::system_clock::now().time_since_epoch().count();
  return ".draft-" + std::to_string(::getpid()) + '-' + std::to_string(now);
}

}  // namespace

FolderDraft::FolderDraft(fs::path destination) : destination_(std::move(destination)) {
  log_info("writing the folder ", destination_.string());
  draft_ = destination_.parent_path() / ("." + destination_.filename().string() + draft_suffix());
  std::error_code error;
  fs::create_directories(draft_, error);
  if (error) fail("cannot create the folder " + destination_.string() + ": " + error.message());
}

FolderDraft::~FolderDraft() {
  std::error_code ignored;
  if (!published_) fs::remove_all(draft_, ignored);
}

void FolderDraft::fail(const std::string& reason) {
  if (status_.ok()) status_ = Error{ExitCode::output_lost, reason};
}

void FolderDraft::write(const std::string& name, const std::string& contents) {
  log_debug("writing ", (destination_ / name).string(), ", ", contents.size(), " bytes");
  std::ofstream out(file(name), std::ios::binary);
  out << contents;
  out.close();
  if (!out) fail("cannot write " + (destination_ / name).string());
}

std::vector<std::pair<std::string, std::uintmax_t>> FolderDraft::files() const {
  std::vector<std::pair<std::string, std::uintmax_t>> found;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(draft_, ignored)) {
    found.emplace_back(entry.path().filename().string(), entry.file_size(ignored));
  }
  std::sort(found.begin(), found.end());
  return found;
}

Result<bool> FolderDraft::try_publish() {
  ORDEAL_TRY(status_);
  std::error_code error;
  fs::rename(draft_, destination_, error);  // fails if the destination is not empty
  std::error_code ignored;
  if (error && !fs::exists(destination_, ignored)) {
    fail("cannot put " + destination_.string() + " in its place: " + error.message());
  }
  ORDEAL_TRY(status_);
  return published_ = !error;
}

Status FolderDraft::naming_destination(const Result<bool>& published) const {
  if (published.ok() && *published) return {};
  return Error{ExitCode::output_lost,
               destination_.string() + "/ was not created: " +
                   (published.ok() ? "it already exists" : published.error().message)};
}

Result<bool> FolderDraft::try_replace() {
  std::error_code ignored;
  if (::renameat2(AT_FDCWD, draft_.c_str(), AT_FDCWD, destination_.c_str(), RENAME_EXCHANGE) == 0) {
    published_ = true;
    fs::remove_all(draft_, ignored);
    return true;
  }
  const fs::path aside = draft_.string() + "-old";
  std::error_code error;
  fs::rename(destination_, aside, error);
  if (error && error != std::errc::no_such_file_or_directory) {
    fail("cannot remove the old contents of " + destination_.string() + ": " + error.message());
  }
  const Result<bool> does_exist = try_publish();
  fs::remove_all(aside, ignored);
  return does_exist;
}

Status replace_symlink(const fs::path& link, const fs::path& target) {
  const fs::path fresh = link.string() + draft_suffix();
  std::error_code error;
  fs::remove(fresh, error);
  fs::create_symlink(target, fresh, error);
  if (!error) fs::rename(fresh, link, error);
  if (!error) return {};
  return Error{ExitCode::output_lost,
               "cannot point " + link.string() + " at the run: " + error.message()};
}

}  // namespace ordeal::tools
