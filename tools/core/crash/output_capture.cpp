#include "tools/core/crash/output_capture.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <new>
#include <system_error>

#include "tools/core/support/forked_task.hpp"

namespace ordeal::tools {
namespace {

constexpr std::array kCapturedDescriptors = {STDOUT_FILENO, STDERR_FILENO};
constexpr off_t kTakenBytesMax = 1 << 20;  // Only the end of a longer output is kept.

// Returns a duplicate that cannot be mistaken for a standard descriptor that is closed.
Descriptor duplicate(int descriptor) {
  return Descriptor(::fcntl(descriptor, F_DUPFD_CLOEXEC, STDERR_FILENO + 1));
}

}  // namespace

OutputCapture::OutputCapture()
    : file_(duplicate(Descriptor(::memfd_create("output", 0)).number())) {
  if (!file_) throw std::system_error(errno, std::generic_category(), "an output file");
  // If the limit on file sizes is zero, no output can be written, and any zero byte will do.
  const bool is_writable = ::ftruncate(file_.number(), 1) == 0;
  void* const mapping = ::mmap(nullptr, 1, PROT_READ | PROT_WRITE,
                               MAP_SHARED | (is_writable ? 0 : MAP_ANONYMOUS), file_.number(), 0);
  if (mapping == MAP_FAILED) throw std::bad_alloc();
  first_byte_ = static_cast<char*>(mapping);
}

OutputCapture::OutputCapture(Discard)
    : file_(duplicate(Descriptor(::open("/dev/null", O_WRONLY)).number())) {
  if (!file_) throw std::system_error(errno, std::generic_category(), "/dev/null");
}

OutputCapture::~OutputCapture() {
  stop();
  if (first_byte_ != nullptr) ::munmap(const_cast<char*>(first_byte_), 1);
}

void OutputCapture::redirect() {
  flush_streams();
  for (std::size_t i = 0; i < saved_.size(); ++i) saved_[i] = duplicate(kCapturedDescriptors[i]);
  started_ = this;
  for (const int descriptor : kCapturedDescriptors) ::dup2(file_.number(), descriptor);
}

void OutputCapture::stop() {
  if (started_ != this) return;
  flush_streams();
  for (std::size_t i = 0; i < saved_.size(); ++i) {
    if (::dup2(saved_[i].number(), kCapturedDescriptors[i]) < 0) ::close(kCapturedDescriptors[i]);
  }
  started_ = nullptr;
}

std::string OutputCapture::take() {
  if (started_ == this) flush_streams();
  const off_t end = ::lseek(file_.number(), 0, SEEK_CUR);
  if (end <= 0) return {};
  const off_t size = std::min(end, kTakenBytesMax);
  std::string text(static_cast<std::size_t>(size), '\0');
  if (::pread(file_.number(), text.data(), text.size(), end - size) != size) text.clear();
  ::lseek(file_.number(), 0, SEEK_SET);
  *first_byte_ = 0;
  return text;
}

int OutputCapture::real_stderr() {
  const OutputCapture* capture = started_;
  return capture != nullptr ? capture->saved_[1].number() : STDERR_FILENO;
}

}  // namespace ordeal::tools
