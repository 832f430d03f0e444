#include "sim/real/directory.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <charconv>

#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

namespace fs = std::filesystem;
using process::checked;

// The manifest's counter for the part of the position that the sizes of the files do not show.
constexpr const char* kPositionOffset = ".position_offset";
constexpr std::size_t kSyncThreads = 4;

// Returns the name of the real file. Slashes, a leading dot and other special bytes become %XX, so
// that no name leaves the directory or clashes with the metadata.
std::string escaped_name(std::string_view name) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string escaped;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte <= ' ' || byte > '~' || c == '/' || c == '%' || (c == '.' && escaped.empty())) {
      escaped += {'%', kDigits[byte >> 4], kDigits[byte & 15]};
    } else {
      escaped += c;
    }
  }
  return escaped.empty() ? "%" : escaped;
}

std::string unescaped_name(std::string_view escaped) {
  std::string name;
  for (std::size_t i = 0; i < escaped.size(); ++i) {
    auto byte = static_cast<unsigned char>(escaped[i]);
    if (byte == '%') {
      if (i + 2 >= escaped.size()) break;
      std::from_chars(&escaped[i + 1], &escaped[i + 2] + 1, byte, 16);
      i += 2;
    }
    name += static_cast<char>(byte);
  }
  return name;
}

Descriptor open_directory(const fs::path& path) {
  return Descriptor(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

void create_durably(const fs::path& path) {
  if (fs::exists(path)) return;
  create_durably(path.parent_path());
  fs::create_directory(path);
  checked(::fsync(open_directory(path.parent_path()).number()), "sync its parent");
}

}  // namespace

Directory::Directory(Reactor& reactor, const fs::path& path, const std::string& owner, int format)
    : reactor_(reactor), kernel_(reactor.world().kernel()), path_(path) {
  try {
    lock_and_open(owner, format);
    // A program takes whatever it reads at its start for durable. After `kill -9`, the page cache
    // may hold writes that were never synced.
    sync_all();
    // After a failed sync, it may also hold pages that count as clean but never reached the disk.
    for (const auto& [name, file] : files_)
      ::posix_fadvise(file->descriptor.number(), 0, 0, POSIX_FADV_DONTNEED);
  } catch (const std::system_error& error) {
    throw SetupError(kBadDataDirectory, "data directory " + path.string() + ": " + error.what());
  }
  threads_ = std::make_unique<boost::asio::thread_pool>(kSyncThreads);
}

Directory::~Directory() = default;

void Directory::lock_and_open(const std::string& owner, int format) {
  create_durably(fs::absolute(path_));
  directory_ = std::make_shared<File>(File{open_directory(path_)});
  if (::flock(checked(directory_->descriptor.number(), "open it"), LOCK_EX | LOCK_NB) != 0) {
    throw SetupError(kBadDataDirectory, "another process is using the data directory " +
                                            path_.string() + "; each node needs its own");
  }
  std::vector<fs::path> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(path_)) {
    const std::string name = entry.path().filename();
    if (!name.starts_with('.') && name != "lost+found") paths.push_back(entry.path());
  }
  open_manifest(owner, format, paths.empty());
  position_ = manifest_->size(kPositionOffset) + manifest_->total_size();
  for (const fs::path& each : paths) {
    Descriptor file(checked(::open(each.c_str(), O_RDWR | O_CLOEXEC), "open a file in it"));
    const std::string name = unescaped_name(each.filename().string());
    const std::uint64_t size = fs::file_size(each);
    files_[name] = std::make_shared<File>(File{std::move(file), size, each.filename(), size});
    position_ += counted_size(name) - *recorded_size(name);
  }
}

void Directory::sync_all() const {
  for (const auto& [name, file] : files_) checked(::fsync(file->descriptor.number()), "sync");
  checked(manifest_->sync() ? 0 : -1, "sync its manifest");
  checked(::fsync(directory_->descriptor.number()), "sync");
}

