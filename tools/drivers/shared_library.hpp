#pragma once
// A client library of somebody else's, loaded when it is used first: `sim` starts as fast without
// it, and runs where it is not installed.

#include <dlfcn.h>

#include "tools/support/log.hpp"

namespace ordeal::tools {

class SharedLibrary {
 public:
  /// `name`: "libpq.so.5". It stays loaded.
  explicit SharedLibrary(const char* name) : handle_(::dlopen(name, RTLD_NOW | RTLD_LOCAL)) {
    log_info("loading the client library ", name, ": ", is_there() ? "ok" : ::dlerror());
  }

  bool is_there() const { return handle_ != nullptr; }

  /// A function, of the type that it is stored as; null where the library is not there.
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
