#pragma once
// A temporary folder of input files, for the tests of images and compose files.

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

namespace containers_test {

class TemporaryProject {
 public:
  TemporaryProject() {
    std::string pattern = std::filesystem::temp_directory_path() / "project-XXXXXX";
    folder_ = std::filesystem::canonical(::mkdtemp(pattern.data()));
  }
  TemporaryProject(const TemporaryProject&) = delete;
  TemporaryProject& operator=(const TemporaryProject&) = delete;
  ~TemporaryProject() { std::filesystem::remove_all(folder_); }

  std::string folder() const { return folder_; }
  std::string path(const std::string& name) const { return folder_ / name; }
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((folder_ / name).parent_path());
    std::ofstream(folder_ / name) << text;
  }

 private:
  std::filesystem::path folder_;
};

}  // namespace containers_test