void Directory::check(bool succeeded, const char* action, const std::string& name) const {
  if (succeeded) return;
  const std::string reason = std::generic_category().message(errno);
  const fs::path path = name.empty() ? path_ : path_ / escaped_name(name);
  kernel_.fail(FailureKind::program, "cannot " + (action + (' ' + path.string())) + ": " + reason);
}

// Creates the file if it does not exist. Disk promises that the creation survives a crash.
const Directory::FilePointer& Directory::open(const std::string& name) {
  if (const auto found = files_.find(name); found != files_.end()) return found->second;
  const int directory = directory_->descriptor.number();
  Descriptor created(
      ::openat(directory, escaped_name(name).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666));
  check(created && ::fsync(directory) == 0, "create", name);
  return files_[name] = std::make_shared<File>(File{std::move(created), 0, escaped_name(name)});
}

std::uint64_t Directory::size(const std::string& file) const {
  const auto found = files_.find(file);
  return found == files_.end() ? 0 : found->second->size;
}

std::optional<std::uint64_t> Directory::recorded_size(const std::string& file) const {
  return manifest_->size(escaped_name(file));
}

// Returns the bytes that the file adds to the position. Its recorded size is too small after a
// power cut, and its real size after damage that the program may still repair.
std::uint64_t Directory::counted_size(const std::string& name) const {
  const auto found = files_.find(name);
  return std::max(*recorded_size(name), found == files_.end() ? 0 : found->second->synced_size);
}

void Directory::write_manifest(const std::string& name, std::uint64_t value) {
  check(manifest_->set(name, value), "write the manifest of", "");
}

void Directory::raise_offset(std::uint64_t amount) {
  if (amount == 0) return;
  write_manifest(kPositionOffset, manifest_->size(kPositionOffset) + amount);
  check(manifest_->sync(), "write the manifest of", "");
}

// Must precede any change that decreases the counted sizes by `bytes`. A copy that is taken before
// that change counts them twice, so the position must advance as far to overtake such a copy.
void Directory::retire(std::uint64_t bytes) {
  raise_offset(bytes);
  pending_advance_ += bytes;
}

// Must precede any change that leaves fewer than the synced bytes under `name`.
void Directory::lower_recorded_size(const std::string& name, std::uint64_t size) {
  if (const auto found = files_.find(name); found != files_.end())
    found->second->syncing_size = std::min(found->second->syncing_size, size);
  if (size < recorded_size(name)) write_manifest(escaped_name(name), size);
}

std::string Directory::read(const std::string& file, std::uint64_t offset,
                            std::uint64_t length) const {
  if (offset >= size(file)) return {};
  std::string bytes(std::min(length, size(file) - offset), '\0');
  for (std::size_t done = 0; done < bytes.size();) {
    errno = ENODATA;  // in case another process has shortened the file
    const ssize_t count = ::pread(files_.at(file)->descriptor.number(), &bytes[done],
                                  bytes.size() - done, static_cast<off_t>(offset + done));
    check(count > 0, "read", file);
    if (count <= 0) break;
    done += static_cast<std::size_t>(count);
  }
  return bytes;
}

std::vector<std::string> Directory::list(std::string_view prefix) const {
  std::vector<std::string> names;
  for (const auto& [name, file] : files_) {
    if (name.starts_with(prefix)) names.push_back(name);
  }
  return names;
}

