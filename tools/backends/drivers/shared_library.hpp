#pragma once
// Loads a third-party client library on first use, so that it does not slow the startup of `sim`,
// and so that `sim` runs on machines where it is not installed.

#include <dlfcn.h>

#include "tools/core/support/log.hpp"

namespace ordeal::tools {

class SharedLibrary {
 public:
  /// Loads the library `name`, e.g. "libpq.so.5". It is never unloaded.
  explicit SharedLibrary(const char* name) : handle_(::dlopen(name, RTLD_NOW | RTLD_LOCAL)) {
    log_info("loading the client library ", name, ": ", is_loaded() ? "ok" : ::dlerror());
  }

  bool is_loaded() const { return handle_ != nullptr; }

  /// A symbol's address, which converts to any function pointer type. Null if the library is not
  /// loaded.
  struct Symbol {
    void* address;
    template <class F>
    operator F*() const {  // NOLINT(google-explicit-constructor): that is its purpose
      return reinterpret_cast<F*>(address);
    }
  };
  Symbol operator[](const char* name) const {
    return {handle_ != nullptr ? ::dlsym(handle_, name) : nullptr};
  }

 private:
  void* handle_;
};

}  // namespace ordeal::tools
