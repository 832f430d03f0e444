#include "tools/report/atlas_page.hpp"

#include <array>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/registry/atlas.hpp"
#include "checkers/registry/checker_names.hpp"
#include "checkers/transactions/lattice.hpp"
#include "tools/report/lanes_text.hpp"
#include "tools/report/model_difference.hpp"
#include "tools/scenario/fields.hpp"

namespace ordeal::tools {
namespace {

using Histories = std::span<const checkers::AtlasHistory>;
using Names = std::span<const std::string_view>;

// Abbreviated model names used as column headings, strongest first. The command line accepts these
// names too.
constexpr std::array<std::string_view, 10> kOfOperations = {"LIN",  "SC",  "CCv", "CM", "CC",
                                                            "PRAM", "WFR", "MW",  "MR", "RYW"};
constexpr std::array<std::string_view, 17> kOfTransactions = {
    "strict", "ssSER", "SER", "strong-SI", "ssSI", "SI",  "PSI", "RR", "PC",
    "CV",     "TCC",   "UA",  "RA",        "CS",   "MAV", "RC",  "RU"};

constexpr std::string_view kOpening = R"(# The atlas of consistency

Written by `sim --reference atlas`; a test compares the two.

Your database promises *snapshot isolation*, and somebody says that you should have
*serializability*. What can happen to you that could not happen there? For any two models of
consistency this page answers with **the smallest history that one allows and the other forbids**:
a few reads and writes that fit on a board. If your application can live with that history, it can
probably live with the weaker model; if not, you know which test to write.

The program answers the same question, and says why the history is forbidden:

```
)";

constexpr std::string_view kHowToRead = R"(```

## How to read it

`wx1 rx3 | wx3 rx1` is a history of two processes: one writes 1 to x and then reads 3 from it, the
other writes 3 and reads 1. `|` stands between processes. Every register holds 0 at first, and
every value is written once, so that everybody sees whose write was read. Brackets make a
transaction: `[rx0 wy2]`. What stands before a `;` was over before what follows began; otherwise
only the order of each process counts, whatever stands below what. `sim check` reads this
notation: `echo 'wx1 rx3 | wx3 rx1' | sim check -`. Change a value, and see what becomes of the
verdict.

In the tables, look for **the row of the model that you have** and the column of the one that you
compare it with:

| cell | says |
|---|---|
| 4d | the row allows history d, the column forbids it; it is smallest, with 4 reads and writes |
| ⇒ | there is none: the row implies the column |
| ≈ | there is none either; what sets the two apart are things like predicates and cursors |
)";

constexpr std::string_view kTwoCausals = R"(
## Two models are called causal

Papers say *causal consistency* of single operations and of transactions, and mean two things.
`causal` is that of single operations: what a process sees includes all that it depends on; of two
writes that do not know of each other, every process may take another one for the later.
`transactional-causal` wants each transaction seen whole or not at all, **and one order of all
writes** that everybody's reads agree with. So it is more than `causal` even where each
transaction is one operation, and means there what `causal-convergence` does. This tells them
apart:

```
)";

constexpr std::string_view kAfterTwoCausals = R"(```

Each process has seen its own write replaced by the other's. `causal` does not mind; with one
order of the two writes, one of the two reads is wrong. Whoever asks `sim check` for `causal` gets
the one that fits the history; the page says which it was.
)";

constexpr std::string_view kSurprises = R"(
## What surprised

Two models together are often thought to make a third. These histories satisfy all that stands on
the left, and not what stands behind the arrow.
)";

constexpr std::string_view kProof =
    R"(No smaller history tells two models apart than the one in their cell, and none does where a
cell says ⇒ or ≈. The tests do this up to 4 with every change, and in full each night
(`tests/checkers/atlas_test.cpp`).

Linearizable, strict-serializable and strong-snapshot-isolation alone know time. Histories of 2
reads and writes cannot be smaller; and what strong-snapshot-isolation allows and serializable does
not is a circle that takes two reads and two writes.

Not tried, because nothing would change: other names of processes, registers and values; registers
that nobody writes or nobody reads, unless several transactions write them; and processes that
begin by reading initial values, or end by writing what nobody reads. Not tried either were values
that nobody wrote, and reads that depend on themselves, such as one of a value that the same
process writes later: no store does that. That the checkers judge as the models are defined is
shown by other tests, which compare them with the definitions on all small histories.
)";

// One table of the atlas. Histories are labeled with consecutive letters across both tables.
struct Chapter {
  Histories histories;
  Names models;
  char first_letter;

