// Reads EDN histories as written by Jepsen, Knossos, Elle and Maelstrom. Events are maps with
// :type, :process, :f and :value, and optionally :index, :time, :key and :error. They appear at top
// level or in one vector or list, with or without a record tag, or under :history in a Jepsen test
// map. Also reads the JSON equivalent, and Porcupine's key-value logs, which use get, put and
// append with a :key. See jepsen_events.hpp for the meaning of events.

#include <algorithm>
#include <array>
#include <string>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/plain_event.hpp"
#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kShortestOperationBytes = 64;  // two events

// `other_time` is a time field under a name used by other recorders, such as :timestamp, "ts" or
// "time_ms".
enum class MemberKind : std::uint8_t { field, type, function, final, history, other_time, other };

struct EventMember {
  std::string_view name;
  MemberKind kind = MemberKind::other;
  Field JepsenEvent::*field = nullptr;
  TimeUnit unit = TimeUnit::unspecified;
};

constexpr EventMember kEventMembers[] = {
    {"type", MemberKind::type},
    {"f", MemberKind::function},
    {"value", MemberKind::field, &JepsenEvent::value},
    {"process", MemberKind::field, &JepsenEvent::process},
    {"time", MemberKind::field, &JepsenEvent::time},
    {"index", MemberKind::field, &JepsenEvent::index},
    {"key", MemberKind::field, &JepsenEvent::key},
    {"error", MemberKind::field, &JepsenEvent::error},
    {"rebalance-log", MemberKind::field, &JepsenEvent::rebalance_log},
    {"final?", MemberKind::final},
    {"history", MemberKind::history}};

class EdnReader {
 public:
  EdnReader(ByteSource& bytes, Notation notation)
      : events_(notation),
        scanner_(&bytes, accessor_.pool, notation),
        plain_(notation == Notation::json),
        observer_(bytes.observer()) {
    events_.builder.reserve(bytes.size_hint() / kShortestOperationBytes);
  }

  HistoryFile read(bool keys_begin_empty = false) {
    const Value initial = keys_begin_empty ? accessor_.pool.string("") : Value::nil();
    const auto semantics = [&] {
      Semantics known = events_.semantics();
      known.initial = initial;
      known.is_initial_specified = keys_begin_empty;
      return known;
    };
    if (observer_ != nullptr) observer_->begin(events_.builder, semantics());
    read_events();
    if (!is_stopped_) scanner_.expect_end();
    events_.finalize_order();
    return file_of(events_.builder.finish(), semantics());
  }

 private:
  struct Record {
    JepsenEvent event;
    Field other_time;
    bool has_type = false;
    bool is_test = false;  // this map is a test with a :history, not an event
  };
  struct UsualMember {
    std::string name;
    EventMember member;
  };

  void read_events() {
    for (const char close = scanner_.open_records(); !is_stopped_ && scanner_.has_record(close);) {
      if (!read_plain_event()) read_event();
    }
  }

  void add(JepsenEvent& event) {
    is_first_ = false;
    events_.add(event);
    is_stopped_ = observer_ != nullptr && !observer_->after_event(events_.builder, events_.order());
  }

  static bool is_data(Field JepsenEvent::*field) {
    return field == &JepsenEvent::key || field == &JepsenEvent::value;
  }

  // A plain event has no numbers other than integers, and no lists or keywords within lists.
  void record_strings(const Field& field, PlainEvent::Kind kind) {
    const auto spelling =
        kind == PlainEvent::Kind::keyword ? ValueSpellings::unquoted : ValueSpellings::quoted;
    for (const Value value :
         field.value.is_list() ? accessor_.parts(field.value) : std::span(&field.value, 1)) {
      if (value.is_string()) events_.spellings.push_back({value, spelling, field.position});
    }
  }

  // Returns false, and consumes nothing, if the next event needs the general parser.
  bool read_plain_event() {
    static constexpr Field JepsenEvent::*kFields[PlainEvent::kNames] = {
        &JepsenEvent::index, &JepsenEvent::time,  &JepsenEvent::process, nullptr, nullptr,
        &JepsenEvent::key,   &JepsenEvent::value, &JepsenEvent::error,   nullptr};
    const TextPosition start = scanner_.position();
    const std::string_view text = scanner_.ahead(PlainEvent::kBytesMax);
    const PlainEvent* plain = plain_.at(text, scanner_.offset());
    if (plain == nullptr) return false;
    JepsenEvent& event = plain_event_;
    event.position = start;
    for (const auto field : kFields) {
      if (field != nullptr) event.*field = {};
    }
    event.is_transaction = event.is_kafka_operation = false;
    for (const PlainEvent::Token& token : std::span(plain->members).first(plain->member_count)) {
      const TextPosition position{start.line, start.column + token.begin};
      if (const auto field = kFields[token.name]) {
        // Copying a temporary Field instead stalls the processor, for 15% of the total time.
        (event.*field).present = true;
        (event.*field).value = plain->value_of(token, text.data(), accessor_.pool);
        (event.*field).position = position;
        if (token.kind >= PlainEvent::Kind::string && is_data(field))
          record_strings(event.*field, token.kind);
      } else if (token.name == PlainEvent::Name::type) {
        const auto type = event_type_of(token.unquoted(text.data()));
        if (!type) return false;
        event.type = *type;
        event.type_position = position;
      } else if (token.name == PlainEvent::Name::f) {
        const std::string_view name = token.unquoted(text.data());
        if (name.empty() || name[0] == ':') return false;
        auto& [known_name, function] = recent_functions_[name.size() % recent_functions_.size()];
        if (known_name != name) function = events_.function_for_name(known_name = name);
        event.function = function;
        event.function_position = position;
      }
    }
    scanner_.skip(plain->size);
    add(event);
    return true;
  }