void Directory::write(const std::string& name, std::uint64_t offset, std::string_view bytes) {
  if (kernel_.is_ending()) return;
  File& file = *open(name);
  if (bytes.empty() && offset > file.size) return truncate(name, offset);
  if (offset < counted_size(name)) ++pending_advance_;  // The size does not show an overwrite.
  while (!bytes.empty()) {
    const ssize_t count =
        ::pwrite(file.descriptor.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    check(count > 0, "write", name);
    if (count <= 0) return;
    bytes.remove_prefix(static_cast<std::size_t>(count));
    offset += static_cast<std::uint64_t>(count);
    file.size = std::max(file.size, offset);
  }
}

void Directory::truncate(const std::string& name, std::uint64_t size) {
  if (kernel_.is_ending()) return;
  retire(counted_size(name) - std::min(counted_size(name), size));
  lower_recorded_size(name, size);
  File& file = *open(name);
  file.synced_size = std::min(file.synced_size, size);
  check(::ftruncate(file.descriptor.number(), static_cast<off_t>(size)) == 0, "truncate", name);
  file.size = size;
}

void Directory::rename(const std::string& from, const std::string& to) {
  if (kernel_.is_ending()) return;
  require(exists(from), "a file must exist to be renamed");
  if (from == to) return;
  retire(counted_size(to) + counted_size(from) - files_.at(from)->synced_size);
  lower_recorded_size(to, manifest_->size(escaped_name(from)));  // A crash may leave either file.
  lower_recorded_size(from, 0);
  if (exists(to)) files_.at(to)->syncing_size = 0;
  const int directory = directory_->descriptor.number();
  check(::renameat(directory, escaped_name(from).c_str(), directory, escaped_name(to).c_str()) == 0,
        "rename", from);
  FilePointer moved = std::move(files_.extract(from).mapped());
  moved->name = escaped_name(to);
  files_[to] = std::move(moved);
  ++renames_;
}

bool Directory::remove(const std::string& name) {
  if (kernel_.is_ending()) return false;
  retire(counted_size(name));
  lower_recorded_size(name, 0);
  if (!exists(name)) return false;
  check(::unlinkat(directory_->descriptor.number(), escaped_name(name).c_str(), 0) == 0, "delete",
        name);
  files_.erase(name);
  ++renames_;
  return true;
}

void Directory::sync(const std::string& name) {
  kernel_.is_ending() ? kernel_.abort_wait() : await_sync(open(name));
}

bool Directory::try_sync(const std::string& name) {
  sync(name);
  return true;
}

void Directory::sync_directory() {
  kernel_.is_ending() ? kernel_.abort_wait() : await_sync(directory_);
}

// A sync in progress may not cover the caller's writes, so the caller waits for the next one. That
// begins after the World's other due events, whose writes it then covers too.
void Directory::await_sync(FilePointer file) {
  file->waiting.push_back(kernel_.waiter());
  if (!std::exchange(file->is_syncing, true))
    boost::asio::post(reactor_.context(), [this, file] { start_sync(file); });
  kernel_.block();
}

void Directory::record_synced_size(File& file) {
  const std::uint64_t recorded = manifest_->size(file.name);
  const std::uint64_t counted = std::max(recorded, file.synced_size);
  raise_offset(pending_advance_);
  position_ += std::exchange(pending_advance_, 0) + std::max(counted, file.syncing_size) - counted;
  file.synced_size = std::max(file.synced_size, file.syncing_size);
  if (file.syncing_size > recorded) write_manifest(file.name, file.syncing_size);
}

void Directory::start_sync(const FilePointer& file) {
  const auto current = files_.find(unescaped_name(file->name));
  file->syncing_size = current != files_.end() && current->second == file ? file->size : 0;
  const auto finish = [this, file, renames = renames_,
                       waiters = std::exchange(file->waiting, {})](int error) {
    errno = error;
    check(error == 0, "sync a file in", "");
    if (error != 0) return;
    record_synced_size(*file);
    durable_renames_ = std::max(durable_renames_, renames);
    kernel_.at(reactor_.now(), [this, waiters] {
      for (const Waiter& waiter : waiters) kernel_.wake_soon(waiter);
    });
    file->is_syncing = !file->waiting.empty();
    if (file->is_syncing) start_sync(file);
  };
  const bool has_renames = durable_renames_ < renames_;
  boost::asio::post(*threads_, [this, file, has_renames, finish] {
    const bool is_synced = (file == directory_ || ::fdatasync(file->descriptor.number()) == 0) &&
                           (!has_renames || ::fsync(directory_->descriptor.number()) == 0);
    boost::asio::post(reactor_.context(), std::bind_front(finish, is_synced ? 0 : errno));
  });
}

}  // namespace ordeal::sim::real
