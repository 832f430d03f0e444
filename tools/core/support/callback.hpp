#pragma once
// Defines a replacement for std::function in code that has hundreds of lambdas, such as the keys of
// scenarios. It instantiates one small function for each, where std::function needs a dozen.

#include <cstddef>
#include <memory>
#include <new>

namespace ordeal::tools {

template <class Signature>
class Callback;

/// Holds a function object, which is called as a constant. Copies may share that object.
template <class Result, class... Arguments>
class Callback<Result(Arguments...)> {
 public:
  Callback() = default;
  template <class F>
  Callback(F function) : call_(&call<F>) {  // NOLINT: implicit
    if constexpr (__is_trivially_copyable(F) && sizeof(F) <= kSmallSize && alignof(F) <= 8) {
      new (small_) F(function);
    } else {
      large_.reset(static_cast<void*>(new F(static_cast<F&&>(function))), &destroy<F>);
    }
  }

  explicit operator bool() const { return call_ != nullptr; }
  /// REQUIRES: it holds a function.
  Result operator()(Arguments... arguments) const {
    return call_(large_ ? large_.get() : static_cast<const void*>(small_), arguments...);
  }

 private:
  static constexpr std::size_t kSmallSize = 48;

  template <class F>
  static Result call(const void* function, Arguments... arguments) {
    return (*static_cast<const F*>(function))(arguments...);
  }
  template <class F>
  static void destroy(void* function) {
    delete static_cast<F*>(function);
  }

  Result (*call_)(const void*, Arguments...) = nullptr;
  std::shared_ptr<void> large_;
  alignas(8) unsigned char small_[kSmallSize] = {};
};

}  // namespace ordeal::tools
