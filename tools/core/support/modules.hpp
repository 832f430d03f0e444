#pragma once
// Declares the little that the tools must know about modules that are built on demand. See
// docs/design/modules.md.

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

namespace ordeal::tools {

/// Names the program that builds a module. Its arguments are "module", the module's name, and a
/// text to print if there is work to do. `./dev` sets it.
inline constexpr const char* kModuleBuilderVariable = "SIM_BUILD_MODULE";

/// While an object exists, its text is printed to stderr before any module is built. Nothing is
/// printed if the modules are up to date or linked into the program.
class ModuleNotice {
 public:
  explicit ModuleNotice(std::string text) { text_ = std::move(text); }
  ModuleNotice(const ModuleNotice&) = delete;
  ModuleNotice& operator=(const ModuleNotice&) = delete;
  ~ModuleNotice() { text_.clear(); }

  /// Returns the text of the existing object, or an empty string if there is none.
  static const std::string& text() { return text_; }

 private:
  static inline std::string text_;
};

/// Returns the path of this program. If a build has replaced the file, it names the new one.
inline std::filesystem::path own_program() {
  constexpr std::string_view kDeleted = " (deleted)";
  std::error_code ignored;
  std::string path = std::filesystem::read_symlink("/proc/self/exe", ignored);
  if (path.ends_with(kDeleted)) path.resize(path.size() - kDeleted.size());
  return path;
}

/// Builds the program `sim`, which contains every module. Null unless this program loads modules.
inline void (*build_complete_program)() = nullptr;

/// Returns the path of a program that has every command and protocol, for a child process that
/// cannot build modules. Call build_complete_program, if it is set, before running it.
inline std::filesystem::path complete_program() {
  return build_complete_program != nullptr ? own_program().replace_filename("sim") : own_program();
}

}  // namespace ordeal::tools
