#pragma once
// Lets several observers share a callback of sim::process::Command.

#include <functional>
#include <utility>

namespace ordeal::tools {

/// Makes `callback`, which may be empty, call `first` before its present target.
template <class... Values>
void prepend(std::function<void(Values...)>& callback, auto first) {
  callback = [first, next = std::move(callback)](Values... values) {
    first(values...);
    if (next) next(values...);
  };
}

}  // namespace ordeal::tools
