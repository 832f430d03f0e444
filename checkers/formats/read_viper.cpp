// Reads the logs that ViperBench writes for Viper: one file per session, one line per transaction
// that committed, in EDN {:type :ok, :f :txn, :value [[:r 3 7 false] [:w 3 8 true]]} or in JSON
// {"value": [["r", 3, 7, false], ...]}, where an operation may be an object, too: {"opType": "w",
// "key": 3, "value": 8}.
//
//   [r KEY VALUE DEAD]           a read; DEAD says that the value marks a row as deleted
//   [w KEY VALUE SUCCEEDED]      a write; one that did not succeed wrote nothing
//   [i KEY VALUE READ DEAD SUCCEEDED]  and d: an insert and a delete read, and write another value
//   [range FIRST LAST ROWS DEAD] all rows from FIRST to LAST, {:id KEY :val VALUE}; nil: no limit
//
// A value of 0 is nothing. Tables are loaded without a log, so initial values are guessed from the
// reads: see find_initial_values(). Memory: that of the history
// twice, and a read for each key that a range did not find.

#include <algorithm>
#include <array>
#include <limits>
#include <set>
#include <utility>
#include <vector>

#include "checkers/formats/edn_scanner.hpp"
#include "checkers/formats/initial_values.hpp"
#include "checkers/formats/log_files.hpp"
#include "checkers/formats/register_transactions.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

// The shape of an operation. In list form it has `size_min` to `size_max` elements, with READ and
// SUCCEEDED at the given indices (0 if absent). In object form it has `members` of the names in
// kViperMembers.
struct ViperForm {
  std::string_view name;
  std::size_t size_min, size_max, read, succeeded, members;
};
constexpr ViperForm kViperForms[] = {{"r", 3, 4, 0, 0, 3},
                                     {"w", 3, 4, 0, 3, 4},
                                     {"i", 6, 8, 3, 5, 5},
                                     {"d", 6, 8, 3, 5, 5},
                                     {"range", 5, 6, 3, 4, 5}};
// Member names of an operation in object form: {point operation, range scan}.
constexpr std::string_view kViperMembers[5][2] = {{"opType", "opType"},
                                                  {"key", "key1"},
                                                  {"value", "key2"},
                                                  {"readValue", "liveKVs"},
                                                  {"succ", "deadKVs"}};

class ViperLogs : public LogFiles {
 public:
  void read(ByteSource& bytes, std::string_view name) override {
    TextCursor beginning(bytes.ahead(kFormatSniffBytes));
    beginning.take_while([](char c) { return is_space(c) || c == '{'; });
    const Value session = transactions_.session_called(name);
    EdnScanner scanner(&bytes, accessor_.pool,
                       beginning.peek() == '"' ? Notation::json : Notation::edn);
    while (!scanner.at_end()) {
      read_transaction(scanner);
      steps_.push_back({Kind::commit, session, {}});
    }
  }

  HistoryFile make_history() override {
    for (const Step& step : steps_) {
      const auto& [kind, key, value, found] = step;
      if (kind == Kind::commit) transactions_.end(key);
      if (kind == Kind::write) transactions_.add(false, key, value);
      if (kind == Kind::failed_write) transactions_.add_failed_write(key, value);
      if (kind == Kind::read) transactions_.add(true, key, value);
      for (const Value missing : missing_in(step)) transactions_.add(true, missing, Value::nil());
    }
    HistoryFile file = transactions_.finish();
    file.semantics.is_initial_specified = false;
    if (find_initial_values(*file.history, FirstReads::all) > 0) {
      file.semantics.initial_of_keys = &file.history->initial_values();
    }
    return file;
  }

 private:
  enum class Kind : std::uint8_t { read, write, failed_write, range, commit };
  // For a range, `key` and `value` hold the first and last key, and the next `found` steps are its
  // rows. For a commit, `key` holds the session.
  struct Step {
    Kind kind;
    Value key, value;
    std::size_t found = 0;
  };
  using Parts = std::array<Value, std::size(kViperMembers)>;

  void read_transaction(EdnScanner& scanner) {
    const TextPosition start = scanner.position();
    bool has_value = false;
    for (scanner.expect('{', "a transaction"); scanner.has_next('}');) {
      const TextPosition position = scanner.position();
      std::string_view name = scanner.name("the name of a member of the transaction");
      if (name.ends_with(':')) name.remove_suffix(1);  // one version wrote `:value: [...]`
      if (name == "value") {
        if (std::exchange(has_value, true)) position.refuse("the value is given twice");
        for (scanner.expect('[', "the operations"); scanner.has_next(']', "the operations");)
          read_operation(scanner.field());
      } else if (const bool is_type = name == "type";
                 accessor_.name_of(scanner.value()) != "ok" && is_type) {
        position.refuse("the log may contain only ok transactions");
      }
    }
    if (!has_value) start.refuse("the transaction has no value (its list of operations)");
  }

  void read_operation(const Field& operation) {
    const std::optional<Parts> parts = parts_of(accessor_.parts(operation.value));
    if (parts &&
        (accessor_.name_of((*parts)[0]) == "range" ? add_range(*parts) : add_steps(*parts)))
      return;
    operation.position.refuse(
        "expected [:r key value dead], [:w key value succeeded], [:i key value read dead "
        "succeeded], the same with :d, or [:range first last rows dead], whose rows are {:id key "
        ":val value}");
  }

