#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/history/intern_index.hpp"
#include "checkers/models/model.hpp"

namespace ordeal::checkers {

// The states of a model behind numbers, so that the searches are compiled once and not for each
// model. It holds a current state, which operations change, and the states that were stored.
//   start(x), store() -> 0; step(write 1), store() -> 1; load(0), step(write 1), store() -> 1
class ModelStates {
 public:
  virtual ~ModelStates() = default;

  // Makes the initial state of this key the current one.
  virtual void start(KeyId key) = 0;
  // Applies the operation to the current state. After `false` a state must be loaded anew.
  virtual bool step(const Operation& operation) = 0;
  // Returns the number of the current state. Equal states have equal numbers.
  virtual std::uint32_t store() = 0;
  virtual void load(std::uint32_t state) = 0;
  // The current state in words; "" if the model has none.
  virtual std::string text(const ValuePool& pool) const = 0;

  // The work so far, in steps, and the memory of the stored states.
  std::uint64_t steps() const { return steps_; }
  std::uint64_t bytes() const { return bytes_ + 3 * index_.bytes(); }  // the index may double

 protected:
  static constexpr std::uint64_t kBytesOfStep = 64;   // copied in the time of a step, about
  static constexpr std::uint64_t kBytesOfBlock = 16;  // the overhead of an allocation, about

  std::uint64_t steps_ = 0;
  std::uint64_t bytes_ = 0;
  InternIndex index_;
};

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
    steps_ += 1 + bytes_beside() / kBytesOfStep;
    return model_.step(current_, operation);
  }

  std::uint32_t store() override {
    const auto next = static_cast<std::uint32_t>(stored_.size());
    const std::uint32_t state = index_.find_or_claim(
        hash_of(current_), next, [&](std::uint32_t other) { return stored_[other] == current_; });
    if (state != next) return state;
    stored_.push_back(current_);
    bytes_ += 2 * sizeof(State) + (bytes_beside() > 0 ? bytes_beside() + kBytesOfBlock : 0);
    return state;
  }

  void load(std::uint32_t state) override { current_ = stored_[state]; }

  std::string text([[maybe_unused]] const ValuePool& pool) const override {
    if constexpr (requires { model_.text(current_, pool); }) return model_.text(current_, pool);
    return {};
  }

 private:
  using State = typename M::State;

  // The size of the elements of the current state.
  std::uint64_t bytes_beside() const {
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
