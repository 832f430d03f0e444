#pragma once
// Lets a command show a result before the user has to wait for a module to be built.

#include <string>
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

}  // namespace ordeal::tools