  // Returns the parts of an operation in list or object form, or nullopt if it is malformed.
  std::optional<Parts> parts_of(std::span<const Value> all) const {
    if (all.empty()) return std::nullopt;
    const bool is_object = all[0].is_list();
    Parts parts = {all[0]};
    std::size_t members = 0;
    for (const Value pair : all.first(is_object ? all.size() : 0)) {
      if (!accessor_.is_pair(pair)) return std::nullopt;
      const std::string_view name = accessor_.name_of(accessor_.parts(pair)[0]);
      for (std::size_t i = 0; i < parts.size(); ++i) {
        if (name != kViperMembers[i][0] && name != kViperMembers[i][1]) continue;
        parts[i] = accessor_.parts(pair)[1];
        ++members;
      }
    }
    const auto form = std::ranges::find(kViperForms, accessor_.name_of(parts[0]), &ViperForm::name);
    if (form == std::end(kViperForms)) return std::nullopt;
    if (is_object) return members == form->members ? std::optional(parts) : std::nullopt;
    if (all.size() < form->size_min || all.size() > form->size_max) return std::nullopt;
    const auto at = [&](std::size_t i) { return i > 0 && i < all.size() ? all[i] : Value::nil(); };
    return Parts{all[0], all[1], all[2], at(form->read), at(form->succeeded)};
  }

  static bool is_scalar(Value value) { return value.is_integer() || value.is_string(); }
  // Hand-written JSON uses the string "nil".
  bool is_nil(Value value) const { return value.is_nil() || accessor_.name_of(value) == "nil"; }

  void add(Kind kind, Value key, Value value) {
    if (kind == Kind::read && (value == Value::integer(0) || is_nil(value))) value = Value::nil();
    steps_.push_back({kind, key, value});
    if (kind != Kind::read) written_keys_.insert(key);
  }

  // add_steps() and add_range() return false if a part is malformed.
  bool add_steps(const Parts& parts) {
    const auto& [name, key, value, read, outcome] = parts;
    const std::string_view succeeded = accessor_.name_of(outcome);
    if (!is_scalar(key) || value.is_list() || read.is_list()) return false;
    if (succeeded != "true" && succeeded != "false" && !outcome.is_nil()) return false;
    const bool only_reads = accessor_.name_of(name) == "r";
    if (accessor_.name_of(name) != "w") add(Kind::read, key, only_reads ? value : read);
    if (!only_reads) add(succeeded == "false" ? Kind::failed_write : Kind::write, key, value);
    return only_reads || is_scalar(value);
  }

  bool add_range(const Parts& parts) {
    using Limits = std::numeric_limits<std::int64_t>;
    const Value first = is_nil(parts[1]) ? Value::integer(Limits::min()) : parts[1];
    const Value last = is_nil(parts[2]) ? Value::integer(Limits::max()) : parts[2];
    if (!first.is_integer() || !last.is_integer() || !parts[3].is_list() || !parts[4].is_list())
      return false;
    steps_.push_back({Kind::range, first, last,
                      accessor_.parts(parts[3]).size() + accessor_.parts(parts[4]).size()});
    for (const Value rows : {parts[3], parts[4]}) {
      for (const Value row : accessor_.parts(rows)) {
        const Value key = accessor_.member(row, "id");
        const Value value = accessor_.member(row, "val");
        if (key < first || last < key || !is_scalar(value)) return false;
        add(Kind::read, key, value);
      }
    }
    return true;
  }

  // Returns the keys within the range that are written somewhere in the history but that the scan
  // did not return. Empty for other kinds of steps.
  // REQUIRES: `range` is an element of steps_.
  std::vector<Value> missing_in(const Step& range) const {
    if (range.kind != Kind::range) return {};
    ValueIndex found;
    for (const Step& row : std::span(&range + 1, range.found)) found.id_of(row.key);
    std::vector<Value> missing;
    for (auto key = written_keys_.lower_bound(range.key);
         key != written_keys_.end() && *key <= range.value; ++key) {
      const std::size_t known = found.size();
      if (found.id_of(*key) == known) missing.push_back(*key);
    }
    return missing;
  }

  RegisterTransactions transactions_;
  ValueAccessor accessor_{transactions_.values()};
  std::vector<Step> steps_;
  std::set<Value> written_keys_;
};

}  // namespace

bool looks_like_viper(std::string_view beginning) {
  const std::string_view line = beginning.substr(0, beginning.find('\n'));
  const auto has = [&](std::string_view part) { return contains(line, part); };
  if (!line.starts_with('{') || has("process") || has("index") || has("\"events\"")) return false;
  const bool ends_in_truth = has(" true]") || has(" false]") || has(",true]") || has(",false]");
  return (has(":value") || has("\"value\"")) &&
         (ends_in_truth || has("\"opType\"") || has("[:range ") || has("[\"range\""));
}

std::unique_ptr<LogFiles> viper_logs() { return std::make_unique<ViperLogs>(); }

}  // namespace ordeal::checkers
