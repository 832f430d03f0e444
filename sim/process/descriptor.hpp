#pragma once
// Defines an owning file descriptor, and the error that the tracer throws when the operating system
// refuses one of its own calls.

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <string>
#include <system_error>
#include <utility>

namespace ordeal::sim::process {

/// Closes a descriptor of this process when destroyed. A negative number means none.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(long number) : number_(static_cast<int>(number)) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor() { close(); }

  explicit operator bool() const { return number_ >= 0; }
  int number() const { return number_; }
  void close() {
    if (number_ >= 0) ::close(std::exchange(number_, -1));
  }

 private:
  int number_ = -1;
};

/// Returns `result` if it is not negative. Otherwise throws std::system_error with errno and the
/// text "cannot `action`".
template <class Number>
Number checked(Number result, const char* action) {
  if (result >= 0) return result;
  throw std::system_error(errno, std::generic_category(), std::string("cannot ") + action);
}

/// Returns the name under which this process can open one of its own descriptors again.
inline std::string reopening_path(const Descriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.number());
}
/// Returns the path of an open file in the sandbox, or an empty string if it is unknown.
std::string path_of(const Descriptor& file);
/// Returns the real status of an open file.
struct stat status_of(const Descriptor& file);
/// Creates or replaces a file, creating its folder first. Throws std::system_error on failure.
void write_host_file(const std::string& path, const std::string& contents);

}  // namespace ordeal::sim::process
