// Tests files with randomly corrupted bytes, tokens and lines. Parsing must never crash and must
// yield either a history that satisfies all invariants of `History` or an error with a location in
// the file, but not both. Parsed histories are also checked, so that a checker exposes any garbage
// that gets through.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/generate_history.hpp"
#include "tests/checkers/read_text.hpp"
#include "tests/checkers/reader_invariants.hpp"
#include "tests/checkers/sample_files.hpp"
#include "tests/checkers/splitmix.hpp"
#include "tests/scale.hpp"

namespace ordeal::checkers::testing::read_corrupted_test {
namespace {

std::vector<std::string> pieces_of(const std::string& text, std::string_view separators) {
  std::vector<std::string> pieces(1);
  for (const char c : text) {
    pieces.back() += c;
    if (separators.find(c) != std::string_view::npos) pieces.emplace_back();
  }
  return pieces;
}

std::string joined(const std::vector<std::string>& pieces) {
  std::string text;
  for (const std::string& piece : pieces) text += piece;
  return text;
}

// Drops, duplicates or swaps pieces, or uses a piece from another file.
void spoil_pieces(std::vector<std::string>& pieces, const std::vector<std::string>& others,
                  Splitmix& random) {
  const std::size_t at = random.below(pieces.size());
  switch (random.below(4)) {
    case 0:
      pieces.erase(pieces.begin() + static_cast<std::ptrdiff_t>(at));
      break;
    case 1:
      pieces.insert(pieces.begin() + static_cast<std::ptrdiff_t>(at), pieces[at]);
      break;
    case 2:
      std::swap(pieces[at], pieces[random.below(pieces.size())]);
      break;
    default:
      pieces[at] = others[random.below(others.size())];
  }
}

void spoil_bytes(std::string& text, Splitmix& random) {
  if (text.empty()) return;
  static constexpr std::string_view kNasty("\0\n\r\t\"\\{}[]():,;#_-0@\x7f\x80\xc3\xff", 24);
  const std::size_t at = random.below(text.size());
  switch (random.below(4)) {
    case 0:
      text.resize(at);
      break;
    case 1:
      text[at] = kNasty[random.below(kNasty.size())];
      break;
    case 2:
      text.insert(at, 1, kNasty[random.below(kNasty.size())]);
      break;
    default:
      text[at] = static_cast<char>(random.below(256));
  }
}

std::string spoiled(const SampleFile& sample, const std::string& other, Splitmix& random) {
  std::string text = sample.text;
  for (std::uint64_t times = 1 + random.below(3); times > 0 && !text.empty(); --times) {
    const std::uint64_t way = random.below(3);
    if (way == 0) {
      spoil_bytes(text, random);
      continue;
    }
    const std::string_view separators =
        way == 1 ? std::string_view(" \t,\n{}[]()\"") : std::string_view("\n");
    auto pieces = pieces_of(text, separators);
    spoil_pieces(pieces, pieces_of(other, separators), random);
    text = joined(pieces);
  }
  return text;
}

std::uint64_t rounds() { return 4'000 * test_scale(); }

}  // namespace

TEST_CASE("corrupted files of every format are parsed or rejected with a position") {
  const std::vector<SampleFile> good = sample_files();
  for (const SampleFile& sample : good) {
    CAPTURE(sample.format);
    REQUIRE(read_text(sample.text).format == sample.format);
    REQUIRE(read_text(sample.text).history);
    std::uint64_t read = 0;
    for (std::uint64_t seed = 1; seed <= rounds(); ++seed) {
      CAPTURE(seed);
      Splitmix random(seed);
      const std::string& other = good[random.below(good.size())].text;
      const std::string text = spoiled(sample, other, random);
      CAPTURE(text);
      const HistoryFile file = read_text(text, sample.format);
      REQUIRE(problem_with_reading(text, file) == "");
      if (!file.history) continue;
      ++read;
      if (const CheckerSpec* checker = first_matching_checker(*file.history)) {
        CheckOptions options;
        options.semantics = file.semantics;
        REQUIRE(verdict_name(checker->check(*file.history, options).verdict).size() > 0);
      }
    }
    // The corruption is mild enough for parsing to get past the first line.
    CHECK(read > rounds() / 100);
    CHECK(read < rounds() * 99 / 100);  // the parsers do detect corruption
  }
}

TEST_CASE("corrupted files of unknown format do not crash the reader") {
  const std::vector<SampleFile> good = sample_files();
  for (std::uint64_t seed = 1; seed <= rounds(); ++seed) {
    CAPTURE(seed);
    Splitmix random(seed);
    const SampleFile& sample = good[random.below(good.size())];
    const std::string text = spoiled(sample, good[random.below(good.size())].text, random);
    CAPTURE(text);
    REQUIRE(problem_with_reading(text, read_text(text)) == "");
  }
}

// Truncation must not produce a different verdict: the history parsed from a prefix of the file is
// a prefix of the full history.
TEST_CASE("a file cut off anywhere is an error or the beginning of the history") {
  for (const SampleFile& sample : sample_files()) {
    CAPTURE(sample.format);
    const History full = history_read(sample.text);
    for (std::size_t size = 1; size < sample.text.size(); ++size) {
      const std::string text = sample.text.substr(0, size);
      CAPTURE(text);
      const HistoryFile file = read_text(text, sample.format);
      if (!file.history) continue;
      REQUIRE(file.history->operations().size() <= full.operations().size());
      for (OperationId id = 0; id < file.history->operations().size(); ++id) {
        const Operation& part = file.history->operation(id);
        REQUIRE(part.process == full.operation(id).process);
        REQUIRE(part.function == full.operation(id).function);
        REQUIRE(part.invoke_event == full.operation(id).invoke_event);
      }
    }
  }
}

}  // namespace ordeal::checkers::testing::read_corrupted_test
