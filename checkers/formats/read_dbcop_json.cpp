// Reads dbcop's current JSON format: a list of sessions, each a list of transactions with events. A
// write is {"Write": {"variable": 0, "version": 1}} or ["w", 0, 1]. A read uses Read or "r", with a
// null version if the variable was not yet written. The sessions are either the top-level value or
// the "data" member next to the run parameters. Every variable is initially 0, unless a transaction
// writes 0 to it.

#include <algorithm>
#include <array>
#include <utility>

#include "checkers/formats/edn_scanner.hpp"
#include "checkers/formats/register_transactions.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

class DbcopJsonReader {
 public:
  explicit DbcopJsonReader(ByteSource& bytes) : json_(&bytes, accessor_.pool, Notation::json) {}

  HistoryFile read() {
    const TextPosition start = json_.position();
    if (json_.peek() != '{') {
      read_sessions();
    } else if (!read_object("the history", {"data"}, [&](bool) { read_sessions(); })) {
      start.refuse("the history has no \"data\", its sessions");
    }
    json_.expect_end();
    return transactions_.finish(Value::integer(0));
  }

 private:
  struct Event {
    std::optional<bool> is_read;
    bool is_complete = false;
    Value variable, version;
  };

  std::string_view read_name(std::string_view object) {
    if (json_.peek() != '"') json_.refuse_next(joined({"the name of a member of ", object}));
    return accessor_.text(json_.value());
  }

  // Parses an object. Calls read(is_first_name) for each member listed in `names` (one or two
  // names) and skips the others. Returns true if all listed members were present.
  template <class Read>
  bool read_object(std::string_view description, std::initializer_list<std::string_view> names,
                   Read read) {
    std::array<bool, 2> is_found = {false, names.size() == 1};
    for (json_.expect('{', description); json_.has_next('}', description);) {
      const TextPosition position = json_.position();
      const auto name = std::ranges::find(names, read_name(description));
      if (name == names.end()) {
        json_.value();
        continue;
      }
      if (std::exchange(is_found[name == names.begin() ? 0 : 1], true))
        position.refuse("\"", *name, "\" is given twice");
      read(name == names.begin());
    }
    return is_found[0] && is_found[1];
  }

  void read_sessions() {
    json_.expect('[', "the sessions");
    for (std::int64_t session = 0; json_.has_next(']', "the sessions"); ++session) {
      for (json_.expect('[', "a session"); json_.has_next(']', "a session");)
        read_transaction(session);
    }
  }

  void read_transaction(std::int64_t session) {
    const TextPosition start = json_.position();
    bool commits = false;
    const bool is_complete =
        read_object("a transaction", {"committed", "events"}, [&](bool is_outcome) {
          if (is_outcome) {
            const TextPosition position = json_.position();
            const std::string_view token =
                json_.peek() == 't' || json_.peek() == 'f' ? accessor_.text(json_.value()) : "";
            commits = token == "true";
            if (!commits && token != "false") position.refuse("expected true or false");
          } else {
            for (json_.expect('[', "the events"); json_.has_next(']', "the events");) read_event();
          }
        });
    if (!is_complete) start.refuse(R"(a transaction has "events" and "committed")");
    transactions_.end(Value::integer(session), commits);
  }

  void read_event() {
    const TextPosition start = json_.position();
    const Event event = json_.peek() == '[' ? read_short_event() : read_long_event();
    if (!event.is_complete) {
      start.refuse(
          R"(an event is {"Read": {"variable": 0, "version": 1}}, Write, ["r", 0, 1] or "w")");
    }
    if (!*event.is_read && event.version.is_nil()) start.refuse("a write has a version, not null");
    transactions_.add(*event.is_read, event.variable, event.version);
  }

  Event read_long_event() {
    Event event;
    for (json_.expect('{', "an event"); json_.has_next('}', "an event");) {
      const TextPosition position = json_.position();
      const std::string_view kind = read_name("an event");
      if ((kind != "Read" && kind != "Write") || event.is_read)
        position.refuse(R"(expected "Read" or "Write", one of them)");
      event.is_read = kind == "Read";
      event.is_complete = read_object("an event", {"variable", "version"},
                                      [&](bool is_variable) { read_part(event, is_variable); });
    }
    return event;
  }

  Event read_short_event() {
    Event event;
    json_.expect('[', "an event");
    for (int part = 1; json_.has_next(']', "an event"); ++part) {
      const TextPosition position = json_.position();
      if (part > 3) position.refuse("an event has three parts");
      event.is_complete = part == 3;
      if (part > 1) {
        read_part(event, part == 2);
        continue;
      }
      const std::string_view kind = accessor_.text(json_.value());
      if (kind != "r" && kind != "w") position.refuse(R"(expected "r" or "w")");
      event.is_read = kind == "r";
    }
    return event;
  }

  // Parses an event's variable or version. Both may be unsigned integers. A number that needs more
  // than 63 bits is stored as a string of digits.
  void read_part(Event& event, bool is_variable) {
    const TextPosition position = json_.position();
    const bool is_number = is_digit(json_.peek());
    if (!is_number && json_.peek() != (is_variable ? '"' : 'n')) {
      position.refuse(is_variable ? "expected a variable, a number or a string"
                                  : "expected a version, a number or null");
    }
    const Value value = (is_variable ? event.variable : event.version) = json_.value();
    const bool fits = is_number ? std::ranges::all_of(accessor_.text(value), is_digit)
                                : is_variable || value.is_nil();
    if (!fits) position.refuse("expected a whole number");
  }

  RegisterTransactions transactions_;
  ValueAccessor accessor_{transactions_.values()};
  EdnScanner json_;
};

}  // namespace

bool looks_like_dbcop_json(std::string_view beginning) {
  TextCursor text(beginning);
  const auto take = [&](char bracket) {
    text.take_while(is_space);
    return text.take(bracket);
  };
  if (take('{')) return contains(beginning, "\"params\"") && contains(beginning, "\"n_node\"");
  return take('[') && take('[') && contains(beginning, "\"events\"");
}

HistoryFile read_dbcop_json(ByteSource& bytes) { return DbcopJsonReader(bytes).read(); }

}  // namespace ordeal::checkers
