#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Interprets values as the `KeyValue` model does: as the characters that a write adds or a read
// returns.
struct Characters {
  using Sequence = std::span<const char>;
  const ValuePool* pool;
  std::map<std::int64_t, std::string> numerals = {};

  Sequence written(const Value& value) {
    if (value.is_string() && pool != nullptr) return pool->text_of(value);
    if (!value.is_integer()) return {};
    return numerals.try_emplace(value.as_integer(), std::to_string(value.as_integer()))
        .first->second;
  }
  Sequence read(const Value& value) { return written(value); }
};

// Interprets values as the `AppendList` model does: a write adds one element and a read returns a
// list.
struct Elements {
  using Sequence = std::span<const Value>;
  const ValuePool* pool;

  Sequence written(const Value& value) const { return {&value, 1}; }
  Sequence read(const Value& value) const {
    return value.is_list() && pool != nullptr ? pool->elements_of(value) : Sequence();
  }
};

// Represents an object's content by the set of read results of which it is a prefix. The results
// are sorted, so this set is a contiguous range; a state is that range plus the length of the
// content.
template <class Parts>
class ReadPrefixes final : public ModelStates {
 public:
  explicit ReadPrefixes(const SearchTask& task) : parts_{task.semantics.values} {
    for (std::uint32_t position = 0; position < task.size(); ++position) {
      const Operation& operation = task.operation(position);
      if (operation.function != Function::read || !operation.is_ok()) continue;
      results_.push_back({operation.key, parts_.read(operation.output)});
    }
    std::ranges::sort(results_, [](const Result& a, const Result& b) {
      return a.key != b.key ? a.key < b.key : is_before(a.sequence, b.sequence);
    });
  }

  void start(KeyId key) override {
    const auto begin = std::ranges::lower_bound(results_, key, {}, &Result::key);
    narrow(begin, std::ranges::upper_bound(results_, key, {}, &Result::key), 0);
  }

  bool step(const Operation& operation) override {
    ++steps_;
    if (operation.function == Function::read) {
      return !operation.is_ok() || is_content(parts_.read(operation.output));
    }
    if (operation.function == Function::write) start(operation.key);
    append(parts_.written(operation.input));
    return true;
  }

  std::uint32_t store() override {
    const auto next = static_cast<std::uint32_t>(stored_.size());
    const std::uint32_t state =
        index_.find_or_insert(mix64(keyed(current_.begin, current_.length)), next,
                              [&](std::uint32_t other) { return stored_[other] == current_; });
    if (state == next) stored_.push_back(current_);
    bytes_ = 2 * sizeof(Prefix) * stored_.size();
    return state;
  }

  void load(std::uint32_t state) override { current_ = stored_[state]; }
  std::string text(const ValuePool& /*pool*/) const override { return {}; }

 private:
  using Sequence = typename Parts::Sequence;
  struct Result {
    KeyId key;
    Sequence sequence;
  };
  using ResultIterator = typename std::vector<Result>::iterator;
  struct Prefix {
    std::uint32_t begin = 0;  // index into `results_`; all fields 0 if no result matches
    std::uint32_t end = 0;
    std::uint32_t length = 0;
    bool operator==(const Prefix&) const = default;
  };

  static bool is_before(Sequence a, Sequence b) {
    return std::ranges::lexicographical_compare(a, b);
  }

  void narrow(ResultIterator begin, ResultIterator end, std::size_t length) {
    current_ = begin == end ? Prefix()
                            : Prefix{static_cast<std::uint32_t>(begin - results_.begin()),
                                     static_cast<std::uint32_t>(end - results_.begin()),
                                     static_cast<std::uint32_t>(length)};
  }

  void append(Sequence more) {
    const auto next_of = [&](const Result& result) {
      const Sequence rest = result.sequence.subspan(current_.length);
      return rest.first(std::min(rest.size(), more.size()));
    };
    const ResultIterator first = results_.begin() + current_.begin;
    const ResultIterator last = results_.begin() + current_.end;
    const ResultIterator begin = std::ranges::lower_bound(first, last, more, is_before, next_of);
    narrow(begin, std::ranges::upper_bound(begin, last, more, is_before, next_of),
           current_.length + more.size());
  }

  bool is_content(Sequence result) {
    if (current_ == Prefix() || result.size() != current_.length) return false;
    steps_ += result.size_bytes() / kBytesOfStep;
    const Sequence content = results_[current_.begin].sequence.first(current_.length);
    return std::equal(result.begin(), result.end(), content.begin());
  }

  Parts parts_;
  std::vector<Result> results_;
  Prefix current_;
  std::vector<Prefix> stored_;
};

}  // namespace

std::unique_ptr<ModelStates> read_prefixes_of_texts(const SearchTask& task) {
  return std::make_unique<ReadPrefixes<Characters>>(task);
}

std::unique_ptr<ModelStates> read_prefixes_of_lists(const SearchTask& task) {
  return std::make_unique<ReadPrefixes<Elements>>(task);
}

}  // namespace ordeal::checkers::shortcuts