  void read_event() {
    Record record;
    JepsenEvent& event = record.event;
    event.position = scanner_.position();
    scanner_.expect('{', "an event");
    for (std::size_t i = 0; !is_stopped_ && scanner_.has_next('}'); ++i)
      read_member(record, usual_[i % usual_.size()]);
    if (record.is_test) return;
    if (!record.has_type) {
      event.position.refuse(
          "the event has no :type; a history is one event after the other, or a vector of them");
    }
    if (!event.time.present) event.time = record.other_time;
    add(event);
  }

  // Parses a member name. Most events have the same members in the same order as the previous
  // event, so `usual` is tried first.
  EventMember read_name(UsualMember& usual) {
    if (!usual.member.name.empty() && scanner_.take_keyword(usual.member.name)) return usual.member;
    const std::string_view name = scanner_.name("a member of the event such as :type");
    if (name == usual.name) return usual.member;
    usual.name = name;
    const auto found = std::ranges::find(kEventMembers, name, &EventMember::name);
    if (found != std::end(kEventMembers)) return usual.member = *found;
    const FieldName field_id = field_named(name);
    const MemberKind kind =
        field_id.field_id == OperationField::time ? MemberKind::other_time : MemberKind::other;
    return usual.member = {{}, kind, nullptr, field_id.unit};
  }

  void read_member(Record& record, UsualMember& usual) {
    JepsenEvent& event = record.event;
    const TextPosition position = scanner_.position();
    const EventMember member = read_name(usual);
    const auto once = [&](bool was_given) {
      if (was_given) position.refuse(":", member.name, " is given twice");
    };
    if (member.kind == MemberKind::field) {
      once((event.*member.field).present);
      event.*member.field =
          is_data(member.field) ? scanner_.data_field(events_.spellings) : scanner_.field();
      if (member.field == &JepsenEvent::value) event.is_transaction = scanner_.is_transaction();
    } else if (member.kind == MemberKind::type) {
      once(record.has_type);
      record.has_type = true;
      event.read_type(scanner_);
    } else if (member.kind == MemberKind::function) {
      once(event.function.has_value());
      read_function(event);
    } else if (member.kind == MemberKind::final) {
      event.is_final = accessor_.text(scanner_.value()) == "true";
    } else if (member.kind == MemberKind::other_time && !record.other_time.present) {
      record.other_time = scanner_.field();
      record.other_time.unit = member.unit;
    } else if (member.kind == MemberKind::history && is_first_ && !record.has_type &&
               (scanner_.skip_tags() == '[' || scanner_.peek() == '(')) {
      read_events();
      record.is_test = true;
    } else {
      scanner_.value();
    }
  }

  void read_function(JepsenEvent& event) {
    event.function_position = scanner_.position();
    if (scanner_.peek() == ':') {
      event.function = events_.function_for_name(scanner_.keyword("a name"));
    } else if (const Value name = scanner_.value(); !name.is_nil()) {
      if (!name.is_string()) event.function_position.refuse(":f must be a name");
      event.function = events_.function_for_name(accessor_.name_of(name));
    }
  }

  JepsenEvents events_;
  ValueAccessor accessor_{events_.builder.values()};
  EdnScanner scanner_;
  PlainEvents plain_;
  JepsenEvent plain_event_;  // reused, because clearing all of it takes as long as parsing
  std::array<std::pair<std::string, Function>, 8> recent_functions_;  // by the length of the name
  HistoryObserver* observer_;
  bool is_stopped_ = false;           // by the observer
  bool is_first_ = true;              // no event has been read yet
  std::array<UsualMember, 8> usual_;  // members of the previous event, by position
};

}  // namespace

HistoryFile read_jepsen_edn(ByteSource& bytes) { return EdnReader(bytes, Notation::edn).read(); }
HistoryFile read_jepsen_json(ByteSource& bytes) { return EdnReader(bytes, Notation::json).read(); }
HistoryFile read_porcupine(ByteSource& bytes) { return EdnReader(bytes, Notation::edn).read(true); }

}  // namespace ordeal::checkers
