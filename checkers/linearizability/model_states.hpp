#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/core/intern_index.hpp"
#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Interns a model's states as integers, so that the searches are compiled once rather than per
/// model. Holds a current state, which operations modify, and all stored states.
///   start(x), store() -> 0
///   step(write 1), store() -> 1
///   load(0), step(write 1), store() -> 1
class ModelStates {
 public:
  virtual ~ModelStates() = default;

  /// Sets the current state to the initial state of `key`.
  virtual void start(KeyId key) = 0;
  /// Applies `operation` to the current state. Returns false if it is illegal, after which a state
  /// must be loaded again.
  virtual bool step(const Operation& operation) = 0;
  /// Stores the current state and returns its id. Equal states have equal ids.
  virtual std::uint32_t store() = 0;
  virtual void load(std::uint32_t state) = 0;
  /// Formats the current state. Returns "" if the model cannot format states.
  virtual std::string text(const ValuePool& pool) const = 0;

  /// Returns the work done so far, in steps.
  std::uint64_t steps() const { return steps_; }
  /// Returns the memory used by stored states in bytes, including space for the index to double.
  std::uint64_t bytes() const { return bytes_ + 3 * index_.bytes(); }

 protected:
  static constexpr std::uint64_t kBytesOfStep = 64;   ///< approximate bytes copied per step
  static constexpr std::uint64_t kBytesOfBlock = 16;  ///< approximate overhead per allocation

  std::uint64_t steps_ = 0;
  std::uint64_t bytes_ = 0;
  InternIndex index_;
};

/// Implements ModelStates for model type `M`.
template <Model M>
class StatesOf final : public ModelStates {
 public:
  explicit StatesOf(const Semantics& semantics) : model_(model_with<M>(semantics)) {}

  void start([[maybe_unused]] KeyId key) override {
    if constexpr (requires { model_.initial_of(key); }) {
      current_ = model_.initial_of(key);
    } else {
      current_ = model_.initial();
    }
  }

  bool step(const Operation& operation) override {
    steps_ += 1 + element_bytes() / kBytesOfStep;
    return model_.step(current_, operation);
  }

  std::uint32_t store() override {
    const auto next = static_cast<std::uint32_t>(stored_.size());
    const std::uint32_t state = index_.find_or_insert(
        hash_of(current_), next, [&](std::uint32_t other) { return stored_[other] == current_; });
    if (state != next) return state;
    stored_.push_back(current_);
    bytes_ += 2 * sizeof(State) + (element_bytes() > 0 ? element_bytes() + kBytesOfBlock : 0);
    return state;
  }

  void load(std::uint32_t state) override { current_ = stored_[state]; }

  std::string text([[maybe_unused]] const ValuePool& pool) const override {
    if constexpr (requires { model_.text(current_, pool); }) return model_.text(current_, pool);
    return {};
  }

 private:
  using State = typename M::State;

  // Returns the size in bytes of the current state's elements, if it is a container.
  std::uint64_t element_bytes() const {
    if constexpr (requires { typename State::value_type; }) {
      return current_.size() * sizeof(typename State::value_type);
    }
    return 0;
  }

  M model_;
  State current_ = model_.initial();
  std::vector<State> stored_;
};

}  // namespace ordeal::checkers