  char letter_of(const checkers::AtlasHistory& history) const {
    return static_cast<char>(first_letter + (&history - histories.data()));
  }
};

std::string cell(const Chapter& chapter, std::string_view row, std::string_view column) {
  if (row == column) return "·";
  const checkers::AtlasHistory* history = checkers::smallest_between(row, column);
  if (history == nullptr) return checkers::model_implies(row, column, false) ? "⇒" : "≈";
  return std::to_string(checkers::size_of(history->lanes)) + chapter.letter_of(*history);
}

std::string table_of(const Chapter& chapter) {
  std::string text = "\n| allows ↓ forbids → |";
  std::string rule = "|---|";
  for (const std::string_view name : chapter.models) {
    text += ' ' + std::string(name) + " |";
    rule += "---|";
  }
  text += '\n' + rule + '\n';
  for (const std::string_view name : chapter.models) {
    const std::string_view row = checkers::registered_name(name);
    text += "| **" + std::string(name) + "** " + std::string(row) + " |";
    for (const std::string_view column : chapter.models) {
      text += ' ' + cell(chapter, row, checkers::registered_name(column)) + " |";
    }
    text += '\n';
  }
  return text;
}

std::string picture_of(std::string_view lanes) {
  return "\n```text\n" + lanes_text({}, "", *checkers::history_of(lanes).history) + "```\n";
}

// Returns a sentence naming the strongest models that allow the history and the weakest models that
// forbid it.
std::string border_of(const Chapter& chapter, std::string_view lanes) {
  std::vector<std::string_view> allowing;
  std::vector<std::string_view> forbidding;
  for (const std::string_view name : chapter.models) {
    const std::string_view model = checkers::registered_name(name);
    const checkers::Report report = checkers::checked_by(model, lanes);
    if (report.verdict == checkers::Verdict::kValid) allowing.push_back(model);
    if (report.verdict == checkers::Verdict::kInvalid) forbidding.push_back(model);
  }
  const auto told = [](const std::vector<std::string_view>& models) {
    return listed({models.begin(), models.end()});
  };
  return "\nAllowed by " + told(checkers::strongest_models(allowing, false)) +
         " and what that implies; forbidden by " +
         told(checkers::weakest_models(forbidding, false)) + " and what implies that.\n";
}

std::string histories_of(const Chapter& chapter) {
  std::string text;
  for (const checkers::AtlasHistory& history : chapter.histories) {
    text += std::string("\n**") + chapter.letter_of(history) + "** `" + std::string(history.lanes) +
            "`: " + std::string(history.shows) + ".\n" + picture_of(history.lanes) +
            border_of(chapter, history.lanes);
  }
  return text;
}

std::string surprises() {
  std::string text(kSurprises);
  for (const checkers::AtlasNonImplication& surprise : checkers::atlas_surprises()) {
    std::string together;
    for (const std::string_view model : surprise.together) {
      together += (together.empty() ? "" : " + ") + std::string(model);
    }
    text += "\n**" + together + " ⇏ " + std::string(surprise.missed) + "**, with " +
            std::to_string(checkers::size_of(surprise.history.lanes)) +
            " reads and writes: " + std::string(surprise.history.shows) + ".\n" +
            picture_of(surprise.history.lanes);
  }
  return text;
}

std::string proof() {
  const std::string single = std::to_string(checkers::kEnumeratedOperations);
  const std::string divided = std::to_string(checkers::kEnumeratedTransactions);
  return "\n## How it was proved\n\nBy trying everything: all histories of up to " + single +
         " single operations, and all ways to divide up to " + divided +
         " reads and writes into\ntransactions and processes, before every checker. " +
         std::string(kProof);
}

}  // namespace

std::string atlas_page() {
  terminal() = {};  // Keep the output independent of the caller's terminal.
  const Chapter operations{checkers::atlas_of_operations(), kOfOperations, 'a'};
  const Chapter transactions{checkers::atlas_of_transactions(), kOfTransactions,
                             static_cast<char>('a' + operations.histories.size())};
  std::string page(kOpening);
  page += "$ sim list lattice SER SI\n" +
          difference_text({}, "serializable", "snapshot-isolation") + std::string(kHowToRead);
  page += "\n## Single operations\n" + table_of(operations) + histories_of(operations);
  page += "\n## Transactions\n" + table_of(transactions) + histories_of(transactions);
  page += std::string(kTwoCausals) + "$ sim list lattice transactional-causal causal\n" +
          difference_text({}, "transactional-causal", "causal") + std::string(kAfterTwoCausals);
  return page + surprises() + proof();
}

}  // namespace ordeal::tools
